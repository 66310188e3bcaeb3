package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalTime;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the keys of data-sweeper.yml (the rules for deleting old files) that come from aion-core, AION's predecessor.
 * They include the spelling {@code fileExtention}. A target's {@code interval} is the maximum age of its files in
 * milliseconds.
 */
class OriginalKeysTest {

    private static RulesFile.ParseResult parse(String text) {
        return RulesFile.parse(text.getBytes(StandardCharsets.UTF_8), Duration.ofMinutes(1));
    }

    private static RuleSet ruleSet(String text) {
        return new RuleSet(parse(text).rules().orElseThrow(), Duration.ofDays(7), Duration.ofMinutes(1));
    }

    /**
     * Describes the first rule that matches the file, or returns an empty string. The description is the rule's name,
     * followed by "keeps" if it protects the file, or else by the maximum age in milliseconds.
     */
    private static String matchingRule(RuleSet set, String folder, String name) {
        return set.rulesFor(folder).fileRules().stream()
                .map(set.rules()::get)
                .filter(rule -> rule.pattern().matches(name))
                .findFirst()
                .map(rule -> rule.name()
                        + (rule.protects() ? " keeps" : " " + rule.limits().maxAgeMillis()))
                .orElse("");
    }

    @Test
    void parserAcceptsTheOriginalFileFormat() {
        String file = """
            sweepTargets:
              - name: 'picture'
                fileExtention: [ 'jpg', 'png' ]
                interval: 500
              - name: 'table'
                fileExtension: [csv]
                interval: 86400000
            ignoreMicroservices:
              - microservice: front-camera
                fileExtention: ['jpg']
                fileName: ['last.csv']
              - microservice: lidar
            sweepSettings:
              - sweepStartType: alarm
                sweepCheckInterval: 600000
                sweepCheckAlarm: 2:30:00
            database: {host: a, name: b, user: c, password: '${secret:d}'}
            """;
        assertThat(parse(file).faults()).isEmpty();
        RuleSet set = ruleSet(file);
        assertThat(matchingRule(set, "Data/camera_1/x", "a.jpg")).isEqualTo("line 2: picture 500");
        assertThat(matchingRule(set, "Data/camera_1", "a.csv")).isEqualTo("line 5: table 86400000");
        assertThat(matchingRule(set, "Data/camera_1", "a.txt")).isEmpty();
        // ignoreMicroservices protects each path that contains the name and ends with a listed suffix, if it has any.
        assertThat(matchingRule(set, "Data/front-camera_1/x", "a.jpg"))
                .isEqualTo("line 9: ignoreMicroservices front-camera keeps");
        assertThat(matchingRule(set, "Data/front-camera_1", "a.png")).isEqualTo("line 2: picture 500");
        assertThat(matchingRule(set, "Data/front-camera_1", "the-last.csv")).endsWith("keeps");
        assertThat(matchingRule(set, "Data/x_1", "front-camera-7.jpg")).endsWith("keeps");
        assertThat(matchingRule(set, "Data/lidar_2", "a.csv")).endsWith("keeps");
        // The start type "alarm" means daily, at sweepCheckAlarm.
        assertThat(set.rules().get(set.userRuleCount() - 1).schedule())
                .isEqualTo(new SweepSchedule.Daily(LocalTime.of(2, 30)));
    }

    /** The default start type is "alarm", which means daily, by default at midnight. */
    @Test
    void sweepSettingsDetermineTheSchedule() {
        String targets = "sweepTargets: [{name: a, fileExtention: [a], interval: 1}]\n";
        SweepSchedule midnight = new SweepSchedule.Daily(LocalTime.MIDNIGHT);
        SweepSchedule tenMinutes = new SweepSchedule.FixedDelay(Duration.ofMinutes(10));
        for (var each : List.of(
                List.of("", midnight),
                List.of("sweepSettings: [{sweepStartType: alarm}]", midnight),
                List.of("sweepSettings: [{sweepStartType: interval}]", tenMinutes),
                List.of("sweepSettings: {sweepCheckInterval: 600000}", tenMinutes),
                List.of("sweepSettings:\n  sweepCheckAlarm: '00:00:00'\n  sweepCheckInterval: 3000", midnight))) {
            assertThat(parse(targets + each.getFirst())
                            .rules()
                            .orElseThrow()
                            .getFirst()
                            .schedule())
                    .as(each.getFirst().toString())
                    .isEqualTo(each.getLast());
        }
    }

    @Test
    void errorsAreReportedWithTheirLines() {
        RulesFile.ParseResult parsed = parse("""
            sweepTargets:
              - name: a
                interval: soon
              - {name: b, fileExtention: ['*.jpg'], interval: 1}
              - {name: c, fileExtention: [jpg]}
              - {name: d, interval: 1}
              - {name: e, fileExtention: [], interval: 1}
            sweepSettings:
              sweepStartType: alarmed
              sweepCheckAlarm: '25:00:00'
            database: {host: a, name: b, user: c, password: secret1}
            """);
        assertThat(parsed.rules()).isEmpty();
        // Not a number, a wildcard, no interval, no extension (twice), a typo, an invalid time, a literal password.
        assertThat(parsed.faults()).extracting(fault -> fault.line()).containsExactly(3, 4, 5, 6, 7, 9, 10, 11);
        assertThat(parsed.faults().toString())
                .contains("the units", "${secret:")
                .doesNotContain("secret1");
    }

    @Test
    void fileWithoutTargetsHasNoRules() {
        assertThat(parse("sweepTargets: []\nignoreMicroservices: []\n").rules().orElseThrow())
                .isEmpty();
    }

    /**
     * aion-core reads a list of protected files from MySQL, so its users may rely on that. The key "rules" gets no
     * warning.
     */
    @Test
    void targetsWithoutADatabaseGetAWarning() {
        RulesFile.ParseResult parsed = parse("sweepTargets: [{name: a, fileExtention: [jpg], interval: 1}]");
        assertThat(parsed.rules()).isPresent();
        assertThat(parsed.faults()).singleElement().asString().contains("warning", "no 'database'", "MYSQL_*");
        assertThat(parse("rules: [{service: camera, olderThan: 1d}]").faults()).isEmpty();
    }

    @Test
    void ignoredTextMatchesAnywhereInThePath() {
        for (String text : List.of("Data/camera", "camera_1/", "camera_1/video/", "video/la")) {
            RuleSet set = ruleSet("sweepTargets: [{name: a, fileExtention: [jpg], interval: 1}]\n"
                    + "ignoreMicroservices: [{microservice: " + text + ", fileExtention: [jpg]}]");
            assertThat(matchingRule(set, "Data/camera_1/video", "last.jpg"))
                    .as(text)
                    .endsWith("keeps");
            assertThat(matchingRule(set, "Data/lidar_1/video", "first.jpg"))
                    .as(text)
                    .isEqualTo("line 1: a 1");
        }
    }
}
