package io.aion.rules;

import static io.aion.rules.RuleBench.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.rules.OperatorAction.Kind;
import io.aion.testing.Seeds;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Tests an alarm that takes its limits from a CSV file, with a row for each tag (a named machine value). "Seen" means
 * acknowledged, and the bench shelves (mutes) an alarm for 60 s.
 *
 * <p>{@code RuleBench} runs a rule on a simulated clock, in milliseconds after {@code ZERO} (2026-03-02T08:00Z).
 * {@code live} advances the clock and delivers a kanban (a message), {@code old} delivers one without advancing it, and
 * {@code until} only advances it. {@code change} restarts the rule with the given settings, {@code act} sends an
 * operator's action, and {@code clock} sets the error of the device's clock. {@code take} removes and returns the
 * outputs (or one field of each), and {@code takeKeys} gives each as routing key and time, such as "raised 3000".
 */
class LimitRuleTest {

    private static final String ALARM = "alarm: {limits: limits.csv}";
    private static final String HEADER = "machine,tag,low,high,hysteresis,delay,priority,text\n";

    /**
     * Returns an alarm with these CSV rows below {@code HEADER}. A row without a machine applies to all machines, so
     * ",heat,,80" is a high limit of 80 for every machine's heat.
     */
    private static RuleBench bench(String rows) {
        return new RuleBench(ALARM).change(ALARM, HEADER + rows);
    }

    private static String reading(String machine, String fields) {
        return "{machine: {name: " + machine + ", faults: {}}, " + fields + "}";
    }

    @Test
    void eachMachineAndTagHasAnAlarmWithOnlyThatTag() {
        RuleBench bench = bench(",heat,,80\np2,heat,,95\n,bar,2,,,,HIGH,{machine.name} has {value} bar")
                .live(0, reading("p1", "heat: 90, bar: 5, other: 1"))
                .live(0, reading("p2", "heat: 90, bar: 1.5"));

        assertThat(bench.take())
                .<Object>extracting(RuleOutput::metadata)
                .containsExactly(
                        json(
                                "{machine: {name: p1}, tag: heat, value: 90, side: high, low: null, high: 80.0, alarm: {state: raised,"
                                        + " text: 'p1, heat is above 80', priority: normal, since: '2026-03-02T08:00:00.000Z'}}"),
                        json(
                                "{machine: {name: p2}, tag: bar, value: 1.5, side: low, low: 2.0, high: null, alarm: {state: raised,"
                                        + " text: p2 has 1.5 bar, priority: high, since: '2026-03-02T08:00:00.000Z'}}"));
        assertThat(bench.listed())
                .extracting(alarm -> alarm.priority() + alarm.by())
                .containsExactly("normal{machine.name=p1, tag=heat}", "high{machine.name=p2, tag=bar}");
    }

    @Test
    void alarmReportsWhereAndWhenALateValueWasMeasured() {
        RuleBench bench = bench(",heat,,80")
                .live(60_000, "{heat: 90, machine: {source: plc, history: true, time: '2026-03-02T08:00:00Z'}}");

        assertThat(bench.take("alarm.source")).containsExactly("plc");
        assertThat(bench.raised()).extracting(ListedAlarm::measured).containsExactly(RuleBench.ZERO);
    }

    @Test
    void onlyAChangeIsStored() {
        RuleBench bench = bench(",heat,,0.3,0.1,2s").live(0, "{heat: 0.3}");
        assertThat(bench.writes()).isZero();
        bench.live(1_000, "{heat: 1}").live(2_000, "{heat: 1}").until(3_000);
        bench.live(4_000, "{heat: 2}").live(5_000, "{heat: 0.21}");
        // One write starts the delay, and one raises the alarm. The alarm clears only at 0.3 - 0.1.
        assertThat(bench.writes()).isEqualTo(2);

        bench.act(5_500, Kind.SEEN, Map.of("tag", "heat")).live(6_000, "{heat: 0.2}");
        assertThat(bench.takeKeys()).containsExactly("raised 3000", "seen 5500", "cleared 6000");
        assertThat(bench.state.entries())
                .as("state entries: only the machine's latest timestamp remains")
                .hasSize(1);
    }

