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
 * Routes kanban through selected microservices in memory, as RabbitMQ would. It works in batches: 1,000 kanban pass the
 * first microservice, and then its outputs pass the next one. This bounds memory use and keeps programs busy.
 *
 * <p>Each instance that runs here is a {@link Stage}: a rule (a microservice built into AION), a user's program, or a
 * test's stub. Time is simulated, and advances with the timestamps of the injected kanban.
 */
public final class Pipeline {

    private static final int BATCH_SIZE = 1_000;
    /** The maximum number of times that a batch may go round a loop. */
    private static final int MAX_ROUNDS = 10_000;

    /** Receives the events of a pipeline. */
    public interface Observer {
        /** Called when a kanban is routed to a microservice, whether or not that microservice runs here. */
        void received(Instance receiver, OutputKanban kanban);

        /** Called when a microservice that runs here produces an output. */
        default void finished(OutputKanban kanban) {}

        /** Called when a kanban would be parked: a microservice rejects it, or no route matches an output's key. */
        void parked(String service, OutputKanban kanban, String reason);
    }

    private record StageQueue(Stage stage, List<OutputKanban> waiting) {}

    private final Wiring wiring;
    private final Observer observer;
    private final Map<Instance, StageQueue> running = new LinkedHashMap<>();
    private final boolean hasLoop;
    private final StartState start;
    private boolean started;
    private int batchCount;

    /**
     * Creates the stages without running them.
     *
     * @param runs the names of the microservices that run; deliveries to others are only observed
     * @param start the initial state of the rules
     * @param stages creates the stage for an instance of a microservice that is not a rule
     */
    public Pipeline(
            Wiring wiring,
            Set<String> runs,
            StartState start,
            BiFunction<Microservice, Integer, Stage> stages,
            Observer observer) {
        this.wiring = wiring;
        this.observer = observer;
        this.start = start;
        for (String name : wiring.sendersFirst()) {
            if (runs.contains(name) && wiring.services().get(name) instanceof Microservice service) {
                for (int number = 1; number <= service.scale(); number++) {
                    Instance instance = new Instance(name, number);
                    Stage stage = service.isRule()
                            ? new RuleStage(
                                    instance,
                                    wiring.rule(name),
                                    start.stateOf(service, number).entries(),
                                    upstreamRules(name, runs))
                            : stages.apply(service, number);
                    running.put(instance, new StageQueue(stage, new ArrayList<>()));
                }
            }
        }
        hasLoop = runs.stream()
                .anyMatch(
                        name -> wiring.downstream(Set.of(name), runs::contains).contains(name));
    }

    /**
     * Starts the rules at the time of their initial state, or at the given time if there is no such state. The first
     * {@link #feed} calls this method, and later calls have no effect.
     */
    public void begin(Instant time) {
        if (!started) {
            started = true;
            run(start.rules().isEmpty() ? time : start.at(), false);
        }
    }

    /**
     * Injects an output of a microservice that does not run here. Calls must be ordered by {@link OutputKanban#at}.
     *
     * @return whether this call has completed the processing of all earlier kanban
     */
    public boolean feed(OutputKanban kanban) {
        begin(kanban.at());
        boolean full = batchCount == BATCH_SIZE;
        if (full) {
            run(kanban.at(), false);
        }
        batchCount++;
        route(kanban);
        return full;
    }

    /** Processes the remaining kanban, and advances the time to {@code until}. No kanban may be injected afterwards. */
    public void finish(Instant until) {
        // Empty the loops first, because a stage's final call stops its program.
        if (hasLoop) {
            run(until, false);
        }
        run(until, true);
    }

    /**
     * Returns the rules upstream of the named rule. Omits rules that are in a loop with the named rule, because they
     * would wait for each other.
     */
    private List<RuleStage> upstreamRules(String name, Set<String> runs) {
        Set<String> before = wiring.upstream(Set.of(name), runs::contains);
        Set<String> after = wiring.downstream(Set.of(name), runs::contains);
        List<RuleStage> rules = new ArrayList<>();
        running.forEach((instance, queue) -> {
            if (queue.stage() instanceof RuleStage rule
                    && before.contains(instance.service())
                    && !after.contains(instance.service())) {
                rules.add(rule);
            }
        });
        return rules;
    }

    /**
     * Lets each stage handle its queue, senders first, and repeats this until all queues are empty.
     *
     * @param last whether this is the final batch, after which the stages stop
     */
    private void run(Instant until, boolean last) {
        batchCount = 0;
        int rounds = 0;
        do {
            if (++rounds > MAX_ROUNDS) {
                throw CommandFailedException.failed(
                        "a kanban went round a loop " + MAX_ROUNDS + " times; give it a way out");
            }
            running.forEach((instance, queue) -> {
                List<OutputKanban> kanban = new ArrayList<>(queue.waiting());
                queue.waiting().clear();
                kanban.sort(Comparator.comparing(OutputKanban::at));
                queue.stage().handle(kanban, until, last, results(instance.service()));
            });
        } while (running.values().stream().anyMatch(queue -> !queue.waiting().isEmpty()));
    }

    private Stage.Results results(String service) {
        return new Stage.Results() {
            @Override
            public void finished(OutputKanban output) {
                observer.finished(output);
                if (!route(output) && !wiring.endsFlow(output)) {
                    observer.parked(service, output, "no next service for the key '" + output.key() + "'");
                }
            }

            @Override
            public void rejected(OutputKanban kanban, String reason) {
                observer.parked(service, kanban, reason);
            }
        };
    }

    /** Queues a kanban for its receivers, and returns whether it has any. */
    private boolean route(OutputKanban kanban) {
        List<Instance> receivers = wiring.receivers(kanban);
        for (Instance receiver : receivers) {
            observer.received(receiver, kanban);
            // Queue a kanban unless the receiver's initial state already includes it. That state can include only
            // injected kanban, whose sender does not run here.
            if (running.get(receiver) instanceof StageQueue queue
                    && (running.containsKey(kanban.sender()) || !start.includes(receiver, kanban))) {
                queue.waiting().add(kanban);
            }
        }
        return !receivers.isEmpty();
    }
}
