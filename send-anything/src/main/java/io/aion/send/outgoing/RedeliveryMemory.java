package io.aion.send.outgoing;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.receiving.Delivery;
import io.aion.programs.ContentHash;
import io.aion.send.protocol.MessagePropertiesCodec;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * Remembers outgoing kanban (messages) across connections, in case RabbitMQ redelivers them.
 *
 * <p>It keeps the IDs of the kanban that the other device has accepted, so that they are not sent twice. A quorum queue
 * can lose the last acknowledgements before a channel closes (rabbitmq-server issue 10327). The receiver would not
 * detect these duplicates if it has restarted, or if it runs aion-core (the original AION).
 *
 * <p>It also keeps the IDs that AION assigned to kanban that arrived without an ID, because a file transfer can resume
 * only under the same ID. Such a kanban is recognized by its content, so identical kanban may swap IDs, which is
 * harmless.
 */
final class RedeliveryMemory {

    /**
     * The maximum number of assigned IDs to remember. It is enough for the unacknowledged kanban of a hundred queues.
     */
    private static final int MAX_ASSIGNED_IDS = 10_000;

    /** The content hash of each requeued kanban, by assigned ID. */
    private final Map<String, String> contentHashById = new LinkedHashMap<>();

    /** The most recently acknowledged IDs of each queue, oldest first. */
    private final Map<String, SequencedSet<String>> acceptedIdsByQueue = new HashMap<>();

    private final int maxAcceptedIdsPerQueue;

    /**
     * Creates an empty memory.
     *
     * @param window the maximum number of unacknowledged kanban per queue
     */
    RedeliveryMemory(int window) {
        // A kanban whose acknowledgement was lost still occupies a place in the window. Until it is redelivered, at
        // most one more window of kanban can follow it, so two windows of IDs are enough.
        maxAcceptedIdsPerQueue = 2 * window;
    }

    /**
     * Passes a kanban to the consumer. If the other device has already accepted the kanban, it is only acknowledged.
     */
    void deliver(String queue, Delivery delivery, Consumer<Delivery> consumer) {
        Delivery tracked = new TrackedDelivery(this, queue, delivery, trailWithStableId(queue, delivery));
        if (delivery.isRedelivered() && wasAccepted(queue, delivery.trail().id())) {
            tracked.acknowledge();
        } else {
            consumer.accept(tracked);
        }
    }

    private synchronized boolean wasAccepted(String queue, String id) {
        return acceptedIdsByQueue.containsKey(queue)
                && acceptedIdsByQueue.get(queue).contains(id);
    }

    private synchronized void rememberAccepted(String queue, String id) {
        SequencedSet<String> ids = acceptedIdsByQueue.computeIfAbsent(queue, _ -> new LinkedHashSet<>());
        ids.addLast(id);
        if (ids.size() > maxAcceptedIdsPerQueue) {
            ids.removeFirst();
        }
    }

    /** Returns whether a kanban has files, but arrived without an ID of its own. */
    private static boolean needsStableId(Delivery delivery) {
        return !delivery.hasMessageId() && !delivery.kanban().fileList().isEmpty();
    }

    /**
     * Returns the kanban's trail, which holds its ID, origin and times. If AION assigned an ID during an earlier
     * delivery, the returned trail reuses that ID.
     */
    private Trail trailWithStableId(String queue, Delivery delivery) {
        Trail trail = delivery.trail();
        String earlierId = needsStableId(delivery) && delivery.isRedelivered() ? reclaimId(queue, delivery) : "";
        if (!earlierId.isEmpty()) {
            trail = new Trail(
                    earlierId,
                    // If the kanban starts a flow, its ID is also the flow's ID.
                    trail.flow().equals(trail.id()) ? earlierId : trail.flow(),
                    trail.parents(),
                    trail.service(),
                    trail.number(),
                    trail.sent(),
                    trail.entered(),
                    trail.left(),
                    trail.traceparent());
        }
        return trail;
    }

    /** Removes and returns an ID that was assigned to identical content, or an empty string if there is none. */
    private synchronized String reclaimId(String queue, Delivery delivery) {
        if (contentHashById.isEmpty()) {
            return "";
        }
        String hash = contentHash(queue, delivery);
        for (Map.Entry<String, String> entry : contentHashById.entrySet()) {
            if (entry.getValue().equals(hash)) {
                contentHashById.remove(entry.getKey());
                return entry.getKey();
            }
        }
        return "";
    }

    private synchronized void rememberId(String id, String queue, Delivery delivery) {
        if (contentHashById.size() >= MAX_ASSIGNED_IDS) {
            contentHashById.remove(contentHashById.keySet().iterator().next());
        }
        contentHashById.put(id, contentHash(queue, delivery));
    }

    private static String contentHash(String queue, Delivery delivery) {
        String hashInput = queue
                + '\0'
                + MessagePropertiesCodec.pack(delivery.properties())
                + '\0'
                + ContentHash.of(delivery.body());
        return ContentHash.of(hashInput.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * A delivery that tells the memory when it is acknowledged or requeued.
     *
     * @param delegate the delivery from RabbitMQ
     */
    private record TrackedDelivery(RedeliveryMemory memory, String queue, Delivery delegate, Trail trail)
            implements Delivery {

        @Override
        public Kanban kanban() {
            return delegate.kanban();
        }

        @Override
        public boolean isForeign() {
            return delegate.isForeign();
        }

        @Override
        public boolean isRedelivered() {
            return delegate.isRedelivered();
        }

        @Override
        public int instanceNumber() {
            return delegate.instanceNumber();
        }

        @Override
        public byte[] body() {
            return delegate.body();
        }

        @Override
        public AMQP.BasicProperties properties() {
            return delegate.properties();
        }

        @Override
        public void acknowledge() {
            memory.rememberAccepted(queue, trail.id());
            delegate.acknowledge();
        }

        @Override
        public void deadLetter(String reason) {
            delegate.deadLetter(reason);
        }

        @Override
        public void requeue() {
            if (needsStableId(delegate)) {
                memory.rememberId(trail.id(), queue, delegate);
            }
            delegate.requeue();
        }
    }
}
