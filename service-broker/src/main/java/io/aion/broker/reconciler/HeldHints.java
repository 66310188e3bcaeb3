package io.aion.broker.reconciler;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Schedules the queue checks that activation hints trigger. A hint signals that a kanban was sent to a service. It may
 * arrive milliseconds before the kanban, which is written to disk first, so the queue is checked several times.
 *
 * <p>A service gets no further hint while its last hint is <em>held</em>, that is, unacknowledged. The hint is
 * <em>released</em> (acknowledged) after the last check, or as soon as it has caused a start. If the service has no
 * instance left to start, the hint stays held, so that further kanban trigger no checks.
 */
final class HeldHints {

    private final InstanceQueues queues;
    /** The time from a hint's arrival to its last check. */
    private final Duration holdTime;

    private final Set<String> newHints = ConcurrentHashMap.newKeySet();
    private final Map<String, HeldHint> heldHints = new HashMap<>();

    HeldHints(InstanceQueues queues, Duration holdTime) {
        this.queues = queues;
        this.holdTime = holdTime;
    }

    /**
     * A hint that has not been released yet.
     *
     * @param arrivedAt its arrival time
     * @param nextCheckAt the time of its next check
     */
    private record HeldHint(Instant arrivedAt, Instant nextCheckAt) {}

    /** Records a new hint. Thread-safe. */
    void add(String service) {
        newHints.add(service);
    }

    /** Discards all hints, because another service broker takes over. */
    void clear() {
        newHints.clear();
        heldHints.clear();
    }

    /** Returns the services whose queues are due for a check. */
    Set<String> takeDue(Instant now) {
        Set<String> due = new HashSet<>();
        for (Iterator<String> services = newHints.iterator(); services.hasNext(); ) {
            String service = services.next();
            services.remove();
            heldHints.put(service, new HeldHint(now, now));
        }
        heldHints.forEach((service, hint) -> {
            if (!now.isBefore(hint.nextCheckAt())) {
                due.add(service);
            }
        });
        return due;
    }

    /**
     * Releases the hints that need no further check, and returns when the next check is due.
     *
     * @param checkedServices the services that were just checked
     * @param startedServices the services of which an instance was started
     * @param canStart tests whether a kanban could start an instance of the service
     */
    Optional<Instant> releaseFinished(
            Set<String> checkedServices, Set<String> startedServices, Predicate<String> canStart, Instant now) {
        Optional<Instant> earliestCheck = Optional.empty();
        for (String service : Set.copyOf(heldHints.keySet())) {
            HeldHint hint = heldHints.getOrDefault(service, new HeldHint(now, now));
            Duration age = Duration.between(hint.arrivedAt(), now);
            if (startedServices.contains(service) || (age.compareTo(holdTime) >= 0 && canStart.test(service))) {
                heldHints.remove(service);
                queues.releaseHint(service);
                continue;
            }
            if (!canStart.test(service)) {
                continue;
            }
            if (checkedServices.contains(service)) {
                // Check at 10%, 40% and 100% of the hold time.
                Duration nextCheckAge = age.multipliedBy(3).plus(holdTime.dividedBy(10));
                hint = new HeldHint(
                        hint.arrivedAt(),
                        hint.arrivedAt().plus(nextCheckAge.compareTo(holdTime) < 0 ? nextCheckAge : holdTime));
                heldHints.put(service, hint);
            }
            Instant checkAt = hint.nextCheckAt();
            if (earliestCheck.isEmpty() || checkAt.isBefore(earliestCheck.get())) {
                earliestCheck = Optional.of(checkAt);
            }
        }
        return earliestCheck;
    }
}
