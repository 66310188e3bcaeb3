package io.aion.broker.topology;

import static io.aion.broker.topology.Files.file;
import static io.aion.broker.topology.Files.renamed;
import static io.aion.broker.topology.Files.startup;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests an edit during a spill (a disk buffer) that the simulation meets only rarely. */
class SpillPlanTest {

    @Test
    void rollbackOfARenameWaitsUntilTheQueueOfTheSpillIsOldEnough() {
        // The spill began for "a", which was then renamed to "b". The queue of "a" has just been declared again.
        World world = World.of(TopologyCompiler.compile(file(startup("b", 1, Map.of())), Files.LIMITS));
        world.add(new Queue("spill.before.a.001", QueueKind.SHARED));
        world.add(new Queue("before.a.001", QueueKind.ORDERED));
        Topology desired = TopologyCompiler.compile(file(renamed(startup("a", 1, Map.of()), "b")), Files.LIMITS);

        SpillPlan early = new SpillPlan(desired, world.observe(), world.now.minusSeconds(2));
        SpillPlan later = new SpillPlan(desired, world.observe(), world.now);

        assertThat(early.adjustedTopology().successors()).isEmpty();
        assertThat(later.adjustedTopology().successors()).containsOnlyKeys("b");
    }
}
