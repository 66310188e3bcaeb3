package io.aion.sweeper.waiting;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.topology.Names;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

/**
 * Simulates RabbitMQ, microservices and operators on a virtual clock. As in production, the index learns of events
 * late, through the kanban log and queue counts. The simulation also kills and restarts the index.
 */
public final class World {

    private static final SafetyMargins DELAYS = new SafetyMargins(15_000, 30_000);
    private static final long COUNT_INTERVAL = 5_000;
    private static final long MAX_LOG_DELAY = 6_000;

    private static final String DETECTOR = Names.beforeQueue("detector", 1);
    private static final String POOL = Names.beforeQueue("pool", 1);
    private static final String QUIET = Names.beforeQueue("quiet", 1);
    private static final String FAR = Names.deviceQueue("edge", "far", 1);

    private static final ServicesFile WITH_DETECTOR = file("  detector: {command: [x]}");
    private static final ServicesFile WITHOUT_DETECTOR = file("");

    private final Random random;
    private final Map<String, Queue> queues = new LinkedHashMap<>();
    private final List<Message> parked = new ArrayList<>();
    private final List<Event> log = new ArrayList<>();
    private long now = 1_000_000;
    private long parkedLeft;
    private int sent;
    private int read;
    private Map<String, QueueCount> counted = Map.of();
    private Map<String, QueueCount> countedBefore = Map.of();
    private long countedAt;
    private boolean detector = true;

    private QueueTracker tracker;
    private TargetQueues targets;
    private WaitingKanbanIndex waiting;
    /**
     * Holds the time at which the index released each path. {@link WaitingKanbanIndex#ANY_PATH} stands for all paths.
     */
    private final Map<Long, Long> released = new HashMap<>();

    private byte[] saved = new byte[0];
    private int savedRead;

    private interface Event {
        long at();
    }

    private record Sent(long at, List<Message> messages) implements Event {}

    private record Handled(long at, String id, String queue) implements Event {}

    /** A kanban that refers to a file. */
    private static final class Message {
        private final String id;
        private final String file;
        private final int logged;
        private String queue;
        private boolean handled;

        Message(String id, String file, String queue, int logged) {
            this.id = id;
            this.file = file;
            this.queue = queue;
            this.logged = logged;
        }
    }

    private static final class Queue {
        private final List<Message> ready = new ArrayList<>();
        private final List<Message> handedOut = new ArrayList<>();
        private final boolean ordered;
        private long left;

        Queue(boolean ordered) {
            this.ordered = ordered;
        }
    }

    private static ServicesFile file(String detector) {
        String text = """
                deviceName: here
                devices: {edge: {addr: 10.0.0.2}}
                microservices:
                  camera: {command: [x], startup: yes, nextService: {default: [{name: far, device: edge}]}}
                  pool: {command: [x], multiple: yes}
                  quiet: {command: [x]}
                """ + detector;
        return ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    /** Creates a simulation with empty queues. */
    public World(Random random) {
        this.random = random;
        queues.put(DETECTOR, new Queue(true));
        queues.put(POOL, new Queue(false));
        queues.put(QUIET, new Queue(true));
        queues.put(FAR, new Queue(false));
        createIndex();
    }

    private void createIndex() {
        targets = new TargetQueues(60_000);
        targets.update(detector ? WITH_DETECTOR : WITHOUT_DETECTOR, now);
        tracker = new QueueTracker(DELAYS, targets);
        waiting = new WaitingKanbanIndex(tracker, path -> released.put(path, now), 60);
    }

    /** Returns the current index. Each {@link #kill} replaces it. */
    public WaitingKanbanIndex waiting() {
        return waiting;
    }

    /** Simulates one random event, which may involve one of the files. */
    public void step(List<String> files) throws IOException {
        pass(random.nextInt(3_000));
        Queue queue = queue(any(List.copyOf(queues.keySet())));
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> send(any(files));
            case 3, 4, 5 -> take(queue);
            case 6, 7, 8 -> finish(queue);
            case 9 -> deadLetter(queue);
            case 10 -> resolveDeadKanban();
            default -> {
                switch (random.nextInt(30)) {
                    case 0 -> kill();
                    case 1 -> remove();
                    case 2, 3 -> save();
                    case 4 -> pass(random.nextInt(200_000));
                    default -> {}
                }
            }
        }
    }

    /** Advances the virtual clock, and delivers the log entries and counts that are due. */
    public void pass(long millis) {
        for (long end = now + millis; now < end; ) {
            now += Math.min(500, end - now);
            while (read < log.size() && log.get(read).at() <= now) {
                learn(log.get(read++));
            }
            if (now - countedAt >= COUNT_INTERVAL) {
                countedAt = now;
                countedBefore = counted;
                counted = count();
                pollCounts();
            }
        }
    }

    private void learn(Event event) {
        switch (event) {
            case Sent(long at, List<Message> messages) -> {
                boolean named = random.nextInt(5) > 0;
                for (Message message : messages) {
                    int unknown = messages.size() == 1 ? QueueTracker.ONE_UNKNOWN_QUEUE : QueueTracker.ANY_QUEUES;
                    int queue = named ? tracker.numberOf(message.queue) : unknown;
                    if (!waiting.add(message.id, PathHash.of(message.file), queue, now, 0)) {
                        waiting.markUnseen(now);
                    }
                }
            }
            case Handled(long at, String id, String queue) -> waiting.markHandled(id, tracker.numberOf(queue), now);
            default -> throw new IllegalStateException();
        }
    }