    @Test
    void missingOrNullTagKeepsItsPreviousState() {
        RuleBench bench = bench(",heat,,80,,3\n,bar,,9").old(0, "{heat: 90}").old(1_000, "{bar: 1}");
        bench.old(2_000, "{heat: null}").old(4_000, "{bar: 10}").old(5_000, "{heat: null, bar: null}");

        // heat's 3 s delay keeps running, and bar is raised at once.
        assertThat(bench.takeKeys()).containsExactly("raised 3000", "raised 4000");
        assertThat(bench.raised()).hasSize(2);
    }

    @Test
    void jumpToTheOtherLimitIsANewAlarmAndATextValueAffectsOnlyItsTag() {
        RuleBench bench = bench(",a,0,10,2\n,door,,0").live(0, "{a: 11, door: false}");
        bench.live(1, "{a: -1}")
                .live(2, "{a: ERR, door: true}")
                .live(3, "{a: 2}")
                .live(4, "{a: ERR}");

        assertThat(bench.take())
                .extracting(output -> output.key() + " " + Metadata.get(output.metadata(), "alarm.text"))
                .containsExactly(
                        "raised a is above 10",
                        "cleared a is above 10",
                        "raised a is below 0",
                        "raised door is above 0",
                        "cleared a is below 0",
                        "raised a is not a number");
    }

    @Test
    void aChangedFileEndsTheAlarmsOfRemovedRowsAndDelaysFollowTheirRows() {
        RuleBench bench = bench("p,gone,,1,,,high\np,stays,,1\np,wider,,1,,9s\np,sooner,,1,,1h")
                .live(0, reading("p", "gone: 2, stays: 2, wider: 2, sooner: 2"));
        bench.take();

        // A file with an unclosed quote changes no alarm.
        assertThat(bench.change(ALARM, HEADER + "p,stays,,\"1").take()).isEmpty();
        // "gone" loses its row, "wider" no longer violates its limit, and the delay of "sooner" shrinks to 5 s.
        bench.change(ALARM, HEADER + "p,stays,,1\np,wider,,5,,9s\np,sooner,,1.5,,5s")
                .live(1, reading("p", "stays: 2, wider: 2, sooner: 2"))
                .until(60_000);

        assertThat(bench.take())
                .extracting(output -> output.metadata().get("alarm"))
                .containsExactlyInAnyOrder(
                        json(
                                "{state: cleared, text: 'No longer checked: p, gone is above 1', priority: high, reason: removed, since: '2026-03-02T08:00:00.000Z'}"),
                        json(
                                "{state: raised, text: 'p, sooner is above 1.5', priority: normal, since: '2026-03-02T08:00:00.000Z'}"));
        // Replacing the limits with a condition clears "stays" and "sooner".
        assertThat(bench.change("alarm: {when: a > 1}").takeKeys()).containsExactly("cleared 60000", "cleared 60000");
        assertThat(bench.state.entries()).isEmpty();
    }

    @Test
    void lateReadingIsRejectedAndNeitherRaisesNorClearsEvenAfterARestart() {
        RuleBench bench = bench(",heat,,80\n,bar,,9").live(0, reading("p", "heat: 90, bar: 1"));
        bench.live(8_000, reading("p", "heat: 91, bar: 1")).change(ALARM, HEADER + ",heat,,80\n,bar,,9");
        bench.take();

        assertThatThrownBy(() -> bench.old(4_000, reading("p", "heat: 20, bar: 10")))
                .hasMessageStartingWith("the kanban is late");
        // The same time is not late for another machine.
        bench.old(4_000, reading("q", "bar: 10"));

        assertThat(bench.take("alarm.text")).containsExactly("q, bar is above 9");
        assertThat(bench.raised()).hasSize(2);
    }

