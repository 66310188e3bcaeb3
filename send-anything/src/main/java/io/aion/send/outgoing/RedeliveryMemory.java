package io.aion.send.outgoing;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.receiving.Delivery;
import io.aion.programs.ContentHash;
import io.aion.send.protocol.MessageProperties;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.Consumer;

/**
 * What the sending side remembers about kanban that RabbitMQ may deliver again. It outlives connections.
 *
 * <ul>
 *   <li>The ids of kanban that the other device has taken. A quorum queue can lose the last acknowledgements before a
 *       channel closes (rabbitmq-server issue 10327), and then delivers these kanban again. A device that has restarted
 *       meanwhile, or that runs the original AION, would not recognise them.
 *   <li>The ids that AION assigned to kanban without one. Such a kanban keeps its id after a break, so that its files
 *       resume. Equal kanban have an id each, and it does not matter which of them has which.
 * </ul>
 */
final class RedeliveryMemory {

    /** More than a device has in hand of a hundred queues. */
    private static final int MOST = 10_000;

    /** By assigned id, a hash of each kanban that went back to its queue. */
    private final Map<String, String> waiting = new LinkedHashMap<>();

    /** By queue, the ids that were acknowledged last, the oldest first. */
    private final Map<String, SequencedSet<String>> taken = new HashMap<>();

    private final int takenPerQueue;

    /** @param window most unacknowledged kanban of a queue */
    RedeliveryMemory(int window) {
        // A lost acknowledgement keeps its place in the window, so at most one window of others can follow it.
        takenPerQueue = 2 * window;
    }

    /** Passes a kanban to the consumer, unless the other device has it already: then it is only acknowledged. */
    void deliver(String queue, Delivery delivery, Consumer<Delivery> consumer) {
        Delivery tracked = new TrackedDelivery(this, queue, delivery, trail(queue, delivery));
        if (delivery.repeated() && wasTaken(queue, delivery.trail().id())) {
            tracked.handled();
        } else {
            consumer.accept(tracked);
        }
    }

    private synchronized boolean wasTaken(String queue, String id) {
        return taken.containsKey(queue) && taken.get(queue).contains(id);
    }

    private synchronized void rememberTaken(String queue, String id) {
        SequencedSet<String> ids = taken.computeIfAbsent(queue, _ -> new LinkedHashSet<>());
        ids.addLast(id);
        if (ids.size() > takenPerQueue) {
            ids.removeFirst();
        }
    }

    private static boolean needsStableId(Delivery delivery) {
        return !delivery.named() && !delivery.kanban().fileList().isEmpty();
    }

    /** With the id that the kanban had before the break, if AION assigned it. */
    private Trail trail(String queue, Delivery delivery) {
        Trail trail = delivery.trail();
        String before = needsStableId(delivery) && delivery.repeated() ? take(queue, delivery) : "";
        if (!before.isEmpty()) {
            trail = new Trail(
                    before,
                    trail.flow().equals(trail.id()) ? before : trail.flow(),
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

    private synchronized String take(String queue, Delivery delivery) {
        if (waiting.isEmpty()) {
            return "";
        }
        String content = content(queue, delivery);
        for (Iterator<Map.Entry<String, String>> all = waiting.entrySet().iterator(); all.hasNext(); ) {
            Map.Entry<String, String> each = all.next();
            if (each.getValue().equals(content)) {
                all.remove();
                return each.getKey();
            }
        }
        return "";
    }

    private synchronized void keep(String id, String queue, Delivery delivery) {
        if (waiting.size() >= MOST) {
            waiting.remove(waiting.keySet().iterator().next());
        }
        waiting.put(id, content(queue, delivery));
    }

    private static String content(String queue, Delivery delivery) {
        String all =
                queue + '\0' + MessageProperties.pack(delivery.properties()) + '\0' + ContentHash.of(delivery.body());
        return ContentHash.of(all.getBytes(StandardCharsets.UTF_8));
    }

    /** Tells the memory how a kanban was settled. @param came as RabbitMQ delivered it */
    private record TrackedDelivery(RedeliveryMemory memory, String queue, Delivery came, Trail trail)
            implements Delivery {

        @Override
        public Kanban kanban() {
            return came.kanban();
        }

        @Override
        public boolean foreign() {
            return came.foreign();
        }

        @Override
        public boolean repeated() {
            return came.repeated();
        }

        @Override
        public int number() {
            return came.number();
        }

        @Override
        public byte[] body() {
            return came.body();
        }

        @Override
        public AMQP.BasicProperties properties() {
            return came.properties();
        }

        @Override
        public void handled() {
            memory.rememberTaken(queue, trail.id());
            came.handled();
        }

        @Override
        public void park(String reason) {
            came.park(reason);
        }

        @Override
        public void giveBack() {
            if (needsStableId(came)) {
                memory.keep(trail.id(), queue, came);
            }
            came.giveBack();
        }
    }
}
