package io.aion.broker.instances;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.Device.Card;
import io.aion.broker.instances.Device.Habit;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the invariants of {@code InstancePlan}, which decides when to start and stop the instances of microservices. A
 * simulated {@code Device} gets random definitions, kanban (messages) and failures. A {@code Card} is a simulated
 * kanban, a "killer" is one that crashes its handler, a "parked" one is in the dead-letter queue, and a {@code Habit}
 * is how a program behaves.
 */
@Tag("more")
class InstancePlanPropertyTest {

    private static final int STEPS = 250;
    /** A device has settled after this many turns without a performed or scheduled action. */
    private static final int QUIET_TURNS = 10;

    private static final InstanceLimits LIMITS = InstanceLimits.DEFAULT;
    private static final List<String> NAMES = List.of("a", "b", "c", "d");

    @Test
    void invariantsHoldInRandomSimulations() {
        AtomicLong starts = new AtomicLong();
        AtomicLong parked = new AtomicLong();
        AtomicLong acknowledged = new AtomicLong();
        int simulations = Seeds.forEach(40, random -> {
            Device device = simulate(random);
            starts.addAndGet(device.starts);
            parked.addAndGet(device.parked.size());
            acknowledged.addAndGet(device.acknowledged.size());
        });
        System.out.printf("starts %s, acknowledged %s, given up %s%n", starts, acknowledged, parked);
        // A simulation in which nothing happens proves nothing.
        if (simulations > 1) {
            assertThat(starts).hasValueGreaterThan(simulations);
            assertThat(parked).hasPositiveValue();
            assertThat(acknowledged).hasValueGreaterThan(simulations);
        }
    }

    @Test
    void plansForAThousandServicesInMilliseconds() {
        Device device = new Device(new Random(1), LIMITS);
        for (int i = 0; i < 1_000; i++) {
            // Half of the services are always on and start immediately.
            InstanceNumber key = new InstanceNumber("service-" + i, 1);
            StartMode mode = i % 2 == 0 ? StartMode.ALWAYS : StartMode.ON_DEMAND;
            device.wanted.put(
                    key,
                    new DesiredInstance(
                            key,
                            mode,
                            i % 2 == 0,
                            1,
                            1,
                            Optional.empty(),
                            "before." + key,
                            new Launchable.Ready("v1"),
                            false));
        }
        Loop loop = new Loop(device);
        loop.turn(Duration.ofSeconds(1));
        assertThat(device.starts).isEqualTo(500); // The on-demand half has no kanban to handle.
        List<DesiredInstance> wanted = List.copyOf(device.wanted.values());
        ObservedInstances observed = device.observe(Map.of());
        long limit = Duration.ofMillis(200).toNanos();
        long best = Long.MAX_VALUE;
        // Retries a slow attempt, so that other load on the machine does not count.
        for (int i = 0; i < 50 && best >= limit; i++) {
            long start = System.nanoTime();
            assertThat(InstancePlan.plan(wanted, Map.of(), observed, loop.memory, LIMITS, device.now)
                            .actions())
                    .isEmpty();
            best = Math.min(best, System.nanoTime() - start);
        }
        System.out.printf("plan for 1,000 services, 500 of them running: %.1f ms%n", best / 1e6);
        assertThat(best).isLessThan(limit);
    }

    private static Device simulate(Random random) {
        Device device = new Device(random, LIMITS);
        Loop loop = new Loop(device);
        try {
            NAMES.forEach(name -> redefineOrRemove(device, random, name));
            for (int step = 0; step < STEPS; step++) {
                disturb(device, random);
                loop.turn(Duration.ofMillis(100 + random.nextInt(2_000)));
                if (random.nextInt(60) == 0) {
                    loop.restartBroker();
                }
            }
            assertSettles(device, loop);
        } catch (AssertionError | RuntimeException e) {
            int size = device.history.size();
            throw new AssertionError(
                    e.getMessage() + "\n" + String.join("\n", device.history.subList(Math.max(0, size - 60), size)), e);
        }
        return device;
    }

    /** May redefine a service, change a program's behaviour, stop or start RabbitMQ, and send a kanban. */
    private static void disturb(Device device, Random random) {
        if (random.nextInt(25) == 0) {
            redefineOrRemove(device, random, NAMES.get(random.nextInt(NAMES.size())));
        }
        if (random.nextInt(40) == 0) {
            String name = NAMES.get(random.nextInt(NAMES.size()));
            device.habits.put(name, Habit.values()[random.nextInt(Habit.values().length)]);
        }
        if (random.nextInt(30) == 0) {
            device.rabbit = !device.rabbit;
        }
        if (device.rabbit && !device.wanted.isEmpty() && random.nextInt(2) == 0) {
            List<DesiredInstance> all = new ArrayList<>(device.wanted.values());
            DesiredInstance target = all.get(random.nextInt(all.size()));
            if (target.hasQueue()) {
                device.send(target.key(), random.nextInt(20) == 0); // One in 20 is a killer.
            }
        }
    }