    @Test
    void laggingSenderControlsItsOwnTagsButClearsNoNewerAlarm() {
        RuleBench bench = bench(",heat,,80\n,mean,,9").live(60_000, "{heat: 90}");

        bench.send(RuleBench.kanban("{mean: 10, heat: 20}"), "window", 10_000);
        bench.send(RuleBench.kanban("{mean: 1}"), "window", 20_000);

        // The sender "window" raises and clears mean, but its older heat does not clear that alarm.
        assertThat(bench.takeKeys()).containsExactly("raised 60000", "raised 10000", "cleared 20000");
    }

    @Test
    void olderValueFromAnotherOrUnknownSenderClearsNothing() {
        RuleBench bench = bench(",heat,,80").live(0, "{heat: 90}").live(600_000, "{heat: 91}");

        bench.send(RuleBench.kanban("{heat: 20}"), "window", 300_000);
        bench.send(RuleBench.kanban("{heat: 20}"), "", 300_000);

        assertThat(bench.takeKeys()).containsExactly("raised 0");
    }

    @Test
    void allTagsFollowAClockThatIsSetBack() {
        RuleBench bench = bench(",heat,,80\n,bar,,9").live(0, "{heat: 90, bar: 10}");
        bench.take();

        bench.clock(-3_600_000).live(1_000, "{heat: 20}").live(2_000, "{bar: 1}");

        assertThat(bench.takeKeys()).containsExactly("cleared -3599000", "cleared -3598000");
    }

    @Test
    void beyondTheMaximumOfAlarmsEachMachineGetsOneSummaryAlarm() {
        RuleBench bench = bench(tags(",t%d,,1", "\n"));
        String high = tags("t%d: 2", ", ");
        for (int machine = 0; machine < 500; machine++) {
            bench.live(0, reading("p" + machine, high));
        }
        // Each machine violates 100 limits. The machines beyond the maximum get one summary alarm each.
        int further = 500 - LimitRule.MAX_ACTIVE_ALARMS / 100;
        assertThat(bench.take("tag"))
                .hasSize(LimitRule.MAX_ACTIVE_ALARMS + further)
                .filteredOn("(further tags)"::equals)
                .hasSize(further);

        // Ten machines recover, which frees 1,000 entries.
        for (int machine = 0; machine < 10; machine++) {
            bench.live(1_000, reading("p" + machine, tags("t%d: 0", ", ")));
        }
        assertThat(bench.takeKeys()).hasSize(1_000).containsOnly("cleared 1000");

        // After a restart, p499 gets alarms of its own: one for t0, and then 99 more, which clear its summary alarm.
        bench.change(ALARM, HEADER + tags(",t%d,,1", "\n"));
        bench.live(2_000, "{machine: {name: p499, partial: true}, t0: 2}");
        assertThat(bench.takeKeys()).containsExactly("raised 2000");
        bench.live(3_000, reading("p499", high));
        assertThat(bench.takeKeys()).hasSize(100).containsOnlyOnce("cleared 3000");
    }

    /** Formats the numbers 0 to 99, and joins the results. */
    private static String tags(String format, String separator) {
        return IntStream.range(0, 100).mapToObj(format::formatted).collect(Collectors.joining(separator));
    }

    @Test
    void invalidRowNeitherClearsNorRaisesAnAlarm() {
        RuleBench bench = bench(",heat,,80\np,heat,,60").live(0, reading("p", "heat: 70"));
        bench.take();

        // Both rows for p are invalid: 6O has the letter O, and 1.500 is ambiguous.
        bench.change(ALARM, HEADER + ",heat,,80\np,heat,,6O\np,speed,,1.500")
                .live(1_000, reading("p", "heat: 70, speed: 900"));

        assertThat(bench.take()).isEmpty();
        assertThat(bench.raised()).hasSize(1);
    }

