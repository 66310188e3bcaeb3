package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.kanban.Kanban;
import java.math.BigInteger;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Where expressions differ from plain JSONata. */
class ExpressionTest {

    private static final Kanban KANBAN = RuleBench.kanban("""
            {raw: 21000, none: null, name: p7, sensor: {load: 0.5}, parts: [{mm: 1}, {mm: 3, note: null}],
             id: 340123450000000017, huge: 123456789012345678901234567890, empty: []}""");

    @Test
    void itComputesAsJsonataDoes() {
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
        refuses("rwa > 1", "the kanban has no field rwa (in 'x')");
        refuses("raw > 1 and sensor.laod > 1", "no field sensor.laod");
        refuses("parts.note", "no field parts.note");
        refuses("$sum(parts.inch)", "no field parts.inch");
        refuses("name.first", "no field name.first");
    }

    @Test
    void existsMayAskForAMissingField() {
        assertThat(holds("$exists(a.b) and a.b > 1")).isFalse();
        assertThat(value("a.b ?? 7")).isEqualTo(7);
        assertThat(value("raw ?? 7")).isEqualTo(21000L);
        assertThat(value("$map(parts, function($p) {$exists($p.note)})")).isEqualTo(Arrays.asList(false, true));
        refuses("$exists(a) or b", "no field b");
    }

    @Test
    void aRefusalNamesItsCause() {
        refuses("none * 2", "none is null");
        refuses("none > 180", "none is null");
        refuses("none = null and name > 180", "only two numbers or two texts");
        refuses("raw / 0", "division by zero");
        refuses("0 / 0 > 1", "a division has no result");
        refuses("parts[mm > 5]", "has no value");
        refuses("$sum", "gives a function");
        refuses("$error('too warm')", "too warm");
    }

    @Test
    void longWholeNumbersPassUnchangedAndAreNeverRounded() {
        assertThat(value("id")).isEqualTo(340123450000000017L);
        assertThat(value("{'n': huge}")).isEqualTo(Map.of("n", new BigInteger("123456789012345678901234567890")));
        assertThat(value("$string(id)")).isEqualTo("340123450000000017");
        assertThat(value("'no. ' & huge")).isEqualTo("no. 123456789012345678901234567890");
        for (String rounds : List.of("id + 1", "id = 1", "340123450000000017", "$number('340123450000000017')")) {
            refuses(rounds, "would round");
        }
    }

    @Test
    void stepsDepthAndSizeAreLimited() {
        refuses("($f := function($n) {$f($n + 1)}; $f(0))", "steps");
        refuses("($f := function($n) {1 + $f($n + 1)}; $f(0))", "levels deep");
        refuses("[1..9000000]", "elements");
        refuses("($f := function($t) {$f($t & $t)}; $f('a'))", "a text gets longer");
        refuses("$pad('a', 2000000000)", "a text gets longer");
    }

    @Test
    void nowIsTheKanbansOwnTime() {
        assertThat(value("$now()")).isEqualTo("2026-03-02T08:00:00.000Z");
        assertThat(value("$now('[H01]', '+0900')")).isEqualTo("17");
        assertThat(value("$millis()")).isEqualTo(RuleBench.ZERO);
    }

    private static @Nullable Object value(String text) {
        return new Expression("x", text).value(KANBAN.metadata(), new Scope(RuleBench.ZERO, "m1", ZoneOffset.UTC));
    }

    private static boolean holds(String text) {
        return new Expression("x", text).holds(KANBAN.metadata(), new Scope(RuleBench.ZERO, "m1", ZoneOffset.UTC));
    }

    private static void refuses(String text, String reason) {
        assertThatThrownBy(() -> value(text), text).isInstanceOf(Refusal.class).hasMessageContaining(reason);
    }
}
