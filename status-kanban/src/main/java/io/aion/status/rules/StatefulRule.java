package io.aion.status.rules;

import io.aion.cache.Payloads;
import io.aion.catalog.Trait;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.Progress;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.Target;
import io.aion.messaging.sending.KanbanSender;
import io.aion.rules.ListedAlarm;
import io.aion.rules.Refusal;
import io.aion.rules.Rule;
import io.aion.rules.RuleState;
import io.aion.status.rules.journal.Commit;
import io.aion.status.rules.journal.RuleJournal;
import io.aion.status.rules.journal.UnsentOutput;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.dao.DataAccessException;

/**
 * Carries out what a {@link RuleJournal} decides: stores each commit, then sends its outputs. A thread of its own lets the rule's
 * time pass while no kanban come. While Redis does not answer, kanban wait and the instance reports an outage.
 */
final class StatefulRule implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StatefulRule.class);

    /** A rule is woken this many milliseconds late, for a kanban that is still on its way. Also the longest pause of the thread. */
    private static final long SLACK = 1_000;
    /** Kanban that wait before an earlier microservice hold the rule's time up for so long. That one may never run again. */
    private static final long MAX_HOLD = 60_000;
    /** In milliseconds: between two questions to a Redis that does not answer, or about a queue that is not empty. */
    private static final long RETRY = 200;

    private static final long REPORT_EVERY = TimeUnit.SECONDS.toNanos(4);

    private final RuleDefinition definition;
    private final Instance instance;
    private final Rule rule;
    /** A schedule follows the wall clock, and waits for no kanban. */
    private final boolean scheduled;

    private final RuleStore store;
    private final KanbanSender sender;
    private final EmptyQueues queues;
    private final Clock clock;
    private final Queue<Long> confirmed = new ConcurrentLinkedQueue<>();
    private final Semaphore wakeUp = new Semaphore(0);
    private final ReentrantLock lock = new ReentrantLock();

    /** The kanban since the last commit. If that fails, a new journal gets them again, in their order. */
    private final List<Change> uncommitted = new ArrayList<>();

    private volatile @Nullable RuleJournal journal;
    /** Whether the journal builds on what Redis has. */
    private boolean stored;
    /** Up to this {@link System#nanoTime()}, time has been added to the rule's clock. */
    private long counted;

    private String outage = "";
    private long reported;
    private volatile boolean closed;

    StatefulRule(
            RuleDefinition definition,
            Rule rule,
            RuleStore store,
            KanbanSender sender,
            EmptyQueues queues,
            Clock clock) {
        this.definition = definition;
        this.rule = rule;
        this.store = store;
        this.sender = sender;
        this.queues = queues;
        this.clock = clock;
        instance = definition.instance();
        scheduled = definition.has(Trait.SOURCE);
    }

    /** @param reading whether the instance reads its queue; if not, it can't know that nothing has come */
    void start(BooleanSupplier reading) {
        Thread.ofVirtual().name("rule-" + name()).start(() -> run(reading));
    }

    /**
     * Stores the kanban's effect at once if it has outputs. Otherwise {@link #commit} must come before it is acknowledged.
     *
     * @throws Refusal if it belongs in {@code dead}
     */
    void receive(Kanban kanban, Trail trail, long time) throws InterruptedException {
        // Its payloads are freed when it is acknowledged, long before an alarm may pass it on.
        Kanban kept = Payloads.without(kanban);
        long entered = Micros.now(clock);
        Change handle = current -> {
            passTime(current, true);
            if (!scheduled) {
                wake(current, time - SLACK);
            }
            current.receive(kept, trail, time, entered);
        };
        while (!change(handle, true)) {
            Thread.sleep(RETRY);
        }
    }

    /** Returns when the effects of all received kanban are stored. */
    void commit() throws InterruptedException {
        while (!change(_ -> {}, false)) {
            Thread.sleep(RETRY);
        }
    }

    /** Empty until the state has been read. */
    Optional<List<ListedAlarm>> raised() {
        return Optional.ofNullable(journal).map(RuleJournal::raised);
    }

    <T> Optional<T> look(BiFunction<Rule, RuleState, T> look) {
        return Optional.ofNullable(journal).map(current -> current.read(look));
    }

    /** Close the sender first. Notes which outputs are confirmed, so that the next start does not repeat them. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            if (stored && journal != null) {
                save(journal);
            }
        } catch (DataAccessException | InterruptedException e) {
            LOG.info("{} will send its last outputs again: {}", name(), e.toString());
        } finally {
            lock.unlock();
            wakeUp.release();
        }
    }

    private void run(BooleanSupplier reading) {
        while (!closed) {
            try {
                long pause = SLACK;
                try {
                    pause = tick(reading.getAsBoolean());
                } catch (RuntimeException | OutOfMemoryError e) {
                    LOG.atLevel(closed ? Level.DEBUG : Level.ERROR)
                            .setCause(e)
                            .log("the rule {} could not be woken; trying again", name());
                }
                if (wakeUp.tryAcquire(pause, TimeUnit.MILLISECONDS)) {
                    wakeUp.drainPermits();
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Returns the milliseconds until the next tick. */
    private long tick(boolean reading) throws InterruptedException {
        RuleJournal current = change(one -> passTime(one, reading), false) ? journal : null;
        if (current == null || !reading) {
            return SLACK;
        }
        long until = current.now() - (scheduled ? 0 : SLACK);
        long next = current.nextTime();
        if (next > until) {
            return Math.min(SLACK, next - until);
        }
        if (!scheduled && !nothingWaits(until - next)) {
            return RETRY;
        }
        return change(one -> wake(one, until), false) ? 0 : SLACK;
    }

    /** Its own queue comes last, where a kanban from one of the others would be by then. */
    private boolean nothingWaits(long overdue) {
        return (overdue > MAX_HOLD || definition.upstream().stream().allMatch(queues::isEmpty))
                && queues.isEmpty(definition.queue());
    }

    /** A long gap means that this process stood still or waited for a full queue, so it counts only in part. */
    private void passTime(RuleJournal current, boolean reading) {
        long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - counted);
        counted += TimeUnit.MILLISECONDS.toNanos(millis);
        if (scheduled) {
            current.setNow(clock.millis());
        } else if (reading) {
            current.pass(Math.min(millis, SLACK + RETRY));
        }
    }

    private void wake(RuleJournal current, long until) throws InterruptedException {
        while (current.nextTime() <= until) {
            current.wake(until);
            save(current);
        }
    }

    /** Makes a change and stores it. Returns false if Redis does not answer; the change may or may not be stored then. */
    private boolean change(Change change, boolean mayWait) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            if (closed) {
                throw new InterruptedException(name() + " is stopped");
            }
            RuleJournal current = stored && journal != null ? journal : read();
            change.apply(current);
            if (mayWait && !current.hasOutputs()) {
                uncommitted.add(change);
            } else {
                save(current);
                uncommitted.clear();
            }
            report("");
            return true;
        } catch (DataAccessException e) {
            stored = false;
            report("Redis keeps the state of this rule, and fails: " + e.getMessage());
            return false;
        } catch (Refusal e) {
            throw e;
        } catch (RuntimeException | Error | InterruptedException e) {
            stored = false;
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private RuleJournal read() throws InterruptedException {
        RuleJournal fresh = new RuleJournal(
                definition.kind(), rule, instance, store.read(instance, definition.renamedFrom()), clock.millis());
        counted = System.nanoTime();
        passTime(fresh, false);
        fresh.start();
        confirmed.clear();
        journal = fresh;
        stored = true;
        for (Change change : uncommitted) {
            try {
                change.apply(fresh);
            } catch (Refusal e) {
                LOG.error("{} leaves out a kanban that it took before Redis failed: {}", name(), e.reason());
            }
        }
        save(fresh);
        return fresh;
    }

    private void save(RuleJournal current) throws InterruptedException {
        for (Long sequence = confirmed.poll(); sequence != null; sequence = confirmed.poll()) {
            current.sent(sequence);
        }
        Optional<Commit> commit = current.commit();
        if (commit.isPresent()) {
            store.write(instance, commit.get());
            for (UnsentOutput output : commit.get().outputs()) {
                send(output);
            }
        }
    }

    private void send(UnsentOutput output) throws InterruptedException {
        Kanban kanban = output.kanban().withProcessNumber(instance.number());
        try {
            sender.send(
                            Target.after(instance.service(), kanban.connectionKey(), instance.number()),
                            kanban,
                            output.trail())
                    .whenComplete((_, failure) -> settled(output, failure));
        } catch (KanbanRefused e) {
            settled(output, e);
        }
    }

    /** An output that is neither confirmed nor refused stays stored, and the next start sends it. */
    private void settled(UnsentOutput output, @Nullable Throwable failure) {
        if (failure instanceof KanbanRefused) {
            KanbanLogLine.about(LOG.atError(), output.trail())
                    .log("an output of {} is lost, because it can't be sent: {}", name(), failure.getMessage());
        }
        if (failure == null || failure instanceof KanbanRefused) {
            confirmed.add(output.sequence());
            wakeUp.release();
        }
    }

    /** The board forgets an outage that is not repeated. */
    private void report(String reason) throws InterruptedException {
        if (reason.equals(outage) && (reason.isEmpty() || System.nanoTime() - reported < REPORT_EVERY)) {
            return;
        }
        reported = System.nanoTime();
        if (reason.isEmpty()) {
            LOG.info("{} has its state again", name());
        } else if (outage.isEmpty()) {
            LOG.warn("{} waits: {}", name(), reason);
        }
        outage = reason;
        sender.trySendNotice(
                new Target(Names.after(instance.service()), Names.progressKey(instance.number())),
                instance.service(),
                instance.number(),
                Progress.CONTENT_TYPE,
                new Progress(Progress.OUTAGE, Progress.OUTAGE, 0, reason).write());
    }

    private String name() {
        return Names.instance(instance.service(), instance.number());
    }

    private interface Change {
        void apply(RuleJournal journal) throws InterruptedException;
    }
}
