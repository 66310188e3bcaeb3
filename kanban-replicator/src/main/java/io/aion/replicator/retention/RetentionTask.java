package io.aion.replicator.retention;

import io.aion.messaging.message.Micros;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.LogSelection;
import io.aion.spring.SerialScheduler;
import io.aion.time.SteadyClock;
import io.aion.time.TrustedClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Periodically runs a sweep, which deletes the kanban beyond the retention limits. Before each sweep, it migrates any
 * log entries that an earlier AION version wrote. It works in batches, so that writers and readers are not blocked.
 */
public final class RetentionTask implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(RetentionTask.class);

    private static final int BATCH_SIZE = 1_000;
    /**
     * The maximum number of batches in each pass of a sweep. The first pass removes expired kanban, and the second
     * removes those beyond the count and size limits. A pass thus covers 600,000 kanban, which is two minutes of input
     * at 5,000 kanban/s.
     */
    private static final int MAX_BATCHES = 600;

    private final KanbanStore store;
    private final RetentionLimits limits;
    private final Duration interval;
    private final Clock clock;
    private final SteadyClock monotonicClock;
    private final Instant startedAt;
    private @Nullable TrustedClock trustedClock;
    private final SerialScheduler scheduler =
            new SerialScheduler(Thread.ofVirtual().name("log-sweeper"));
    private final AtomicLong removedCount = new AtomicLong();

    /**
     * Creates the task, which does nothing until {@link #start()} is called.
     *
     * @param interval the delay between sweeps
     * @param clock the clock by which kanban are dated
     */
    public RetentionTask(KanbanStore store, RetentionLimits limits, Duration interval, Clock clock) {
        this(store, limits, interval, clock, new SteadyClock(clock));
    }

    /** Creates the task with a given monotonic clock, for tests. */
    public RetentionTask(
            KanbanStore store, RetentionLimits limits, Duration interval, Clock clock, SteadyClock monotonicClock) {
        this.store = store;
        this.limits = limits;
        this.interval = interval;
        this.clock = clock;
        this.monotonicClock = monotonicClock;
        this.startedAt = monotonicClock.now();
    }

    /** Starts sweeping periodically until the task is closed. */
    public void start() {
        // The setting may be 0, which a scheduler rejects.
        scheduler.repeat(Duration.ofMillis(Math.max(1, interval.toMillis())), () -> {
            try {
                migrate();
                long count = sweep();
                if (count > 0) {
                    log.info("removed {} kanban that exceeded the retention limits", count);
                }
            } catch (DataAccessException e) {
                log.debug("could not apply the retention limits; retrying later: {}", e.getMessage());
            }
        });
    }

    private void migrate() {
        boolean hasMore = true;
        while (hasMore && !scheduler.isStopped()) {
            hasMore = store.migrateBatch();
        }
    }

    /**
     * Runs one sweep.
     *
     * @return the number of kanban removed
     * @throws DataAccessException if the store is unreachable
     */
    public long sweep() {
        RetentionPlan plan = RetentionPlan.of(store.size(), limits, trustedNow());
        long deletedCount = remove(selectExpired(plan.cutoffMicros()), Long.MAX_VALUE);
        // The expired kanban count towards the excess over the count and size limits.
        deletedCount += remove(LogSelection.ALL, plan.excessCount() - deletedCount);
        removedCount.addAndGet(deletedCount);
        return deletedCount;
    }

    /**
     * Selects the expired kanban. During the first hours after startup, excludes kanban with implausibly old dates,
     * because a device without a clock battery dates its kanban in 1970 until its time is set.
     */
    private LogSelection selectExpired(long cutoffMicros) {
        LogSelection expired = LogSelection.ALL.before(cutoffMicros);
        return Duration.between(startedAt, monotonicClock.now()).compareTo(TrustedClock.JUMP_GRACE_PERIOD) < 0
                ? expired.since(Micros.of(TrustedClock.EARLIEST_PLAUSIBLE))
                : expired;
    }

    /**
     * Returns the trusted current time, from which ages are computed. It ignores a large forward jump of the clock
     * until the jump has persisted, because a wrong clock would make the whole log expire at once.
     */
    private Instant trustedNow() {
        TrustedClock current = trustedClock;
        if (current == null) {
            current = new TrustedClock(lastTrustedTime(), monotonicClock.now());
            trustedClock = current;
        }
        return current.update(clock.instant(), monotonicClock.now()).time();
    }

    /**
     * Recovers the last trusted time from the log. The newest kanban may have been dated after a clock jump. This
     * method therefore prefers a kanban that is at least {@link TrustedClock#JUMP_GRACE_PERIOD} older than the newest
     * one. A jump is distrusted for that long.
     */
    private Optional<Instant> lastTrustedTime() {
        Optional<Instant> newest = newestTime(LogSelection.ALL);
        return newest.flatMap(date ->
                        newestTime(LogSelection.ALL.before(Micros.of(date.minus(TrustedClock.JUMP_GRACE_PERIOD)))))
                .or(() -> newest);
    }

    private Optional<Instant> newestTime(LogSelection selection) {
        return store.find(selection, 1).kanban().stream()
                .map(kanban -> Micros.toInstant(kanban.at()))
                .findFirst();
    }

    /** Removes the oldest selected kanban in batches, up to {@code limit}, and returns their number. */
    private long remove(LogSelection selection, long limit) {
        long count = 0;
        for (int batch = 0; batch < MAX_BATCHES && count < limit && !scheduler.isStopped(); batch++) {
            int batchSize = (int) Math.min(BATCH_SIZE, limit - count);
            long deleted = store.removeOldest(selection, batchSize, (int) Math.min(Integer.MAX_VALUE, limit - count));
            count += deleted;
            if (deleted < batchSize) {
                break;
            }
        }
        return count;
    }

    /** Returns the number of kanban removed since the start. */
    public long removedCount() {
        return removedCount.get();
    }

    @Override
    public void close() {
        scheduler.stopGracefully();
    }
}
