package io.aion.sweeper.waiting;

import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Derives from RabbitMQ's statistics when kanban have left their queues, so that their files may be deleted. Each queue
 * has a watermark: all kanban that arrived before that time have left the queue. A kanban that was moved to
 * {@code dead} or {@code unrouted} is called parked, and still needs its files.
 *
 * <p>Also assigns each queue a number for {@link WaitingKanbanIndex}. Times are monotonic milliseconds, and
 * {@link Long#MIN_VALUE} means never.
 *
 * <p>RabbitMQ's statistics may be up to {@link SafetyMargins#statisticsLagMillis} old, so times that are derived from them get this margin.
 */
public final class QueueTracker {

    /** The queue number for a kanban that may be in any queue, or in several. */
    public static final int ANY_QUEUES = 0;
    /** The queue number for a kanban that is in exactly one unknown queue. */
    public static final int ONE_UNKNOWN_QUEUE = 1;

    /** More queues than a device has, and few enough for a {@code short}. */
    private static final int MAX_QUEUES = 16_000;

    private static final List<String> PARKING_QUEUES = List.of(Names.DEAD, Names.UNROUTED);

    private final SafetyMargins margins;
    private final TargetQueues targets;
    /** The queue names by number. The first two entries stand for {@link #ANY_QUEUES} and {@link #ONE_UNKNOWN_QUEUE}. */
    private final List<String> names = new ArrayList<>(List.of("", ""));

    private final Map<String, Integer> numbers = new HashMap<>(Map.of("", ANY_QUEUES));
    private final Map<String, QueueWatermark> watermarks = new HashMap<>();
    /**
     * The existing input and device queues. The empty name stands for a dummy queue, so that there is always a
     * watermark.
     */
    private Set<String> existingQueues = Set.of("");

    private ParkedCounts parkedCounts = new ParkedCounts(-1, 0);
    private long parkedAt = Long.MIN_VALUE;
    private long noneParkedAt = Long.MIN_VALUE;
    private long movedAt = Long.MIN_VALUE;

    /** How many kanban are parked (-1 before the first sample), and how many have left the parking queues. */
    private record ParkedCounts(long depth, long departedCount) {}

    /** Creates an empty tracker. */
    public QueueTracker(SafetyMargins margins, TargetQueues targets) {
        this.margins = margins;
        this.targets = targets;
    }

    /** Returns whether the number is {@link #ANY_QUEUES} or {@link #ONE_UNKNOWN_QUEUE}. */
    public static boolean isUnknown(int queue) {
        return queue <= ONE_UNKNOWN_QUEUE;
    }

    /**
     * Returns the number of a queue, and assigns it on first use. Once all numbers are taken, a new queue gets
     * {@link #ANY_QUEUES}.
     */
    public int numberOf(String queue) {
        Integer number = numbers.get(queue);
        if (number != null) {
            return number;
        }
        if (names.size() == MAX_QUEUES) {
            return ANY_QUEUES;
        }
        numbers.put(queue, names.size());
        names.add(queue);
        return names.size() - 1;
    }

    /** Returns the name of a queue; empty for {@link #ANY_QUEUES} and {@link #ONE_UNKNOWN_QUEUE}. */
    public String nameOf(int number) {
        return names.get(number);
    }

    /**
     * Processes a sample of the statistics of all queues.
     *
     * @param isTracked selects the queues whose watermark is needed
     * @param isConfirmedEmpty confirms that a queue with a count of 0 is really empty
     */
    public void update(
            long now, Map<String, QueueCount> counts, Predicate<String> isTracked, Predicate<String> isConfirmedEmpty) {
        countParked(now, counts, isConfirmedEmpty);
        // The service broker moves kanban out of queues that services.yml no longer defines.
        if (counts.entrySet().stream()
                .anyMatch(entry -> entry.getValue().depth() > 0 && !targets.isDefined(baseName(entry.getKey())))) {
            movedAt = now;
        }
        boolean hasKanbanInTransit = counts.entrySet().stream()
                .anyMatch(entry -> entry.getKey().startsWith(Names.TO_PREFIX)
                        && entry.getValue().depth() > 0);
        if (hasKanbanInTransit) {
            // A bridge queue (to.*) holds kanban that are already in the log, but not yet in their target queue. The
            // watermarks must not pass them.
            return;
        }
        Set<String> queueNames = new HashSet<>(Set.of(""));
        counts.keySet().stream()
                .filter(name -> name.startsWith(Names.BEFORE_PREFIX) || name.startsWith(Names.DEVICE_PREFIX))
                .forEach(name -> queueNames.add(baseName(name)));
        existingQueues = Set.copyOf(queueNames);
        queueNames.addAll(names);
        for (String name : queueNames) {
            if (isTracked.test(name)) {
                QueueCount count = counts.getOrDefault(name, QueueCount.EMPTY);
                QueueCount secondQueueCount = counts.get(name + Names.SECOND_SUFFIX);
                QueueCount total = secondQueueCount == null ? count : count.plus(secondQueueCount);
                watermarks
                        .computeIfAbsent(name, _ -> new QueueWatermark(margins))
                        .update(
                                now,
                                total,
                                total.depth() == 0 && (!counts.containsKey(name) || isConfirmedEmpty.test(name)));
            }
        }
    }

    /**
     * Adjusts the counts, so that a queue counts as not empty while it has a spill (a disk buffer), or while its
     * batches are being unpacked. In both cases, its kanban move between several queues. RabbitMQ counts these queues
     * at different moments, so a kanban could be missing from all counts.
     */
    public static void adjustForSpills(Map<String, QueueCount> counts) {
        for (String name : List.copyOf(counts.keySet())) {
            if (name.endsWith(Names.UNPACKED_SUFFIX)) {
                counts.put(name.substring(0, name.lastIndexOf('.')), new QueueCount(1, 0, false));
            }
            Names.queueOfSpill(name).ifPresent(queue -> {
                counts.remove(Names.intakeQueue(queue));
                counts.put(queue, new QueueCount(1, 0, false));
            });
        }
    }

    /**
     * Returns the name of the input queue to which a second queue belongs. A second queue collects the kanban while the
     * input queue is recreated with another type. Other names are returned unchanged.
     */
    private static String baseName(String name) {
        return name.endsWith(Names.SECOND_SUFFIX)
                ? name.substring(0, name.length() - Names.SECOND_SUFFIX.length())
                : name;
    }

    /** Returns whether the queue holds parked kanban. */
    public static boolean isParkingQueue(String queue) {
        return PARKING_QUEUES.contains(queue);
    }

    /**
     * Records that a kanban may have been parked just now. The recorded time lies a little in the future, so that it
     * also covers kanban whose log entries are read with a delay.
     */
    public void markMaybeParked(long now) {
        parkedAt = now + margins.statisticsLagMillis();
    }

    private void countParked(long now, Map<String, QueueCount> counts, Predicate<String> isConfirmedEmpty) {
        long depth = 0;
        long departed = 0;
        boolean areAllEmpty = true;
        for (String name : PARKING_QUEUES) {
            QueueCount count = counts.getOrDefault(name, QueueCount.EMPTY);
            depth += count.depth();
            departed += count.departedCount();
            areAllEmpty =
                    areAllEmpty && count.depth() == 0 && (!counts.containsKey(name) || isConfirmedEmpty.test(name));
        }
        if (!areAllEmpty && depth == 0) {
            depth = 1; // A kanban arrived after RabbitMQ's last count.
        }
        boolean isFirstSample = parkedCounts.depth() < 0;
        // The depth plus the departures is the total of all arrivals, so a rise means a newly parked kanban. If the
        // departures fall, the counter was reset, and the arrivals are unknown.
        if (isFirstSample
                ? depth > 0
                : depth + departed > parkedCounts.depth() + parkedCounts.departedCount()
                        || departed < parkedCounts.departedCount()) {
            markMaybeParked(now);
        }
        if (areAllEmpty) {
            noneParkedAt = now - margins.statisticsLagMillis();
        }
        parkedCounts = new ParkedCounts(depth, departed);
    }

    /** Returns the queue's watermark. For an unknown queue, returns the earliest watermark of all queues. */
    long watermark(int queue) {
        return isUnknown(queue)
                ? existingQueues.stream().mapToLong(this::watermark).min().orElse(Long.MIN_VALUE)
                : watermark(names.get(queue));
    }

    private long watermark(String queue) {
        QueueWatermark queueWatermark = watermarks.get(queue);
        return queueWatermark == null ? Long.MIN_VALUE : queueWatermark.watermark();
    }

    /**
     * Returns whether a kanban that has left this queue went to its consumer. This is false for a queue that
     * services.yml no longer defines, because the service broker moves its kanban to other queues.
     */
    boolean deliversToConsumer(int queue) {
        return targets.isDefined(names.get(queue));
    }

    /**
     * Returns the latest time at which the service broker may have moved kanban out of an obsolete queue. Each queue is
     * seen empty at a different moment, so a moved kanban can still be queued even after all queues were seen empty.
     */
    long movedAt() {
        return Math.max(movedAt, targets.changedAt());
    }

    /** Returns the latest time at which a kanban may have been parked. */
    long parkedAt() {
        return parkedAt;
    }

    /** Returns whether any kanban is parked. Assumes so before the first sample. */
    boolean hasParked() {
        return parkedCounts.depth() != 0;
    }

    /** Returns the last time at which no kanban was parked. */
    long noneParkedAt() {
        return noneParkedAt;
    }
}
