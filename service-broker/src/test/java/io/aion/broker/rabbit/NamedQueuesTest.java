package io.aion.broker.rabbit;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.broker.named.NamedQueueView;
import io.aion.services.NamedQueues;
import io.aion.services.ServicesFile;
import io.aion.testing.Management;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests on a real RabbitMQ how the reconciler creates the virtual hosts, users and queues that services.yml names in
 * environment variables. The microservices are plain AMQP clients. A queue's state is "ok", "unread" (it has no
 * reader), "unused" (no longer in the file), "elsewhere" (on another RabbitMQ) or "fault".
 */
@OnRabbitMq
class NamedQueuesTest {

    /**
     * Resembles users' files: two steps joined by a named queue, an extra output queue, a remote queue, and a service
     * without queues.
     */
    private static final String FILE = """
            microservices:
              identify:
                startup: yes
                always: yes
                env:
                  MYSQL_PASSWORD: xxxxxxxx
                  RABBITMQ_URL: amqp://%1$s:pass%%40word@rabbitmq:5672/%2$s
                  QUEUE_ORIGIN: identify-queue
                  QUEUE_TO: register-queue
                  QUEUE_TO_FOR_LOG: log-queue
              register:
                startup: yes
                always: yes
                env:
                  RABBITMQ_URL: amqp://%1$s:pass%%40word@rabbitmq:5672/%2$s
                  QUEUE_FROM: register-queue
              elsewhere:
                always: yes
                env:
                  RABBITMQ_URL: amqp://u:p@cloud.example.com/theirs
                  QUEUE_TO: far-queue
              ui:
                network: NodePort
            """;

    private final TestVirtualHost aionHost = TestBroker.get().newVirtualHost();
    private final NamedHosts hosts = new NamedHosts(aionHost);
    /** The leadership term of this service broker. 0 means that it is on standby. */
    private final AtomicLong term = new AtomicLong(1);

    private final String host = hosts.host("vision");
    private final String user = hosts.user("username");
    private NamedQueuesReconciler reconciler;

    @BeforeEach
    void open() {
        reconciler = hosts.owner(term::get);
    }

    @AfterEach
    void close() {
        reconciler.close();
        hosts.close();
        aionHost.close();
    }

    @Test
    void namedQueuesAreCreatedAndTheUserOfTheUrlCanPassKanban() throws Exception {
        apply(FILE.formatted(user, host));
        assertThat(api().get("/vhosts/" + host).path("description").asString()).contains("made by AION");
        JsonNode queue = api().get("/queues/" + host + "/register-queue");
        assertThat(queue.path("type").asString()).isEqualTo("quorum");
        assertThat(queue.path("arguments").has("x-single-active-consumer")).isFalse();
        await().until(() -> api().get("/queues/" + host + "/log-queue")
                .path("policy")
                .asString()
                .equals("aion.named"));

        try (NamedHosts.Client identify = hosts.client(user, "pass@word", host);
                NamedHosts.Client register = hosts.client(user, "pass@word", host)) {
            identify.consume("identify-queue");
            register.consume("register-queue");
            register.publish("identify-queue", "{\"n\":1}");
            // take(true) acknowledges the message, and take(false) rejects it.
            assertThat(identify.take(true)).isEqualTo("{\"n\":1}");
            identify.publish("register-queue", "{\"n\":2}");
            assertThat(register.take(true)).isEqualTo("{\"n\":2}");
            identify.publish("register-queue", "{\"bad\":1}");
            assertThat(register.take(false)).isEqualTo("{\"bad\":1}");
            // A message that is rejected without requeue moves to the dead-letter queue.
            identify.consume("dead");
            assertThat(identify.take(true)).isEqualTo("{\"bad\":1}");
            assertThatThrownBy(() -> register.channel().queueDeclare("mine", true, false, false, Map.of()))
                    .as("the user may not declare queues")
                    .isInstanceOf(IOException.class);
        }
        // The reconciler sees the queue "dead" at its next poll.
        await().untilAsserted(() -> assertThat(reconciler.deadLetterHosts())
                .as("this virtual host's dead letters are listed")
                .containsExactly(host));
        // The status lists each queue's users and state, without the password.
        NamedQueueView edge = view("register-queue");
        assertThat(edge.writers()).containsExactly("identify");
        assertThat(edge.readers()).containsExactly("register");
        assertThat(edge.state()).isEqualTo("ok");
        assertThat(view("log-queue").state()).isEqualTo("unread");
        NamedQueueView far = NamedHosts.view(reconciler, "theirs", "far-queue");
        assertThat(far.state()).isEqualTo("elsewhere");
        assertThat(far.reason()).contains("cloud.example.com");
        assertThat(reconciler.queues().toString()).doesNotContain("pass@word").doesNotContain("pass%40word");
        assertThat(names("vhosts", api())).doesNotContain("theirs");
    }

