package io.aion.messaging.receiving;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.message.TrailHeaders;

/**
 * A kanban from a {@link KanbanReader}. Settle it with {@link #handled()} or {@link #park}, from any thread and in any order; a
 * second settlement does nothing. When the reader closes or loses its connection, unsettled kanban go back to the head of their
 * queue, in order. Read {@link #kanban()} and {@link #body()} before that settlement: in a large backlog, it deletes the file that has them.
 */
public interface Delivery {

    /** The kanban. {@code processNumber} is that of its queue, and {@code nextDeviceName} is this device. */
    Kanban kanban();

    /** Where it came from. */
    Trail trail();

    /** Whether its sender gave it an id. If not, {@link #trail()} has a new id at each delivery. */
    default boolean named() {
        return TrailHeaders.id(properties()) != null;
    }

    /** Whether the body was no kanban; it is presented as metadata, {@link #body()} has it unchanged. */
    boolean foreign();

    /** Whether RabbitMQ delivered it before, so that it may have been handled. */
    boolean repeated();

    /** The instance it is for, from 1; 0 where neither queue nor settings tell. */
    int number();

    /** Unknown fields of its gRPC message, as protobuf bytes; usually empty. Not copied. */
    default byte[] unknown() {
        return TrailHeaders.unknown(properties());
    }

    /** The body as it came. Not copied: don't change it. */
    byte[] body();

    /** The properties and headers as they came. */
    AMQP.BasicProperties properties();

    /** Acknowledges it, and remembers its id to drop duplicates. Call it when its outputs are confirmed. */
    void handled();

    /** Publishes it to {@code dead} with the reason, and acknowledges it when that is confirmed. */
    void park(String reason);

    /** Returns it to its queue. A closing reader no longer waits for it. */
    void giveBack();
}
