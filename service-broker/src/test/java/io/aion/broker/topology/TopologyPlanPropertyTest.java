package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.testing.Seeds;
import io.aion.topology.Names;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks from random initial states that the plans which bring RabbitMQ in line with services.yml are safe and
 * converge. {@code World} is a model of RabbitMQ that fails on any unsafe action, and {@code Files.random} generates a
 * services.yml. Foreign objects are those that AION did not create, and a kanban is a message.
 */
@Tag("more")
class TopologyPlanPropertyTest {

    /** A removed queue is deleted after 10 s without kanban, and a new queue is bound after 2 s. */
    private static final PlanDelays DELAYS = new PlanDelays(Duration.ofSeconds(10), Duration.ofSeconds(2));

    private static final int RUNS = 150;
    /** Fewer runs for the test that checks every route after every action. */
    private static final int LONG_RUNS = 50;

    @Test
    void planLeavesForeignObjectsAloneAndConvergesFromAnyState() {
        Seeds.forEach(RUNS, random -> {
            World world = RandomWorld.of(random);
            ServicesFile file = Files.random(random);
            Topology desired = TopologyCompiler.compile(file, Files.LIMITS);
            Foreign before = Foreign.of(world);
            Plan last = converge(world, desired, random, new Check() {});
            assertThat(Foreign.of(world)).isEqualTo(before);
            assertConverged(world, desired, last);
        });
    }

    @Test
    void kanbanReachesAllOldOrAllNewTargetsAtEveryStepOfAChange() {
        Seeds.forEach(LONG_RUNS, random -> {
            ServicesFile old = Files.random(random);
            ServicesFile file = Files.random(random);
            World world = World.of(TopologyCompiler.compile(old, Files.LIMITS));
            RandomWorld.fill(world, random);
            List<ExpectedRoute> expectedRoutes = expectedRoutes(old, file);
            converge(world, TopologyCompiler.compile(file, Files.LIMITS), random, new Check() {
                @Override
                public void after(TopologyAction action) {
                    expectedRoutes.forEach(route -> assertDelivered(world, route, action));
                    // This temporary exchange exists only while a route is being switched. Sometimes abort the plan
                    // then.
                    if (world.exchanges.containsValue(RouteSwitch.EXCHANGES.getFirst()) && random.nextInt(30) == 0) {
                        throw new CancellationException("the service broker is killed during a switch");
                    }
                }
            });
        });
    }

    @Test
    void interruptedChangesStillConvergeEvenToAnotherFile() {
        Seeds.forEach(RUNS, random -> {
            World world = World.of(TopologyCompiler.compile(Files.random(random), Files.LIMITS));
            RandomWorld.fill(world, random);
            for (int i = 0; i < 4; i++) {
                Topology between = TopologyCompiler.compile(Files.random(random), Files.LIMITS);
                List<TopologyAction> actions = TopologyPlan.plan(between, world.observe(), world.now, DELAYS)
                        .actions();
                int stop = random.nextInt(actions.size() + 1);
                world.carryOut(actions.subList(0, stop), between, action -> {});
                world.now = world.now.plusSeconds(random.nextInt(20));
            }
            Topology desired = TopologyCompiler.compile(Files.random(random), Files.LIMITS);
            Plan last = converge(world, desired, random, new Check() {});
            assertConverged(world, desired, last);
        });
    }

    @Test
    void topologyInTheDesiredStateNeedsNoActions() {
        Seeds.forEach(RUNS, random -> {
            Topology desired = TopologyCompiler.compile(Files.random(random), Files.LIMITS);
            World world = World.of(desired);
            assertThat(TopologyPlan.plan(desired, world.observe(), world.now, DELAYS))
                    .isEqualTo(
                            new Plan(List.of(), List.of(), List.of(), Set.of(), Set.of(), List.of(), Optional.empty()));
        });
    }

    /** An assertion that runs after each action. */
    private interface Check {
        default void after(TopologyAction action) {}
    }

