package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.services.ServicesFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how the topology planner treats AION's message log, the stream {@code kanban.log}, when RabbitMQ reports no
 * message count (-1) for more than 15 s. The stream may be broken, but only an operator may delete it. {@code World} is
 * a model of RabbitMQ.
 */
class LostLogTest {

    private static final PlanDelays DELAYS = new PlanDelays(Duration.ofSeconds(10), Duration.ofSeconds(2));
    private static final ServicesFile FILE = Files.file(
            Files.startup("a", 1, Map.of("default", List.of(Files.to("b")))), Files.startup("b", 1, Map.of()));

    private final Topology desired = TopologyCompiler.compile(FILE, Files.LIMITS);
    private final World world = World.of(desired);

    @Test
    void uncountedLogIsReportedWithAdviceAfterAWhile() {
        world.declared.put("kanban.log", world.now);
        world.messages.put("kanban.log", -1);
        world.now = world.now.plusSeconds(15);
        assertThat(plan().problems()).isEmpty();

        world.now = world.now.plusSeconds(1);
        assertThat(plan().problems())
                .singleElement()
                .asString()
                .contains("kanban.log", "delete", "docs/internals/topology.md");
        assertThat(plan().actions()).isEmpty();

        world.messages.put("kanban.log", 0);
        assertThat(plan().problems()).isEmpty();
    }

    private Plan plan() {
        return TopologyPlan.plan(desired, world.observe(), world.now, DELAYS);
    }
}
