package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.rules.OperatorAction.Kind;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests rows of an alarm's CSV file that watch a bit of a tag (a named machine value), or that depend on other tags. A
 * limit is "blind" while AION cannot check it.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after its start. {@code live} advances the
 * clock and delivers a kanban (a message), and {@code until} only advances it. {@code change} restarts the rule with
 * the given settings, and {@code act} sends an operator's action. {@code take} removes and returns the outputs (or one
 * field of each), and {@code takeKeys} gives each as routing key and time, such as "raised 3000".
 */
class LimitTermsTest {

    private static final String ALARM = "alarm: {limits: limits.csv, silence: 1m}";

    private static RuleBench bench(String csv) {
        return new RuleBench(ALARM).change(ALARM, csv);
    }

    /**
     * Returns "tag cause" for each blind limit. The causes are: invalid (the value is unusable), dependent (another
     * required tag is unusable), stale (the tag stopped arriving), unreadable (the row has an error) and impossible (no
     * value can violate the limit).
     */
    private static List<String> blind(RuleBench bench) {
        return bench.coverage().blind().stream()
                .map(spot -> spot.tag() + " " + spot.cause())
                .toList();
    }

    @Test
    void eachBitIsAnAlarmOfItsOwn() {
        RuleBench bench = bench(
                        "tag,text\nw.0\nw.%X15\nwords bit 17\nwords[0].1\nflags bit1\nstop\nreal.1\nwords bit 32")
                .live(0, "{w: -32768, words: [0, 2], flags: [false, true], stop: true, real: 2.5}");

        // -32768 has bit 15 set. Words have 16 bits, so bit 17 is bit 1 of the second word.
        assertThat(bench.take("alarm.text"))
                .containsExactly("w.%X15 is true", "words bit 17 is true", "flags bit1 is true", "stop is true");
        // 2.5 has no bits, and two words have no bit 32.
        assertThat(blind(bench)).containsExactly("real.1 invalid", "words bit 32 invalid");
        // A doubtful value clears nothing.
        assertThat(bench.live(1, "{w: 0, machine: {partial: true, faults: {w: uncertain}}}")
                        .take())
                .isEmpty();
    }

    @Test
    void aBrokenWordRaisesOneAlarmWithItsHighestPriority() {
        RuleBench bench = bench("tag,priority,value\nw.0,3\nw.1,1\nw.2,1\ncode,2,4\ncode,2,5\nM1.0,2\nM1.1,2");
        String broken = "{w: null, code: null, M1_0: null, M1_1: null, machine: {faults: {w: refused}}}";

        // One alarm for each unreadable field. For w, it is the first row with priority 1. M1.0 and M1.1 are separate
        // fields.
        assertThat(bench.live(0, broken).live(6_000, broken).until(20_000).take("tag"))
                .containsExactlyInAnyOrder("w.1", "code", "M1.0", "M1.1");
        assertThat(bench.coverage().checkedCount()).isZero();
        // 4 has only bit 2 set.
        assertThat(bench.live(21_000, "{w: 4, code: 0, M1_0: false, M1_1: false}")
                        .raised())
                .extracting(alarm -> alarm.by().get("tag"))
                .containsExactly("w.2");
    }

    @Test
    void aRaisedOrShelvedBitDoesNotHideThatItsWordIsBroken() {
        RuleBench bench = bench("tag,high\nw.0,1\nw.1,1\nw.2,1\nw.3,1").live(0, "{w: 3}");
        bench.act(1, Kind.SHELVE, Map.of("tag", "w.1")).live(2, "{w: 1}").take();

        // w.0 is raised and w.1 is shelved, so w.2 reports the fault. Shelving w.2 then mutes it for the whole word.
        assertThat(bench.live(3, "{w: ERR}").take("alarm.text")).containsExactly("w.2 is not a number");
        bench.act(4, Kind.SHELVE, Map.of("tag", "w.2")).take();
        assertThat(bench.live(5, "{w: ERR}").take()).isEmpty();
    }

    @Test
    void valueAtReadsABitOfAWordByItsFullPath() {
        Map<String, Object> reading = Map.of("w", 8L, "machine", Map.of("minor", Map.of("v", 1L)));

        assertThat(Stream.of("w.3", "w bit 2", "machine.minor.v.0", "v.0").map(tag -> TagValues.valueAt(reading, tag)))
                .containsExactly(true, false, true, null);
    }

    @Test
    void severalRowsOfOneTagAreAcknowledgedOneByOne() {
        RuleBench bench =
                bench("tag,limit\nheat,> 80\nheat,>= 90\ncode,= 4\ncode,= 5").live(0, "{heat: 90, code: 5}");

        bench.act(1, Kind.SEEN, Map.of("tag", "heat", "level", "high 90"));

        assertThat(bench.raised())
                .extracting(alarm -> alarm.by().values() + " " + (alarm.seen() != null))
                .containsExactlyInAnyOrder("[heat] false", "[heat, high 90] true", "[code, = 5] false");
    }

