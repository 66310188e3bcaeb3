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
 * Schedules queue checks for activation hints, and decides when to release (acknowledge) each hint. A hint signals that
 * a kanban was sent to a service. The service gets no further hint until the last one is released. A hint may arrive
 * milliseconds before its kanban, which is written to disk first, so the queue is checked several times.
 *
 * <p>A hint is released after the last check, or as soon as it has caused a start. If a service has no instance left to
 * start, its hint is not released, so that its kanban trigger no further checks.
 */
final class HeldHints {

    private final QueueWatch queues;
    /** The time from a hint's arrival to its last check. */
    private final Duration pause;

    private final Set<String> arrived = ConcurrentHashMap.newKeySet();
    private final Map<String, HeldHint> held = new HashMap<>();

    HeldHints(QueueWatch queues, Duration pause) {
        this.queues = queues;
        this.pause = pause;
    }

    /**
     * A hint that has not been released yet.
     *
     * @param since its arrival time
     * @param look the time of its next check
     */
    private record HeldHint(Instant since, Instant look) {}

    /** Records a new hint. Thread-safe. */
    void add(String service) {
        arrived.add(service);
    }

    /** Discards all hints, because another service broker takes over. */
    void clear() {
        arrived.clear();
        held.clear();
    }

    /** Returns the services whose queues are due for a check. */
    Set<String> takeDue(Instant now) {
        Set<String> due = new HashSet<>();
        for (Iterator<String> services = arrived.iterator(); services.hasNext(); ) {
            String service = services.next();
            services.remove();
            held.put(service, new HeldHint(now, now));
        }
        held.forEach((service, hint) -> {
            if (!now.isBefore(hint.look())) {
                due.add(service);
            }
        });
        return due;
    }

    /**
     * Releases the hints that need no further check, and returns when the next check is due.
     *
     * @param checked the services that were just checked
     * @param started the services of which an instance was started
     * @param idle tests whether a kanban could start an instance of the service
     */
    Optional<Instant> release(Set<String> checked, Set<String> started, Predicate<String> idle, Instant now) {
        Optional<Instant> next = Optional.empty();
        for (String service : Set.copyOf(held.keySet())) {
            HeldHint hint = held.getOrDefault(service, new HeldHint(now, now));
            Duration age = Duration.between(hint.since(), now);
            if (started.contains(service) || (age.compareTo(pause) >= 0 && idle.test(service))) {
                held.remove(service);
                queues.release(service);
                continue;
            }
            if (!idle.test(service)) {
                continue;
            }
            if (checked.contains(service)) {
                // Check at 10%, 40% and 100% of the hold time.
                Duration later = age.multipliedBy(3).plus(pause.dividedBy(10));
                hint = new HeldHint(hint.since(), hint.since().plus(later.compareTo(pause) < 0 ? later : pause));
                held.put(service, hint);
            }
            Instant look = hint.look();
            if (next.isEmpty() || look.isBefore(next.get())) {
                next = Optional.of(look);
            }
        }
        return next;
    }
}
