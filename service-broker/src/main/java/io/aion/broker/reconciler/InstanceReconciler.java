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
 * <p>A single thread works in <em>passes</em>. In each <em>round</em> of a pass, it observes the runs, computes an
 * {@link InstancePlan} and executes it. The thread wakes on a changed file, an ended run, a scheduled time, or a
 * <em>hint</em>, a signal that a kanban was sent to a microservice that may have to start. A <em>full pass</em> checks
 * everything. A full pass runs after {@link #wake}, and also periodically as the <em>resync</em>.
 *
 * <p>Of several service brokers, only the leader acts, and the others stand by. A <em>term</em> identifies one period
 * of leadership.
 */
public final class InstanceReconciler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceReconciler.class);
    /** The maximum number of consecutive plans in one pass. */
    private static final int MAX_ROUNDS = 6;
    /** Pause before queues of unknown depth are read again. */
    private static final Duration UNKNOWN_DEPTH_RETRY = Duration.ofSeconds(1);

    private final Supplier<Optional<ServicesFile>> desired;
    private final LaunchResolver launches;
    private final InstanceRuntime runtime;
    private final QueueWatch queues;
    private final StateHandover states;
    private final ActionExecutor executor;
    private final ReconcilerSettings settings;
    private final SteadyClock clock;
    private final RunTimeConverter runTimes;
    private final LongSupplier leaderTerm;
    /** Wakes the thread. Several signals during one pass count as one. */
    private final Semaphore wakeUp = new Semaphore(0);
    /** Whether the next pass must check everything. */
    private final AtomicBoolean fullPassDue = new AtomicBoolean();

    private final HeldHints hints;
    private final BacklogCache backlogCache;
    private final Interventions interventions = new Interventions();
    private final Thread thread;

    /** The leadership term of the last pass, or -1 before the first. */
    private long term = -1;

    private PlannerState memory = PlannerState.empty();
    /** The instances whose last run has not been judged a success or a failure yet. Their queues must be read again. */
    private Set<InstanceNumber> evaluating = Set.of();
    /** The last valid file, or null if there has been none. */
    private @Nullable ResolvedFile resolved;

    private Instant nextResync = Instant.MIN;

    private volatile List<InstanceFacts> facts = List.of();
    private volatile Map<InstanceNumber, InstanceStall> stuck = Map.of();
    private volatile boolean closed;
    private volatile Consumer<Duration> onPass = took -> {};
    private volatile Consumer<Set<Names.Instance>> onLongRunning = numbers -> {};

    /**
     * Creates the reconciler, which does nothing until {@link #start} is called.
     *
     * @param desired supplies the last valid file; without one, running instances are left alone
     * @param leaderTerm supplies the current leadership term, or 0 on standby
     */
    public InstanceReconciler(
            Supplier<Optional<ServicesFile>> desired,
            LaunchResolver launches,
            InstanceRuntime runtime,
            QueueWatch queues,
            StateHandover states,
            ReconcilerSettings settings,
            LongSupplier leaderTerm,
            Clock clock) {
        this.leaderTerm = leaderTerm;
        this.desired = desired;
        this.launches = launches;
        this.runtime = runtime;
        this.queues = queues;
        this.states = states;
        this.executor = new ActionExecutor(runtime, queues);
        this.settings = settings;
        this.clock = new SteadyClock(clock);
        this.runTimes = new RunTimeConverter(this.clock);
        this.hints = new HeldHints(queues, settings.hintPause());
        this.backlogCache = new BacklogCache(queues);
        this.thread = Thread.ofPlatform().daemon().name("instances").unstarted(this::run);
    }

    /** Starts the reconciler thread. */
    public void start() {
        runtime.onChange(wakeUp::release);
        thread.start();
    }

    /** Sets the listener that receives the duration of each pass. */
    public void onPass(Consumer<Duration> listener) {
        onPass = listener;
    }

    /**
     * Sets the listener that receives, after each pass, the instances that have run long enough to need no hints. It
     * must not block.
     */
    public void onLongRunning(Consumer<Set<Names.Instance>> listener) {
        onLongRunning = listener;
    }

    /** Triggers a full pass, as after a change of the file or the connection to RabbitMQ. Does not block. */
    public void wake() {
        fullPassDue.set(true);
        wakeUp.release();
    }

    /**
     * Requests a manual action on the instances, such as a restart. The future completes once it has been carried out,
     * and cancelling it withdraws the request.
     */
    public CompletableFuture<Void> intervene(Collection<InstanceNumber> numbers, Intervention action) {
        CompletableFuture<Void> done = interventions.request(numbers, action);
        wake();
        return done;
    }

    /** Replaces the list of stuck queues. */
    public void setStuck(List<StuckQueue> reports) {
        Instant now = clock.now();
        stuck = reports.stream()
                .collect(Collectors.toMap(
                        report -> new InstanceNumber(report.service(), report.number()),
                        report -> InstanceStall.of(report, now)));
    }

    /**
     * Returns the last observed state of all desired instances, and of removed ones that still have a run. A duration
     * in the explanation of a state is measured until now.
     */
    public List<InstanceView> instances() {
        UnaryOperator<Instant> toWall = clock.toWallTimeConverter();
        Instant now = toWall.apply(clock.now());
        return facts.stream()
                .map(each -> InstanceView.of(each.status().toWallClock(toWall), now))
                .toList();
    }

    /** Returns the same instances as {@link #instances}, with the facts that explain their state. */
    public List<InstanceFacts> facts() {
        UnaryOperator<Instant> toWall = clock.toWallTimeConverter();
        return facts.stream().map(each -> each.toWallClock(toWall)).toList();
    }

    /** Returns the output of an instance, or empty if it has never run here. */
    public Optional<? extends InstanceLog> log(InstanceId id) {
        return runtime.log(id);
    }

    /** Stops the reconciler and leaves all instances running. */
    @Override
    public void close() {
        closed = true;
        wakeUp.release();
        Threads.join(thread, Duration.ofSeconds(15));
        queues.close();
    }

    private void run() {
        while (!closed) {
            Instant next;
            try {
                long start = System.nanoTime();
                next = pass();
                onPass.accept(Duration.ofNanos(System.nanoTime() - start));
            } catch (RuntimeException | OutOfMemoryError e) {
                // Only this thread starts instances, so it must survive even when another component exhausts the heap.
                LOG.error("a look at the instances failed; the next one is at the resync", e);
                next = clock.now().plus(settings.resync());
            }
            try {
                boolean _ =
                        wakeUp.tryAcquire(Duration.between(clock.now(), next).toMillis(), TimeUnit.MILLISECONDS);
                wakeUp.drainPermits();
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Reconciles once and returns when the next pass is due. */
    private Instant pass() {
        Instant now = clock.now();
        long current = leaderTerm.getAsLong();
        if (current != term) {
            if (term > 0) {
                standBy();
            }
            term = current;
        }
        if (current == 0) {
            return now.plus(settings.resync());
        }
        Set<String> hinted = hints.takeDue(now);
        boolean fullPass = fullPassDue.getAndSet(false) || !now.isBefore(nextResync);
        if (fullPass) {
            nextResync = now.plus(settings.resync());
            desired.get().ifPresent(this::resolve);
        }
        ResolvedFile file = resolved;
        if (file == null) {
            return nextResync;
        }
        if (fullPass) {
            // A failing instance is tried again as soon as its program files change.
            interventions.checkPrograms(file.failing(facts));
            queues.listen(file.startedByKanban(), service -> {
                hints.add(service);
                wakeUp.release();
            });
        }
        // Plan and execute until nothing is left to do. Each round gets the results of the previous round's queue
        // inspections.
        Map<InstanceNumber, HeadInspection> examined = new HashMap<>();
        InstancePlan.Outcome outcome;
        Set<String> started = new HashSet<>();
        int round = 0;
        do {
            List<Run> runs = runTimes.convert(runtime.observe());
            backlogCache.refresh(file, runs, fullPass && round == 0, hinted, evaluating);
            outcome = InstancePlan.plan(
                    states.handOver(file, runs),
                    file.renamed(),
                    new ObservedInstances(runs, backlogCache.backlogs(), examined, stuck, interventions.take()),
                    memory,
                    settings.limits(),
                    clock.now());
            memory = outcome.memory();
            evaluating = outcome.judging();
            facts = file.facts(outcome, backlogCache.backlogs());
            examined = executor.execute(file, outcome.actions(), this::mayAct);
            for (Action action : outcome.actions()) {
                if (action instanceof Action.Start start) {
                    started.add(start.id().service());
                }
            }
            round++;
        } while (!outcome.actions().isEmpty() && round < MAX_ROUNDS && mayAct());
        interventions.done();
        onLongRunning.accept(longRunning(outcome.statuses(), clock.now()));
        Instant next = outcome.actions().isEmpty() ? nextResync : clock.now();
        next = earliest(next, outcome.wakeUp());
        if (backlogCache.anyUnknown()) {
            next = earliest(next, Optional.of(clock.now().plus(UNKNOWN_DEPTH_RETRY)));
        }
        // A microservice gets no further hint until its last one is released. Also wake to recheck held hints.
        return earliest(next, hints.release(hinted, started, file.idle(outcome.statuses())::contains, clock.now()));
    }

    private boolean mayAct() {
        return !closed && leaderTerm.getAsLong() == term;
    }

    /** Discards all cached state, because another service broker may have changed the instances. */
    private void standBy() {
        queues.standBy();
        runtime.standBy();
        hints.clear();
        memory = PlannerState.empty();
        evaluating = Set.of();
        backlogCache.clear();
        resolved = null;
        facts = List.of();
        nextResync = Instant.MIN;
    }

    private void resolve(ServicesFile file) {
        ResolvedFile fresh = ResolvedFile.of(file, launches);
        resolved = fresh;
        runtime.setDesired(fresh.launches());
    }

    /**
     * Returns the instances that have run for long enough to switch off their hints. A running instance needs no hints,
     * but switching them off is not worthwhile for a short run.
     */
    private Set<Names.Instance> longRunning(List<InstanceStatus> all, Instant now) {
        return all.stream()
                .filter(status -> status.hasRunFor(settings.hintFor(), now))
                .map(status ->
                        new Names.Instance(status.id().service(), status.id().number()))
                .collect(Collectors.toUnmodifiableSet());
    }

    private static Instant earliest(Instant next, Optional<Instant> other) {
        return other.filter(at -> at.isBefore(next)).orElse(next);
    }
}
