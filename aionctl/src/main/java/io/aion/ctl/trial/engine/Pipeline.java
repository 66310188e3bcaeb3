package io.aion.ctl.trial.engine;

import io.aion.ctl.CommandFailedException;
import io.aion.services.Microservice;
import io.aion.topology.Names.Instance;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Routes kanban through selected microservices in memory, as RabbitMQ would.
 *
 * <p>The pipeline works in batches: 1,000 kanban pass the first microservice, and then its outputs pass the next one.
 * This bounds memory use and keeps programs busy.
 *
 * <p>Each instance that runs here is a {@link Stage}: a built-in rule, a user's program, or a test's stub. Time is
 * simulated, and advances with the timestamps of the injected kanban.
 */
public final class Pipeline {

    private static final int BATCH_SIZE = 1_000;
    /** The maximum number of times that a batch may go round a loop. */
    private static final int MAX_ROUNDS = 10_000;

    /** Receives the events of a pipeline. */
    public interface Observer {
        /** Called when a kanban is routed to a microservice, whether or not that microservice runs here. */
        void onReceived(Instance receiver, OutputKanban kanban);

        /** Called when a microservice that runs here produces an output. */
        default void onOutput(OutputKanban kanban) {}

        /** Called when a kanban would be dead-lettered: a microservice rejects it, or no route matches its key. */
        void onParked(String service, OutputKanban kanban, String reason);
    }

    private record StageQueue(Stage stage, List<OutputKanban> pending) {}

    private final Wiring wiring;
    private final Observer observer;
    private final Map<Instance, StageQueue> stageQueues = new LinkedHashMap<>();
    private final boolean hasLoop;
    private final StartState startState;
    private boolean started;
    private int kanbanInBatch;

    /**
     * Creates the stages without running them.
     *
     * @param runningServices the names of the microservices that run; deliveries to others are only observed
     * @param startState the initial state of the rules
     * @param stageFactory creates the stage for an instance of a microservice that is not a rule
     */
    public Pipeline(
            Wiring wiring,
            Set<String> runningServices,
            StartState startState,
            BiFunction<Microservice, Integer, Stage> stageFactory,
            Observer observer) {
        this.wiring = wiring;
        this.observer = observer;
        this.startState = startState;
        for (String name : wiring.topologicalOrder()) {
            if (runningServices.contains(name) && wiring.services().get(name) instanceof Microservice service) {
                for (int number = 1; number <= service.scale(); number++) {
                    Instance instance = new Instance(name, number);
                    Stage stage = service.isRule()
                            ? new RuleStage(
                                    instance,
                                    wiring.rule(name),
                                    startState.stateOf(service, number).entries(),
                                    upstreamRules(name, runningServices))
                            : stageFactory.apply(service, number);
                    stageQueues.put(instance, new StageQueue(stage, new ArrayList<>()));
                }
            }
        }
        hasLoop = runningServices.stream()
                .anyMatch(name -> wiring.downstream(Set.of(name), runningServices::contains)
                        .contains(name));
    }

    /**
     * Starts the rules at the time of their initial state, or at the given time if there is no such state. The first
     * {@link #feed} calls this method, and later calls have no effect.
     */
    public void start(Instant time) {
        if (!started) {
            started = true;
            runBatch(startState.rules().isEmpty() ? time : startState.takenAt(), false);
        }
    }

    /**
     * Injects an output of a microservice that does not run here. Calls must be ordered by {@link OutputKanban#sentAt}.
     *
     * @return whether this call has completed the processing of all earlier kanban
     */
    public boolean feed(OutputKanban kanban) {
        start(kanban.sentAt());
        boolean isBatchFull = kanbanInBatch == BATCH_SIZE;
        if (isBatchFull) {
            runBatch(kanban.sentAt(), false);
        }
        kanbanInBatch++;
        route(kanban);
        return isBatchFull;
    }

    /** Processes the remaining kanban, and advances the time to {@code until}. No kanban may be injected afterwards. */
    public void finish(Instant until) {
        // Empty the loops first, because a stage's final call stops its program.
        if (hasLoop) {
            runBatch(until, false);
        }
        runBatch(until, true);
    }

    /**
     * Returns the rules upstream of the named rule. Omits rules that are in a loop with the named rule, because they
     * would wait for each other.
     */
    private List<RuleStage> upstreamRules(String name, Set<String> runningServices) {
        Set<String> upstream = wiring.upstream(Set.of(name), runningServices::contains);
        Set<String> downstream = wiring.downstream(Set.of(name), runningServices::contains);
        List<RuleStage> rules = new ArrayList<>();
        stageQueues.forEach((instance, queue) -> {
            if (queue.stage() instanceof RuleStage rule
                    && upstream.contains(instance.service())
                    && !downstream.contains(instance.service())) {
                rules.add(rule);
            }
        });
        return rules;
    }

    /**
     * Lets each stage handle its queue, senders first, and repeats this until all queues are empty.
     *
     * @param isLast whether this is the final batch, after which the stages stop
     */
    private void runBatch(Instant until, boolean isLast) {
        kanbanInBatch = 0;
        int rounds = 0;
        do {
            if (++rounds > MAX_ROUNDS) {
                throw CommandFailedException.failed(
                        "a kanban passed through a loop " + MAX_ROUNDS + " times; add an exit condition to the loop");
            }
            stageQueues.forEach((instance, queue) -> {
                List<OutputKanban> batch = new ArrayList<>(queue.pending());
                queue.pending().clear();
                batch.sort(Comparator.comparing(OutputKanban::sentAt));
                queue.stage().handle(batch, until, isLast, listenerFor(instance.service()));
            });
        } while (stageQueues.values().stream()
                .anyMatch(queue -> !queue.pending().isEmpty()));
    }

    private Stage.OutputListener listenerFor(String service) {
        return new Stage.OutputListener() {
            @Override
            public void onOutput(OutputKanban output) {
                observer.onOutput(output);
                if (!route(output) && !wiring.endsFlow(output)) {
                    observer.onParked(
                            service,
                            output,
                            "the microservice has no nextService entry for the connection key '"
                                    + output.connectionKey() + "'");
                }
            }

            @Override
            public void onRejected(OutputKanban kanban, String reason) {
                observer.onParked(service, kanban, reason);
            }
        };
    }

    /** Queues a kanban for its receivers, and returns whether it has any. */
    private boolean route(OutputKanban kanban) {
        List<Instance> receivers = wiring.receivers(kanban);
        for (Instance receiver : receivers) {
            observer.onReceived(receiver, kanban);
            // Queue a kanban unless the receiver's initial state already includes it. That state can include only
            // injected kanban, whose sender does not run here.
            if (stageQueues.get(receiver) instanceof StageQueue queue
                    && (stageQueues.containsKey(kanban.sender()) || !startState.includes(receiver, kanban))) {
                queue.pending().add(kanban);
            }
        }
        return !receivers.isEmpty();
    }
}
