package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.Kanban;
import java.math.BigInteger;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests the expressions of rules, mainly where they differ from plain JSONata. All are evaluated on the fields of
 * {@code KANBAN}, a message with the time {@code RuleBench.ZERO} (2026-03-02T08:00Z). Error messages call the
 * expression 'x'.
 */
class ExpressionTest {

    private static final Kanban KANBAN = RuleBench.kanban("""
            {raw: 21000, none: null, name: p7, sensor: {load: 0.5}, parts: [{mm: 1}, {mm: 3, note: null}],
             id: 340123450000000017, huge: 123456789012345678901234567890, empty: [],
             door: true, zones: [20, null], mm: [10, 9.5, 10.0], Motor State: fault, oil-level: 3}""");

    @Test
    void basicExpressionsMatchJsonata() {
        assertThat(value("raw * 0.0125 - 62.5")).isEqualTo(200);
        assertThat(value("$sum(parts.mm) & $uppercase(name)")).isEqualTo("4P7");
        assertThat(value("parts[mm > 2]")).isEqualTo(RuleBench.json("{mm: 3, note: null}"));
        assertThat(value("[none, {'a': none}]")).hasToString("[null, {a=null}]");
        assertThat(value("$sort(parts.mm, function($a, $b) {$a < $b})")).isEqualTo(List.of(3L, 1L));
        assertThat(value("($twice := function($x) {$x * 2}; $twice(2))")).isEqualTo(4);
        assertThat(value("$count(empty)")).isEqualTo(0);
        assertThat(holds("none != null")).isFalse();
        assertThat(holds("raw != null and sensor.load < 1")).isTrue();
        assertThat(holds("parts[mm > 5]")).isFalse();
    }

    @Test
    void aMissingFieldIsRefusedByName() {
        assertRefused("rwa > 1", "the kanban has no field rwa (in 'x')");
        assertRefused("raw > 1 and sensor.laod > 1", "no field sensor.laod");
        assertRefused("parts.note", "no field parts.note");
        assertRefused("$sum(parts.inch)", "no field parts.inch");
        assertRefused("name.first", "no field name.first");
    }

    @Test
    void existsMayAskForAMissingField() {
        assertThat(holds("$exists(a.b) and a.b > 1")).isFalse();
        assertThat(value("a.b ?? 7")).isEqualTo(7);
        assertThat(value("raw ?? 7")).isEqualTo(21000L);
        assertThat(value("$map(parts, function($p) {$exists($p.note)})")).isEqualTo(Arrays.asList(false, true));
        assertRefused("$exists(a) or b", "no field b");
    }

    @Test
    void aRefusalNamesItsCause() {
        assertRefused("none * 2", "none is null");
        assertRefused("none > 180", "none is null");
        assertRefused("none = null and name > 180", "only two numbers or two texts");
        assertRefused("raw / 0", "division by zero");
        assertRefused("0 / 0 > 1", "a division has no result");
        assertRefused("parts[mm > 5]", "has no value");
        assertRefused("$sum", "returns a function");
        assertRefused("$error('too warm')", "too warm");
    }

    @Test
    void longWholeNumbersPassUnchangedAndAreNeverRounded() {
        assertThat(value("id")).isEqualTo(340123450000000017L);
        assertThat(value("{'n': huge}")).isEqualTo(Map.of("n", new BigInteger("123456789012345678901234567890")));
        assertThat(value("$string(id)")).isEqualTo("340123450000000017");
        assertThat(value("'no. ' & huge")).isEqualTo("no. 123456789012345678901234567890");
        for (String rounds : List.of("id + 1", "id = 1", "340123450000000017", "$number('340123450000000017')")) {
            assertRefused(rounds, "would round");
        }
    }

    @Test
    void stepsDepthAndSizeAreLimited() {
        assertRefused("($f := function($n) {$f($n + 1)}; $f(0))", "steps");
        assertRefused("($f := function($n) {1 + $f($n + 1)}; $f(0))", "levels deep");
        assertRefused("[1..9000000]", "elements");
        assertRefused("($f := function($t) {$f($t & $t)}; $f('a'))", "would create a text longer");
        assertRefused("$pad('a', 2000000000)", "would create a text longer");
    }

