package io.aion.ctl.trial.engine;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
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
 * Moves given kanban through some microservices of a file, as RabbitMQ would. It works in waves: a thousand kanban pass the first
 * microservice, then all that it made pass the next one. So memory stays flat, and a program always has work waiting.
 */
public final class Pipeline {

    private static final int WAVE = 1_000;
    /** Rounds of one wave through a loop. */
    private static final int MOST_ROUNDS = 10_000;

    /** Sees all that happens. */
    public interface Observer {
        /** A microservice gets a kanban, whether it runs here or not. */
        void received(Instance receiver, Finished kanban);

        /** A microservice that runs here has finished one. */
        default void finished(Finished kanban) {}

        /** A kanban would be parked: that microservice has given it up, or has finished it with a key that leads nowhere. */
        void parked(String service, Finished kanban, String reason);
    }

    private record Running(Stage stage, List<Finished> waiting) {}

    private final Wiring wiring;
    private final Observer observer;
    private final Map<Instance, Running> running = new LinkedHashMap<>();
    private final boolean hasLoop;
    private final StartState start;
    private boolean begun;
    private int given;

    /**
     * Runs nothing yet.
     *
     * @param runs names of the microservices that run; any other only receives
     * @param start from which the rules go on
     * @param stages makes the stage of a microservice that is no rule, and a number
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
                                    start.of(service, number).entries(),
                                    rulesBefore(name, runs))
                            : stages.apply(service, number);
                    running.put(instance, new Running(stage, new ArrayList<>()));
                }
            }
        }
        hasLoop = runs.stream()
                .anyMatch(name -> wiring.after(Set.of(name), runs::contains).contains(name));
    }

    /** Starts the rules at this time or that of their state, unless they have started. Without this call they start with the first kanban. */
    public void begin(Instant time) {
        if (!begun) {
            begun = true;
            run(start.rules().isEmpty() ? time : start.at(), false);
        }
    }

    /**
     * Takes the next kanban of a microservice that does not run here. Kanban come in the order of {@link Finished#at}.
     *
     * @return whether all earlier ones have just gone their whole way
     */
    public boolean give(Finished kanban) {
        begin(kanban.at());
        boolean full = given == WAVE;
        if (full) {
            run(kanban.at(), false);
        }
        given++;
        route(kanban);
        return full;
    }

    /** Lets the given kanban go their way, and time pass until then. Nothing can be given afterwards. */
    public void end(Instant until) {
        if (hasLoop) {
            run(until, false);
        }
        run(until, true);
    }

    /** Without those in a loop with it, which would wait for each other. */
    private List<RuleStage> rulesBefore(String name, Set<String> runs) {
        Set<String> before = wiring.before(Set.of(name), runs::contains);
        Set<String> after = wiring.after(Set.of(name), runs::contains);
        List<RuleStage> rules = new ArrayList<>();
        running.forEach((instance, its) -> {
            if (its.stage() instanceof RuleStage rule
                    && before.contains(instance.service())
                    && !after.contains(instance.service())) {
                rules.add(rule);
            }
        });
        return rules;
    }

    private void run(Instant until, boolean last) {
        given = 0;
        int rounds = 0;
        do {
            if (++rounds > MOST_ROUNDS) {
                throw new Failure(
                        ExitCode.FAILED, "a kanban went round a loop " + MOST_ROUNDS + " times; give it a way out");
            }
            running.forEach((instance, its) -> {
                List<Finished> kanban = new ArrayList<>(its.waiting());
                its.waiting().clear();
                kanban.sort(Comparator.comparing(Finished::at));
                its.stage().handle(kanban, until, last, results(instance.service()));
            });
        } while (running.values().stream().anyMatch(its -> !its.waiting().isEmpty()));
    }

    private Stage.Results results(String service) {
        return new Stage.Results() {
            @Override
            public void finished(Finished output) {
                observer.finished(output);
                if (!route(output) && !wiring.ends(output)) {
                    observer.parked(service, output, "no next service for the key '" + output.key() + "'");
                }
            }

            @Override
            public void gaveUp(Finished kanban, String reason) {
                observer.parked(service, kanban, reason);
            }
        };
    }

    /** Whether it has a receiver. */
    private boolean route(Finished kanban) {
        List<Instance> receivers = wiring.receivers(kanban);
        for (Instance receiver : receivers) {
            observer.received(receiver, kanban);
            if (running.get(receiver) instanceof Running its
                    && (running.containsKey(kanban.sender()) || !start.includes(receiver, kanban))) {
                its.waiting().add(kanban);
            }
        }
        return !receivers.isEmpty();
    }
}
