package io.aion.rules;

import static io.aion.rules.GeneratedPipeline.STEPS;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.rules.GeneratedPipeline.Reading;
import io.aion.rules.GeneratedPipeline.Run;
import io.aion.rules.GeneratedPipeline.Source;
import io.aion.services.keys.ReadyMadeKeys;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/**
 * Tests properties of random chains of rules (r0, r1 and so on) that end in alarms. They compare two runs of one
 * pipeline, and so need no reference model. {@code -Daion.seeds=10000} tries more pipelines.
 *
 * <p>In each step, the origins (machines) "a" and "b" may send a reading with two tags, heat and pressure. {@code HOT}
 * violates the limits, and {@code COLD} does not. An alarm is identified by its position in the chain.
 */
class PipelinePropertyTest {

    private static final int PIPELINES = 100;
    private static final int HOT = 200;
    private static final int COLD = 20;

    @Test
    void anotherOriginOrTagNeverRemovesDelaysOrClearsAnAlarm() {
        forEachSeed(random -> {
            GeneratedPipeline pipeline = new GeneratedPipeline(random);
            int start = random.nextInt(10);
            int end = start + 5 + random.nextInt(STEPS);
            // In this step, the pressure of "a" raises a short alarm. Its end must not clear a later alarm rule's heat
            // alarm.
            int dip = start + random.nextInt(12);
            boolean isOtherFirst = random.nextBoolean();

            Run alone = pipeline.run(step -> List.of(reading("a", step >= start && step < end, false)));
            Run together = pipeline.run(step -> {
                List<Reading> both =
                        List.of(reading("a", step >= start && step < end, step == dip), reading("b", false, false));
                return isOtherFirst ? both.reversed() : both;
            });

            for (int alarm : pipeline.alarms()) {
                // Exempt are pipelines that allow mixing, or that aionctl check warns of. In HALLS, two readers share a
                // machine's name. The warning for 'by' on that name needs the configuration folder, which this test
                // lacks.
                boolean isExempt = pipeline.usesUpTo(alarm, "combine")
                        || (pipeline.source == Source.HALLS && pipeline.usesUpTo(alarm, "by"));
                for (int step = 0; step < STEPS && !isExempt && !pipeline.isWarnedUpTo(alarm); step++) {
                    assertThat(together.activeAt(alarm, step))
                            .as("alarms of r%d in step %d of %s", alarm, step, pipeline)
                            .isGreaterThanOrEqualTo(alone.activeAt(alarm, step));
                }
            }
        });
    }

    @Test
    void anUnreadableValueNeverClearsAnAlarm() {
        forEachSeed(random -> {
            GeneratedPipeline pipeline = new GeneratedPipeline(random);
            while (!pipeline.source.readsMachines()) {
                pipeline = new GeneratedPipeline(random);
            }
            int start = STEPS / 3;
            int end = start + 1 + random.nextInt(STEPS / 2);
            // Origin, heat, pressure, and the connector's report of the fault.
            Reading bad = List.of(
                            new Reading("a", null, COLD, Map.of("faults", Map.of("heat", "illegal data address"))),
                            new Reading("a", COLD, COLD, Map.of("faults", Map.of("heat", "it is uncertain"))),
                            new Reading("a", null, COLD, Map.of("offline", "no answer")))
                    .get(random.nextInt(3));

            Run run = pipeline.run(step -> List.of(step > start && step <= end ? bad : reading("a", true, false)));

            for (int alarm : pipeline.alarms()) {
                // Exempt: any kanban clears a silence alarm, dropping the field 'machine' drops the report of the
                // fault, and aionctl check warns of some empty windows.
                boolean isExempt = pipeline.usesUpTo(alarm, "silence") || pipeline.dropsMachine();
                isExempt |= pipeline.isWarnedOfEmptyWindows();
                if (run.activeAt(alarm, start) > 0 && !isExempt) {
                    assertThat(run.clearedAfter(alarm, start))
                            .as("alarms of r%d that %s clears in %s", alarm, bad, pipeline)
                            .isZero();
                }
            }
        });
    }

    /** Without the count, the properties might hold only because no pipeline raises an alarm. */
    @Test
    void pipelinesUseEveryRuleKeyAndMostRaiseAnAlarm() {
        Random random = new Random(1);
        Set<String> used = new HashSet<>();
        int raisedCount = 0;
        for (int i = 0; i < 1_000; i++) {
            GeneratedPipeline pipeline = new GeneratedPipeline(random);
            used.addAll(pipeline.usedKeys);
            if (i < 30) {
                Run run = pipeline.run(_ -> List.of(reading("a", true, false)));
                raisedCount += run.activeAt(pipeline.alarms().getFirst(), STEPS - 1);
            }
        }

        // More than half of the 30 pipelines that were run.
        assertThat(raisedCount).isGreaterThan(15);
        for (String rule : List.of("alarm", "compute", "window")) {
            assertThat(ReadyMadeKeys.schema(rule).child("properties").keywords().keySet())
                    .as("teach GeneratedPipeline each new key of %s", rule)
                    .isNotEmpty()
                    .allMatch(key -> used.contains(rule + "." + key));
        }
    }

    /** The seeds are fixed, so that each build tries the same pipelines. */
    private static void forEachSeed(Consumer<Random> property) {
        Random seeds = new Random(0);
        for (int i = 1; i <= Integer.getInteger("aion.seeds", PIPELINES); i++) {
            try {
                property.accept(new Random(seeds.nextLong()));
            } catch (AssertionError e) {
                throw new AssertionError("repeat with -Daion.seeds=" + i + ": " + e.getMessage(), e);
            }
        }
    }

    private static Reading reading(String origin, boolean isHot, boolean hasHighPressure) {
        return new Reading(origin, isHot ? HOT : COLD, hasHighPressure ? HOT : COLD, Map.of());
    }
}
