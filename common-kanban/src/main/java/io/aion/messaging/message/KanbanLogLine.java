package io.aion.messaging.message;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Trail;
import org.jspecify.annotations.Nullable;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * Adds a kanban's id and flow to a log line as key-value pairs, so that structured logs can be searched for them. Never log a
 * kanban's content: it may be secret.
 */
public final class KanbanLogLine {

    public static final String KANBAN_KEY = "kanban";
    public static final String FLOW_KEY = "flow";

    private KanbanLogLine() {}

    /** Adds the IDs from a kanban's trail. Call {@code log(...)} on the result to write the line. */
    public static LoggingEventBuilder withIds(LoggingEventBuilder line, Trail trail) {
        return withIds(line, trail.id(), trail.flow());
    }

    /** Adds the IDs from a message's properties. */
    public static LoggingEventBuilder withIds(LoggingEventBuilder line, AMQP.BasicProperties properties) {
        return withIds(line, properties.getMessageId(), properties.getCorrelationId());
    }

    /** Adds the given IDs, which a third-party message may lack. */
    public static LoggingEventBuilder withIds(LoggingEventBuilder line, @Nullable String id, @Nullable String flow) {
        return line.addKeyValue(KANBAN_KEY, id == null ? "" : id).addKeyValue(FLOW_KEY, flow == null ? "" : flow);
    }
}
