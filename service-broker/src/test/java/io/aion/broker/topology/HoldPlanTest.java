package io.aion.broker.topology;

import static io.aion.broker.topology.Files.file;
import static io.aion.broker.topology.Files.renamed;
import static io.aion.broker.topology.Files.startup;
import static io.aion.broker.topology.Files.to;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests edits that also change the source "a", whose kanban are being held. The simulation meets them only rarely. */
class HoldPlanTest {

    private static final Microservice A = startup("a", 1, Map.of("default", List.of(to("b"))));
    private static final Microservice B = startup("b", 1, Map.of());

    private final Topology before = TopologyCompiler.compile(file(A, B), Files.LIMITS);
    private final SimulatedRabbit rabbit = new SimulatedRabbit(before);

    @BeforeEach
    void hold() {
        // The first round declares the queue.
        for (int round = 0; round < 2; round++) {
            rabbit.carryOut(new HoldPlan(rabbit.observe()).planHold(Set.of("a"), rabbit.now), before, _ -> {});
        }
        assertThat(rabbit.reach("after.a", "default.1")).contains(Names.HOLD_QUEUE);
    }

    @Test
    void renamedSourceWaitsAsLongAsAnyOtherSender() {
        HoldPlan plan = new HoldPlan(rabbit.observe());
        ServicesFile edited = file(renamed(startup("c", 1, A.nextService()), "a"), B);

        assertThat(plan.withRenamedSources(Set.of("b"), edited)).containsOnly("b", "c");
        assertThat(plan.withRenamedSources(Set.of(), edited)).isEmpty();
        assertThat(plan.withRenamedSources(Set.of("b"), file(A, B))).containsOnly("b");
    }

    @Test
    void sourceThatLosesItsLastRouteSendsOnlyToTheLog() {
        HoldPlan plan = new HoldPlan(rabbit.observe());
        Topology after = TopologyCompiler.compile(file(startup("a", 1, Map.of()), B), Files.LIMITS);
        assertThat(plan.planDisconnects(before)).isEmpty();

        rabbit.carryOut(plan.planDisconnects(after), after, _ -> {});
        rabbit.carryOut(plan.planRelease(), after, _ -> {});

        assertThat(rabbit.reach("after.a", "default.1")).containsOnly(Names.LOG_STREAM);
    }
}
