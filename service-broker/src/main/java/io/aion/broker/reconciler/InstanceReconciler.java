package io.aion.broker.reconciler;

import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.instances.Action;
import io.aion.broker.instances.HeadInspection;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.InstancePlan;
import io.aion.broker.instances.InstanceStall;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.Intervention;
import io.aion.broker.instances.ObservedInstances;
import io.aion.broker.instances.PlannerState;
import io.aion.broker.instances.Run;
import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.services.ServicesFile;
import io.aion.threads.Threads;
import io.aion.time.SteadyClock;
import io.aion.topology.Names;
import io.aion.topology.StuckQueue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the microservice instances of this device to match services.yml. A <em>run</em> is one execution of
 * an instance, as a process or a pod.
 *
 * <p>A single thread works in <em>passes</em>. A pass observes the runs, computes an {@link InstancePlan} and executes
 * it. It repeats these steps for a few rounds, until nothing is left to do.
 *
 * <p>A pass starts when the file changes, a run ends, a scheduled time is reached or a hint arrives. A <em>hint</em>
 * signals that a kanban was sent to a microservice that may have to start.
 *
 * <p>A <em>full pass</em> also rereads the file and checks every queue. It follows each call of {@link #wake}, and also
 * runs periodically, which is called the <em>resync</em>.
 *
 * <p>If there are several service brokers, only the leader acts. A <em>leader term</em> is a number that identifies one
 * period as the leader.
 */
public final class InstanceReconciler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceReconciler.class);
    /** The maximum number of consecutive plans in one pass. */
    private static final int MAX_ROUNDS = 6;
    /** Pause before queues of unknown depth are read again. */
    private static final Duration UNKNOWN_DEPTH_RETRY_DELAY = Duration.ofSeconds(1);

    private final Supplier<Optional<ServicesFile>> desiredFile;
    private final LaunchResolver launchResolver;
    private final InstanceRuntime runtime;
    private final InstanceQueues queues;
    private final StateHandover stateHandover;
    private final ActionExecutor executor;
    private final ReconcilerSettings settings;
    private final SteadyClock clock;
    private final RunTimeConverter runTimeConverter;
    private final LongSupplier leaderTerm;
    /** Wakes the thread. Several signals during one pass count as one. */
    private final Semaphore wakeSignal = new Semaphore(0);
    /** Whether the next pass must check everything. */
    private final AtomicBoolean fullPassDue = new AtomicBoolean();

    private final HeldHints hints;
    private final BacklogCache backlogCache;
    private final Interventions interventions = new Interventions();
    private final Thread thread;

    /** The leader term of the last pass, or -1 before the first. */
    private long lastLeaderTerm = -1;

    private PlannerState plannerState = PlannerState.empty();
    /** The instances whose last run has not been judged a success or a failure yet. Their queues must be read again. */
    private Set<InstanceNumber> awaitingVerdict = Set.of();
    /** The last valid file, or null if there has been none. */
    private @Nullable ResolvedServicesFile resolvedFile;

    private Instant nextResyncAt = Instant.MIN;

    private volatile List<InstanceFacts> facts = List.of();
    private volatile Map<InstanceNumber, InstanceStall> stalls = Map.of();
    private volatile boolean closed;
    private volatile Consumer<Duration> passListener = duration -> {};
    private volatile Consumer<Set<Names.Instance>> longRunningListener = instances -> {};

    /**
     * Creates the reconciler, which does nothing until {@link #start} is called.
     *
     * @param desiredFile supplies the last valid file; without one, running instances are left alone
     * @param leaderTerm supplies the current leader term, or 0 on standby
     */
    public InstanceReconciler(
            Supplier<Optional<ServicesFile>> desiredFile,
            LaunchResolver launchResolver,
            InstanceRuntime runtime,
            InstanceQueues queues,
            StateHandover stateHandover,
            ReconcilerSettings settings,
            LongSupplier leaderTerm,
            Clock clock) {
        this.leaderTerm = leaderTerm;
        this.desiredFile = desiredFile;
        this.launchResolver = launchResolver;
        this.runtime = runtime;
        this.queues = queues;
        this.stateHandover = stateHandover;
        this.executor = new ActionExecutor(runtime, queues);
        this.settings = settings;
        this.clock = new SteadyClock(clock);
        this.runTimeConverter = new RunTimeConverter(this.clock);
        this.hints = new HeldHints(queues, settings.hintHoldTime());
        this.backlogCache = new BacklogCache(queues);
        this.thread = Thread.ofPlatform().daemon().name("instances").unstarted(this::run);
    }

    /** Starts the reconciler thread. */
    public void start() {
        runtime.setChangeListener(wakeSignal::release);
        thread.start();
    }

    /** Sets the listener that receives the duration of each pass. */
    public void setPassListener(Consumer<Duration> listener) {
        passListener = listener;
    }

    /**
     * Sets the listener that receives, after each pass, the instances that have run long enough to need no hints. It
     * must not block.
     */
    public void setLongRunningListener(Consumer<Set<Names.Instance>> listener) {
        longRunningListener = listener;
    }

    /** Triggers a full pass, as after a change of the file or the connection to RabbitMQ. Does not block. */
    public void wake() {
        fullPassDue.set(true);
        wakeSignal.release();
    }

    /**
     * Requests a manual action on the instances, such as a restart. The future completes once the action has been
     * carried out. Cancelling the future withdraws the request.
     */
    public CompletableFuture<Void> intervene(Collection<InstanceNumber> instances, Intervention action) {
        CompletableFuture<Void> done = interventions.submit(instances, action);
        wake();
        return done;
    }

    /** Stops all instances of a microservice, runs the edit, and lets them start again. The edit must not throw. */
    public void editWhileStopped(String service, Runnable edit) {
        stateHandover.serviceByEdit.put(edit, service);
        wake();
    }

    /** Replaces the list of stuck queues. */
    public void setStuckQueues(List<StuckQueue> reports) {
        Instant now = clock.now();
        stalls = reports.stream()
                .collect(Collectors.toMap(
                        report -> new InstanceNumber(report.service(), report.number()),
                        report -> InstanceStall.of(report, now)));
    }

    /**
     * Returns the last observed state of all desired instances, and of removed ones that still have a run. A duration
     * in the explanation of a state is measured until now.
     */
    public List<InstanceView> instances() {
        UnaryOperator<Instant> toWallClock = clock.wallTimeConverter();
        Instant now = toWallClock.apply(clock.now());
        return facts.stream()
                .map(instanceFacts -> InstanceView.of(instanceFacts.status().toWallClock(toWallClock), now))
                .toList();
    }

    /** Returns the IDs of the same instances as {@link #instances}. */
    public List<InstanceId> ids() {
        return facts.stream().map(InstanceFacts::id).toList();
    }

    /** Returns the same instances as {@link #instances}, with the facts that explain their state. */
    public List<InstanceFacts> facts() {
        UnaryOperator<Instant> toWallClock = clock.wallTimeConverter();
        return facts.stream()
                .map(instanceFacts -> instanceFacts.toWallClock(toWallClock))
                .toList();
    }

    /** Returns the output of an instance, or empty if it has never run here. */
    public Optional<? extends InstanceLog> log(InstanceId id) {
        return runtime.log(id);
    }

    /** Stops the reconciler and leaves all instances running. */
    @Override
    public void close() {
        closed = true;
        wakeSignal.release();
        Threads.join(thread, Duration.ofSeconds(15));
        queues.close();
    }

    private void run() {
        while (!closed) {
            Instant nextPassAt;
            try {
                long start = System.nanoTime();
                nextPassAt = runPass();
                passListener.accept(Duration.ofNanos(System.nanoTime() - start));
            } catch (RuntimeException | OutOfMemoryError e) {
                // Only this thread starts instances, so it must survive even when another component exhausts the heap.
                LOG.error("could not reconcile the instances; AION retries at its next periodic check", e);
                nextPassAt = clock.now().plus(settings.resyncInterval());
            }
            try {
                boolean _ = wakeSignal.tryAcquire(
                        Duration.between(clock.now(), nextPassAt).toMillis(), TimeUnit.MILLISECONDS);
                wakeSignal.drainPermits();
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Reconciles once and returns when the next pass is due. */
    private Instant runPass() {
        Instant now = clock.now();
        long currentLeaderTerm = leaderTerm.getAsLong();
        if (currentLeaderTerm != lastLeaderTerm) {
            if (lastLeaderTerm > 0) {
                standBy();
            }
            lastLeaderTerm = currentLeaderTerm;
        }
        if (currentLeaderTerm == 0) {
            return now.plus(settings.resyncInterval());
        }
        Set<String> hintedServices = hints.takeDue(now);
        boolean isFullPass = fullPassDue.getAndSet(false) || !now.isBefore(nextResyncAt);
        if (isFullPass) {
            nextResyncAt = now.plus(settings.resyncInterval());
            desiredFile.get().ifPresent(this::resolve);
        }
        ResolvedServicesFile file = resolvedFile;
        if (file == null) {
            return nextResyncAt;
        }
        if (isFullPass) {
            // A failing instance is tried again as soon as its program files change.
            interventions.detectProgramChanges(file.failingLaunches(facts));
            queues.subscribeToHints(file.servicesStartedByKanban(), service -> {
                hints.add(service);
                wakeSignal.release();
            });
        }
        // Plan and execute until nothing is left to do. Each round gets the results of the previous round's queue
        // inspections.
        Map<InstanceNumber, HeadInspection> inspections = new HashMap<>();
        InstancePlan.PlanOutcome outcome;
        Set<String> startedServices = new HashSet<>();
        int round = 0;
        do {
            List<Run> runs = runTimeConverter.convert(runtime.observe());
            backlogCache.refresh(file, runs, isFullPass && round == 0, hintedServices, awaitingVerdict);
            outcome = InstancePlan.plan(
                    stateHandover.handOver(file, runs),
                    file.newNamesByOldName(),
                    new ObservedInstances(runs, backlogCache.backlogs(), inspections, stalls, interventions.take()),
                    plannerState,
                    settings.limits(),
                    clock.now());
            plannerState = outcome.plannerState();
            awaitingVerdict = outcome.evaluating();
            facts = file.facts(outcome, backlogCache.backlogs());
            inspections = executor.execute(file, outcome.actions(), this::mayAct);
            for (Action action : outcome.actions()) {
                if (action instanceof Action.Start start) {
                    startedServices.add(start.id().service());
                }
            }
            round++;
        } while (!outcome.actions().isEmpty() && round < MAX_ROUNDS && mayAct());
        interventions.completeTaken();
        longRunningListener.accept(longRunning(outcome.statuses(), clock.now()));
        Instant nextPassAt = outcome.actions().isEmpty() ? nextResyncAt : clock.now();
        nextPassAt = earliest(nextPassAt, outcome.wakeUpAt());
        if (backlogCache.hasUnknownBacklog()) {
            nextPassAt = earliest(nextPassAt, Optional.of(clock.now().plus(UNKNOWN_DEPTH_RETRY_DELAY)));
        }
        // Wake up for the next check of a held hint too. A microservice gets no further hint until its last one is
        // released.
        return earliest(
                nextPassAt,
                hints.releaseFinished(
                        hintedServices,
                        startedServices,
                        file.startableServices(outcome.statuses())::contains,
                        clock.now()));
    }

    private boolean mayAct() {
        return !closed && leaderTerm.getAsLong() == lastLeaderTerm;
    }

    /** Discards all cached state, because another service broker may have changed the instances. */
    private void standBy() {
        queues.standBy();
        runtime.standBy();
        hints.clear();
        plannerState = PlannerState.empty();
        awaitingVerdict = Set.of();
        backlogCache.clear();
        resolvedFile = null;
        facts = List.of();
        nextResyncAt = Instant.MIN;
    }

    private void resolve(ServicesFile file) {
        ResolvedServicesFile newFile = ResolvedServicesFile.of(file, launchResolver);
        resolvedFile = newFile;
        runtime.setDesired(newFile.launches());
    }

    /**
     * Returns the instances that have run for long enough to switch off their hints. A running instance needs no hints,
     * but switching them off is not worthwhile for a short run.
     */
    private Set<Names.Instance> longRunning(List<InstanceStatus> statuses, Instant now) {
        return statuses.stream()
                .filter(status -> status.hasRunFor(settings.hintsOffAfter(), now))
                .map(status ->
                        new Names.Instance(status.id().service(), status.id().number()))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Instant earliest(Instant time, Optional<Instant> other) {
        return other.filter(at -> at.isBefore(time)).orElse(time);
    }
}