    @Test
    void booleanRaisesAtItsOnlyLimitAndIsBlindIfNoValueCanExceedTheRange() {
        RuleBench bench =
                bench("tag,low,high\nstop,,1\nready,0,\nrun,0,1").live(0, "{stop: true, ready: false, run: true}");

        assertThat(bench.take("tag")).containsExactly("stop", "ready");
        assertThat(blind(bench)).containsExactly("run impossible");
    }

    @Test
    void aRowAppliesOnlyWhileItsConditionHolds() {
        // "not state.1" holds while bit 1 of state is clear: 0 enables the row, and 2 disables it.
        RuleBench bench = bench("tag,low,delay,while\nbar,2,10s,not state.1").live(0, "{bar: 1, state: null}");
        assertThat(blind(bench)).containsExactly("bar dependent");

        bench.live(1_000, "{state: 0}").live(2_000, "{state: 2}").until(20_000);
        assertThat(blind(bench)).isEmpty();
        assertThat(bench.live(20_000, "{state: 0}")
                        .live(31_000, "{state: null}")
                        .takeKeys())
                .containsExactly("raised 30000");
        assertThat(bench.live(32_000, "{state: 2}").take("alarm.reason")).containsExactly("suppressed");
    }

    @Test
    void aConditionCountsOnlyOnceItsTagHasArrived() {
        RuleBench bench = bench("tag,high,only if\nheat,80,the line is running\nbar,9,not stop\nrpm,9,run")
                .live(0, "{heat: 200, bar: 10, rpm: 1, run: true}")
                .live(61_000, "{heat: 200, bar: 10, rpm: 1}");

        // The tags of the first two conditions have never arrived, so those rows apply. "run" has arrived, but has been
        // absent for more than a minute.
        assertThat(bench.take("tag")).containsExactly("heat", "bar");
        assertThat(blind(bench)).containsExactly("rpm dependent");
        // The blind row raises nothing, and "stop" clears the alarm of bar.
        bench.live(62_000, "{rpm: 10}").live(63_000, "{rpm: 10, stop: true}");
        assertThat(bench.take("alarm.reason")).containsExactly("suppressed");
    }

    @Test
    void booleanWithinTheRangeColumnsRaisesNoAlarm() {
        // Beside an alarm column, Min and Max (or Lower and Upper) are the tag's range.
        for (String csv : List.of(
                "Name,Min,Max,Alarm High\noff,0,1,",
                "Name,Lower,Upper,Alarm High\noff,0,1,",
                "Name,Min,Max,Low\nrun,0,1,",
                "Name,Min,Max,Warning High\noff,0,1,\nrun,0,1,")) {
            assertThat(bench(csv).live(0, "{'off': false, run: true}").take())
                    .as(csv)
                    .isEmpty();
        }
        // A number outside the range still raises an alarm.
        assertThat(bench("Name,Min,Max,Alarm High\nheat,0,300,")
                        .live(0, "{heat: -1}")
                        .take("side"))
                .containsExactly("low");
    }

    @Test
    void aNameIsABitOnlyIfNoTagHasThatName() {
        String partial = ", machine: {source: p, faults: {}, partial: true}}";
        // The tags B10.1 and M1.1 arrive as the fields B10_1 and M1_1. M1.2 has no field, so it is bit 2 of M1.
        RuleBench bench = bench("tag,high\nB10.1,80\nM1.1,0\nM1.2,0")
                .live(0, "{B10: 20, B10_1: 200, M1: 0, M1_1: true, machine: {source: p, faults: {}, partial: false}}");
        assertThat(bench.take("tag")).containsExactly("B10.1", "M1.1");

        bench.live(1, "{other: 1" + partial).live(2, "{B10: 21, M1: 4" + partial);
        assertThat(bench.take("alarm.text")).containsExactly("p, M1.2 is above 0");
        // A limit of 5 is not applied to a bit.
        assertThat(bench("tag,low\nB10.1,5").live(0, "{B10: 21}").take()).isEmpty();
    }

    @Test
    void mitsubishiCountsBitsInHexadecimal() {
        RuleBench bench = bench("tag,text\nD100.A\nD100.B\nW1F.f\nMotor.A").live(0, "{D100: 1024, W1F: -1, Motor: -1}");

        // 1024 is bit 10 (A), and -1 has all bits set. Motor is not a Mitsubishi address.
        assertThat(bench.take("bit")).containsExactly(10L, 15L);
        assertThat(TagValues.valueAt(Map.of("D100", 1024L), "D100.A")).isEqualTo(true);
    }