    /**
     * Plans and executes until nothing is left to do, and returns the last plan. Random queues are full in the first
     * rounds, and simulated instances work between the rounds.
     */
    private static Plan converge(World world, Topology desired, Random random, Check check) {
        for (int round = 0; round < 400; round++) {
            Plan plan = TopologyPlan.plan(desired, world.observe(), world.now, DELAYS);
            assertAddsBeforeRemoves(plan.actions());
            world.full.clear();
            if (round < 8) {
                world.queues.keySet().stream().filter(_ -> random.nextBoolean()).forEach(world.full::add);
            }
            try {
                world.carryOut(plan.actions(), desired, check::after);
            } catch (CancellationException killed) {
                continue;
            }
            boolean idle = world.messages.entrySet().stream()
                    .filter(queue -> !desired.queues().containsKey(queue.getKey()))
                    .allMatch(queue -> queue.getValue() == 0 && world.consumers.getOrDefault(queue.getKey(), 0) == 0);
            // The plan may be waiting to bind a new queue, to delete an old one, or to change a queue's type.
            boolean waits =
                    plan.replanAt().isPresent() || awaitsQueueDeletion(world, desired) || changesType(world, plan);
            if (plan.actions().isEmpty() && idle && round > 20 && !waits) {
                assertThat(plan.unroutedSenders()).isEmpty();
                return plan;
            }
            world.now = world.now.plusSeconds(random.nextInt(8));
            RandomWorld.work(world, random);
        }
        throw new AssertionError("no end after 400 rounds");
    }

    /** Returns whether a removed queue has not yet been empty for more than the 10 s before its deletion. */
    private static boolean awaitsQueueDeletion(World world, Topology desired) {
        return world.queues.values().stream()
                .filter(queue -> Ownership.owns(queue) && !desired.queues().containsKey(queue.name()))
                .anyMatch(queue ->
                        !world.now.minusSeconds(11).isAfter(world.emptySince.getOrDefault(queue.name(), world.now)));
    }

    /**
     * Returns whether a change of type is pending. The old queue is deleted only after it has been empty for a while.
     */
    private static boolean changesType(World world, Plan plan) {
        Set<String> held = heldByOthers(world);
        return plan.pendingChanges().stream().anyMatch(reason -> held.stream().noneMatch(reason::contains));
    }

    private static void assertAddsBeforeRemoves(List<TopologyAction> actions) {
        boolean removing = false;
        for (TopologyAction action : actions) {
            boolean removes = switch (action) {
                case TopologyAction.DeclareExchange _,
                        TopologyAction.DeclareQueue _,
                        TopologyAction.PutPolicy _,
                        TopologyAction.Bind _ -> false;
                case TopologyAction.HandOver _, TopologyAction.Switch _ ->
                    removing; // A self-contained change of one route.
                case TopologyAction.Unbind _,
                        TopologyAction.DeleteQueue _,
                        TopologyAction.DeleteExchange _,
                        TopologyAction.DeletePolicy _ -> true;
            };
            assertThat(removing && !removes)
                    .as("adds after a removal: " + action)
                    .isFalse();
            removing |= removes;
        }
    }

    private static void assertConverged(World world, Topology desired, Plan last) {
        Set<String> held = heldByOthers(world);
        assertThat(world.exchanges.keySet()).containsAll(desired.exchanges().keySet());
        assertThat(world.queues.keySet()).containsAll(desired.queues().keySet());
        assertThat(world.policies).containsAllEntriesOf(desired.policies());
        assertThat(desired.queues().values())
                .filteredOn(queue -> Ownership.isInputQueue(queue.name())
                        && !held.contains(queue.name())
                        && Ownership.owns(Objects.requireNonNull(world.queues.get(queue.name()))))
                .as("queues of the right type")
                .allMatch(queue -> queue.equals(world.queues.get(queue.name())));
        assertThat(last.pendingChanges()).allMatch(reason -> held.stream().anyMatch(reason::contains));
        if (last.problems().isEmpty() && last.pendingChanges().isEmpty()) {
            assertThat(world.bindings).containsAll(desired.bindings());
        }
        assertThat(world.queues.values().stream()
                        .filter(queue -> Ownership.owns(queue)
                                && !desired.queues().containsKey(queue.name())
                                && !held.contains(queue.name())))
                .as("queues left over")
                .isEmpty();
        Set<Binding> extra = new LinkedHashSet<>(world.bindings);
        extra.removeAll(desired.bindings());
        extra.removeAll(Foreign.of(world).bindings());
        extra.removeIf(binding -> held.contains(binding.destination()) || heldService(held, binding.source()));
        assertThat(extra).as("bindings left over").isEmpty();
    }

    /** Returns the objects that must stay because a foreign binding refers to them. */
    private static Set<String> heldByOthers(World world) {
        Set<String> held = new HashSet<>();
        Foreign.of(world).bindings().forEach(binding -> {
            held.add(binding.source());
            held.add(binding.destination());
            held.add(binding.destination() + ".next"); // The temporary queue of a blocked change of type.
        });
        return held;
    }

