package io.aion.sweeper.waiting;

import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** What is known of the queues in which kanban wait or are parked. {@link WaitingKanbanIndex} knows each by its number. */
public final class Queues {

    /** In any of the queues, and perhaps in several. */
    public static final int ANYWHERE = 0;
    /** In one of the queues; it is not known in which. */
    public static final int ONE = 1;

    /** More than a device has; a {@code short} has room for them. */
    private static final int MOST = 16_000;

    private static final List<String> PARKING = List.of(Names.DEAD, Names.UNROUTED);

    private final Delays delays;
    private final TargetQueues ways;
    private final List<String> names = new ArrayList<>(List.of("", ""));
    private final Map<String, Integer> numbers = new HashMap<>(Map.of("", ANYWHERE));
    private final Map<String, QueueWatermark> passages = new HashMap<>();
    private Set<String> present = Set.of("");
    private Parked parked = new Parked(-1, 0);
    private long parkedAt = Long.MIN_VALUE;
    private long noneParkedAt = Long.MIN_VALUE;
    private long movedAt = Long.MIN_VALUE;

    private record Parked(long held, long left) {}

    /** Knows nothing yet. */
    public Queues(Delays delays, TargetQueues ways) {
        this.delays = delays;
        this.ways = ways;
    }

    /** Whether it is not known which queue that is. */
    public static boolean isUnknown(int queue) {
        return queue <= ONE;
    }

    /** The number of a queue. */
    public int number(String queue) {
        Integer known = numbers.get(queue);
        if (known != null) {
            return known;
        }
        if (names.size() == MOST) {
            return ANYWHERE;
        }
        numbers.put(queue, names.size());
        names.add(queue);
        return names.size() - 1;
    }

    /** The name of a queue; empty for {@link #ANYWHERE} and {@link #ONE}. */
    public String name(int number) {
        return names.get(number);
    }

    /**
     * RabbitMQ has counted all its queues.
     *
     * @param wanted whether something waits for news of a queue
     * @param empty whether a queue that was counted as empty really is
     */
    public void counted(long now, Map<String, QueueCount> counts, Predicate<String> wanted, Predicate<String> empty) {
        countParked(now, counts, empty);
        if (counts.entrySet().stream()
                .anyMatch(each -> each.getValue().held() > 0 && !ways.names(first(each.getKey())))) {
            movedAt = now;
        }
        boolean underway = counts.entrySet().stream()
                .anyMatch(each -> each.getKey().startsWith(Names.TO_PREFIX)
                        && each.getValue().held() > 0);
        if (underway) {
            return; // What they hold is in the log already, and comes into its next queue later.
        }
        Set<String> all = new HashSet<>(Set.of(""));
        counts.keySet().stream()
                .filter(name -> name.startsWith(Names.BEFORE_PREFIX) || name.startsWith(Names.DEVICE_PREFIX))
                .forEach(name -> all.add(first(name)));
        present = Set.copyOf(all);
        all.addAll(names);
        for (String name : all) {
            if (wanted.test(name)) {
                QueueCount count = counts.getOrDefault(name, QueueCount.NOTHING);
                QueueCount second = counts.get(name + Names.SECOND_SUFFIX);
                QueueCount both = second == null ? count : count.and(second);
                passages.computeIfAbsent(name, _ -> new QueueWatermark(delays))
                        .counted(now, both, both.held() == 0 && (!counts.containsKey(name) || empty.test(name)));
            }
        }
    }

    /** Counts a queue as not empty while it has a spill. Kanban move between its parts, which are counted at different moments. */
    public static void countSpills(Map<String, QueueCount> counts) {
        for (String name : List.copyOf(counts.keySet())) {
            Names.spilled(name).ifPresent(queue -> {
                counts.remove(Names.intake(queue));
                counts.put(queue, new QueueCount(1, 0, false));
            });
        }
    }

    /** The queue for which this one stands in, or itself. */
    private static String first(String name) {
        return name.endsWith(Names.SECOND_SUFFIX)
                ? name.substring(0, name.length() - Names.SECOND_SUFFIX.length())
                : name;
    }

    /** Whether kanban that wait for a person are in a queue of this name. */
    public static boolean isParking(String queue) {
        return PARKING.contains(queue);
    }

    /** A kanban of which the log tells from now on may be parked already: its entry can be read after that. */
    public void late(long now) {
        parkedAt = now + delays.stale();
    }

    private void countParked(long now, Map<String, QueueCount> counts, Predicate<String> empty) {
        long held = 0;
        long left = 0;
        boolean none = true;
        for (String name : PARKING) {
            QueueCount count = counts.getOrDefault(name, QueueCount.NOTHING);
            held += count.held();
            left += count.left();
            none = none && count.held() == 0 && (!counts.containsKey(name) || empty.test(name));
        }
        if (!none && held == 0) {
            held = 1; // It came after RabbitMQ's last count.
        }
        boolean first = parked.held() < 0;
        if (first ? held > 0 : held + left > parked.held() + parked.left() || left < parked.left()) {
            late(now);
        }
        if (none) {
            noneParkedAt = now - delays.stale();
        }
        parked = new Parked(held, left);
    }

    /** Everything that was in this queue before this moment is gone from it. */
    long gone(int queue) {
        return isUnknown(queue)
                ? present.stream().mapToLong(this::gone).min().orElse(Long.MIN_VALUE)
                : gone(names.get(queue));
    }

    private long gone(String queue) {
        QueueWatermark passage = passages.get(queue);
        return passage == null ? Long.MIN_VALUE : passage.gone();
    }

    /** Whether only its reader takes kanban from it; the service broker moves those of queues that the file no longer names. */
    boolean left(int queue) {
        return ways.names(names.get(queue));
    }

    /**
     * When the service broker may last have moved kanban from a queue that the file no longer names into another one. That one may
     * have been empty just before.
     */
    long movedAt() {
        return Math.max(movedAt, ways.changed());
    }

    /** A kanban of which the log told later than this was not parked. */
    long parkedAt() {
        return parkedAt;
    }

    /** Whether any kanban is parked. */
    boolean parked() {
        return parked.held() != 0;
    }

    /** When none was parked. */
    long noneParkedAt() {
        return noneParkedAt;
    }
}
