package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Microservice.Next;
import io.aion.services.ServicesFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Tests, on a model of RabbitMQ, a change that scales the service "a" from two instances to one and changes its
 * receivers ({@code nextService}). The remaining instance uses the new routes at once, while the removed one forwards
 * its backlog along the old routes. {@code world.reach("after.a", "key.instanceNumber")} returns the queues that such
 * an output reaches: input queues ({@code before.*}), the log, or the queue for another device.
 */
class ScaledDownTest {

    private static final PlanDelays DELAYS = new PlanDelays(Duration.ofSeconds(10), Duration.ofSeconds(2));
    /** The routes before the change: the key "alert" goes to "b". */
    private static final Map<String, List<Next>> ALERT = Map.of("alert", List.of(Files.to("b")));

    private final World world = World.of(TopologyCompiler.compile(file(2, ALERT), Files.LIMITS));

    @Test
    void newDefaultEntryAppliesOnlyToTheRemainingInstance() {
        apply(file(1, Map.of("default", List.of(Files.to("c")))));
        assertThat(world.reach("after.a", "default.1")).containsExactlyInAnyOrder("kanban.log", "before.c.001");
        assertThat(world.reach("after.a", "default.2")).containsExactly("kanban.log");
        assertThat(world.reach("after.a", "alert.2")).containsExactlyInAnyOrder("kanban.log", "before.b.001");
        drainAndAssertConverged(file(1, Map.of("default", List.of(Files.to("c")))));
    }

    @Test
    void removedInstanceKeepsItsRoutesWhenNextServiceIsRemoved() {
        apply(file(1, Map.of()));
        assertThat(world.reach("after.a", "alert.1")).containsExactly("kanban.log");
        assertThat(world.reach("after.a", "alert.1.device.far")).containsExactly("kanban.log");
        assertThat(world.reach("after.a", "alert.2")).containsExactlyInAnyOrder("kanban.log", "before.b.001");
        assertThat(world.reach("after.a", "alert.2.device.far")).containsExactlyInAnyOrder("kanban.log", "device.far");
        assertThat(world.reach("after.a", "kanban.receipt.2")).containsExactly("kanban.log");
        drainAndAssertConverged(file(1, Map.of()));
    }

    @Test
    void removedInstanceKeepsItsDefaultRouteWhenTheEntryIsRemoved() {
        ServicesFile before = file(2, Map.of("default", List.of(Files.to("c"))));
        World withDefault = World.of(TopologyCompiler.compile(before, Files.LIMITS));
        withDefault.messages.put("before.a.002", 3);
        reconcile(withDefault, file(1, ALERT));
        assertThat(withDefault.reach("after.a", "default.1")).containsExactly("kanban.log");
        assertThat(withDefault.reach("after.a", "default.2")).containsExactlyInAnyOrder("kanban.log", "before.c.001");
    }

    /** An earlier version of AION used one binding for all instance numbers. */
    @Test
    void legacyWildcardBindingIsReplacedWithoutMisrouting() {
        world.bindings.removeIf(binding -> binding.key().startsWith("default."));
        world.bindings.add(Binding.queue("route.a", "default.*", "kanban.log"));
        world.messages.put("before.a.002", 3);
        Topology desired = TopologyCompiler.compile(file(1, ALERT), Files.LIMITS);
        world.carryOut(
                TopologyPlan.plan(desired, world.observe(), world.now, DELAYS).actions(),
                desired,
                action -> assertThat(List.of("default.1", "default.2"))
                        .as("after %s", action)
                        .allMatch(key -> world.reach("after.a", key).equals(Set.of("kanban.log"))));
        assertThat(world.bindings).doesNotContain(Binding.queue("route.a", "default.*", "kanban.log"));
        drainAndAssertConverged(file(1, ALERT));
    }

    /** Returns a file with the given scale and routes for "a". This device is "me", and "far" is another one. */
    private static ServicesFile file(int scale, Map<String, List<Next>> next) {
        return Files.withDevices(
                Files.file(
                        Files.startup("a", scale, next),
                        Files.startup("b", 1, Map.of()),
                        Files.startup("c", 1, Map.of())),
                "me",
                "far");
    }

    /** Applies the file while kanban wait for the removed instance. */
    private void apply(ServicesFile file) {
        world.messages.put("before.a.002", 3);
        reconcile(world, file);
    }

    /** Empties the removed instance's queue, and checks that none of its bindings remain. */
    private void drainAndAssertConverged(ServicesFile file) {
        world.messages.put("before.a.002", 0);
        reconcile(world, file);
        assertThat(world.bindings)
                .containsExactlyInAnyOrderElementsOf(
                        TopologyCompiler.compile(file, Files.LIMITS).bindings());
    }

    private static void reconcile(World world, ServicesFile file) {
        Topology desired = TopologyCompiler.compile(file, Files.LIMITS);
        for (int i = 0; i < 20; i++) {
            world.carryOut(
                    TopologyPlan.plan(desired, world.observe(), world.now, DELAYS)
                            .actions(),
                    desired,
                    action -> {});
            world.now = world.now.plusSeconds(2);
        }
    }
}