    /**
     * AION uses existing objects as they are, and keeps the queues that it created when the file no longer names them.
     */
    @Test
    void existingObjectsAreNotChangedAndNothingIsDeleted() throws Exception {
        api().put("/vhosts/" + host, Map.of("description", "ours"));
        api().put("/users/" + user, Map.of("password", "pass@word", "tags", "monitoring"));
        api().put(
                        "/permissions/" + host + "/" + aionHost.name(),
                        Map.of("configure", ".*", "write", ".*", "read", ".*"));
        Map<String, Object> quorum = Map.of("durable", true, "arguments", Map.of("x-queue-type", "quorum"));
        api().put("/queues/" + host + "/identify-queue", quorum);
        api().put(
                        "/queues/" + host + "/register-queue",
                        Map.of("durable", true, "arguments", Map.of("x-max-length", 7, "x-overflow", "drop-head")));
        JsonNode account = api().get("/users/" + user);
        apply(FILE.formatted(user, host));
        // AION's policy covers a plain existing queue, but not one with its own arguments.
        await().until(() -> policyOf("identify-queue").equals("aion.named"));
        assertThat(policyOf("register-queue")).isEmpty();
        assertThat(api().get("/queues/" + host + "/register-queue").path("type").asString())
                .isEqualTo("classic");
        assertThat(api().get("/users/" + user)).isEqualTo(account);
        assertThat(api().get("/vhosts/" + host).path("description").asString()).isEqualTo("ours");
        try (NamedHosts.Client client = hosts.client(user, "pass@word", host)) {
            client.publish("log-queue", "{}");
        }

        reconciler.setDesired(NamedHosts.file("microservices: {}"));
        await().until(() -> view("log-queue").state().equals("unused"));
        await().until(() -> Long.valueOf(1).equals(view("log-queue").messages()));
        assertThat(names("queues/" + host, api())).contains("identify-queue", "register-queue", "log-queue", "dead");
        assertThat(policyOf("log-queue")).isEqualTo("aion.named");
    }

    @Test
    void queuesWithoutAUrlAreInAionsVirtualHostAndReadableByMicroservices(@TempDir Path home) throws Exception {
        ServicesFile file = NamedHosts.file("""
                microservices:
                  a:
                    env: {QUEUE_ORIGIN: my.queue}
                  b:
                    env: {QUEUE_TO: my.queue}
                """);
        try (TopologyReconciler topology = Owners.open(aionHost, home)) {
            topology.setDesired(file);
            await().until(() -> topology.microserviceUrl().isPresent());
            reconciler.setDesired(file);
            await().until(() -> NamedHosts.view(reconciler, aionHost.name(), "my.queue")
                    .state()
                    .equals("ok"));
            await().until(() -> topology.status().inPlace());
            await().until(() -> api().get("/queues/" + aionHost.name() + "/my.queue")
                    .path("policy")
                    .asString("")
                    .equals("aion.named"));
        }
        // A restart of AION leaves the queue and the permissions unchanged.
        try (TopologyReconciler topology = Owners.open(aionHost, home)) {
            topology.setDesired(file);
            await().until(() -> topology.status().inPlace());
            String url = topology.microserviceUrl().orElseThrow();
            String password = java.net.URI.create(url).getUserInfo().split(":")[1];
            try (NamedHosts.Client client = hosts.client("aion-" + aionHost.name(), password, aionHost.name())) {
                client.consume("my.queue");
                client.publish("my.queue", "{\"n\":1}");
                assertThat(client.take(true)).isEqualTo("{\"n\":1}");
            }
            assertThat(names("policies/" + aionHost.name(), api())).contains("aion.named", "aion.before");
            // Once the file no longer names the queue, the permission to read it is withdrawn.
            reconciler.setDesired(NamedHosts.file("microservices: {}"));
            await().until(() -> !api().get("/permissions/" + aionHost.name() + "/aion-" + aionHost.name())
                    .path("read")
                    .asString()
                    .contains("my"));
        } finally {
            api().delete("/users/aion-" + aionHost.name());
        }
    }

