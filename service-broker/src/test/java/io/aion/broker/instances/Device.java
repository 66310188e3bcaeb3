package io.aion.broker.instances;

import static io.aion.broker.instances.Backlogs.backlog;

import io.aion.broker.instances.HeadInspection.Head;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;

/**
 * Simulates a device with queues and processes, on which tests execute plans. The same random seed replays the same
 * run. A {@code Card} is a kanban, and a "killer" is a kanban that crashes its handler.
 */
final class Device {

    /** How the program of a service behaves. */
    enum Habit {
        /** Handles all waiting kanban, and then exits if it runs on demand. */
        GOOD,
        /** Exits without acknowledging anything. */
        BROKEN,
        /** Handles a kanban or two and exits, even if more are waiting. */
        SHORT
    }

    static final class Card {
        final String id;
        final String service;
        final boolean killer;
        long deliveries;

        Card(String id, String service, boolean killer) {
            this.id = id;
            this.service = service;
            this.killer = killer;
        }

        @Override
        public String toString() {
            return killer ? id + ", a killer" : id;
        }
    }

    private static final class Process {
        Run run;
        final Deque<Card> held = new ArrayDeque<>();
        int quiet;

        Process(Run run) {
            this.run = run;
        }
    }

    final Random random;
    final InstanceLimits limits;
    Instant now = Instant.parse("2026-01-01T00:00:00Z");
    final Map<InstanceNumber, DesiredInstance> wanted = new LinkedHashMap<>();
    final Map<String, Habit> habits = new HashMap<>();
    final Map<InstanceNumber, Deque<Card>> queues = new HashMap<>();
    final List<Card> acknowledged = new ArrayList<>();
    final List<Card> parked = new ArrayList<>();
    final Set<String> everBroken = new HashSet<>();
    final List<String> history = new ArrayList<>();
    boolean rabbit = true;
    int starts;

    private final Map<InstanceId, Process> processes = new LinkedHashMap<>();
    private int runs;
    private int cards;

    Device(Random random, InstanceLimits limits) {
        this.random = random;
        this.limits = limits;
    }

    List<Run> runs() {
        return processes.values().stream().map(process -> process.run).toList();
    }

    long live(InstanceNumber key) {
        return processes.values().stream()
                .filter(process ->
                        process.run.isAlive() && process.run.id().withoutCopy().equals(key))
                .count();
    }

    Card send(InstanceNumber key, boolean killer) {
        Card card = new Card("k" + ++cards, key.service(), killer);
        queues.computeIfAbsent(key, none -> new ArrayDeque<>()).addLast(card);
        return card;
    }

    int sent() {
        return cards;
    }

    /** Returns the highest number of killers in any one queue. */
    long mostKillersOfAQueue() {
        return queues.values().stream()
                .mapToLong(queue -> queue.stream().filter(card -> card.killer).count())
                .max()
                .orElse(0);
    }

    /** Returns every kanban, once for each place that holds it. */
    List<Card> everywhere() {
        List<Card> all = new ArrayList<>(acknowledged);
        all.addAll(parked);
        queues.values().forEach(all::addAll);
        processes.values().forEach(process -> all.addAll(process.held));
        return all;
    }

    ObservedInstances observe(Map<InstanceNumber, HeadInspection> examined) {
        Map<InstanceNumber, Backlog> backlogs = new HashMap<>();
        Set<InstanceNumber> keys = new HashSet<>(wanted.keySet());
        processes.keySet().forEach(id -> keys.add(id.withoutCopy()));
        for (InstanceNumber key : keys) {
            Deque<Card> queue = queues.getOrDefault(key, new ArrayDeque<>());
            backlogs.put(key, rabbit ? backlog(queue.size(), (int) live(key)) : new Backlog.Unknown());
        }
        return new ObservedInstances(runs(), backlogs, examined, Map.of(), Map.of());
    }

    Map<InstanceNumber, HeadInspection> carryOut(List<Action> actions) {
        Map<InstanceNumber, HeadInspection> examined = new HashMap<>();
        for (Action action : actions) {
            history.add(now + " " + action);
            switch (action) {
                case Action.Start start -> start(start);
                case Action.Update change -> change(change);
                case Action.Stop stop -> stop(stop);
                case Action.Forget forget -> {
                    Process gone = processes.remove(forget.id());
                    if (gone == null || gone.run.isAlive()) {
                        throw new AssertionError("a living run is forgotten: " + forget);
                    }
                }
                case Action.InspectHead examine -> examined.put(examine.instance(), examine(examine));
            }
        }
        return examined;
    }

