package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that an alarm is blind for a key whose reading it can't evaluate. Times are in milliseconds. */
class BlindAlarmTest {

    private static final String WARM = "alarm: {by: fridge, when: temp > 7}";

    private static void reject(RuleBench bench, long time, String metadata) {
        assertThatThrownBy(() -> bench.live(time, metadata)).isInstanceOf(RuleRefusalException.class);
    }

    @Test
    void aRejectedReadingMakesOnlyItsKeyBlindUntilOneIsEvaluated() {
        RuleBench bench = new RuleBench(WARM);
        reject(bench, 0, "{fridge: f1, temp: null}");
        reject(bench, 1, "{fridge: f2, temp: ERR}");
        reject(bench, 2, "{fridge: f3}");
        bench.live(3, "{fridge: f4, temp: 4}");

        assertThat(bench.blindFields())
                .containsExactly("f1: no valid value", "f2: no valid value", "f3: no valid value");

        bench.live(4, "{fridge: f1, temp: 4}").live(5, "{fridge: f3, temp: 9}");
        assertThat(bench.blindFields()).singleElement().asString().startsWith("f2: ");
        assertThat(bench.takeKeys()).containsExactly("raised 5");
    }

    @Test
    void anInvalidTimeMakesItsKeyBlind() {
        RuleBench bench = new RuleBench("alarm: {by: fridge, when: temp > 7, time: at}");
        reject(bench, 0, "{fridge: f1, temp: 4, at: soon}");

        assertThat(bench.blindFields()).singleElement().asString().startsWith("f1: ");
    }

    @Test
    void aBlindKeyIsForgottenByAnOperatorOrAfterTenMinutes() {
        RuleBench bench = new RuleBench(WARM);
        reject(bench, 0, "{fridge: f1, temp: null}");
        reject(bench, 0, "{fridge: f2, temp: null}");

        bench.act(1, OperatorAction.Kind.FORGET, Map.of("fridge", "f1"));
        assertThat(bench.until(599_999).blindFields())
                .singleElement()
                .asString()
                .startsWith("f2: ");
        assertThat(bench.until(600_000).blindFields()).isEmpty();
    }

    @Test
    void aLateReadingNeitherCausesNorEndsBlindness() {
        RuleBench bench = new RuleBench(WARM).live(300_000, "{fridge: f1, temp: 4}");
        assertThatThrownBy(() -> bench.old(0, "{fridge: f1, temp: null, machine: {faults: {temp: it is NaN}}}"))
                .hasMessageContaining("late");
        assertThat(bench.blindFields()).isEmpty();

        bench.live(301_000, "{fridge: f1, temp: 4}");
        reject(bench, 302_000, "{fridge: f1, temp: ERR}");
        assertThatThrownBy(() -> bench.old(1_000, "{fridge: f1, temp: 4}")).hasMessageContaining("late");
        assertThat(bench.blindFields()).hasSize(1);
    }

    @Test
    void aResetButtonNeitherCausesNorEndsBlindness() {
        RuleBench bench = new RuleBench("alarm: {by: fridge, when: temp > 7, until: $exists(reset)}");
        reject(bench, 0, "{fridge: f1, reset: true}");
        assertThat(bench.blindFields()).isEmpty();

        reject(bench, 1, "{fridge: f1, temp: ERR}");
        reject(bench, 2, "{fridge: f1, reset: true}");
        assertThat(bench.blindFields()).hasSize(1);
    }
}