    @Test
    void analogValueBlindsALimitWithoutAnOperatorUntilTheRowGetsOne() {
        // Without an operator, a value is read as a fault code, and a setpoint as a flag. 79.5 is no code, and 5 is no
        // flag.
        RuleBench bench = bench("tag,setpoint,value\nheat,,80\nbar,1\ncode,,5\nstop,1")
                .live(0, "{heat: 79.5, bar: 5, code: 4.0, stop: 0}")
                .live(1, "{heat: 200, bar: 1, code: 5, stop: true}");

        assertThat(bench.take("tag")).containsExactly("code", "stop");
        assertThat(blind(bench)).containsExactly("heat (= 80) unreadable", "bar (= 1) unreadable");
        // An edit of another row leaves both blind.
        bench.change(ALARM, "tag,setpoint,value\nheat,,80\nbar,1\ncode,,5\nstop,1\ndoor,1")
                .live(2, "{heat: 80, bar: 1, code: 5, stop: true, door: false}");
        assertThat(bench.take()).isEmpty();
        assertThat(blind(bench)).containsExactly("heat (= 80) unreadable", "bar (= 1) unreadable");
        bench.change(ALARM, "tag,setpoint,value\nheat,= 80\nbar,= 1\ncode,,5\nstop,1")
                .live(3, "{heat: 80, bar: 0, code: 5, stop: true}");
        assertThat(bench.take("tag")).containsExactly("heat");
        assertThat(blind(bench)).isEmpty();
    }

    @Test
    void aNamedLevelOnABooleanIsItsState() {
        // The suffix _LL makes 1 a low limit for a number. For a boolean, it means "is true".
        RuleBench bench = bench("name,tag,setpoint\nTank_LL,empty,1\nAir_LL,bar,1");

        assertThat(bench.live(0, "{empty: false, bar: 6}").take()).isEmpty();
        assertThat(blind(bench)).isEmpty();
        assertThat(bench.live(1, "{empty: true, bar: 0.4}").take("tag")).containsExactly("empty", "bar");
    }

    @Test
    void anInvalidRowIsBlindAndDoesNotAffectOtherRows() {
        String start = "tag,text,condition\ndoor,,when open\n";
        RuleBench bench = bench(start + "heat,,> 80\nbar,,< 2").live(0, "{door: true, heat: 90, bar: 1}");
        assertThat(bench.take("tag")).containsExactly("heat", "bar");
        assertThat(blind(bench)).containsExactly("door unreadable");
        assertThat(bench.coverage().limits()).isEqualTo(3);

        bench.change(ALARM, start + "heat,,> 95").live(1_000, "{heat: 90}").until(40_000);

        // Heat is now within its limit. The alarm of the removed row clears after 30 s.
        assertThat(bench.takeKeys()).containsExactly("cleared 1000", "cleared 30000");
    }

    @Test
    void aBadSetpointBlindsOnlyItsSide() {
        // The high limit comes from the tag "most". 91 does not clear the alarm, because of the hysteresis of 2.
        RuleBench bench = bench("tag,low,high,hysteresis\nheat,5,{most},2")
                .live(0, "{heat: 90, most: 80}")
                .live(1, "{most: 91}")
                .live(2, "{heat: 50, most: ERR}");

        assertThat(bench.take("alarm.text")).containsExactly("heat is above 80");
        assertThat(blind(bench)).containsExactly("heat dependent");
        // The fixed low limit still works, and its alarm replaces the high one.
        assertThat(bench.live(3, "{heat: 1}").takeKeys()).containsExactly("cleared 3", "raised 3");
    }

    @Test
    void aClearDelayRestartsAfterARelapseOrANull() {
        RuleBench bench = bench("tag,high,Off delay (ms)\nheat,80,5000")
                .live(0, "{heat: 90}")
                .live(1_000, "{heat: 1}")
                .live(2_000, "{heat: 90}");
        bench.live(7_000, "{heat: 1}")
                .live(8_000, "{heat: null}")
                .live(20_000, "{heat: 1}")
                .live(21_000, "{other: 1}");

        // The delay starts at 1_000, 7_000 and 20_000. Only the last one runs for its full 5 s.
        assertThat(bench.until(30_000).takeKeys()).containsExactly("raised 0", "cleared 25000");
    }

    @Test
    void aTagThatStopsArrivingIsBlindWhileOthersContinue() {
        RuleBench bench = bench("tag,high,while\nheat,80,\nbar,9,\nrpm,9,run")
                .live(0, "{heat: 1, run: false}")
                .live(50_000, "{bar: 1, rpm: 1}");

        assertThat(blind(bench)).isEmpty();
        // heat and run last arrived at 0, and the rule's "silence" is one minute.
        assertThat(blind(bench.until(61_000))).containsExactlyInAnyOrder("heat stale", "rpm dependent");
        assertThat(blind(bench.live(62_000, "{heat: 1, run: true}"))).isEmpty();
    }
}