    /** Redefines or removes a service at random. */
    private static void redefineOrRemove(Device device, Random random, String name) {
        device.wanted.keySet().removeIf(key -> key.service().equals(name));
        if (random.nextInt(5) == 0) {
            device.history.add(device.now + " " + name + " is removed");
            return;
        }
        StartMode mode = StartMode.values()[random.nextInt(StartMode.values().length)];
        int copies = random.nextInt(4) == 0 ? 1 + random.nextInt(4) : 1;
        boolean queue = mode == StartMode.ON_DEMAND || random.nextInt(4) > 0;
        boolean atStart = mode == StartMode.STARTUP || !queue && mode != StartMode.INTERVAL || random.nextBoolean();
        Launchable launch = random.nextInt(8) == 0
                ? new Launchable.NoCommand("it has no command")
                : new Launchable.Ready("v" + random.nextInt(3) + (queue ? " with queue" : ""));
        int scale = 1 + random.nextInt(3);
        for (int number = 1; number <= scale; number++) {
            InstanceNumber key = new InstanceNumber(name, number);
            device.wanted.put(
                    key,
                    new DesiredInstance(
                            key,
                            mode,
                            atStart && mode != StartMode.ON_DEMAND,
                            1,
                            copies,
                            mode == StartMode.INTERVAL ? Optional.of(Duration.ofSeconds(20)) : Optional.empty(),
                            queue ? "before." + key : "",
                            launch,
                            false));
        }
        device.history.add(
                device.now + " " + name + " is now " + device.wanted.get(new InstanceNumber(name, 1)) + " x " + scale);
    }

    /** Ends all failures, and checks that the device reaches its desired state and then starts nothing more. */
    private static void assertSettles(Device device, Loop loop) {
        device.rabbit = true;
        NAMES.forEach(name -> device.habits.put(name, Habit.GOOD));
        // Each waiting killer is dead-lettered after the maximum number of attempts, each after the longest backoff. A
        // running process may hold one more.
        long killers = 1 + device.mostKillersOfAQueue();
        Duration settlingTime = LIMITS.maxBackoff().plusSeconds(30).multipliedBy(LIMITS.maxAttempts() * (killers + 1));
        Instant end = device.now.plus(settlingTime);
        boolean hasScheduledStarts =
                device.wanted.values().stream().anyMatch(wanted -> wanted.mode() == StartMode.INTERVAL);
        for (int quietTurns = 0; quietTurns < QUIET_TURNS && device.now.isBefore(end); ) {
            int actions = device.history.size();
            loop.turn(Duration.ofSeconds(10));
            boolean calm = hasScheduledStarts
                    ? isInDesiredState(device)
                    : device.history.size() == actions && loop.last.wakeUpAt().isEmpty();
            quietTurns = calm ? quietTurns + 1 : 0;
        }
        for (DesiredInstance wanted : device.wanted.values()) {
            boolean runs = device.live(wanted.key()) > 0;
            boolean ready = wanted.launch() instanceof Launchable.Ready;
            if (ready && wanted.mode() == StartMode.ALWAYS && wanted.startsImmediately()) {
                assertThat(runs).as("always-on instance is running: %s", wanted).isTrue();
            }
            if (ready && wanted.hasQueue() && wanted.mode() != StartMode.INTERVAL) {
                assertThat(device.queues.getOrDefault(wanted.key(), new java.util.ArrayDeque<>()))
                        .as("queue is empty: %s", wanted)
                        .isEmpty();
            }
        }
        device.runs().stream()
                .filter(Run::isAlive)
                .forEach(run -> assertThat(device.wanted).containsKey(run.id().withoutCopy()));
        if (device.wanted.values().stream().noneMatch(wanted -> wanted.mode() == StartMode.INTERVAL)) {
            int before = device.starts;
            for (int i = 0; i < 20; i++) {
                loop.turn(Duration.ofSeconds(2));
            }
            assertThat(device.starts).as("no further starts").isEqualTo(before);
        }
    }

    /** Tests the final conditions of {@link #assertSettles}, for devices whose scheduled starts never end. */
    private static boolean isInDesiredState(Device device) {
        return device.wanted.values().stream()
                        .filter(wanted -> wanted.launch() instanceof Launchable.Ready)
                        .allMatch(wanted -> wanted.mode() == StartMode.INTERVAL
                                || (wanted.mode() != StartMode.ALWAYS
                                                || !wanted.startsImmediately()
                                                || device.live(wanted.key()) > 0)
                                        && (!wanted.hasQueue()
                                                || device.queues
                                                        .getOrDefault(wanted.key(), new java.util.ArrayDeque<>())
                                                        .isEmpty()))
                && device.runs().stream()
                        .filter(Run::isAlive)
                        .allMatch(run -> device.wanted.containsKey(run.id().withoutCopy()));
    }

