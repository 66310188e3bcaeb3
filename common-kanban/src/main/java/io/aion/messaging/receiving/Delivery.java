package io.aion.messaging.receiving;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.message.TrailHeaders;

/**
 * A kanban from a {@link KanbanReader}. Settle it with {@link #acknowledge()} or {@link #deadLetter}, from any thread and in any
 * order. A second settlement has no effect. When the reader closes or loses its connection, unsettled kanban return to
 * the head of their queue, in order.
 *
 * <p>Call {@link #kanban()} and {@link #body()} before settling. The body may be in a temporary file, which settling
 * deletes.
 */
public interface Delivery {

    /**
     * Returns the kanban. Its {@code processNumber} is the receiving instance's number, and its {@code nextDeviceName}
     * is this device's name. If the reader does not know one of these values, that field is left as sent.
     */
    Kanban kanban();

    /** Returns the kanban's ID, origin and timing. */
    Trail trail();

    /** Returns whether the sender set an ID. If not, {@link #trail()} has a new ID on each delivery. */
    default boolean hasMessageId() {
        return TrailHeaders.messageId(properties()) != null;
    }

    /**
     * Returns whether the body is third-party data instead of a kanban. Such data is available in the metadata of
     * {@link #kanban()}, and unchanged from {@link #body()}.
     */
    boolean isForeign();

    /** Returns whether this is a redelivery, which may have been handled before. */
    boolean isRedelivered();

    /** Returns the number of the target instance, from 1, or 0 if it is unknown. */
    int instanceNumber();

    /**
     * Returns the unknown protobuf fields of a kanban that was sent over gRPC, usually none. The array is not a copy.
     */
    default byte[] unknownFields() {
        return TrailHeaders.unknownFields(properties());
    }

    /** Returns the raw body, which must not be modified. */
    byte[] body();

    /** Returns the unchanged AMQP properties and headers. */
    AMQP.BasicProperties properties();

    /** Acknowledges the kanban, and remembers its ID to drop duplicates. Call this once its outputs are confirmed. */
    void acknowledge();

    /** Publishes the kanban to the dead-letter queue with the reason, and acknowledges it after the confirm. */
    void deadLetter(String reason);

    /** Returns the kanban to its queue. A closing reader no longer waits for it. */
    void requeue();
}