    private void start(Action.Start start) {
        Process before = processes.get(start.id());
        if (before != null && before.run.isAlive()) {
            throw new AssertionError("started while it runs: " + start);
        }
        DesiredInstance definition = wanted.get(start.id().withoutCopy());
        if (definition == null) {
            throw new AssertionError("started though not wanted: " + start);
        }
        starts++;
        processes.put(
                start.id(),
                new Process(new Run(
                        start.id(),
                        "r" + ++runs,
                        start.fingerprint(),
                        definition.queue(),
                        start.waitingCount(),
                        now,
                        kind(start, definition),
                        OptionalLong.of(runs),
                        Optional.empty(),
                        "",
                        false,
                        Optional.empty())));
    }

    /** Lets some always-on instances behave like pods on Kubernetes. */
    private static Run.Kind kind(Action.Start start, DesiredInstance definition) {
        boolean kept = definition.mode() == StartMode.ALWAYS && start.id().copy() == 1;
        return kept && start.id().service().hashCode() % 2 == 0 ? Run.Kind.KEPT_POD : Run.Kind.PROCESS;
    }

    private void change(Action.Update change) {
        Process process = processes.get(change.id());
        if (process == null
                || !process.run.isAlive()
                || process.run.isStopping()
                || !process.run.kind().isUpdatable()
                || process.run.fingerprint().equals(change.fingerprint())) {
            throw new AssertionError("changed what can't be or need not be: " + change);
        }
        Run run = process.run;
        process.run = new Run(
                run.id(),
                run.runId(),
                change.fingerprint(),
                Objects.requireNonNull(wanted.get(run.id().withoutCopy())).queue(),
                run.waitingAtStart(),
                now,
                run.kind(),
                run.pid(),
                run.startingReason(),
                run.note(),
                false,
                Optional.empty());
    }

    private void stop(Action.Stop stop) {
        Process process = processes.get(stop.id());
        if (process == null || !process.run.runId().equals(stop.runId()) || process.run.isStopping()) {
            throw new AssertionError("stopped what is not there or stopped already: " + stop);
        }
        process.run = process.run.withState(process.run.startingReason(), true, Optional.empty());
    }

    private HeadInspection examine(Action.InspectHead question) {
        if (live(question.instance()) > 0) {
            return new HeadInspection.Failed(question.runId(), "someone reads it");
        }
        Deque<Card> queue = queues.getOrDefault(question.instance(), new ArrayDeque<>());
        Card first = queue.peekFirst();
        if (first == null) {
            return new HeadInspection.Empty(question.runId());
        }
        Head head = new Head(first.id, first.deliveries++);
        if (question.suspectId().filter(first.id::equals).isPresent()
                && head.deliveryCount() > question.deliveryThreshold()) {
            parked.add(queue.removeFirst());
            return new HeadInspection.DeadLettered(question.runId(), head);
        }
        return new HeadInspection.Found(question.runId(), head);
    }

    /** Advances the time, and lets each running process take one step. */
    void pass(Duration time) {
        now = now.plus(time);
        processes.values().stream().filter(process -> process.run.isAlive()).forEach(this::live);
    }

    private void live(Process process) {
        InstanceNumber key = process.run.id().withoutCopy();
        Deque<Card> queue = process.run.queue().isEmpty()
                ? new ArrayDeque<>()
                : queues.computeIfAbsent(key, none -> new ArrayDeque<>());
        if (process.run.isStopping()) {
            if (random.nextInt(3) == 0) {
                end(process, 143, true);
            }
            return;
        }
        Habit habit = habits.getOrDefault(key.service(), Habit.GOOD);
        if (habit == Habit.BROKEN) {
            everBroken.add(key.service());
            if (random.nextBoolean() && process.held.isEmpty() && !queue.isEmpty()) {
                take(process, queue);
            }
            end(process, random.nextInt(2), false);
            return;
        }
        for (int i = habit == Habit.SHORT ? 1 : 3; i > 0 && (!queue.isEmpty() || !process.held.isEmpty()); i--) {
            if (process.held.isEmpty()) {
                take(process, queue);
            }
            process.quiet = 0;
            if (process.held.getFirst().killer) {
                end(process, 139, false);
                return;
            }
            acknowledged.add(process.held.removeFirst());
        }
        DesiredInstance definition = wanted.get(key);
        boolean kept = definition != null && definition.mode() == StartMode.ALWAYS;
        if (habit == Habit.SHORT || (!kept && queue.isEmpty() && process.quiet++ > 1)) {
            end(process, 0, false);
        }
    }

    private static void take(Process process, Deque<Card> queue) {
        Card card = queue.removeFirst();
        card.deliveries++;
        process.held.addLast(card);
    }

    private void end(Process process, int code, boolean asked) {
        Deque<Card> queue = queues.computeIfAbsent(process.run.id().withoutCopy(), none -> new ArrayDeque<>());
        while (!process.held.isEmpty()) {
            queue.addFirst(process.held.removeLast());
        }
        process.run = process.run.withState(
                process.run.startingReason(),
                process.run.isStopping(),
                Optional.of(new Exit(OptionalInt.of(code), now, asked, "line one | line two")));
    }
}