    /** Observes, plans and executes, and checks each plan against the invariants. */
    private static final class Loop {
        private final Device device;
        private PlannerState memory = PlannerState.empty();
        private InstancePlan.PlanOutcome last =
                new InstancePlan.PlanOutcome(List.of(), PlannerState.empty(), List.of(), Optional.empty(), Set.of());

        Loop(Device device) {
            this.device = device;
        }

        /** Simulates a kill and restart of the broker, which loses the planner's state. */
        void restartBroker() {
            device.history.add(device.now + " the broker starts anew");
            memory = PlannerState.empty();
        }

        /** Advances the simulated time, and reconciles whenever the planner has asked to be woken. */
        void turn(Duration time) {
            Instant until = device.now.plus(time);
            do {
                Instant next = last.wakeUpAt().filter(at -> at.isBefore(until)).orElse(until);
                device.pass(Duration.between(device.now, next.isAfter(device.now) ? next : device.now));
                reconcile();
            } while (device.now.isBefore(until));
        }

        private void reconcile() {
            Map<InstanceNumber, HeadInspection> examined = Map.of();
            for (int round = 0; round < 20; round++) {
                ObservedInstances observed = device.observe(examined);
                List<DesiredInstance> wanted = List.copyOf(device.wanted.values());
                last = InstancePlan.plan(wanted, Map.of(), observed, memory, LIMITS, device.now);
                // The same inputs must give the same plan.
                assertThat(InstancePlan.plan(wanted, Map.of(), observed, memory, LIMITS, device.now)
                                .actions())
                        .isEqualTo(last.actions());
                memory = last.plannerState();
                check(observed, last);
                examined = device.carryOut(last.actions());
                assertLimits();
                if (last.actions().isEmpty()) {
                    return;
                }
            }
            throw new AssertionError("does not come to rest within one moment");
        }

        private void check(ObservedInstances observed, InstancePlan.PlanOutcome outcome) {
            for (Action action : outcome.actions()) {
                if (action instanceof Action.Stop stop) {
                    assertStopIsJustified(observed, stop);
                }
            }
            Set<InstanceNumber> reported = new HashSet<>();
            for (InstanceStatus status : outcome.statuses()) {
                reported.add(status.id().withoutCopy());
                if (!status.state().apiName().equals("running")) {
                    assertThat(status.state().reason(device.now))
                            .as("reason of %s", status)
                            .isNotBlank();
                }
            }
            assertThat(reported).containsAll(device.wanted.keySet());
            outcome.wakeUpAt().ifPresent(at -> assertThat(at).isAfter(device.now));
        }

        /** Checks that only instances affected by a change are stopped. */
        private void assertStopIsJustified(ObservedInstances observed, Action.Stop stop) {
            DesiredInstance wanted = device.wanted.get(stop.id().withoutCopy());
            Run run = observed.runs().stream()
                    .filter(seen -> seen.id().equals(stop.id()))
                    .findFirst()
                    .orElseThrow();
            if (wanted == null && run.queue().isEmpty()) {
                return;
            }
            if (wanted == null) {
                Backlog backlog = observed.backlogs().getOrDefault(stop.id().withoutCopy(), new Backlog.Unknown());
                assertThat(backlog.readyCount())
                        .as("stopped only with an empty queue: %s", stop)
                        .isZero();
                return;
            }
            boolean definitionChanged = wanted.launch() instanceof Launchable.Ready(String fingerprint, boolean _)
                    && !fingerprint.equals(run.fingerprint());
            boolean commandRemoved = wanted.launch() instanceof Launchable.NoCommand;
            assertThat(definitionChanged || commandRemoved || stop.id().copy() > wanted.maxCopies())
                    .as("stopped only because of a change: %s, wanted %s", stop, wanted)
                    .isTrue();
        }

        private void assertLimits() {
            for (DesiredInstance wanted : device.wanted.values()) {
                long running = device.runs().stream()
                        .filter(run -> run.isAlive() && run.id().withoutCopy().equals(wanted.key()))
                        .filter(run -> run.id().copy() <= wanted.maxCopies())
                        .count();
                assertThat(running).as("copies of %s", wanted).isLessThanOrEqualTo(wanted.maxCopies());
            }
            List<Card> all = device.everywhere();
            assertThat(all).as("each kanban in exactly one place").hasSize(device.sent());
            assertThat(new HashSet<>(all)).hasSize(device.sent());
            assertThat(device.parked)
                    .as("only killers and the kanban of broken programs are dead-lettered")
                    .allMatch(card -> card.killer || device.everBroken.contains(card.service));
        }
    }
}