    @Test
    void nowIsTheTimeOfTheKanban() {
        assertThat(value("$now()")).isEqualTo("2026-03-02T08:00:00.000Z");
        assertThat(value("$now('[H01]', '+0900')")).isEqualTo("17");
        assertThat(value("$millis()")).isEqualTo(RuleBench.ZERO);
    }

    @Test
    void comparisonWithAMissingValueOrAnotherTypeIsRefused() {
        assertRefused("raw > empty[0].most", "no field empty[0].most");
        assertRefused("door and empty[0].active", "no field empty[0].active");
        assertRefused("raw > parts[mm > 5].mm", "the right side of '>' has no value");
        assertRefused("raw != $limit", "$limit has no value");
        assertRefused("door = 1", "door is true or false and is compared with a number");
        assertRefused("name in [5, 6]", "name is a text");
        assertRefused("parts.mm = 3", "value in list");
        assertRefused("$not(parts[mm > 5])", "$not($exists(");
        // These field names need backticks, as the messages say.
        assertRefused("'Motor State' = 'fault'", "`Motor State`");
        assertRefused("oil-level < 5", "`oil-level`");
    }

    @Test
    void presenceChecksAndDefaultsWorkOnAnyValue() {
        assertResult(
                "[none = 1, none != 1, none = null, raw != '', empty[0].most != null, 1 in empty.mm]",
                "[false,true,true,true,false,false]");
        assertResult("none = null or $abs(raw - none) >= 0.5", "true");
        assertResult("$exists(parts[colour = 'red'])", "false");
        assertResult(
                "[note ?: 'no', mm[1] ?? 0, parts[-2].mm ?? 0, (raw - 1) ?? 0, empty[0].most ?? 7]",
                "[\"no\",9.5,1,20999,7]");
        assertResult("$max(**.load)", "0.5");
    }

    @Test
    void listTextAndTimeFunctionsMatchJsonataOrAreRefused() {
        assertResult(
                "[parts.mm = [1, 3], parts[0] = {'mm': 1}, zones[1] = null, null in zones]", "[true,true,true,true]");
        assertResult("$sort($distinct(mm))", "[9.5,10]");
        // The sort is stable, so the multiples of 7 come first, in order.
        assertResult("$sort([1..500], function($a, $b) {$a % 7 > $b % 7})[[0..2]]", "[7,14,21]");
        assertResult("$match('a1b2', /[0-9]/, 1).match", "1");
        assertResult("$replace('1.2.3', '.', '..', 2)", "1..2..3");
        assertResult("$replace('7 kg', /([0-9]+) kg/, function($m) {'$' & $m.groups[0]})", "$7");
        assertResult("$split('a, b,c', /, */)", "[\"a\",\"b\",\"c\"]");
        // 𠮷 is one character, although it takes two UTF-16 units.
        assertResult("$substring('𠮷田さん', 1, 1) & $pad('7', -3, '0')", "田007");
        assertResult(
                "$formatNumber(-1234.5, '#.##0,00', {'decimal-separator': ',', 'grouping-separator': '.'})",
                "-1.234,50");
        assertResult("$encodeUrl('http://a/b c') & $decodeUrl('+%20%2F')", "http://a/b%20c+ %2F");
        // By ISO week numbering, this day belongs to the last week of 2026.
        assertResult("$fromMillis($toMillis('2027-01-01'), '[X0001]-W[W01], [w] of [xNn]')", "2026-W53, 5 of December");
        assertResult("$fromMillis($toMillis('10:20:30.5', '[H]:[m]:[s].[f]'))", "2026-03-02T10:20:30.500Z");
        assertResult("$contains('STÖRUNG', /störung/i)", "true");
        assertRefused("$toMillis('1.3.26', '[D].[M].[Y]')", "a year of four digits");
        assertRefused("$toMillis('20260301')", "needs a format string");
        assertRefused("$number('72F')", "needs a numeric text");
        assertRefused("$formatNumber(1, '#,##,##0')", "does not support this format string");
        assertRefused("$now('[Q]')", "$now can't work with these arguments");
    }

