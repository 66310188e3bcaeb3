package io.aion.rules.sensors;

import static io.aion.rules.sensors.FieldType.BOOLEAN;
import static io.aion.rules.sensors.FieldType.NUMBER;
import static io.aion.rules.sensors.Term.constant;
import static io.aion.rules.sensors.Term.field;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.rules.sensors.BrokenSensorOracle.Count;
import io.aion.rules.sensors.SensorPipeline.Stage;
import io.aion.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Applies {@link BrokenSensorOracle} to generated pipelines and to two fixed ones. {@code -Daion.seeds=10000} tries
 * 10,000 pipelines without a window, and as many with a window.
 */
class BrokenSensorPropertyTest {

    private static final int PIPELINES = 25;

    private final BrokenSensorOracle oracle = new BrokenSensorOracle();

    @Test
    void aBrokenTagDecidesNothingAndAffectsNothingElse() {
        checkGeneratedPipelines(false);
    }

    @Test
    void aBrokenTagDecidesNothingThroughAWindow() {
        checkGeneratedPipelines(true);
    }

    @Test
    void aBrokenSensorDoesNotSwitchTheHeaterOn() {
        oracle.check(heater(), workingThenBroken("temp", 250));

        assertThat(oracle.counts()).containsEntry(Count.DECISIVE_WRITES, 1);
    }

    @Test
    void anUnmeasuredPartIsNotRoutedAsGood() {
        Stage sorter = new Stage();
        sorter.set.put("tooThick", field(NUMBER, "mm").apply(">", constant(5)));
        sorter.key = Optional.of(field(BOOLEAN, "tooThick"));
        sorter.derived.addAll(List.of("mm", "tooThick"));

        oracle.check(new SensorPipeline("mm", List.of(sorter), Map.of()), workingThenBroken("mm", 4));

        assertThat(oracle.counts()).containsEntry(Count.DECISIVE_ROUTES, 1);
    }

    @Test
    void theOracleRejectsRulesThatDeadLetterEveryBrokenReading() {
        assertThatThrownBy(() -> oracle.check(heater(), workingThenBroken("temp", 250), _ -> new Outcome()))
                .hasMessageContaining("the broken tag must not affect bar in the output of r0");
    }

    private void checkGeneratedPipelines(boolean hasWindow) {
        int runs = Seeds.forEach(PIPELINES, random -> {
            SensorPipelineGenerator generator = new SensorPipelineGenerator(random);
            SensorPipeline pipeline = generator.pipeline(hasWindow);
            oracle.check(pipeline, generator.deliveries());
        });
        if (runs > PIPELINES) {
            System.out.println((hasWindow ? "With a window: " : "Without a window: ") + oracle.counts());
        }
        // Without this, the property might hold only because everything is exempt.
        if (runs >= PIPELINES) {
            assertThat(oracle.counts().get(Count.DECISIVE_PIPELINES)).isGreaterThan(runs / 5);
        }
    }

    private static SensorPipeline heater() {
        Stage thermostat = new Stage();
        thermostat.set.put("hot", field(NUMBER, "temp").apply(">", constant(200)));
        thermostat.set.put("heater", field(BOOLEAN, "hot").not());
        thermostat.derived.addAll(List.of("temp", "hot", "heater"));
        return new SensorPipeline("temp", List.of(thermostat), Map.of("heater", BOOLEAN));
    }

    private static List<Delivery> workingThenBroken(String tag, long value) {
        Delivery reading = Delivery.reading(Map.of(tag, value, "bar", 1L, "start", true));
        return List.of(reading, reading.breaking(tag));
    }
}
