package io.aion.replicator.retention;

import io.aion.messaging.message.Micros;
import io.aion.replicator.store.KanbanStore;
import io.aion.replicator.store.Selection;
import io.aion.time.Dates;
import io.aion.time.SteadyClock;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/** Converts the log of an earlier AION, and removes what is over the limits. It works in pieces, so that writers and readers get their turn in between. */
public final class RetentionTask implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(RetentionTask.class);

    private static final int PIECE = 1_000;
    /** Of one sweep: twice what comes in a minute at 5,000 kanban/s. */
    private static final int MOST_PIECES = 600;

    private final KanbanStore store;
    private final RetentionLimits limits;
    private final Duration every;
    private final Clock clock;
    private final SteadyClock steady;
    private final Instant begun;
    private @Nullable Dates dates;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicLong removed = new AtomicLong();

    /**
     * Sweeps nothing before {@link #start()}.
     *
     * @param every pause between two sweeps
     * @param clock by which kanban are dated
     */
    public RetentionTask(KanbanStore store, RetentionLimits limits, Duration every, Clock clock) {
        this(store, limits, every, clock, new SteadyClock(clock));
    }

    /** The same with a clock that a test moves. */
    public RetentionTask(KanbanStore store, RetentionLimits limits, Duration every, Clock clock, SteadyClock steady) {
        this.store = store;
        this.limits = limits;
        this.every = every;
        this.clock = clock;
        this.steady = steady;
        this.begun = steady.now();
    }

    /** Sweeps now and then until it is closed. */
    public void start() {
        Thread.ofVirtual().name("log-sweeper").start(() -> {
            try {
                while (!closed.await(every.toMillis(), TimeUnit.MILLISECONDS)) {
                    try {
                        convert();
                        long gone = sweep();
                        if (gone > 0) {
                            log.info("removed {} kanban that are older or more than is kept", gone);
                        }
                    } catch (DataAccessException e) {
                        log.debug("no sweep this time: {}", e.getMessage());
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    private void convert() {
        boolean more = true;
        while (more && closed.getCount() > 0) {
            more = store.convertSome();
        }
    }

    /**
     * One sweep.
     *
     * @return how many kanban were removed
     * @throws DataAccessException the store is away
     */
    public long sweep() {
        Sweep sweep = Sweep.plan(store.extent(), limits, today());
        long gone = remove(old(sweep.before()), Long.MAX_VALUE);
        gone += remove(Selection.ALL, sweep.oldest() - gone);
        removed.addAndGet(gone);
        return gone;
    }

    /** A device without a battery begins in 1970, until a time server answers: what it logs before that is not decades old. */
    private Selection old(long before) {
        Selection old = Selection.ALL.before(before);
        return Duration.between(begun, steady.now()).compareTo(Dates.DOUBT) < 0
                ? old.since(Micros.of(Dates.FIRST))
                : old;
    }

    /** The date by which ages count. */
    private Instant today() {
        Dates known = dates;
        if (known == null) {
            known = new Dates(lastBelieved(), steady.now());
            dates = known;
        }
        return known.at(clock.instant(), steady.now()).date();
    }

    /**
     * The log itself tells which date was believed. Its newest kanban may have a wrong one: only what was sent for longer than a jump is
     * doubted proves a date.
     */
    private Optional<Instant> lastBelieved() {
        Optional<Instant> newest = newest(Selection.ALL);
        return newest.flatMap(date -> newest(Selection.ALL.before(Micros.of(date.minus(Dates.DOUBT)))))
                .or(() -> newest);
    }

    private Optional<Instant> newest(Selection selection) {
        return store.find(selection, 1).kanban().stream()
                .map(found -> Micros.toInstant(found.at()))
                .findFirst();
    }

    private long remove(Selection selection, long most) {
        long gone = 0;
        for (int piece = 0; piece < MOST_PIECES && gone < most && closed.getCount() > 0; piece++) {
            int wanted = (int) Math.min(PIECE, most - gone);
            long now = store.removeOldest(selection, wanted, (int) Math.min(Integer.MAX_VALUE, most - gone));
            gone += now;
            if (now < wanted) {
                break;
            }
        }
        return gone;
    }

    /** Kanban removed since the start. */
    public long removed() {
        return removed.get();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