    /** Returns whether the exchange belongs to a service that has a queue in {@code held}. */
    private static boolean heldService(Set<String> held, String exchange) {
        String service = Ownership.publisherOf(exchange).orElse("");
        return held.stream()
                .flatMap(name -> Ownership.instanceRefOf(name).stream())
                .anyMatch(unit -> unit.service().equals(service));
    }

    /**
     * The queues that a kanban must reach while the file changes.
     *
     * @param service the publishing service
     * @param key the routing key
     * @param byOld the queues that the old file names
     * @param byNew the queues that the new file names; empty if the sender was removed or no longer publishes
     * @param removed whether the new file lacks the service or its instance number
     */
    private record ExpectedRoute(
            String service, int number, String key, Set<String> byOld, Optional<Set<String>> byNew, boolean removed) {}

    /**
     * Returns every route of the old file. The list is computed once, because each route is checked after every action.
     */
    private static List<ExpectedRoute> expectedRoutes(ServicesFile old, ServicesFile file) {
        List<ExpectedRoute> expectedRoutes = new ArrayList<>();
        for (Microservice before : old.microservices().values()) {
            Microservice after = file.microservices().get(before.name());
            for (int number = 1; number <= before.scale(); number++) {
                boolean stays = after != null
                        && InstanceRoutes.publishes(after)
                        && InstanceRoutes.publishes(before)
                        && number <= after.scale();
                // "KEY to DEVICE" stands for a kanban that names its target device. A device may be called "7".
                for (String key :
                        List.of("default", "alert", "x.y", "other", "unknown", "alert to 7", "x.y to nobody")) {
                    String[] keyAndDevice = key.split(" to ", 2);
                    expectedRoutes.add(new ExpectedRoute(
                            before.name(),
                            number,
                            keyAndDevice.length == 1
                                    ? Names.afterKey(key, number)
                                    : Names.afterKey(keyAndDevice[0], number, keyAndDevice[1]),
                            expected(old, before.name(), keyAndDevice, number),
                            stays ? Optional.of(expected(file, before.name(), keyAndDevice, number)) : Optional.empty(),
                            // A route to a named device serves all instance numbers, even those that the new file
                            // lacks.
                            after == null || (number > after.scale() && keyAndDevice.length == 1)));
                }
            }
        }
        return expectedRoutes;
    }

    /** Checks that a kanban reaches all old or all new queues, and never a mixture of both. */
    private static void assertDelivered(World world, ExpectedRoute route, TopologyAction action) {
        // A removed sender needs its routes only while it has queued kanban left to handle.
        boolean drains = route.removed()
                && world.messages.getOrDefault(Names.beforeQueue(route.service(), route.number()), 0) > 0;
        if (route.byNew().isEmpty() && !drains) {
            return;
        }
        Set<String> reached = world.reach(Names.afterExchange(route.service()), route.key());
        Set<String> byNew = route.byNew().orElse(route.byOld());
        boolean bothWays = reachesQueueOnlyInFirst(route.byOld(), byNew, reached)
                && reachesQueueOnlyInFirst(byNew, route.byOld(), reached);
        if (bothWays || !(reached.containsAll(route.byOld()) || reached.containsAll(byNew))) {
            throw new AssertionError("after %s: %s reached %s".formatted(action, route, reached));
        }
    }

    private static boolean reachesQueueOnlyInFirst(Set<String> one, Set<String> other, Set<String> reached) {
        return reached.stream().anyMatch(queue -> one.contains(queue) && !other.contains(queue));
    }

    /** Returns the expected queues. The device in {@code keyAndDevice} is optional. */
    private static Set<String> expected(ServicesFile file, String service, String[] keyAndDevice, int number) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        if (keyAndDevice.length == 2) {
            String queue = routes.otherDevices().contains(keyAndDevice[1])
                    ? Names.deviceQueue(keyAndDevice[1])
                    : Names.UNROUTED;
            boolean passesOn = !Objects.requireNonNull(file.microservices().get(service))
                    .nextService()
                    .isEmpty();
            return passesOn ? Set.of(queue, Names.LOG_STREAM) : Set.of(Names.LOG_STREAM);
        }
        String key = keyAndDevice[0];
        Set<String> queues = routes.destinations(service, key, number).stream()
                .map(Destination::queue)
                .collect(Collectors.toCollection(HashSet::new));
        if (queues.isEmpty() && !routes.endsFlow(service, key)) {
            queues.add(Names.UNROUTED);
        }
        queues.add(Names.LOG_STREAM);
        return queues;
    }
}
