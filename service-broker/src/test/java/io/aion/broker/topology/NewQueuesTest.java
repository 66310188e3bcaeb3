package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.services.ServicesFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Checks on {@code World}, a model of RabbitMQ, that a new quorum queue is bound only after a delay of 2 s, because a
 * kill of RabbitMQ empties a queue that is younger than that. The new file reroutes the kanban (messages) of "a" from
 * "b" to the new service "c". A service publishes to the exchange {@code after.NAME} with the routing key
 * {@code key.instanceNumber}, and reads the queue {@code before.NAME.001}.
 */
class NewQueuesTest {

    /** How long a removed queue must stay empty before it is deleted. */
    private static final Duration QUIET = Duration.ofSeconds(10);

    private static final PlanDelays WITH_DELAY = new PlanDelays(QUIET, Duration.ofSeconds(2));
    private static final PlanDelays WITHOUT_DELAY = new PlanDelays(QUIET, Duration.ZERO);
    private static final ServicesFile OLD = Files.file(
            Files.startup("a", 1, Map.of("default", List.of(Files.to("b")))),
            Files.startup("b", 1, Map.of()),
            Files.startup("other", 1, Map.of()));
    private static final ServicesFile NEW = Files.file(
            Files.startup("a", 1, Map.of("default", List.of(Files.to("c")))),
            Files.startup("b", 1, Map.of()),
            Files.startup("c", 1, Map.of()),
            Files.startup("other", 1, Map.of("default", List.of(Files.to("b")))));

    private final World world = World.of(TopologyCompiler.compile(OLD, Files.LIMITS));
    private final Topology desired = TopologyCompiler.compile(NEW, Files.LIMITS);

    @Test
    void withoutTheDelayAKillLosesAConfirmedKanban() {
        reconcileOnce(WITHOUT_DELAY);
        world.publish("after.a", "default.1");
        assertThat(world.messages).containsEntry("before.c.001", 1);
        world.kill();
        assertThat(world.messages).containsEntry("before.c.001", 0);
    }

    @Test
    void withTheDelayTheOldRouteIsUsedUntilTheNewQueueIsSafe() {
        reconcileOnce(WITH_DELAY);
        Plan waits = reconcileOnce(WITH_DELAY);
        assertThat(waits.newQueues()).contains("before.c.001");
        assertThat(waits.isUnfinished()).isTrue();
        assertThat(waits.replanAt()).contains(world.now.plusSeconds(2));
        world.publish("after.a", "default.1");
        world.kill();
        assertThat(world.messages).containsEntry("before.b.001", 1).containsEntry("before.c.001", 0);

        world.now = world.now.plusSeconds(2);
        reconcileOnce(WITH_DELAY);
        world.publish("after.a", "default.1");
        world.kill();
        assertThat(world.messages).containsEntry("before.b.001", 1).containsEntry("before.c.001", 1);
        assertThat(reconcileOnce(WITH_DELAY).isUnfinished()).isFalse();
    }

    @Test
    void aChangeThatNeedsNoNewQueueDoesNotWait() {
        reconcileOnce(WITH_DELAY);
        assertThat(world.reach("after.other", "default.1")).containsExactlyInAnyOrder("before.b.001", "kanban.log");
    }

    /** A sender waits for a missing exchange, but an exchange without bindings would send its kanban to "unrouted". */
    @Test
    void exchangeIsCreatedTogetherWithItsBindings() {
        reconcileOnce(WITH_DELAY);
        assertThat(world.exchanges).containsKey("after.c").doesNotContainKey("before.c");
        world.now = world.now.plusSeconds(2);
        reconcileOnce(WITH_DELAY);
        assertThat(world.reach("before.c", "1")).containsExactly("before.c.001");
    }

    /** Some senders start before their routes exist. They resend a kanban that reaches no queue. */
    @Test
    void newSenderReachesAllTargetsOrNoneWhereverAPlanWasInterrupted() {
        Topology forked = TopologyCompiler.compile(
                Files.file(
                        Files.startup("fork", 1, Map.of("default", List.of(Files.to("b"), Files.to("other")))),
                        Files.startup("b", 1, Map.of()),
                        Files.startup("other", 1, Map.of())),
                Files.LIMITS);
        List<TopologyAction> first = TopologyPlan.plan(forked, world.observe(), world.now, WITHOUT_DELAY)
                .actions();
        for (int done = 0; done < first.size(); done++) {
            World interrupted = World.of(TopologyCompiler.compile(OLD, Files.LIMITS));
            interrupted.carryOut(first.subList(0, done), forked, _ -> {});

            interrupted.carryOut(
                    TopologyPlan.plan(forked, interrupted.observe(), interrupted.now, WITHOUT_DELAY)
                            .actions(),
                    forked,
                    action -> assertThat(interrupted.reach("after.fork", "default.1"))
                            .as("after %s", action)
                            .satisfiesAnyOf(
                                    queues -> assertThat(queues).isEmpty(),
                                    queues -> assertThat(List.<String>copyOf(queues))
                                            .contains("before.b.001", "before.other.001")));

            assertThat(interrupted.reach("after.fork", "default.1")).isNotEmpty();
        }
    }

    @Test
    void delayRestartsIfAKillRemovesTheNewQueue() {
        reconcileOnce(WITH_DELAY);
        world.queues.remove("before.c.001"); // it never reached the disk
        world.declared.remove("before.c.001");
        world.now = world.now.plusSeconds(5);
        reconcileOnce(WITH_DELAY);
        assertThat(reconcileOnce(WITH_DELAY).newQueues()).contains("before.c.001");
        world.now = world.now.plusSeconds(2);
        reconcileOnce(WITH_DELAY);
        assertThat(world.reach("after.a", "default.1")).contains("before.c.001");
        assertThat(reconcileOnce(WITH_DELAY).actions()).isEmpty();
    }

    /** To a restarted reconciler, every queue looks new. */
    @Test
    void queueThatIsAlreadyBoundNeedsNoDelay() {
        World fresh = World.of(desired);
        fresh.declared.replaceAll((name, at) -> fresh.now);
        Plan plan = TopologyPlan.plan(desired, fresh.observe(), fresh.now, WITH_DELAY);
        assertThat(plan.actions()).isEmpty();
        assertThat(plan.isUnfinished()).isFalse();
    }

    private Plan reconcileOnce(PlanDelays pauses) {
        Plan plan = TopologyPlan.plan(desired, world.observe(), world.now, pauses);
        world.carryOut(plan.actions(), desired, action -> {});
        return plan;
    }
}
