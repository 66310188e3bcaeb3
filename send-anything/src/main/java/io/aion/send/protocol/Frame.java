package io.aion.send.protocol;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One unit of the protocol between two devices.
 *
 * <p>A connection starts with {@link Hello} and {@link Welcome}. Each {@link KanbanMessage} is answered by
 * {@link Accepted} or {@link Refused}. If a kanban (message) has files, the sender transfers them first: it sends an
 * {@link Offer}, the chunks of data, and {@link Sent}. The receiver confirms the files with {@link Stored}.
 */
public sealed interface Frame {

    /** The newest version of the protocol that this AION speaks. */
    int MAX_VERSION = 3;

    /** The oldest supported version, which transfers kanban but no files. */
    int MIN_VERSION = 1;

    /** The first version that transfers files. */
    int FILES_SINCE_VERSION = 2;

    /** The first version with reverse connections, which the receiver opens. */
    int REVERSE_SINCE_VERSION = 3;

    /**
     * The greeting that starts a connection. On a reverse connection the receiver greets first, and the sender greets
     * when it starts to use the connection.
     *
     * @param version the oldest supported version. Version 1 peers read only this field, and not {@code newest}
     * @param from the name of the greeting device
     * @param to the name by which the greeting device knows the other device
     * @param newest the newest supported version
     * @param processId 0 from a sender. From a receiver, a random ID that distinguishes devices with the same name
     */
    record Hello(int version, String from, String to, int newest, long processId) implements Frame {

        /** Creates a sender's greeting. */
        public Hello(int version, String from, String to, int newest) {
            this(version, from, to, newest, 0);
        }
    }

    /**
     * Accepts a greeting.
     *
     * @param version the newest version that both sides support
     * @param processId the receiver's random ID, as in {@link Hello}; 0 from an older AION
     */
    record Welcome(int version, long processId) implements Frame {}

    /**
     * Carries a kanban.
     *
     * @param sequence identifies the kanban in the answer; unique on this connection
     * @param queue the source queue, within which order is preserved
     * @param service the target microservice, or the producing one if {@code byKey} is set
     * @param number the instance number of that microservice
     * @param byKey whether the receiver derives the target from the producing microservice and the connection key
     * @param connectionKey the kanban's connection key
     * @param properties the AMQP properties, including the headers
     * @param body the unchanged message body
     * @param hasPaths whether the kanban contains paths of the sending device
     * @param filesOf the instance that owns the kanban's files on the receiver, from {@link Stored#owner()}; empty if
     *     there are no files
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

        KanbanMessage withPaths(boolean newHasPaths, String newFilesOf) {
            return new KanbanMessage(
                    sequence, queue, service, number, byKey, connectionKey, properties, body, newHasPaths, newFilesOf);
        }
    }

    /**
     * Announces the files of a kanban. The kanban follows once they are stored.
     *
     * @param transfer identifies the transfer in chunks and answers; unique on this connection
     * @param queue the source queue
     * @param service as in {@link KanbanMessage}
     * @param number as in {@link KanbanMessage}
     * @param byKey as in {@link KanbanMessage}
     * @param connectionKey as in {@link KanbanMessage}
     * @param kanban the kanban's ID
     * @param fingerprint a hash of the files' names, sizes and timestamps
     * @param bytes the total size of the files
     * @param fresh whether this is a first attempt, whose chunks follow without waiting for {@link Resume}
     * @param flow the kanban's flow ID; empty from an older AION
     * @param files the number of files; 0 from an older AION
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

        /** The maximum number of unanswered transfers per connection. Each keeps files open on the receiver. */
        public static final int MAX_CONCURRENT = 256;
    }

    /**
     * Answers an offer that is not pipelined, and tells the sender where to continue.
     *
     * @param chunk the zero-based number of the first chunk that the receiver lacks
     */
    record Resume(long transfer, long chunk) implements Frame {}

    /** Signals that all chunks are sent. */
    record Sent(long transfer, long chunks) implements Frame {}

    /**
     * Cancels a transfer from the sending side.
     *
     * @param reason a message for the operator
     */
    record Withdrawn(long transfer, String reason) implements Frame {}

    /**
     * Confirms that all files of a kanban are on the receiver's disk.
     *
     * @param owner the instance that owns the files, {@code <service>_<number>}
     */
    record Stored(long transfer, String owner) implements Frame {}

    /**
     * Rejects a transfer temporarily. The receiver keeps the partial files.
     *
     * @param reason a message for the operator
     */
    record RetryLater(long transfer, String reason) implements Frame {}

    /** Reports that the receiving device's RabbitMQ has confirmed the kanban. */
    record Accepted(long sequence) implements Frame {}

    /**
     * Rejects a kanban or a transfer permanently. The sender remains responsible for the kanban.
     *
     * @param sequence the {@link KanbanMessage#sequence()} or {@link Offer#transfer()} that is rejected
     * @param reason the cause and the fix
     */
    record Refused(long sequence, String reason) implements Frame {}

    /** Shows that the connection is still alive. */
    record Heartbeat() implements Frame {}

    /**
     * The last frame before its sender closes the connection.
     *
     * @param reason a message for the operator
     */
    record Bye(String reason) implements Frame {}
}
