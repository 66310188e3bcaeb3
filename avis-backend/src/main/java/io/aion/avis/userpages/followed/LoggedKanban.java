package io.aion.avis.userpages.followed;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.message.Receipt;
import io.aion.spring.DataLinks;
import io.aion.topology.Names;
import io.aion.topology.OutputRoutingKey;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * An entry of the kanban log, parsed for user-defined pages. It is either a microservice's output, or a receipt for a
 * kanban that the microservice handled without an output.
 *
 * @param trail the kanban's id, flow and times
 * @param key the parsed routing key, with the sender's instance number and connection key
 * @param entry the log entry with the body, or null for a receipt
 */
public record LoggedKanban(
        Trail trail,
        String service,
        OutputRoutingKey key,
        @Nullable LogEntry entry) {

    /** Limits the file links per kanban. Each link must be signed, and a kanban may list 10,000 files. */
    private static final int MAX_FILE_LINKS = 100;

    /**
     * Parses a log entry. Returns one item for an output, one for each handled kanban that a receipt lists, and none
     * for other entries. The sender is taken from the exchange and routing key, which RabbitMQ has checked.
     */
    public static List<LoggedKanban> of(LogEntry entry) {
        Optional<OutputRoutingKey> key = OutputRoutingKey.parse(entry.routingKey());
        if (!entry.exchange().startsWith(Names.AFTER_PREFIX)
                || key.isEmpty()
                || Names.isProgressKey(entry.routingKey())) {
            return List.of();
        }
        String service = Names.unescape(entry.exchange().substring(Names.AFTER_PREFIX.length()));
        if (!Names.isReceiptKey(entry.routingKey())) {
            return List.of(new LoggedKanban(entry.trail(), service, key.get(), entry));
        }
        try {
            return Receipt.read(entry.properties(), entry.body()).stream()
                    .map(trail -> new LoggedKanban(trail, service, key.get(), null))
                    .toList();
        } catch (BadKanban e) {
            return List.of();
        }
    }

    public int sizeInBytes() {
        return entry == null ? 0 : entry.size();
    }

    /** Decodes the kanban. Returns empty for a receipt or an unreadable body. */
    public Optional<Kanban> content() {
        try {
            return Optional.ofNullable(entry)
                    .map(logEntry -> KanbanCodec.decode(
                                    logEntry.properties().getContentType(), logEntry.body(), KanbanLimits.STANDARD)
                            .kanban());
        } catch (BadKanban e) {
            return Optional.empty();
        }
    }

    /** Returns the send time in epoch milliseconds, or the current time if it is unknown. */
    public long sentAt(Clock clock) {
        // The trail has the time in microseconds, or 0 if it is absent.
        return trail.sent() == 0 ? clock.millis() : trail.sent() / 1_000;
    }

    /** Converts the kanban to the JSON that pages receive. */
    public ShownKanban toShown(Kanban kanban, DataLinks links, Clock clock) {
        ObjectNode json = JsonMapper.shared()
                .createObjectNode()
                .put("id", trail.id())
                .put("flow", trail.flow())
                .put("service", service)
                .put("number", key.number())
                .put("connectionKey", key.connectionKey().isEmpty() ? Kanban.DEFAULT_KEY : key.connectionKey())
                .putPOJO("metadata", kanban.metadata());
        ArrayNode files = json.putArray("files");
        String folder = kanban.dataPath().isEmpty() ? service + "_" + key.number() : kanban.dataPath();
        kanban.fileList().stream()
                .limit(MAX_FILE_LINKS)
                .forEach(file -> files.addObject()
                        .put("name", file.substring(file.lastIndexOf('/') + 1))
                        .put("url", ShownKanban.signedUrl(links, file.startsWith("/") ? file : folder + "/" + file)));
        return new ShownKanban(service, JsonMapper.shared().writeValueAsString(json), sentAt(clock));
    }
}
