package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.Kanban;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a field that could not be computed from a broken sensor decides nothing. */
class FailedFieldsTest {

    private static final String GOOD = ", machine: {source: m1, faults: {}}}";
    /** Completes a reading in which the number {@code temp} and the contact {@code guard} are unreadable. */
    private static final String BROKEN =
            ", temp: null, guard: null, machine: {source: m1, faults: {temp: it is NaN, guard: no such address}}}";

    private static final String READING = "{up: true, down: false, heat: 20" + BROKEN;
    private static final String FIRST_STEPS =
            "hot: temp > 200, bar: temp * 2, pair: '[bar, heat]', " + "both: '{\"bar\": bar, \"heat\": heat}'";

    private static RuleBench compute(String settings) {
        return new RuleBench("compute: {" + settings + "}");
    }

    private static Kanban firstOutput(String settings) {
        return compute(settings).live(0, READING).take().getFirst().kanban();
    }

    /** Returns the expression's output if it stands in the rule of {@link #FIRST_STEPS}, and in a later rule. */
    private static List<Map<String, @Nullable Object>> outputsOf(String expression) {
        String step = "x: '" + expression.replace("'", "''") + "'";
        RuleBench later = compute("set: {" + step + "}").old(0, firstOutput("set: {" + FIRST_STEPS + "}"));
        return List.of(
                firstOutput("set: {" + FIRST_STEPS + ", " + step + "}").metadata(),
                later.take().getFirst().metadata());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "hot",
                "$not(hot)",
                "hot ? 1 : 0",
                "bar > 200 ? heat > 5 : true",
                "(hot or down) ? (up or down) : true",
                "hot = false",
                "hot != true",
                "hot in [true]",
                "hot or down",
                "up and hot",
                "down or $not(hot)",
                "'bar: ' & bar",
                "$string(both)",
                "$boolean(hot)",
                "$exists(hot)",
                "$exists(hot) ? $not(hot) : false",
                "hot ?? false",
                "bar.part ?? 0",
                "bar[1] ?? 0",
                "$lookup(bar, 'part') ?? 0",
                "$not($lookup($, 'hot'))",
                "$not($$.hot)",
                "($h := hot; $not($h))",
                "$not(pair[0])",
                "$not(both.bar)",
                "true in [hot, down]",
                "$count([1, 2][$$.hot])",
                "$count($filter([hot, up], function($v) { $v }))",
                "$eval('$not(hot)')",
                "hot = null ? $not(hot) : false",
                "(temp * 2) ?: 100",
                "temp < 100 or $not(guard)"
            })
    void anExpressionThatUsesAFailedFieldFails(String expression) {
        assertThat(outputsOf(expression)).allSatisfy(output -> {
            assertThat(output).containsEntry("x", null);
            assertThat(new FailedFields(output).paths()).contains("x");
            assertThat(BadValues.reasonOf(output, "x")).isEqualTo("it is NaN");
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    hot = null ? false : $not(hot)                       | false
                    null != hot and $not(hot)                            | false
                    hot ?: true                                          | true
                    $not(hot) ?: false                                   | false
                    (up and bar < 5) ?: false                            | false
                    $type(bar) = 'number' ? bar : heat                   | 20
                    $exists(bar) and bar != null ? bar : heat            | 20
                    ($h := hot; $h = null ? 1 : 2)                       | 1
                    ($f := function($v) { $v = null ? 1 : $v }; $f(bar)) | 1
                    hot or up                                            | true
                    hot and down                                         | false
                    $not(bar > 5 and down)                               | true
                    temp > 200 or (temp < 0 or heat > 5)                 | true
                    down ? hot : heat                                    | 20
                    pair[1] + both.heat                                  | 40
                    [temp * 2, [1, 2], heat][2]                          | 20
                    $average(pair[$ != null])                            | 20
                    $sum(pair ~> $filter(function($v) { $v != null }))   | 20
                    $lookup($, 'heat')                                   | 20
                    guard and up                                         | false
                    hot and guard                                        | false
                    $not(guard)                                          | true
                    up ? temp : 1                                        | null
                    """)
    void aResultThatDoesNotNeedTheFailedFieldHasAValue(String expression, String expected) {
        assertThat(outputsOf(expression)).allSatisfy(output -> {
            assertThat(output).containsAllEntriesOf(RuleBench.json("{x: " + expected + "}"));
            assertThat(new FailedFields(output).paths()).doesNotContain("x");
        });
    }

    @Test
    void aListOrObjectKeepsItsGoodMembers() {
        assertThat(firstOutput("set: {" + FIRST_STEPS + ", direct: '[$not(hot), temp * 2, heat]'}")
                        .metadata())
                .containsAllEntriesOf(
                        RuleBench.json("{pair: [null, 20], both: {bar: null, heat: 20}, direct: [null, null, 20]}"));

        RuleBench split =
                compute("split: pair, set: {low: $not(pair)}").old(0, firstOutput("set: {" + FIRST_STEPS + "}"));
        assertThat(split.take("low")).containsExactly(null, false);
    }

    @Test
    void aCopyOfAnObjectKeepsTheFailureOfItsMember() {
        assertThat(firstOutput("set: {p.hot: temp > 1, p.cold: down, q: p, on1: $not(q.hot), on2: $not(q.cold)}")
                        .metadata())
                .containsEntry("on1", null)
                .containsEntry("on2", true);
    }

    @Test
    void aNewValueRemovesTheMark() {
        Kanban output = compute("set: {hot: 'hot ?: true'}")
                .old(0, firstOutput("set: {hot: temp > 200}"))
                .take()
                .getFirst()
                .kanban();

        assertThat(Metadata.has(output.metadata(), "machine.failed")).isFalse();
    }

    @Test
    void aKeyOrFilterThatNeedsAFailedFieldRejectsTheReading() {
        Kanban measured = firstOutput("set: {hot: temp > 200}");
        for (String setting : List.of("key: \"hot ? 'reject' : 'good'\"", "where: $not(hot)", "where: hot")) {
            assertThatThrownBy(() -> compute(setting).old(0, measured))
                    .isInstanceOf(RuleRefusalException.class)
                    .hasMessageContaining("hot could not be computed");
        }
        for (String setting : List.of("key: \"hot = null ? 'x' : 'y'\"", "where: hot or up", "where: $exists(hot)")) {
            assertThat(compute(setting).old(0, measured).take()).as(setting).hasSize(1);
        }
    }

    @Test
    void theMarkOutlastsTheFieldMachineOnlyIfALaterRuleNeedsIt() {
        String next = "}\n    nextService: {default: [{name: b}]}\n  b: {readyMade: {compute: {where: up}}";
        for (String settings :
                List.of("set: {hot: temp > 200}, drop: [machine]", "set: {hot: temp > 200, machine: machine.source}")) {
            RuleBench later = compute("set: {heater: $not(hot)}").old(0, firstOutput(settings + next));

            assertThat(later.take("heater")).as(settings).containsOnlyNulls();
            assertThat(Metadata.has(firstOutput(settings).metadata(), "machine.failed"))
                    .isFalse();
        }
    }

    @Test
    void aKeptFieldStaysFailedAcrossARestartUntilItGetsAValue() {
        String rule = "compute: {keep: {hot: false}, where: $exists(start), set: {heater: start and $not(hot)}}";
        RuleBench bench = new RuleBench(rule).old(0, firstOutput("set: {hot: temp > 200}"));
        bench.change(rule).live(1, "{start: true}").live(2, "{start: true, machine: oven}");
        bench.live(3, "{hot: false" + GOOD).live(4, "{start: true}");

        assertThat(bench.take("heater")).containsExactly(null, null, true);
    }

    @Test
    void aRejectedKanbanKeepsItsCommandAndItsTripButCountsInNoTotal() {
        RuleBench bench = compute("keep: {start: true, tripped: false, n: 0}, key: \"hot ? 'a' : 'b'\", "
                + "set: {hot: temp > 200, tripped: tripped or heat > 80, n: n + 1}");
        assertThatThrownBy(() -> bench.live(0, "{start: false, heat: 90" + BROKEN))
                .isInstanceOf(RuleRefusalException.class);

        assertThat(bench.live(1, "{temp: 20, heat: 20" + GOOD).take().getFirst().metadata())
                .containsAllEntriesOf(RuleBench.json("{start: false, tripped: true, n: 1}"));
    }

    @Test
    void aRejectedReadingStillTripsAPeakOrALockout() {
        for (String trip : List.of(
                "over: bar - level, level: 'over > 0 ? bar : level'",
                "over: bar - level, level: 'over > 0 ? level + over : level'",
                "level: 'bar > 10 ? 13 : $max([level - 1, 0])'",
                "level: 'bar > 10 ? 13 : level - 1'",
                "level: 'bar > 10 ? level + 12 : level'",
                "level: 'level + $max([bar - level, 0])'")) {
            RuleBench bench = compute("keep: {level: 0, n: 0}, key: \"hot ? 'a' : 'b'\", "
                    + "set: {hot: temp > 200, n: n + 1, " + trip + ", run: level < 10}");
            assertThatThrownBy(() -> bench.live(0, "{bar: 12" + BROKEN)).isInstanceOf(RuleRefusalException.class);

            assertThat(bench.live(1, "{temp: 20, bar: 1" + GOOD)
                            .take()
                            .getFirst()
                            .metadata())
                    .as(trip)
                    .containsAllEntriesOf(RuleBench.json("{run: false, level: 12, n: 2}"));
        }
    }

    @Test
    void theDifferenceOfARejectedReadingCountsOnceBesideAnAverage() {
        for (String delta : List.of("delta: count - last", "delta: delta + count - last")) {
            RuleBench bench = compute("keep: {last: 0, delta: 0, smooth: 0}, key: \"hot ? 'a' : 'b'\", "
                    + "set: {hot: temp > 200, smooth: (smooth + count) / 2, " + delta + ", last: count}");
            assertThatThrownBy(() -> bench.live(0, "{count: 5" + BROKEN)).isInstanceOf(RuleRefusalException.class);

            assertThat(bench.live(1, "{temp: 20, count: 6" + GOOD).take("delta"))
                    .as(delta)
                    .hasToString("[6]");
        }
    }

    @Test
    void aFailedTotalHoldsBackTheNumbersThatAreReadWithIt() {
        RuleBench bench = compute("keep: {parts: 0, sum: 0, good: 0, strokes: 0, full: false}, set: {"
                + "parts: parts + 1, sum: sum + temp, good: good + 1, strokes: strokes + 1, half: sum / 2, "
                + "mean: 2 * half / parts, yield: good / parts, full: full or sum > 99 or heat > 80}");
        bench.live(0, "{temp: 10, heat: 20" + GOOD).take();
        Map<String, @Nullable Object> broken =
                bench.live(1, "{heat: 90" + BROKEN).take().getFirst().metadata();

        assertThat(BadValues.recorded(broken))
                .containsKeys("parts", "good", "yield")
                .doesNotContainKey("strokes");
        assertThat(bench.blindFields()).containsExactly("m1, good, half, mean, parts, sum: no valid value");
        assertThat(bench.live(2, "{temp: 10, heat: 20" + GOOD).take().getFirst().metadata())
                .containsAllEntriesOf(RuleBench.json("{parts: 2, mean: 10, yield: 1, strokes: 3, full: true}"));
    }

    @Test
    void aSlopeUsesTheTimeOfItsLastValue() {
        RuleBench bench = compute(
                        "keep: {last: 0, then: 0}, set: {bar: temp * 1, span: at - then, slope: (bar - last) / span, last: bar, then: at}")
                .live(0, "{temp: 10, at: 1" + GOOD)
                .live(1, "{at: 2" + BROKEN)
                .live(2, "{temp: 30, at: 3" + GOOD);

        // The last span includes the outage, so the broken reading has none.
        assertThat(bench.take())
                .extracting(output -> output.metadata().get("slope") + " in "
                        + output.metadata().get("span"))
                .containsExactly("10 in 1", "null in null", "10 in 2");
    }

    @Test
    void aTripOrASetpointInANumberIsNeverHeldBack() {
        RuleBench bench = compute("keep: {a: 0, b: 0, sp: 200, error: 0, n: 0, m: 0}, set: {"
                + "a: 'heat > 80 ? 1 : a', b: 'temp > 200 ? 1 : b', trips: a + b, sp: 'newSp ?? sp', error: error + sp - temp, "
                + "n: 'heat > 80 ? n + 1 : 0', m: 'temp > 200 ? m + 1 : 0', stop: n >= 2 or m >= 2}");
        bench.live(0, "{heat: 90, newSp: 50" + BROKEN).live(1, "{heat: 90" + BROKEN);
        assertThat(bench.take("stop")).containsExactly(null, true);

        assertThat(bench.live(2, "{heat: 20, temp: 20" + GOOD).take().getFirst().metadata())
                .containsAllEntriesOf(RuleBench.json("{trips: 1, sp: 50, error: 30}"));
    }

    @Test
    void anIntegralSkipsTheOutage() {
        RuleBench bench = compute("keep: {last: 0, kwh: 0}, set: {hours: at - last, kwh: kwh + temp * hours, last: at}")
                .live(0, "{at: 1, temp: 5" + GOOD)
                .live(1, "{at: 10" + BROKEN)
                .live(2, "{at: 11, temp: 100" + GOOD);

        assertThat(bench.take("kwh")).containsExactly(5L, null, 105L);
    }

    @Test
    void aTotalThatIsOnlyAddedOrListedWithAFailedOneGoesOn() {
        RuleBench bench = compute("keep: {a: 0, b: 0}, set: {a: a + temp, b: b + heat, m3: (a + b) / 1000, "
                        + "report: '[a, b]', cause: 'b > 25 ? 1 : a > 25 ? 2 : 0', valve: b < 25}")
                .live(0, READING)
                .live(1, READING);

        assertThat(bench.take("valve")).containsExactly(true, false);
    }

    @Test
    void aStopResetsAHeldBackSequence() {
        RuleBench bench = compute(
                        "keep: {step: 0, kg: 0}, set: {kg: kg + temp, step: 'stop ? 0 : step + 1', due: kg > step}")
                .live(0, "{stop: false, temp: 1" + GOOD)
                .live(1, "{stop: true" + BROKEN)
                .live(2, "{stop: false, temp: 1" + GOOD);

        assertThat(bench.take("step")).containsExactly(1L, 0L, 1L);
    }

    @Test
    void aLatchThatIsNullIsGoodAgainAfterTheSensorRecovers() {
        RuleBench bench = compute("keep: {cause: null}, set: {cause: 'cause != null ? cause : guard ? 1 : null'}")
                .live(0, READING)
                .live(1, "{guard: false" + GOOD);

        assertThat(BadValues.recorded(bench.take().getLast().metadata())).isEmpty();
    }

    @Test
    void aMeanRestartsWithAnOrderWhoseFirstReadingIsBroken() {
        RuleBench bench = compute("keep: {n: 0, sum: 0, last: x}, set: {n: '(order = last ? n : 0) + 1', "
                        + "sum: '(order = last ? sum : 0) + temp', mean: sum / n, last: order}")
                .live(0, "{order: A, temp: 100" + GOOD)
                .live(1, "{order: B" + BROKEN)
                .live(2, "{order: B, temp: 10" + GOOD);

        assertThat(bench.take("mean")).containsExactly(100L, null, 10L);
    }

    @Test
    void aTotalRecoversFromAKeptCopyOfAReadersNull() {
        RuleBench bench = compute("keep: {last: 0, n: 0}, set: {n: 'up ? n + temp - last : n', last: temp}")
                .live(0, "{up: false" + BROKEN)
                .live(1, "{up: true, temp: 20" + GOOD)
                .live(2, "{up: true, temp: 25" + GOOD);

        assertThat(bench.take("n")).containsExactly(0L, null, 5L);
    }

    @Test
    void aKeptListOrObjectRecovers() {
        RuleBench bench = compute(
                        "keep: {all: null, s: null}, set: {bar: temp * 2, all: 'all ? $append(all, bar) : [bar]', "
                                + "s: \"{'n': (s ? s.n : 0) + 1, 'bar': bar}\"}")
                .live(0, "{temp: 1" + GOOD)
                .live(1, "{heat: 1" + BROKEN)
                .live(2, "{temp: 2" + GOOD);

        assertThat(bench.take().getLast().metadata())
                .containsAllEntriesOf(RuleBench.json("{all: [2, 4], s: {n: 3, bar: 4}}"));
    }

    @Test
    void aReadersNullBesideAFailedMemberKeepsItsMeaning() {
        assertThat(firstOutput("set: {s: \"{'guard': guard, 'hot': temp > 200}\", run: s.guard and up}")
                        .metadata())
                .containsEntry("run", false);
    }

    @Test
    void aRejectedReadingResetsASequenceAndStoresItsBooleans() {
        RuleBench bench = compute("keep: {step: 0, high: false}, key: \"hot ? 'a' : 'b'\", set: {hot: temp > 200, "
                + "step: 'stop ? 0 : step + 1', high: 'heat > 10 - (high ? 3 : 0)'}");
        bench.live(0, "{stop: false, heat: 1, temp: 20" + GOOD);
        assertThatThrownBy(() -> bench.live(1, "{stop: true, heat: 12" + BROKEN))
                .isInstanceOf(RuleRefusalException.class);

        assertThat(bench.live(2, "{stop: false, heat: 9, temp: 20" + GOOD)
                        .take()
                        .getLast()
                        .metadata())
                .containsAllEntriesOf(RuleBench.json("{step: 1, high: true}"));
    }

    @Test
    void aWindowWithOnlyFailedValuesHasFailedResults() {
        RuleBench window = new RuleBench("window: {every: 1s, fields: {hot: [last, count], guard: [last]}}")
                .old(0, firstOutput("set: {hot: temp > 200}"))
                .until(5_000);
        RuleBench later = compute("set: {heater: $not(hot.last), none: hot.count = 0, open: $not(guard.last)}")
                .old(0, window.take().getFirst().kanban());

        assertThat(later.take().getFirst().metadata())
                .containsAllEntriesOf(RuleBench.json("{heater: null, none: true, open: true}"));
    }

    @Test
    void anAlarmTakesAFailedFieldForAnUnreadableValue() {
        RuleBench alarm = new RuleBench("alarm: {when: $not(ok)}").old(0, firstOutput("set: {ok: temp < 200}"));

        assertThat(alarm.takeKeys()).containsExactly("raised 0");
    }
}
