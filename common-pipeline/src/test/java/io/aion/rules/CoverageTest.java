package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.rules.OperatorAction.Kind;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how an alarm reports limits that it cannot check ("blind" limits). testing/alarms tries these cases in
 * combination. A tag is a named value of the machine "p".
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after 2026-03-02T08:00Z. {@code live} advances
 * the clock and delivers a kanban (a message) from the sender m1, and {@code until} only advances it. {@code change}
 * restarts the rule with the given settings, and {@code act} sends an operator's action. {@code take} removes and
 * returns the outputs (or one field of each), and {@code takeKeys} gives each as routing key and time, such as
 * "raised 3000".
 */
class CoverageTest {

    /** The YAML of a Modbus connector that polls the machine and sends to the alarm. */
    private static final String READER = MachineIdTest.reader("m1", "");

    private static final String ALARM = "alarm: {limits: limits.csv}" + READER;
    private static final String HEADER = "machine,tag,high,delay\n";
    private static final String BROKEN = "{heat: null, machine: {name: p, faults: {heat: it is NaN}}}";

    /** Returns an alarm with these CSV rows below {@code HEADER}. A row without a machine applies to all machines. */
    private static RuleBench bench(String rows) {
        return new RuleBench(ALARM).change(ALARM, HEADER + rows);
    }

    private static String readingWith(String fields) {
        return "{machine: {name: p, faults: {}}, " + fields + "}";
    }

    @Test
    void brokenSensorRaisesAnAlarmAfterAShortDelayAndClearsNone() {
        RuleBench bench = bench(",heat,80,1h\n")
                .live(0, BROKEN)
                .live(1_000, readingWith("heat: 1"))
                .live(2_000, BROKEN);
        // The sensor must be broken for 5 s, counted from 2_000.
        assertThat(bench.until(6_999).take()).isEmpty();
        assertThat(bench.until(7_000).take("alarm.text")).containsExactly("p, heat has no valid value: it is NaN");

        // An alarm that is already raised stays raised, and its limit counts as unchecked.
        RuleBench hot = bench(",heat,80\n")
                .live(0, readingWith("heat: 200"))
                .live(1_000, BROKEN)
                .until(9_000);
        assertThat(hot.takeKeys()).containsExactly("raised 0");
        assertThat(hot.coverage().checkedCount()).isZero();
    }

    @Test
    void aShelvedSensorFaultDoesNotMuteTheLimit() {
        RuleBench bench =
                bench(",heat,80\n").live(0, BROKEN).act(6_000, Kind.SHELVE, Map.of("machine.name", "p", "tag", "heat"));
        // The shelved alarm is the sensor fault. It stays muted at 8_000, but the limit's alarm is raised at 20_000.
        bench.live(7_000, readingWith("heat: 1")).take();

        bench.live(8_000, BROKEN).live(20_000, readingWith("heat: 200"));

        assertThat(bench.raised()).extracting(ListedAlarm::value).containsExactly(200L);
        // The bench shelves (mutes) an alarm for 60 s.
        assertThat(bench.until(70_000).takeKeys()).containsExactly("raised 20000", "unshelved 66000");
    }

    @Test
    void aLooseContactDoesNotRestartTheDelay() {
        RuleBench bench = bench(",heat,80,9s\n");
        // The sensor fails every other second, and the high limit's 9 s delay still runs out.
        for (int second = 0; second < 20; second++) {
            bench.live(second * 1_000L, second % 2 == 0 ? readingWith("heat: 200") : BROKEN);
        }
        assertThat(bench.take("side")).containsExactly("high");
    }

    @Test
    void aMissingTagIsNamedAndAMachineWithoutReadingsIsOneEntry() {
        RuleBench bench = bench(",heat,80\n,level,90\n").live(0, readingWith("heat: 1"));

        // Two machines are expected. Each entry has the machine, tag, number of limits, cause, and whether it raises a
        // health alert.
        assertThat(bench.coverage("p", "q").blind())
                .extracting(spot -> spot.machine() + " " + spot.tag() + " " + spot.limits() + " " + spot.cause() + " "
                        + spot.trouble())
                .containsExactly("p level 1 missing true", "q  2 unheard true");
        // A machine is silent after two polling intervals plus 15 s.
        assertThat(bench.until(18_000).coverage().blind())
                .extracting(Coverage.BlindSpot::text)
                .containsExactly("p: no reading since 2026-03-02T08:00:00.000Z");

        // "silence" overrides that time: 50 minutes later, the limit still counts as checked.
        bench.change(ALARM.replace("csv}", "csv, silence: 1h}"), HEADER + ",heat,80\n")
                .live(20_000, readingWith("heat: 1"));
        assertThat(bench.until(3_000_000).coverage().checkedCount()).isOne();
    }

    @Test
    void neitherATypoNorAHalfSavedListEndsAnAlarm() {
        String whole = ",heat,300\n,bar,180\np,heat,80\n";
        String reading = readingWith("heat: 200, bar: 200");
        RuleBench bench = bench(whole).live(0, reading);
        assertThat(bench.take()).hasSize(2);

        // A removed row's alarm normally clears after 30 s. The half-saved file lasts only 20 s, and a mistyped tag or
        // machine leaves a blind limit, which keeps the alarm.
        bench.change(ALARM, HEADER + ",heat,300\n").live(20_000, reading);
        bench.change(ALARM, HEADER + whole.replace("bar", "Bar"))
                .live(21_000, reading)
                .live(600_000, reading);
        bench.change(ALARM, HEADER + whole.replace("p,", "P,"))
                .live(601_000, reading)
                .live(900_000, reading);

        assertThat(bench.take()).isEmpty();
        assertThat(bench.raised()).hasSize(2);
    }

    @Test
    void forgettingOneTagLeavesTheOthers() {
        RuleBench bench = bench(",heat,80\n,bar,8\n").live(0, readingWith("heat: 90, bar: 12"));
        bench.take();

        assertThat(bench.act(1, Kind.FORGET, Map.of("machine.name", "p", "tag", "heat"))
                        .take("tag"))
                .containsExactly("heat");
    }

    /** A partial reading reports changes that are smaller than the connector's deadband in {@code machine.minor}. */
    @Test
    void aChangeWithinTheDeadbandStartsAndEndsADelay() {
        RuleBench bench = bench(",brief,80,10s\n,lasting,80,10s\n").live(0, readingWith("brief: 80.4, lasting: 79.6"));
        bench.live(3_000, "{machine: {name: p, partial: true, minor: {brief: 79.6, lasting: 80.4}}}");

        // At 3_000, "brief" falls below the limit and "lasting" rises above it.
        assertThat(bench.until(14_000).take("tag")).containsExactly("lasting");
    }

    @Test
    void aMachineOrTagThatIsNoLongerReadStopsFeedingAWindow() {
        String window = "window: {every: 1m, empty: yes, fields: {v: [timeMean, count]}}" + READER;
        String full = "{v: 1, machine: {time: now, partial: false}}";
        // The machine falls silent, so its value does not carry over into the second minute.
        assertThat(new RuleBench(window).live(0, full).until(125_000).take("v.timeMean"))
                .hasToString("[1.0, null]");

        // After a full reading without v, a partial reading no longer implies v's last value.
        RuleBench bench = new RuleBench(window).live(0, full);
        assertThatThrownBy(() -> bench.live(1_000, full.replace("v:", "w:"))).hasMessageContaining("no field v");
        assertThat(bench.live(2_000, "{machine: {partial: true}}").until(65_000).take("v.count"))
                .containsExactly(1L);
    }
}
