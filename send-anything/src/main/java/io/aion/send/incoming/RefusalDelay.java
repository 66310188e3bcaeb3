package io.aion.send.incoming;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Postpones the refusal of an unroutable kanban. A master and its workers apply a change at slightly different times,
 * so a kanban may arrive before its target microservice exists.
 */
public final class RefusalDelay {

    /** Refuses at once. */
    public static final RefusalDelay NONE = new RefusalDelay(_ -> false, Duration.ZERO);

    private final Predicate<String> isInSameFleet;
    private final long delayNanos;
    /** The recent refusals, by sending device and target microservice. */
    private final Map<List<String>, RefusalTimes> refusalsByRoute = new HashMap<>();

    /** The times of the first and the latest refusal, from {@link System#nanoTime()}. */
    private record RefusalTimes(long firstNanos, long lastNanos) {}

    /**
     * Creates a delay.
     *
     * @param isInSameFleet whether the named device may belong to this device's fleet, which consists of a master and
     *     its workers
     * @param delay how long the kanban for a microservice may wait
     */
    public RefusalDelay(Predicate<String> isInSameFleet, Duration delay) {
        this.isInSameFleet = isInSameFleet;
        delayNanos = delay.toNanos();
    }

    /**
     * Returns whether an unroutable kanban from the device should wait instead of being refused. The delay starts with
     * the first such kanban for the microservice. After the delay, further kanban are refused at once. A new delay can
     * start only after no such kanban has arrived for the length of the delay.
     */
    synchronized boolean shouldWait(String device, String service) {
        if (!isInSameFleet.test(device)) {
            return false;
        }
        long now = System.nanoTime();
        refusalsByRoute.values().removeIf(times -> now - times.lastNanos() > delayNanos);
        RefusalTimes times = refusalsByRoute.merge(
                List.of(device, service),
                new RefusalTimes(now, now),
                (old, _) -> new RefusalTimes(old.firstNanos(), now));
        return now - times.firstNanos() < delayNanos;
    }
}