    private void pollCounts() {
        // RabbitMQ samples queue depths and acknowledgement counts at different times.
        Map<String, QueueCount> counts = new HashMap<>();
        Map<String, QueueCount> earlier = random.nextBoolean() ? countedBefore : counted;
        Map<String, QueueCount> other = random.nextBoolean() ? countedBefore : counted;
        earlier.forEach((name, count) -> counts.put(
                name,
                new QueueCount(count.depth(), other.getOrDefault(name, count).departedCount(), count.isFifo())));
        if (!counts.isEmpty()) {
            tracker.update(now, counts, name -> true, this::seemsEmpty);
            waiting.prune(now);
        }
    }

    /** Returns RabbitMQ's immediate answer, which ignores delivered but unacknowledged messages. */
    private boolean seemsEmpty(String queue) {
        Queue one = queues.get(queue);
        return one == null ? parked.isEmpty() : one.ready.isEmpty();
    }

    private Map<String, QueueCount> count() {
        Map<String, QueueCount> counts = new HashMap<>();
        queues.forEach((name, queue) -> counts.put(
                name, new QueueCount(queue.ready.size() + queue.handedOut.size(), queue.left, queue.ordered)));
        counts.put(Names.DEAD, new QueueCount(parked.size(), parkedLeft, false));
        return counts;
    }

    private void send(String file) {
        List<String> names = new ArrayList<>(queues.keySet());
        if (!detector) {
            names.remove(DETECTOR);
        }
        List<Message> messages = new ArrayList<>();
        String id = "k" + sent++;
        for (int i = random.nextInt(5) == 0 ? 2 : 1; i > 0; i--) {
            String queue = any(names);
            names.remove(queue);
            Message message = new Message(id, file, queue, log.size());
            queue(queue).ready.add(message);
            messages.add(message);
        }
        log(new Sent(nextLogTime(), messages));
    }

    private long nextLogTime() {
        long last = log.isEmpty() ? 0 : log.getLast().at();
        return Math.max(last, now + random.nextLong(MAX_LOG_DELAY));
    }

    private void log(Event event) {
        log.add(event);
    }

    private void take(Queue queue) {
        for (int i = random.nextInt(1, 5); i > 0 && !queue.ready.isEmpty(); i--) {
            queue.handedOut.add(queue.ready.removeFirst());
        }
    }

    /**
     * Completes some deliveries. A single instance works in order, but a pool of instances and a remote device do not.
     */
    private void finish(Queue queue) {
        for (int i = random.nextInt(1, 5); i > 0 && !queue.handedOut.isEmpty(); i--) {
            int which = queue.ordered ? 0 : random.nextInt(queue.handedOut.size());
            Message message = queue.handedOut.get(which);
            if (message.queue.equals(DETECTOR) || message.queue.equals(POOL)) {
                message.handled = true;
                log(new Handled(nextLogTime(), message.id, message.queue));
            }
            if (random.nextInt(10) == 0) {
                // The consumer is killed before it acknowledges. All deliveries return to the head of the queue, in
                // order.
                queue.ready.addAll(0, queue.handedOut);
                queue.handedOut.clear();
                return;
            }
            queue.handedOut.remove(which);
            queue.left++;
        }
    }

    private void deadLetter(Queue queue) {
        if (!queue.handedOut.isEmpty() && !queue.handedOut.getFirst().handled) {
            parked.add(queue.handedOut.removeFirst());
            queue.left++;
        }
    }

    /** Simulates an operator who drops or resends a kanban of the dead-letter queue. */
    private void resolveDeadKanban() {
        if (!parked.isEmpty()) {
            Message message = parked.remove(random.nextInt(parked.size()));
            parkedLeft++;
            if (random.nextBoolean()) {
                message.queue = detector || !message.queue.equals(DETECTOR) ? message.queue : POOL;
                queue(message.queue).ready.add(message);
            }
        }
    }

    /** Removes a service from services.yml, and moves its queued kanban to another service. */
    private void remove() {
        if (detector) {
            detector = false;
            targets.update(WITHOUT_DETECTOR, now);
            Queue from = queue(DETECTOR);
            from.handedOut.addAll(from.ready);
            for (Message message : from.handedOut) {
                from.left++;
                if (!message.handled) {
                    message.queue = POOL;
                    queue(POOL).ready.add(message);
                }
            }
            from.ready.clear();
            from.handedOut.clear();
        }
    }

    private void save() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        waiting.prune(now);
        waiting.write(new DataOutputStream(bytes));
        saved = bytes.toByteArray();
        savedRead = read;
    }

    private void kill() throws IOException {
        createIndex();
        if (saved.length == 0) {
            waiting.markUnseen(now);
            return;
        }
        waiting.read(new DataInputStream(new ByteArrayInputStream(saved)), now);
        read = savedRead;
        pass(1);
    }

    /** Returns the files that queued kanban refer to, as far as the index has read the log. */
    public Set<String> needed() {
        Set<String> needed = new HashSet<>();
        List<Message> all = new ArrayList<>(parked);
        queues.values().forEach(queue -> {
            all.addAll(queue.ready);
            all.addAll(queue.handedOut);
        });
        all.stream().filter(message -> message.logged < read).forEach(message -> needed.add(message.file));
        return needed;
    }

    /** Returns the last time at which a kanban may have needed the file, according to the index. */
    long released(String file) {
        return Math.max(
                released.getOrDefault(PathHash.of(file), 0L), released.getOrDefault(WaitingKanbanIndex.ANY_PATH, 0L));
    }

    long now() {
        return now;
    }

    /** Drains all queues and lets time pass. */
    public void calm() {
        for (int i = 0; i < 400; i++) {
            queues.values().forEach(queue -> {
                take(queue);
                finish(queue);
            });
            while (!parked.isEmpty()) {
                resolveDeadKanban();
            }
            pass(2_000);
        }
    }

    private Queue queue(String name) {
        return Objects.requireNonNull(queues.get(name));
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
