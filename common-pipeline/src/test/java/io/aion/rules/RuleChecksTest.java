package io.aion.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the errors and warnings that {@code aionctl apply} reports for the settings of rules, AION's built-in computing
 * steps. The settings start in line 4 of the generated services.yml.
 */
class RuleChecksTest {

    @Test
    void allInvalidExpressionsAreReportedWithLineAndColumn() {
        assertThat(faults("""
                compute:
                        where: raw == 1
                        set:
                          a: (raw + 1
                          b: 1 + $rund(raw)
                          c: $random()
                          d:"""))
                .satisfiesExactly(
                        fault -> assertThat(fault)
                                .startsWith("5:21 'where' is not valid JSONata")
                                .contains("JSONata uses '='"),
                        fault -> assertThat(fault).startsWith("7:21 'a' is not valid JSONata at character 8"),
                        fault -> assertThat(fault).startsWith("8:18 'b' calls $rund, which is not a JSONata"),
                        fault -> assertThat(fault).startsWith("9:14 'c' calls $random"),
                        fault -> assertThat(fault).contains("'d' has no expression"));
    }

    @Test
    void errorForAnInvalidScheduleNamesTheField() {
        assertThat(faults("schedule: {cron: 0 24 * * *, timeZone: Tokyo}"))
                .satisfiesExactly(
                        fault -> assertThat(fault)
                                .startsWith("4:26 'cron' has '24' as hour, but the allowed range is 0 to 23"),
                        fault -> assertThat(fault).startsWith("4:46 'timeZone' is not a time zone"));
        assertThat(faults("schedule: {cron: 0 0 6 * * *}").toString()).contains("needs 5 fields, but has 6");
        assertThat(faults("schedule: {cron: 0 6 30 2 *}").toString()).contains("a day that does not exist");
        assertThat(faults("schedule: {cron: '*/90 * * * *'}").toString()).contains("a step of 90");
    }

    @Test
    void settingsThatContradictOneAnotherAreErrors() {
        assertThat(faults("alarm: {silence: 5s, for: 1s}").toString()).contains("'for' of alarm needs 'when'");
        // An empty window, a field that both groups and is aggregated, and 'counterBits' for another field.
        assertThat(faults("window: {every: 0s, by: v, fields: {v: [sum]}, counterBits: {w: 16}}"))
                .hasSize(3);
        // A duration without a unit, and an unknown function.
        assertThat(faults("window: {every: 10, fields: {v: [avg], w: [sum]}}")).hasSize(2);
        assertThat(faults("window: {every: 1s, fields: {}}").toString()).contains("'fields' is empty");
    }

    @Test
    void aRuleHasNoProgramAndAScheduleTakesNoKanban() {
        assertThat(faults("""
                schedule: {cron: 0 6 * * *}
                    command: [./run]
                    always: no
                  b:
                    nextService: {default: [{name: a}]}"""))
                .satisfiesExactly(
                        fault -> assertThat(fault).contains("no program that could use 'command'"),
                        fault -> assertThat(fault).contains("a rule always runs"),
                        fault -> assertThat(fault).contains("does not accept kanban"));
    }

    @Test
    void settingsThatCannotWorkAsIntendedAreReported() {
        String next = "\n    nextService: {default: [], clear: [], seen: []}";
        assertThat(faults("alarm: {when: bar > 180, until: bar < 185}" + next))
                .satisfiesExactly(
                        fault -> assertThat(fault).contains("'until' overlaps with 'when'"),
                        fault -> assertThat(fault).contains("never sends kanban with the connection key 'clear'"));
        assertThat(faults("alarm: {when: bar < 5, until: bar >= 6}")).isEmpty();
        assertThat(faults("window: {every: 8h, soFar: 1m, fields: {v: [sum]}}" + next + "\ntimeZone: Asia/Tokyo")
                        .toString())
                .contains("midnight in UTC", "also sends interim results");
        assertThat(faults("compute: {key: a}\ntimeZone: Europe/Berln").toString())
                .contains("did you mean Europe/Berlin?");
    }

    @Test
    void anUnknownKeyAfterSetIsCalledUnknown() {
        assertThat(faults("compute:\n        set:\n          a: b\n        filter: a > 1"))
                .singleElement()
                .asString()
                .contains("unknown key 'filter' in 'compute'", "where");
    }

    /** Returns "line:column message; hint" for each error and warning about the rule, which is the microservice "a". */
    private static List<String> faults(String readyMade) {
        return RuleBench.parse(readyMade).faults().stream()
                .map(fault -> fault.line() + ":" + fault.column() + " " + fault.message() + "; " + fault.hint())
                .toList();
    }
}