    @Test
    void standbyBrokerCreatesNothing() throws Exception {
        term.set(0);
        reconciler.setDesired(NamedHosts.file(FILE.formatted(user, host)));
        reconciler.wake();
        await().until(() -> view("log-queue").state().equals("fault"));
        assertThat(names("vhosts", api())).doesNotContain(host);
        term.set(2);
        reconciler.wake();
        await().until(() -> view("log-queue").state().equals("unread"));
        // Waits until the last queue works. If a virtual host is deleted while a quorum queue starts in it, RabbitMQ
        // 4.0 restarts that queue's dead-letter worker until it gives up on all such workers. After that, no other test
        // can declare a queue.
        await().until(() -> view("register-queue").state().equals("ok"));
        try (NamedHosts.Client client = hosts.client(user, "pass@word", host)) {
            await().ignoreExceptions().until(() -> policyOf("register-queue").equals("aion.named"));
            client.publish("register-queue", "{}");
        }
    }

    @Test
    void queueThatRabbitMqRejectsIsReportedAndTheOthersAreCreated() {
        // The test's environment expands $(AMQ) to "amq.", a prefix that RabbitMQ refuses with a 4xx status.
        String file = FILE.formatted(user, host).replace("log-queue", "$(AMQ)log");
        reconciler.setDesired(NamedHosts.file(file));
        await().until(() -> view("register-queue").state().equals("ok"));
        await().until(() -> reconciler.queues().stream()
                .anyMatch(view -> view.state().equals("fault") && view.reason().contains("answered 4")));
    }

    /** Uses a file in the original AION's style, with this test's own virtual host and user. */
    @Test
    void everyQueueOfASampleFileIsUsableByTheUserOfItsUrl() throws Exception {
        Path sample = Path.of("../common-pipeline/src/test/resources/services/named-queues.yml");
        String yaml = Files.readString(sample)
                .replace("amqp://username:", "amqp://" + user + ":")
                .replace(":5672/warehouse", ":5672/" + host);
        apply(yaml);
        List<String> named = NamedHosts.file(yaml).microservices().values().stream()
                .flatMap(service -> NamedQueues.of(service).stream())
                .flatMap(queues -> Stream.concat(queues.inputQueues().stream(), queues.outputQueues().stream()))
                .distinct()
                .toList();
        assertThat(named).hasSize(5);
        assertThat(names("queues/" + host, api())).containsAll(named);
        try (NamedHosts.Client client = hosts.client(user, "password", host)) {
            for (String queue : named) {
                client.consume(queue);
                client.publish(queue, "{\"to\":\"" + queue + "\"}");
                assertThat(client.take(true)).contains(queue);
            }
        }
        assertThat(view("unread-labels-queue").state()).isEqualTo("unread");
        assertThat(view("parcel-table-kube-queue").state()).isEqualTo("ok");
    }

    private String policyOf(String queue) {
        return api().get("/queues/" + host + "/" + queue).path("policy").asString("");
    }

    private void apply(String yaml) {
        ServicesFile file = NamedHosts.file(yaml);
        reconciler.setDesired(file);
        await().until(() ->
                reconciler.queues().stream().noneMatch(view -> view.state().equals("fault")));
    }

    private NamedQueueView view(String queue) throws Exception {
        return NamedHosts.view(reconciler, host, queue);
    }

    private Management api() {
        return aionHost.broker().api();
    }

    private static List<String> names(String path, Management api) {
        return api.get("/" + path).findValuesAsString("name");
    }
}
