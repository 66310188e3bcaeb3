package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
    void blindnessSurvivesARestartUntilAReadingIsEvaluated() {
        RuleBench bench = new RuleBench(WARM);
        reject(bench, 0, "{fridge: f1, temp: ERR}");
        bench.live(1, "{fridge: f2, temp: 9}");
        reject(bench, 2, "{fridge: f2, temp: null}");

        assertThat(bench.change(WARM).blindFields()).containsExactly("f1: no valid value", "f2: no valid value");
        assertThat(bench.listed()).hasSize(1);
        assertThat(bench.takeKeys()).containsExactly("raised 1");

        bench.live(3, "{fridge: f1, temp: 4}");
        assertThat(bench.change(WARM).blindFields()).containsExactly("f2: no valid value");
        assertThat(bench.until(600_002).change(WARM).state.entries()).hasSize(2);
    }

    @Test
    void aRestartBringsBackNoKeyThatWasForgottenOrErased() {
        RuleBench bench = new RuleBench(WARM);
        reject(bench, 0, "{fridge: f1, temp: ERR}");
        bench.act(1, OperatorAction.Kind.FORGET, Map.of("fridge", "f1"));
        assertThat(bench.change(WARM).blindFields()).isEmpty();

        reject(bench, 2, "{fridge: kim, temp: ERR}");
        assertThat(bench.erase("kim").state.entries()).isEmpty();
    }

    @Test
    void aConditionOnOtherFieldsStartsWithoutBlindness() {
        RuleBench bench = new RuleBench(WARM);
        reject(bench, 0, "{fridge: f1, temp: ERR}");

        assertThat(bench.change("alarm: {by: fridge, when: temp > 9}").blindFields())
                .hasSize(1);
        assertThat(bench.change("alarm: {by: fridge, when: door > 9}").blindFields())
                .isEmpty();
        assertThat(bench.takeKeys()).isEmpty();
    }

    @Test
    void aBrokenValueThatIsSentOnlyOnceStaysBlind() {
        long day = 86_400_000;
        for (String more : List.of("", ", forgetAfter: 2d")) {
            ServicesFile file = ServicesParser.parse("""
                    microservices:
                      shop:
                        readyMade: {mqtt: {url: "mqtt://h", subscribe: [a], onlyChanges: yes}}
                        nextService: {default: [{name: warm}]}
                      warm: {readyMade: {alarm: {by: fridge, when: temp > 7%s}}}
                    """.formatted(more).getBytes(StandardCharsets.UTF_8), "")
                    .file()
                    .orElseThrow();
            Rule rule = file.createRule(file.microservice("warm").orElseThrow());
            long now = RuleBench.ZERO;
            RuleInput broken = new RuleInput(RuleBench.kanban("{fridge: f1, temp: ERR}"), "shop", now, now);
            assertThatThrownBy(() -> rule.receive(new RuleState(), broken, now))
                    .isInstanceOf(RuleRefusalException.class);

            assertThat(rule.blindFields(now + day)).hasSize(1);
            assertThat(rule.blindFields(now + 30 * day)).hasSize(more.isEmpty() ? 1 : 0);
        }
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