    @Test
    void computeExpressionWithThousandsOfAppendsStaysWithinItsWorkLimit() {
        RuleBench bench = new RuleBench(
                "compute: {set: {n: '$count($reduce([1..4000], function($a, $v){$append($a, $v)}, []))'}}");

        assertThat(bench.live(0, "{}").take("n")).hasToString("[4000]");
    }

    @Test
    void operatorCanShelveOneTagAndForgetAMachine() {
        RuleBench bench =
                bench(",a,,1\n,b,,1").live(0, reading("p", "a: 2, b: 2")).live(0, reading("q", "a: 2"));
        bench.take();

        bench.act(1, Kind.SHELVE, Map.of("machine.name", "p", "tag", "a")).live(2, reading("p", "a: 0"));
        bench.live(3, reading("p", "a: 2")).act(4, Kind.FORGET, Map.of("machine.name", "q"));

        // p's b is raised, and p's a is shelved. Its new violation at 3 is muted until 60_001. "cleared 4" is q.
        assertThat(bench.listed()).extracting(ListedAlarm::state).containsExactly("raised", "shelved");
        assertThat(bench.until(70_000).takeKeys())
                .containsExactly("seen 1", "shelved 1", "cleared 2", "cleared 4", "unshelved 60001", "raised 60001");
    }

    @Test
    void limitsWorkForOtherKanbanWithByAndFieldPaths() {
        String fridges = "alarm: {limits: limits.csv, by: fridge, time: at, text: '{fridge}: {tag}'}";
        RuleBench bench = new RuleBench(fridges)
                .change(fridges, HEADER + "7,air.temp,,5\n7,probes[1],,5\n7,Motor.Load,,5")
                .live(0, "{fridge: 7, at: '2026-03-02T07:00:00Z', air: {temp: 6}, probes: [0, 6], Motor_Load: 6}");

        assertThat(bench.take("alarm.text")).containsExactly("7: air.temp", "7: probes[1]", "7: Motor.Load");
        assertThat(bench.raised()).allMatch(alarm -> alarm.since().equals("2026-03-02T07:00:00.000Z"));
        // A row for one machine needs the machine's name in the kanban.
        assertThatThrownBy(() -> bench("p,a,,1").live(0, "{a: 2}")).hasMessage("the kanban has no field machine.name");
        // Invalid settings: both kinds of alarm, and a file outside the configuration folder.
        assertThat(RuleBench.parse("alarm: {limits: a.csv, when: a > 1}")
                        .faults()
                        .toString())
                .contains("'when' can't be combined with 'limits'");
        assertThat(RuleBench.parse("alarm: {limits: ../a.csv}").file()).isEmpty();
    }

    @Test
    void partialReadingsLiveOrAsABacklogMatchAConditionOnFullReadings() {
        Seeds.forEach(5, LimitRuleTest::compareWithACondition);
    }

    private static void compareWithACondition(Random random) {
        // The same alarm as a condition and as a row: limit 6, hysteresis 2, delay 2.5 s.
        RuleBench condition = new RuleBench("alarm: {when: a > 6, until: a <= 4, for: 2500ms}");
        RuleBench live = bench(",a,,6,2,2.5s");
        RuleBench backlog = bench(",a,,6,2,2.5s");
        int value = 0;
        for (long time = 0; time < 2_000_000; time += 1_000) {
            int before = value;
            value = random.nextInt(3) == 0 ? random.nextInt(11) : value;
            // A partial reading has the tag only if it has changed, and every 10 s.
            String partial = value != before || time % 10_000 == 0 ? "{a: " + value + "}" : "{b: 1}";
            condition.live(time, "{a: " + value + "}");
            live.live(time, partial);
            backlog.old(time, partial);
        }

        List<String> expected = condition.takeKeys();
        assertThat(expected).hasSizeGreaterThan(50);
        assertThat(live.takeKeys()).isEqualTo(expected);
        assertThat(backlog.takeKeys()).isEqualTo(expected);
    }
}
