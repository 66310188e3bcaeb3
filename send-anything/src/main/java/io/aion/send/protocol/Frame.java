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
     * @param minVersion the oldest supported version. Version 1 peers read only this field, and not {@code maxVersion}
     * @param from the name of the greeting device
     * @param to the name by which the greeting device knows the other device
     * @param maxVersion the newest supported version
     * @param processId the receiver's random ID, which distinguishes devices with the same name; 0 if the greeting
     *     comes from a sender
     */
    record Hello(int minVersion, String from, String to, int maxVersion, long processId) implements Frame {

        /** Creates a sender's greeting. */
        public Hello(int minVersion, String from, String to, int maxVersion) {
            this(minVersion, from, to, maxVersion, 0);
        }
    }

    /**
     * Accepts a greeting.
     *
     * @param version the newest version that both sides support
     * @param processId the receiver's random ID, as in {@link Hello}; 0 if the version has no reverse connections
     */
    record Welcome(int version, long processId) implements Frame {}

    /**
     * Carries a kanban.
     *
     * @param sequence identifies the kanban in the answer; unique on this connection
     * @param queue the source queue, within which order is preserved
     * @param service the target microservice, or the producing one if {@code routedByKey} is set
     * @param instanceNumber the instance number of that microservice
     * @param routedByKey whether the receiver derives the target from the producing microservice and the connection key
     * @param connectionKey the kanban's connection key
     * @param properties the AMQP properties, including the headers
     * @param body the unchanged message body
     * @param hasPaths whether the kanban contains paths of the sending device
     * @param fileOwner the instance that owns the kanban's files on the receiver, from {@link Stored#owner()}; empty if
     *     there are no files
     */
    record KanbanMessage(
            long sequence,
            String queue,
            String service,
            int instanceNumber,
            boolean routedByKey,
            String connectionKey,
            Map<String, @Nullable Object> properties,
            byte[] body,
            boolean hasPaths,
            String fileOwner)
            implements Frame {}

    /**
     * Announces the files of a kanban. The kanban follows once they are stored.
     *
     * @param transferId identifies the transfer in chunks and answers; unique on this connection
     * @param queue the source queue
     * @param service as in {@link KanbanMessage}
     * @param instanceNumber as in {@link KanbanMessage}
     * @param routedByKey as in {@link KanbanMessage}
     * @param connectionKey as in {@link KanbanMessage}
     * @param kanbanId the kanban's ID
     * @param fingerprint a hash of the files' names, sizes and timestamps
     * @param totalBytes the total size of the files
     * @param isPipelined whether this is a first attempt, whose chunks follow without waiting for {@link Resume}
     * @param flowId the kanban's flow ID; empty if the sender's AION predates this field
     * @param fileCount the number of files; 0 if the sender's AION predates this field
     */
    record Offer(
            long transferId,
            String queue,
            String service,
            int instanceNumber,
            boolean routedByKey,
            String connectionKey,
            String kanbanId,
            long fingerprint,
            long totalBytes,
            boolean isPipelined,
            String flowId,
            int fileCount)
            implements Frame {

        /** The maximum number of unanswered transfers per connection. Each keeps files open on the receiver. */
        public static final int MAX_CONCURRENT = 256;
    }

    /**
     * Answers an offer that is not pipelined, and tells the sender where to continue.
     *
     * @param firstMissingChunk the zero-based number of the first chunk that the receiver lacks
     */
    record Resume(long transferId, long firstMissingChunk) implements Frame {}

    /** Signals that all chunks are sent. */
    record Sent(long transferId, long chunkCount) implements Frame {}

    /**
     * Cancels a transfer from the sending side.
     *
     * @param reason a message for the operator
     */
    record Withdrawn(long transferId, String reason) implements Frame {}

    /**
     * Confirms that all files of a kanban are on the receiver's disk.
     *
     * @param owner the instance that owns the files, {@code <service>_<number>}
     */
    record Stored(long transferId, String owner) implements Frame {}

    /**
     * Rejects a transfer temporarily. The receiver keeps the partial files.
     *
     * @param reason a message for the operator
     */
    record RetryLater(long transferId, String reason) implements Frame {}

    /** Reports that the receiving device's RabbitMQ has confirmed the kanban. */
    record Accepted(long sequence) implements Frame {}

    /**
     * Rejects a kanban or a transfer permanently. The sender remains responsible for the kanban.
     *
     * @param sequence the {@link KanbanMessage#sequence()} or {@link Offer#transferId()} that is rejected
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
