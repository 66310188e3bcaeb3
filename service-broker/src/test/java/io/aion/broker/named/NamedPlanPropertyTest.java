package io.aion.broker.named;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.named.ObservedNamedTopology.QueueBinding;
import io.aion.broker.topology.Files;
import io.aion.broker.topology.NamedPolicies;
import io.aion.broker.topology.Ownership;
import io.aion.broker.topology.Policy;
import io.aion.testing.Seeds;
import io.aion.topology.Names;
import io.aion.topology.TracedRoute;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks from random initial states that a {@code NamedQueuePlan} destroys nothing and converges. The plan creates the
 * named queues, which users name in the environment of their microservices, on {@code NamedWorld}, a model of RabbitMQ.
 * A bridge is a helper queue that forwards messages to a named queue and to AION's log.
 */
@Tag("more")
class NamedPlanPropertyTest {

    private static final int RUNS = 400;
    private static final int MAX_ROUNDS_TO_CONVERGE = 4;

    @Test
    void planKeepsExistingObjectsAndConvergesFromAnyState() {
        Seeds.forEach(RUNS, random -> {
            NamedWorld world = NamedWorld.random(random);
            NamedTopology desired = NamedFiles.random(random);
            Set<String> before = world.everything();
            Set<QueueId> foreign = foreignQueues(world);
            NamedQueuePlan finalPlan = converge(world, desired);
            assertThat(world.everything()).containsAll(before);
            assertDesiredObjectsExist(world, desired, finalPlan);
            assertPolicy(world, foreign);
            assertBridgesAreReady(world, desired, finalPlan);
        });
    }

    @Test
    void interruptedPlansStillConvergeEvenForAnotherFile() {
        Seeds.forEach(RUNS, random -> {
            NamedWorld world = NamedWorld.random(random);
            Set<String> before = world.everything();
            Set<QueueId> foreign = foreignQueues(world);
            for (int i = 0; i < 4; i++) {
                NamedTopology intermediateTopology = NamedFiles.random(random);
                List<NamedQueueAction> actions =
                        plan(world, intermediateTopology).actions();
                actions.subList(0, random.nextInt(actions.size() + 1)).forEach(world::carryOut);
            }
            NamedTopology desired = NamedFiles.random(random);
            NamedQueuePlan finalPlan = converge(world, desired);
            assertThat(world.everything()).containsAll(before);
            assertDesiredObjectsExist(world, desired, finalPlan);
            assertPolicy(world, foreign);
        });
    }

    /** Applies an empty file. The queues that AION created must remain and be listed. */
    @Test
    void queuesThatAreNoLongerNamedRemainAndAreListedAsUnused() {
        Seeds.forEach(RUNS, random -> {
            NamedWorld world = NamedWorld.random(random);
            converge(world, NamedFiles.random(random));
            Set<String> before = world.everything();
            NamedTopology nothing = NamedFiles.topology("microservices: {}");
            NamedQueuePlan finalPlan = converge(world, nothing);
            assertThat(world.everything()).isEqualTo(before);
            List<NamedQueueView> views = NamedQueueView.of(nothing, world.observe(nothing), finalPlan.conflicts());
            for (QueueId made : world.made) {
                // AION's helper queues, for dead letters and for copies to the log, are not listed.
                if (!made.name().equals("dead") && !made.name().equals(NamedWorld.COPIES)) {
                    assertThat(views)
                            .anyMatch(view -> view.virtualHost().equals(made.virtualHost())
                                    && view.queue().equals(made.name())
                                    && view.state().equals("unused"));
                }
            }
        });
    }

    private static NamedQueuePlan plan(NamedWorld world, NamedTopology desired) {
        return NamedQueuePlan.plan(desired, world.observe(desired), Files.LIMITS, Optional.empty());
    }

    /** Plans and executes until no action is left, and returns that last plan. */
    private static NamedQueuePlan converge(NamedWorld world, NamedTopology desired) {
        NamedQueuePlan plan = plan(world, desired);
        assertReadyBridgesForward(world, plan);
        for (int round = 0; !plan.actions().isEmpty(); round++) {
            assertThat(round).as("still to do: %s", plan.actions()).isLessThan(MAX_ROUNDS_TO_CONVERGE);
            plan.actions().forEach(world::carryOut);
            plan = plan(world, desired);
            assertReadyBridgesForward(world, plan);
        }
        return plan;
    }

    /** Returns the queues that have a foreign policy or their own arguments. */
    private static Set<QueueId> foreignQueues(NamedWorld world) {
        Set<QueueId> foreignQueues = new HashSet<>();
        world.hosts.forEach((name, host) -> host.queues.forEach((queue, plain) -> {
            if (!plain || !host.inForce(queue).isEmpty()) {
                foreignQueues.add(new QueueId(name, queue));
            }
        }));
        return foreignQueues;
    }

