package io.aion.broker.reconciler;

import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.instances.Action;
import io.aion.broker.instances.Examined;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.Numbered;
import io.aion.broker.instances.InstancePlan;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.Intervention;
import io.aion.broker.instances.Memory;
import io.aion.broker.instances.Observed;
import io.aion.broker.instances.Run;
import io.aion.broker.instances.Stuck;
import io.aion.broker.runtime.InstanceLog;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.services.ServicesFile;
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
 * The owner of the instances of this device: one thread that sees, asks {@link InstancePlan} and carries out. It is woken
 * by a changed file, an ended run, a hint of a waiting kanban and a due time, and looks at everything every resync.
 */
public final class InstanceReconciler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InstanceReconciler.class);
    /** A plan follows its own actions up at once, but never for ever. */
    private static final int ROUNDS = 6;
    /** Pause before queues of unknown depth are read again. */
    private static final Duration UNKNOWN = Duration.ofSeconds(1);

    private final Supplier<Optional<ServicesFile>> desired;
    private final LaunchResolver launches;
    private final InstanceRuntime runtime;
    private final QueueWatch queues;
    private final StateHandover states;
    private final ActionExecutor executor;
    private final ReconcilerSettings settings;
    private final SteadyClock clock;
    private final SteadyRuns steady;
    private final LongSupplier leading;
    /** Wakes the owner; rings that come while it is awake count as one. */
    private final Semaphore alarm = new Semaphore(0);
    /** Everything has to be looked at. */
    private final AtomicBoolean allDue = new AtomicBoolean();

    private final HeldHints hints;
    private final SeenQueues seen;
    private final Interventions interventions = new Interventions();
    private final Thread owner;

    /** The term of the last look; below any before the first. */
    private long term = -1;

    private Memory memory = Memory.empty();
    private Set<Numbered> judging = Set.of();
    /** The last good file; null while there has been none. */
    private @Nullable ResolvedFile resolved;

    private Instant nextResync = Instant.MIN;

    private volatile List<InstanceFacts> facts = List.of();
    private volatile Map<Numbered, Stuck> stuck = Map.of();
    private volatile boolean closed;
    private volatile Consumer<Duration> looked = took -> {};
    private volatile Consumer<Set<Names.Instance>> awake = numbers -> {};

    /**
     * Owner of everything in that runtime; nothing happens before {@link #start}.
     *
     * @param desired the last good file; while there is none, what runs is left alone
     * @param leading the present term of this service broker, another one each time it begins to act; 0 while it may not
     */
    public InstanceReconciler(
            Supplier<Optional<ServicesFile>> desired,
            LaunchResolver launches,
            InstanceRuntime runtime,
            QueueWatch queues,
            StateHandover states,
            ReconcilerSettings settings,
            LongSupplier leading,
            Clock clock) {
        this.leading = leading;
        this.desired = desired;
        this.launches = launches;
        this.runtime = runtime;
        this.queues = queues;
        this.states = states;
        this.executor = new ActionExecutor(runtime, queues);
        this.settings = settings;
        this.clock = new SteadyClock(clock);
        this.steady = new SteadyRuns(this.clock);
        this.hints = new HeldHints(queues, settings.hintPause());
        this.seen = new SeenQueues(queues);
        this.owner = Thread.ofPlatform().daemon().name("instances").unstarted(this::run);
    }

    /** Begins. */
    public void start() {
        runtime.whenChanged(alarm::release);
        owner.start();
    }

    /** Tells how long each look took, with what was done about it. */
    public void whenLooked(Consumer<Duration> listener) {
        looked = listener;
    }

    /** Tells after each look which numbers have been running for a while; the listener returns at once. */
    public void whenAwake(Consumer<Set<Names.Instance>> listener) {
        awake = listener;
    }

    /** Something may have changed: the file, the connection to RabbitMQ. Returns at once. */
    public void wake() {
        allDue.set(true);
        alarm.release();
    }

    /** Does that to these numbers. The result completes when it is done; cancelling it withdraws the request. */
    public CompletableFuture<Void> intervene(Collection<Numbered> numbers, Intervention what) {
        CompletableFuture<Void> done = interventions.ask(numbers, what);
        wake();
        return done;
    }

    /** These queues are stuck now, and no others. */
    public void stuck(List<StuckQueue> reports) {
        Instant now = clock.now();
        stuck = reports.stream()
                .collect(Collectors.toMap(one -> new Numbered(one.service(), one.number()), one -> Stuck.of(one, now)));
    }

    /** Every instance that is wanted or still there, as it was last seen; reasons as of now. */
    public List<InstanceView> instances() {
        UnaryOperator<Instant> dates = clock.dates();
        Instant now = dates.apply(clock.now());
        return facts.stream()
                .map(each -> InstanceView.of(each.status().dated(dates), now))
                .toList();
    }

    /** The same, with what the reasons stand on. */
    public List<InstanceFacts> facts() {
        UnaryOperator<Instant> dates = clock.dates();
        return facts.stream().map(each -> each.dated(dates)).toList();
    }

    /** What an instance printed; empty where it never ran here. */
    public Optional<? extends InstanceLog> log(InstanceId id) {
        return runtime.log(id);
    }

    /** Ends by itself and leaves every instance running. */
    @Override
    public void close() {
        closed = true;
        alarm.release();
        try {
            if (owner.getState() != Thread.State.NEW) {
                owner.join(Duration.ofSeconds(15));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        queues.close();
    }

    private void run() {
        while (!closed) {
            Instant next;
            try {
                long start = System.nanoTime();
                next = pass();
                looked.accept(Duration.ofNanos(System.nanoTime() - start));
            } catch (RuntimeException | OutOfMemoryError e) {
                // Nobody else starts instances: what another part of AION used up must not end this thread.
                LOG.error("a look at the instances failed; the next one is at the resync", e);
                next = clock.now().plus(settings.resync());
            }
            try {
                boolean _ = alarm.tryAcquire(Duration.between(clock.now(), next).toMillis(), TimeUnit.MILLISECONDS);
                alarm.drainPermits();
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** One look and what follows from it; says when the next one is due. */
    private Instant pass() {
        Instant now = clock.now();
        long current = leading.getAsLong();
        if (current != term) {
            if (term > 0) {
                standBy();
            }
            term = current;
        }
        if (current == 0) {
            return now.plus(settings.resync());
        }
        Set<String> hinted = hints.take(now);
        boolean all = allDue.getAndSet(false) || !now.isBefore(nextResync);
        if (all) {
            nextResync = now.plus(settings.resync());
            desired.get().ifPresent(this::resolve);
        }
        ResolvedFile file = resolved;
        if (file == null) {
            return nextResync;
        }
        if (all) {
            interventions.watch(file.failing(facts));
            queues.listen(file.startedByKanban(), service -> {
                hints.add(service);
                alarm.release();
            });
        }
        Map<Numbered, Examined> examined = new HashMap<>();
        InstancePlan.Outcome outcome;
        Set<String> started = new HashSet<>();
        int round = 0;
        do {
            List<Run> runs = steady.of(runtime.observe());
            seen.look(file, runs, all && round == 0, hinted, judging);
            outcome = InstancePlan.plan(
                    states.handOver(file, runs),
                    file.renamed(),
                    new Observed(runs, seen.backlogs(), examined, stuck, interventions.take()),
                    memory,
                    settings.limits(),
                    clock.now());
            memory = outcome.memory();
            judging = outcome.judging();
            facts = file.facts(outcome, seen.backlogs());
            examined = executor.execute(file, outcome.actions(), this::mayAct);
            for (Action action : outcome.actions()) {
                if (action instanceof Action.Start start) {
                    started.add(start.id().service());
                }
            }
            round++;
        } while (!outcome.actions().isEmpty() && round < ROUNDS && mayAct());
        interventions.done();
        awake.accept(awake(outcome.statuses(), clock.now()));
        Instant next = outcome.actions().isEmpty() ? nextResync : clock.now();
        next = earliest(next, outcome.wakeUp());
        if (seen.anyUnknown()) {
            next = earliest(next, Optional.of(clock.now().plus(UNKNOWN)));
        }
        return earliest(next, hints.release(hinted, started, file.idle(outcome.statuses())::contains, clock.now()));
    }

    private boolean mayAct() {
        return !closed && leading.getAsLong() == term;
    }

    /** As after a start: another service broker may have acted since the last look, or acts now. */
    private void standBy() {
        queues.standBy();
        runtime.standBy();
        hints.forget();
        memory = Memory.empty();
        judging = Set.of();
        seen.forget();
        resolved = null;
        facts = List.of();
        nextResync = Instant.MIN;
    }

    private void resolve(ServicesFile good) {
        ResolvedFile fresh = ResolvedFile.of(good, launches);
        resolved = fresh;
        runtime.wanted(fresh.launches());
    }

    /** Of a run that is over before its hint is unbound, nothing is gained. */
    private Set<Names.Instance> awake(List<InstanceStatus> all, Instant now) {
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