    @Test
    void timeWithoutAZoneUsesTheConfiguredZone() {
        assertResult("$fromMillis($toMillis('2026-07-01T08:00:00Z'), '[H] [Z]', 'Europe/Berlin')", "10 +02:00");
        Expression times =
                new Expression("x", "[$now('[H]'), $toMillis('2026-03-02T17:00:00'), $toMillis('17:00', '[H]:[m]')]");

        // ZERO is 17:00 in Tokyo.
        assertThat(times.evaluateToJson(
                        Map.of(),
                        new FailedFields(Map.of()),
                        new ExpressionScope(RuleBench.ZERO, "", ZoneId.of("Asia/Tokyo"), new WorkBudget())))
                .isEqualTo(List.of("17", RuleBench.ZERO, RuleBench.ZERO));
    }

    @Test
    void regularExpressionIsLimitedInEveryFunction() {
        // T becomes a text with 60 commas, and P a pattern that backtracks catastrophically on it.
        for (String call : List.of("$contains(T, P)", "$match(T, P)", "$split(T, P)", "$replace(T, P, '')", "T ~> P")) {
            assertRefused(
                    call.replace("T", "$string([100..160])").replace("P", "/^" + "(.*),".repeat(10) + "OK$/"),
                    "a regular expression takes more than");
        }
    }

    @Test
    void likelyMistakesProduceWarnings() {
        assertWarns("degrees > $limit", "uses $limit");
        assertWarns("on and 'Motor State' = 'fault'", "a text in quotes");
        assertWarns("'Door Open'", "uses no field");
        // The full-width space becomes part of the name.
        assertWarns("温度　> 80", "as the name of a field");
        assertWarns("温度(℃) > 80", "calls the field 温度");
        assertWarns("state = 'jam' or 'fault'", "a quoted text instead of a condition");
        assertWarns("2 < x < 8", "chains two comparisons");
        assertWarns("$now('[H]', 'Europe/Berln') = '6'", "time zone");
        for (String valid :
                List.of("true", "$sender = 'm1'", "`a b` > 1", "($n := 2; a#$i[$i < $n])", "$map(a, $string)")) {
            assertThat(new Expression("when", valid).warnings()).as(valid).isEmpty();
        }
        // These are syntax errors, with a hint.
        Map.of("Motor State = 1", "backticks", "rows.0.most > 1", "rows[0].max")
                .forEach((text, hint) -> assertThatThrownBy(() -> value(text))
                        .isInstanceOfSatisfying(
                                InvalidTextException.class,
                                bad -> assertThat(bad.hint).contains(hint)));
    }

    private static void assertWarns(String text, String message) {
        assertThat(new Expression("when", text).warnings())
                .as(text)
                .singleElement()
                .satisfies(warning -> assertThat(warning.message()).contains(message));
    }

    /** Asserts the expression's result after JSONata's {@code $string} has converted it to text. */
    private static void assertResult(String text, String json) {
        assertThat(value("$string(" + text + ")")).as(text).isEqualTo(json);
    }

    private static @Nullable Object value(String text) {
        return new Expression("x", text)
                .evaluateToJson(
                        KANBAN.metadata(),
                        new FailedFields(Map.of()),
                        new ExpressionScope(RuleBench.ZERO, "m1", ZoneOffset.UTC, new WorkBudget()));
    }

    private static boolean holds(String text) {
        return new Expression("x", text)
                .isTrue(
                        KANBAN.metadata(),
                        new FailedFields(Map.of()),
                        new ExpressionScope(RuleBench.ZERO, "m1", ZoneOffset.UTC, new WorkBudget()));
    }

    /** Asserts that the evaluation fails with a message that contains the reason. */
    private static void assertRefused(String text, String reason) {
        assertThatThrownBy(() -> value(text), text)
                .isInstanceOf(RuleRefusalException.class)
                .hasMessageContaining(reason);
    }
}
