package io.aion.send.protocol;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One message between two devices. */
public sealed interface Frame {

    /** The newest version of the protocol that this AION speaks. */
    int VERSION = 3;

    /** The oldest one: kanban cross, their files don't. */
    int OLDEST = 1;

    /** From this one on, files cross. */
    int WITH_FILES = 2;

    /** From this one on, the side that takes kanban may open the connection. */
    int WITH_REVERSE_CONNECTIONS = 3;

    /**
     * The first one, from the side that has kanban to send; or from one that has opened the connection to be sent some. That one
     * is greeted in turn when there are any.
     *
     * @param version the oldest that it speaks: an AION of that version looks at no more
     * @param from name of the greeting device
     * @param to name by which it knows the other one
     * @param newest version that it speaks
     * @param processId 0 from a side that sends; else the number of the process that takes kanban, which tells two devices with the same
     *     name apart
     */
    record Hello(int version, String from, String to, int newest, long processId) implements Frame {

        /** From a side that sends. */
        public Hello(int version, String from, String to, int newest) {
            this(version, from, to, newest, 0);
        }
    }

    /**
     * The answer: kanban may come.
     *
     * @param version the newest that both speak
     * @param processId as in {@link Hello}; 0 to an older AION
     */
    record Welcome(int version, long processId) implements Frame {}

    /**
     * A kanban.
     *
     * @param sequence by which the answer names it; unique on this connection
     * @param queue in which it waited; order is kept within one
     * @param service the next service; or the one that finished it, if the next follows from that
     * @param number the instance of that service
     * @param byKey whether the next service follows from sender and connection key
     * @param connectionKey of the kanban
     * @param properties of its message on RabbitMQ, headers among them
     * @param body of that message, unchanged
     * @param hasPaths whether it names folders or files of the sending device
     * @param filesOf whose its files are there, as {@link Stored} said it; empty without files
     */
    record KanbanMessage(
            long sequence,
            String queue,
            String service,
            int number,
            boolean byKey,
            String connectionKey,
            Map<String, @Nullable Object> properties,
            byte[] body,
            boolean hasPaths,
            String filesOf)
            implements Frame {

        KanbanMessage withPaths(boolean any, String owner) {
            return new KanbanMessage(
                    sequence, queue, service, number, byKey, connectionKey, properties, body, any, owner);
        }
    }

    /**
     * The files of a kanban are about to come. The kanban follows when they are there.
     *
     * @param transfer by which chunks and answers name it; unique on this connection
     * @param queue in which the kanban waits
     * @param service as in {@link KanbanMessage}
     * @param number as in {@link KanbanMessage}
     * @param byKey as in {@link KanbanMessage}
     * @param connectionKey as in {@link KanbanMessage}
     * @param kanban its id
     * @param fingerprint of names, sizes and dates: another one where a file has changed
     * @param bytes of all files together
     * @param fresh whether nothing of it was sent before: chunks follow without waiting for {@link Resume}
     * @param flow of the kanban; empty from an older AION
     * @param files how many there are; 0 from an older AION
     */
    record Offer(
            long transfer,
            String queue,
            String service,
            int number,
            boolean byKey,
            String connectionKey,
            String kanban,
            long fingerprint,
            long bytes,
            boolean fresh,
            String flow,
            int files)
            implements Frame {

        /** Most transfers of one connection without an answer: each has files open there. */
        public static final int AT_ONCE = 256;
    }

    /**
     * The answer to an offer that is not fresh.
     *
     * @param chunk number of the first one that is missing
     */
    record Resume(long transfer, long chunk) implements Frame {}

    /**
     * All chunks are sent.
     *
     * @param chunks how many there are
     */
    record Sent(long transfer, long chunks) implements Frame {}

    /**
     * The sending device gives the transfer up.
     *
     * @param reason for a person
     */
    record Withdrawn(long transfer, String reason) implements Frame {}

    /**
     * All files of a kanban are on the disk of the receiving device.
     *
     * @param owner whose files they are there, {@code <service>_<number>}
     */
    record Stored(long transfer, String owner) implements Frame {}

    /**
     * The files can't be taken now. What is there of them stays.
     *
     * @param reason for a person
     */
    record RetryLater(long transfer, String reason) implements Frame {}

    /** RabbitMQ of the receiving device has confirmed the kanban. */
    record Taken(long sequence) implements Frame {}

    /**
     * A kanban, or a transfer of files, can't go on there. It is the sending device's again.
     *
     * @param sequence of the kanban or the transfer
     * @param reason what is wrong and what to do
     */
    record Refused(long sequence, String reason) implements Frame {}

    /** Nothing to say, but still there. */
    record Alive() implements Frame {}

    /**
     * The last one: its sender closes the connection.
     *
     * @param reason for a person
     */
    record Bye(String reason) implements Frame {}
}
