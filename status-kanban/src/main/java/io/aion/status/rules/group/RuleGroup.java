package io.aion.status.rules.group;

import io.aion.messaging.connection.AckBatch;
import io.aion.rules.ErasureFilter;
import io.aion.rules.Rule;
import io.aion.rules.RuleState;
import io.aion.rules.Step;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.OptimisticLockingFailureException;

/**
 * Runs a group of connected rules on one thread. A rule is a processing step built into AION, such as an alarm.
 *
 * <p>Each rule instance is a <em>member</em> of the group. A member takes kanban from its inbox, and records its state
 * changes and outputs in its journal. A <em>commit</em> stores all journals in Redis. A <em>leaving</em> member has
 * been removed from {@code services.yml}, but still drains its queue.
 *
 * <p>A <em>run</em> lasts from loading the state until the group stops or fails. The run is a loop, and each pass is
 * called a <em>turn</em>. A turn processes the waiting kanban, timers and commits. Between turns, the thread executes
 * the run's own callback tasks and the pending calls from other threads.
 *
 * <p>Any failure is treated like a crash: the kanban are requeued, and a new run starts from the last commit.
 */
public final class RuleGroup implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RuleGroup.class);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    /**
     * The retry delay after repeated errors that can't be traced to one kanban. It is long because each out-of-memory
     * error can harm all of AION.
     */
    private static final Duration LONG_RETRY_DELAY = Duration.ofMinutes(1);
    /** The polling interval while the group waits for a changed {@code services.yml}. The host also wakes it. */
    private static final Duration REGROUP_POLL_INTERVAL = Duration.ofMillis(200);

    /** The timeout for stopping, and for calls from other threads. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final List<RuleDefinition> rules;
    private final GroupContext context;
    private final Thread thread;
    private final Queue<FutureTask<?>> pendingCalls = new ConcurrentLinkedQueue<>();
    private final AcknowledgedVersions acknowledgedVersions = new AcknowledgedVersions();
    private final Semaphore wakeUpSignal = new Semaphore(0);

    /**
     * The most recently started run. It is kept during a failure, so that callers can still read the last known state,
     * such as the active alarms.
     */
    private volatile @Nullable GroupRun latestRun;

    private volatile @Nullable Failure failure;
    private volatile long lastTurnAt = Uptime.millis();
    private volatile boolean closed;
    private volatile boolean replaced;
    /** The group takes no turn before this {@link System#nanoTime()}. */
    private volatile long resumeAtNanos = System.nanoTime();

    private volatile boolean paused;
    /**
     * The number of {@link Error}s, such as out of memory. It is reset once the group has run for a minute, or has
     * dead-lettered the kanban that caused them.
     */
    private int errorCount;

    /**
     * Creates the group and starts its thread.
     *
     * @param rules the rules in topological order, upstream first
     */
    public RuleGroup(List<RuleDefinition> rules, GroupContext context) {
        this.rules = rules;
        this.context = context;
        // Not a virtual thread, because a slow rule would occupy one of the few carrier threads that all of AION
        // shares.
        thread = Thread.ofPlatform()
                .daemon()
                // Each rule calls the next one directly, so a long chain needs a deep stack.
                .stackSize((1024 + 8L * rules.size()) << 10)
                .name("rules-" + rules.getFirst().folderName())
                .unstarted(this::runUntilClosed);
        thread.start();
    }

    /**
     * Applies a function to a copy of an instance's entries. Returns empty if the instance is not in this group or its state has
     * not been loaded.
     */
    public <T> Optional<T> readState(Instance instance, BiFunction<Rule, RuleState, T> reader) {
        return findMember(instance).map(member -> member.journal.readCopy(reader));
    }

    /**
     * Returns how many kanban wait inside an instance, either to be handled or for room in a queue. Returns empty in
     * the same cases as {@link #readState}, and during a failure.
     *
     * @param unackedCount the number of unacknowledged kanban in the instance's queue. Most of them have been handled,
     *     and only wait for the commit
     */
    public Optional<Long> waitingCount(Instance instance, long unackedCount) {
        return findMember(instance)
                .filter(_ -> failure == null)
                .map(member ->
                        Math.min(unackedCount, member.inbox.unhandledCount()) + member.outbox.unconfirmedCount());
    }

    /** Returns whether the instance is in this group and has been idle for a few seconds. */
    public boolean isIdle(Instance instance) {
        return failure == null
                && findMember(instance).filter(GroupMember::isIdle).isPresent();
    }

    /** Returns the problem of each instance that currently can't evaluate its input. */
    public List<RuleTrouble> troubles() {
        return rules.stream()
                .filter(rule -> !rule.isLeaving())
                .flatMap(rule -> findTrouble(rule.instance()).stream())
                .toList();
    }

    /** Returns a snapshot of each instance, or empty if the group does not respond within 5 s. */
    public Optional<List<RuleSnapshot>> snapshots() {
        return callOnGroupThread(groupRun -> groupRun.members.values().stream()
                .filter(member -> !member.definition.isLeaving())
                .map(GroupMember::snapshot)
                .toList());
    }

    /**
     * Erases data from the rules' state and commits the result.
     *
     * @param filterForRule returns what to erase, given a rule's name
     * @return the number of changed entries, or empty if the group does not respond within 5 s or can't commit
     */
    public Optional<Integer> erase(Function<String, ErasureFilter> filterForRule, boolean dryRun) {
        return callOnGroupThread(groupRun -> {
            int changedCount = 0;
            for (GroupMember member : groupRun.members.values()) {
                ErasureFilter filter =
                        filterForRule.apply(member.definition.instance().service());
                Step step = member.journal.read((rule, state) -> rule.erase(state, filter));
                changedCount += step.written().size() + step.removed().size();
                if (!dryRun) {
                    member.journal.apply(step);
                }
            }
            // Commit even if nothing changed, because Redis may still hold an entry that the journal has replaced.
            groupRun.commit();
            return changedCount;
        });
    }

    /** Tells the group to take no turn before the given {@link System#nanoTime()}. A past time ends a pause. */
    public void pauseUntil(long nanoTime) {
        resumeAtNanos = nanoTime;
        wakeUpSignal.release();
    }

    /** Returns whether the group is pausing, and RabbitMQ has confirmed all its outputs. */
    public boolean isPaused() {
        return paused;
    }

    /**
     * Tells the group to stop after its current turn, because a changed {@code services.yml} replaces it. Does not
     * block.
     */
    public void stopForReplacement() {
        replaced = true;
        requestStop();
    }

    @Override
    public void close() {
        requestStop();
        try {
            if (!thread.join(TIMEOUT)) {
                thread.interrupt();
                thread.join(TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void requestStop() {
        closed = true;
        wakeUpSignal.release();
    }

    private void runUntilClosed() {
        while (!closed) {
            // Consume even while Redis is unreachable, so that the service broker shows the rule as running and reports
            // its problem.
            List<RuleInbox> inboxes = rules.stream()
                    .map(rule -> new RuleInbox(rule, context, wakeUpSignal::release))
                    .toList();
            try {
                // Keep the inboxes until a run has started. When that run ends, closing them requeues its kanban.
                boolean started = false;
                while (!closed && !started) {
                    started = runOnce(inboxes);
                    // Use the long delay only after more errors than it takes to identify a kanban that causes them.
                    long retryAt = Uptime.millis()
                            + (errorCount > 2 * PoisonKanbanDetector.MAX_ATTEMPTS ? LONG_RETRY_DELAY : RETRY_DELAY)
                                    .toMillis();
                    while (!closed && Uptime.millis() < retryAt) {
                        Thread.sleep(RETRY_DELAY);
                    }
                }
            } catch (InterruptedException e) {
                LOG.debug("{} was stopped during its startup", thread.getName());
            } finally {
                inboxes.forEach(RuleInbox::close);
            }
        }
    }

    /**
     * Runs the group until it stops or fails. Returns {@code false} if it failed to start and thus took no kanban from
     * the inboxes.
     */
    private boolean runOnce(List<RuleInbox> inboxes) throws InterruptedException {
        BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        Executor executor = task -> {
            tasks.add(task);
            wakeUpSignal.release();
        };
        boolean started = false;
        try (GroupRun newRun =
                new GroupRun(rules, context.loadJournals(rules), inboxes, context, acknowledgedVersions, executor)) {
            newRun.start();
            started = true;
            latestRun = newRun;
            failure = null;
            try {
                runTurns(newRun, tasks);
                newRun.finish(tasks);
            } catch (InterruptedException e) {
                LOG.info(
                        "{} stopped before it had saved its latest state; RabbitMQ will redeliver its kanban",
                        thread.getName());
            }
            // Store a stateless group's unconfirmed outputs if needed, so that they keep their IDs in the next run.
            newRun.storeFinalState(replaced);
        } catch (RuntimeException | Error e) {
            recordFailure(e);
        } catch (ExecutionException e) {
            recordFailure(Objects.requireNonNullElse(e.getCause(), e));
        }
        return started;
    }

    private void runTurns(GroupRun groupRun, BlockingQueue<Runnable> tasks)
            throws InterruptedException, ExecutionException {
        long errorResetAt = Uptime.millis() + LONG_RETRY_DELAY.toMillis();
        while (!closed) {
            lastTurnAt = Uptime.millis();
            errorCount = lastTurnAt > errorResetAt || groupRun.poisonDetector.hasFoundPoison() ? 0 : errorCount;
            AckBatch.run(() -> {
                while (tasks.poll() instanceof Runnable task) {
                    task.run();
                }
            });
            while (pendingCalls.poll() instanceof FutureTask<?> call) {
                call.run();
                // Propagate a failure of the call's commit.
                call.get();
            }
            boolean mustPause = System.nanoTime() - resumeAtNanos < 0;
            paused = mustPause
                    && groupRun.members.values().stream().allMatch(member -> member.outbox.unconfirmedCount() == 0);
            // A kanban that arrived under the new services.yml must not be routed by the old one.
            long sleepMillis = !mustPause && context.isUpToDate().getAsBoolean() && !closed
                    ? groupRun.runTurn()
                    : REGROUP_POLL_INTERVAL.toMillis();
            if (wakeUpSignal.tryAcquire(sleepMillis, TimeUnit.MILLISECONDS)) {
                wakeUpSignal.drainPermits();
            }
        }
    }

    private void recordFailure(Throwable cause) {
        errorCount += cause instanceof Error ? 1 : 0;
        Failure newFailure = Failure.of(cause);
        if (failure == null && !closed) {
            LOG.atWarn()
                    .setCause(cause instanceof DataAccessException ? null : cause)
                    .log("{} will restart from its last saved state: {}", thread.getName(), newFailure.text());
        }
        failure = newFailure;
    }

    private Optional<RuleTrouble> findTrouble(Instance instance) {
        if (failure instanceof Failure(RuleTrouble.Cause cause, String text)) {
            return Optional.of(RuleTrouble.of(instance, cause, text));
        }
        long now = Uptime.millis();
        return findMember(instance)
                .flatMap(member -> member.health.findTrouble(member.inbox, member.outbox, member.isUnrouted(), now))
                .or(() -> now - lastTurnAt > 2 * RuleHealth.REPORT_AFTER_MILLIS
                        ? Optional.of(
                                RuleTrouble.of(
                                        instance,
                                        RuleTrouble.Cause.NO_QUEUE,
                                        "the rule is waiting for RabbitMQ, or for another rule that it exchanges kanban with; see: aionctl get services"))
                        : Optional.empty());
    }

    private Optional<GroupMember> findMember(Instance instance) {
        return Optional.ofNullable(latestRun).map(groupRun -> groupRun.members.get(instance));
    }

    /**
     * Runs a call on the group's thread. Returns empty if the call fails or times out. While the group is failing, the
     * timeout is zero.
     */
    private <T> Optional<T> callOnGroupThread(GroupCall<T> call) {
        FutureTask<T> task = new FutureTask<>(() -> call.apply(Objects.requireNonNull(latestRun)));
        pendingCalls.add(task);
        wakeUpSignal.release();
        try {
            return Optional.of(task.get(failure == null ? TIMEOUT.toMillis() : 0, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("the thread {} did not respond to a request: {}", thread.getName(), e.toString());
        }
        pendingCalls.remove(task);
        return Optional.empty();
    }

    private record Failure(RuleTrouble.Cause cause, String text) {

        static Failure of(Throwable thrown) {
            if (thrown instanceof OptimisticLockingFailureException) {
                return new Failure(
                        RuleTrouble.Cause.NO_STATE,
                        "could not save the rule's state, because Redis holds a different version of that state. That is normal after a"
                                + " failover or restart of Redis. If it recurs, look for a second AION that uses the same"
                                + " Redis and virtual host, and stop it");
            }
            return thrown instanceof DataAccessException redisFailure
                    ? new Failure(
                            RuleTrouble.Cause.NO_STATE,
                            "Redis, which stores the rule's state, has failed ("
                                    + redisFailure.getMostSpecificCause().getMessage()
                                    + "); check that Redis is running, and has free memory and disk space")
                    : new Failure(
                            RuleTrouble.Cause.FAILED,
                            "the rule failed with " + thrown + "; see AION's log for details");
        }
    }

    private interface GroupCall<T> {
        T apply(GroupRun run) throws InterruptedException;
    }
}
