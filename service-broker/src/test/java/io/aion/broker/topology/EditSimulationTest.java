package io.aion.broker.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.Seeds;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the {@link EditSimulation}. */
class EditSimulationTest {

    @Test
    void editsTakeEffectAndLoseNoKanban(@TempDir Path folder) {
        simulate(100, folder);
    }

    @Test
    @Tag("long")
    void editsTakeEffectAndLoseNoKanbanInTenThousandRuns(@TempDir Path folder) {
        Map<String, Integer> runsBySituation = simulate(10_000, folder);

        assertThat(runsBySituation)
                .hasSize(6)
                .allSatisfy((_, runs) -> assertThat(runs).isGreaterThan(20));
    }

    /** Returns how many runs have met each situation. */
    private static Map<String, Integer> simulate(int runs, Path folder) {
        Map<String, Integer> runsBySituation = new TreeMap<>();
        Seeds.forEach(runs, random -> {
            EditSimulation simulation = new EditSimulation(random, folder);
            simulation.run();
            simulation.situations.forEach(situation -> runsBySituation.merge(situation, 1, Integer::sum));
        });
        return runsBySituation;
    }
}