    private static void assertDesiredObjectsExist(NamedWorld world, NamedTopology desired, NamedQueuePlan finalPlan) {
        for (QueueId id : desired.queues().keySet()) {
            boolean hostExists = world.hosts.containsKey(id.virtualHost());
            // "aion" is AION's own virtual host, which this plan does not create. "aion-aion" is its default user.
            boolean reserved = id.virtualHost().equals("aion") && (!hostExists || Ownership.isReserved(id.name()));
            if (!reserved) {
                assertThat(hostExists).as("%s", id).isTrue();
                assertThat(world.host(id.virtualHost()).queues)
                        .as("%s; %s", id, finalPlan.conflicts())
                        .containsKey(id.name());
            }
        }
        for (UserAccess access : desired.access()) {
            if (!desired.userErrors().containsKey(access.user()) && world.hosts.containsKey(access.virtualHost())) {
                assertThat(world.users).containsKey(access.user());
                assertThat(world.rights).containsKey(access);
            }
        }
        UserPermissions defaultUserPermissions = world.rights.get(new UserAccess("aion-aion", "aion"));
        if (defaultUserPermissions != null) {
            assertThat(desired.defaultUserInputs()).allMatch(defaultUserPermissions::mayRead);
            assertThat(defaultUserPermissions.mayRead("before.some.001")).isTrue();
            assertThat(defaultUserPermissions.mayRead("nobody-named-this")).isFalse();
        }
    }

    /** Checks that each bridge reported as ready is fully connected, so that its sender loses nothing. */
    private static void assertReadyBridgesForward(NamedWorld world, NamedQueuePlan plan) {
        for (QueueId id : plan.readyBridges()) {
            TracedRoute traced = TracedRoute.parse(id.name()).orElseThrow();
            NamedWorld.Vhost host = world.host(id.virtualHost());
            assertThat(host.inForce(id.name())).isEqualTo(NamedPolicies.BRIDGE_POLICY);
            assertThat(host.tracedExchange).isEqualTo("topic");
            assertThat(host.queues).containsKeys(id.name(), traced.target());
            assertThat(host.traced)
                    .contains(new QueueBinding(traced.target(), TracedRoute.bindingKeyFor(traced.target())));
            String log = id.virtualHost().equals("aion") ? Names.LOG_STREAM : NamedWorld.COPIES;
            assertThat(host.traced).anyMatch(binding -> binding.queue().equals(log));
            if (!id.virtualHost().equals("aion")) {
                assertThat(host.inForce(log))
                        .as("a full queue of log copies must not block a bridge")
                        .isEqualTo(NamedPolicies.logCopiesPolicyName(log));
            }
        }
    }

    /** Checks that every bridge is ready, unless it has a conflict or waits for the log. */
    private static void assertBridgesAreReady(NamedWorld world, NamedTopology desired, NamedQueuePlan finalPlan) {
        boolean log =
                world.hosts.containsKey("aion") && world.host("aion").queues.containsKey(Names.LOG_STREAM);
        for (QueueId id : desired.bridges().keySet()) {
            boolean waits = id.virtualHost().equals("aion") && !log;
            assertThat(finalPlan.readyBridges().contains(id)
                            || finalPlan.conflicts().containsKey(id)
                            || waits)
                    .as("%s", id)
                    .isTrue();
            assertThat(finalPlan.readyBridges().contains(id)
                            && finalPlan.conflicts().containsKey(id))
                    .isFalse();
        }
    }

    /** Checks that the policy covers the queues that AION created, and no queue with foreign settings. */
    private static void assertPolicy(NamedWorld world, Set<QueueId> foreign) {
        world.hosts.forEach((name, host) -> {
            NamedWorld.Ranked policy = host.policies.get(Policy.NAMED);
            Set<String> covered = policy == null
                    ? Set.of()
                    : QueueNamePattern.parse(policy.policy().pattern());
            assertThat(covered).doesNotContain("dead").allMatch(queue -> host.queues.containsKey(queue));
            world.made.stream()
                    .filter(id -> id.virtualHost().equals(name)
                            && !id.name().equals("dead")
                            && !id.name().equals(NamedWorld.COPIES)
                            && TracedRoute.parse(id.name()).isEmpty())
                    .forEach(id -> assertThat(covered).contains(id.name()));
            assertThat(covered).noneMatch(queue -> foreign.contains(new QueueId(name, queue)));
        });
    }
}
