package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import io.aion.broker.rabbit.KanbanMover;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.Progress;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks the AsyncAPI document {@code docs/clients/asyncapi.yml} against the code. It describes the exchanges, queues
 * and headers through which microservices exchange kanban (messages). To "finish" is to send a kanban as output.
 */
class AsyncApiTest {

    private static final Path DOCUMENT_PATH = Path.of("../docs/clients/asyncapi.yml");
    private static final ServicesFile FILE =
            Files.file(Files.always("watch", 1, Map.of("default", List.of(Files.to("watch")))));

    private final Map<?, ?> document = loadDocument();

    /** Compares the names and types of the exchanges and queues with those that the broker creates. */
    @Test
    void channelsMatchTheTopology() {
        Topology topology = TopologyCompiler.compile(FILE, Files.LIMITS);
        Set<String> documentedNames = new TreeSet<>();
        for (Object channel : map(document, "channels").values()) {
            Map<?, ?> amqp = map((Map<?, ?>) channel, "bindings", "amqp");
            String name = withExampleValues(String.valueOf(((Map<?, ?>) channel).get("address")));
            documentedNames.add(name);
            if ("queue".equals(amqp.get("is"))) {
                assertThat(topology.queues()).containsKey(name);
                assertThat(withExampleValues(String.valueOf(map(amqp, "queue").get("name"))))
                        .isEqualTo(name);
            } else {
                Exchange exchange = Objects.requireNonNull(topology.exchanges().get(name), name);
                assertThat(map(amqp, "exchange").get("type")).isEqualTo(exchange.type());
                assertThat(withExampleValues(
                                String.valueOf(map(amqp, "exchange").get("name"))))
                        .isEqualTo(name);
            }
        }
        assertThat(documentedNames)
                .containsExactlyInAnyOrder(
                        Names.afterExchange("watch"),
                        Names.beforeExchange("watch"),
                        Names.beforeQueue("watch", 1),
                        Names.toQueue("watch", 1),
                        Names.DEAD);
    }

    @Test
    void routingKeysMatchTheCode() {
        // The arguments are the sender's key, its instance number, and optionally a target device.
        assertThat(summary("finish")).endsWith(Names.afterKey("default", 1));
        assertThat(String.valueOf(map(document, "operations", "finish").get("description")))
                .endsWith(Names.afterKey("default", 1, "edge-2"));
        // A receipt reports kanban that were handled without an output.
        assertThat(summary("leaveReceipt")).contains(Names.receiptKey(1).replace("1", "<number>"));
        assertThat(summary("tellProgress")).contains(Names.progressKey(1).replace("1", "<number>"));
    }

    @Test
    void everyHeaderIsDocumented() {
        Set<String> documentedNames = new LinkedHashSet<>();
        collect(map(document, "components", "schemas"), documentedNames);
        assertThat(documentedNames)
                .containsExactlyInAnyOrder(
                        "message-id",
                        "correlation-id",
                        "app-id",
                        TrailHeaders.PARENT,
                        TrailHeaders.FROM_DEVICE,
                        TrailHeaders.INSTANCE_NUMBER,
                        TrailHeaders.SENT,
                        TrailHeaders.ENTERED,
                        TrailHeaders.LEFT,
                        TrailHeaders.TRACEPARENT,
                        TrailHeaders.UNKNOWN_FIELDS,
                        TrailHeaders.TIMER,
                        KanbanMover.DELIVERED_IN_HEADER,
                        "aion-resent",
                        DeadHeaders.REASON,
                        DeadHeaders.CAUSE,
                        DeadHeaders.QUEUE,
                        DeadHeaders.SERVICE,
                        DeadHeaders.NUMBER,
                        DeadHeaders.TIME);
    }

    @Test
    void examplesParseWithTheirDeclaredContentTypes() {
        assertThat(contentType("kanban")).isEqualTo(KanbanCodec.JSON_CONTENT_TYPE);
        assertThat(contentType("finished")).isEqualTo(KanbanCodec.JSON_CONTENT_TYPE);
        assertThat(contentType("receipt")).isEqualTo(Receipt.CONTENT_TYPE);
        assertThat(contentType("progress")).isEqualTo(Progress.CONTENT_TYPE);
        // The expected values come from the document's examples.
        assertThat(KanbanCodec.fromJson(example("kanban")).metadata()).containsEntry("load", 0.93);
        assertThat(KanbanCodec.fromJson(example("finished")).connectionKey()).isEqualTo("alert");
        assertThat(Receipt.read(new AMQP.BasicProperties(), example("receipt"))).hasSize(1);
        assertThat(Progress.read(example("progress")).done()).isEqualTo(0.4);
    }

    private String contentType(String message) {
        return String.valueOf(map(document, "components", "messages", message).get("contentType"));
    }

    private byte[] example(String message) {
        List<?> examples = (List<?>) Objects.requireNonNull(
                map(document, "components", "messages", message).get("examples"));
        Object payload = ((Map<?, ?>) examples.getFirst()).get("payload");
        return JsonMapper.shared().writeValueAsString(payload).getBytes(StandardCharsets.UTF_8);
    }

    private String summary(String operation) {
        return String.valueOf(map(document, "operations", operation).get("summary"));
    }

    private static String withExampleValues(String address) {
        return address.replace("{service}", "watch").replace("{number}", "001");
    }

    /** Collects the names of all properties, at any depth. */
    private static void collect(@Nullable Object value, Set<String> names) {
        if (value instanceof Map<?, ?> map) {
            if (map.get("properties") instanceof Map<?, ?> properties) {
                properties.keySet().forEach(name -> names.add(name.toString()));
            }
            new ArrayList<>(map.values()).forEach(inner -> collect(inner, names));
        } else if (value instanceof List<?> list) {
            list.forEach(inner -> collect(inner, names));
        }
    }

    /** Returns the nested map at the given path of keys. */
    private static Map<?, ?> map(Map<?, ?> from, String... path) {
        Map<?, ?> at = from;
        for (String name : path) {
            at = (Map<?, ?>) Objects.requireNonNull(at.get(name), () -> name + " of " + List.of(path));
        }
        return at;
    }

    private static Map<?, ?> loadDocument() {
        try {
            Map<?, ?> document = new Yaml().load(java.nio.file.Files.readString(DOCUMENT_PATH));
            return Objects.requireNonNull(document);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
