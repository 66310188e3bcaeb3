package io.aion.status.board;

import io.aion.topology.Names.Instance;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Detects lost kanban by reading the log of all outputs. Each output is expected at the targets that
 * {@code services.yml} routes it to. It has arrived once an output of the target names it as its input (its parent), or
 * the gRPC gateway reports it as handled. It is overdue if it has not arrived within the grace period after it was
 * sent. A queue's depth is RabbitMQ's count of the kanban in it. Times are in epoch microseconds.
 *
 * <p>The number of lost kanban is the sum, over all instances, of the overdue kanban minus the queue depth. Kanban
 * dead-lettered since RabbitMQ's first count are subtracted, and the result is never negative. These rules prevent
 * false positives:
 *
 * <ul>
 *   <li>Kanban sent before the first count are not expected. They may have been dead-lettered, or handled without a log
 *     entry.
 *   <li>The number is frozen while RabbitMQ's counts are unavailable, and for the grace period afterwards, so that the
 *     log can catch up.
 *   <li>Kanban are expected only at instances that have named a parent before and whose queue RabbitMQ has counted.
 *   <li>An instance is skipped while overdue kanban keep arriving, because during a backlog the log and the counts are
 *     out of step.
 *   <li>Beyond the limit per instance, the oldest expected kanban are forgotten. The queue depth still includes them,
 *     so a long queue causes no false loss.
 * </ul>
 */
final class LossDetector {

    private static final int MAX_EARLY = 5_000;

    private final int limit;
    private final long graceMicros;
    /** For each instance, the send times of the expected kanban by ID, in epoch microseconds. */
    private final Map<Instance, BoundedMap<String, Long>> pending = new HashMap<>();
    /**
     * The instances at which an arrival has been seen. Other instances may not report arrivals, so every kanban would
     * look lost there.
     */
    private final Set<Instance> reporting = new HashSet<>();
    /** When an overdue kanban last arrived at each instance. */
    private final Map<Instance, Long> catchingUp = new HashMap<>();
    /**
     * The kanban that arrived before their own log entry was read. This happens because the copy for the queue and the
     * copy for the log race each other, and because batched log entries are written late.
     */
    private final BoundedMap<Arrival, Boolean> early = new BoundedMap<>(MAX_EARLY);

    /** The last known depths, which are kept while RabbitMQ is unreachable. */
    private @Nullable Depths depths;

    /** Whether RabbitMQ currently reports its counts. */
    private boolean counted;

    private long firstCountAt;
    private long countedSince;
    /** The number of dead-lettered kanban that are subtracted from the missing ones. */
    private long dead;

    private long lost;
    /** The highest value of {@link #lost} so far, reduced when overdue kanban arrive after all. */
    private long peak;

    private long increasedAt;

    LossDetector(int limit, long graceMicros) {
        this.limit = limit;
        this.graceMicros = graceMicros;
    }

    /** Expects a kanban at the target, unless it has arrived already. */
    void expect(Instance target, String id, long sent, long now) {
        // Skip a kanban that was sent before the first count. If the clock has been set back since that count, the send
        // time can't be compared, and the kanban is not skipped.
        if (depths == null || !reporting.contains(target) || (sent < firstCountAt && now >= firstCountAt)) {
            return;
        }
        if (early.remove(new Arrival(target, id)) == null) {
            pending.computeIfAbsent(target, key -> new BoundedMap<>(limit)).put(id, sent);
        }
    }

    /**
     * Marks the target as catching up if the arriving kanban is overdue. Must be called before {@link #arrived}, with
     * the time at which the log entry was read.
     */
    void checkCatchingUp(Instance target, String id, long now) {
        if (pending.get(target) instanceof BoundedMap<String, Long> expected
                && expected.get(id) instanceof Long sent
                && now - sent > graceMicros) {
            catchingUp.put(target, now);
        }
    }

    void arrived(Instance target, String id) {
        reporting.add(target);
        BoundedMap<String, Long> expected = pending.get(target);
        if (expected == null || expected.remove(id) == null) {
            early.put(new Arrival(target, id), true);
        }
    }

    /** Stops expecting the kanban that have been sent to this microservice so far. */
    void forget(String service) {
        pending.keySet().removeIf(instance -> instance.service().equals(service));
    }

    void forget(Instance target, String id) {
        if (pending.get(target) instanceof BoundedMap<String, Long> expected) {
            expected.remove(id);
        }
    }

    /** Forgets the instances that are no longer in {@code services.yml}. */
    void retain(Predicate<Instance> known) {
        pending.keySet().removeIf(known.negate());
        reporting.removeIf(known.negate());
    }

    void updateDepths(Depths newest, long now) {
        if (depths == null) {
            firstCountAt = now;
        } else {
            if (isSettled(now)) {
                // An operator may have resent dead-lettered kanban. Limit their count to the kanban that are still
                // expected, or the surplus would hide real losses.
                dead = Math.min(
                        dead,
                        pending.values().stream().mapToLong(BoundedMap::size).sum());
            }
            dead += Math.max(0, newest.dead() - depths.dead());
        }
        if (!counted) {
            counted = true;
            countedSince = now;
        }
        depths = newest;
        lost(now);
    }

    void depthsUnknown() {
        counted = false;
    }

    /** Updates and returns the number of lost kanban. The number is frozen until the log has caught up. */
    long lost(long now) {
        if (depths != null && isSettled(now)) {
            catchingUp.values().removeIf(at -> Math.abs(now - at) > graceMicros);
            long overdue = 0;
            long missing = 0;
            for (Map.Entry<Instance, BoundedMap<String, Long>> entry : pending.entrySet()) {
                long late = overdue(entry.getValue(), now);
                Depths.Count count = depths.counted().get(entry.getKey());
                overdue += late;
                missing += count == null || catchingUp.containsKey(entry.getKey())
                        ? 0
                        : Math.max(0, late - count.waiting());
            }
            lost = Math.max(0, missing - dead);
            // Waiting kanban can mask losses temporarily, so only a new maximum counts as an increase. Late arrivals
            // lower that maximum, so that it does not mask the next loss.
            peak = Math.clamp(overdue - dead, 0, peak);
            increasedAt = peak == 0 ? 0 : increasedAt;
            if (lost > peak) {
                peak = lost;
                increasedAt = now;
            }
        }
        return lost;
    }

    /** Returns the time since which a full queue may have dropped messages, or null. Such messages can't be counted. */
    @Nullable
    String unknownSince() {
        return depths == null
                ? null
                : depths.lossUnknownSince().map(Instant::toString).orElse(null);
    }

    /** Returns when the number of lost kanban last increased, or 0 if none were lost or all have arrived after all. */
    long increasedAt() {
        return increasedAt;
    }

    /** Returns whether RabbitMQ's counts have been available long enough for the log to catch up. */
    private boolean isSettled(long now) {
        return counted && Math.abs(now - countedSince) > graceMicros;
    }

    /**
     * Counts the overdue kanban. Entries are in send order, so counting stops at the first one within the grace period.
     * A send time far in the future means that the clock was set back, and also counts as overdue.
     */
    private long overdue(BoundedMap<String, Long> expected, long now) {
        long count = 0;
        Iterator<Long> sent = expected.values().iterator();
        while (sent.hasNext() && Math.abs(now - sent.next()) > graceMicros) {
            count++;
        }
        return count;
    }

    private record Arrival(Instance target, String id) {}
}
