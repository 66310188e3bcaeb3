package io.aion.sweeper.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.Fault;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the parsing of data-sweeper.yml, whose rules say which old files to delete. */
class RulesFileTest {

    private static final Duration MIN_AGE = Duration.ofMinutes(1);
    private static final Pattern YAML = Pattern.compile("```yaml\n(.*?)```", Pattern.DOTALL);

    private static RulesFile.ParseResult parse(String text) {
        return RulesFile.parse(text.getBytes(StandardCharsets.UTF_8), MIN_AGE);
    }

    @Test
    void wrongIndentationIsReported() {
        assertThat(parse("rules:\n  - folder: Data\n    olderThan: 7d\ndryRun: yes\n")
                        .faults())
                .singleElement()
                .asString()
                .contains(":4:1: error: wrong indentation: 'dryRun' belongs in an entry of 'rules'");
        // YAML reads this as the single extension "jpg - png", which would protect neither type.
        assertThat(parse("ignoreMicroservices:\n  - fileExtention:\n      - jpg\n        - png\n")
                        .faults())
                .singleElement()
                .asString()
                .contains(":4:9: error: wrong indentation");
    }

    @Test
    void readsEveryKey() {
        RulesFile.ParseResult parsed = parse("""
            rules:
              - service: camera
                pattern: '*.jpg'
                olderThan: 7d
                maxFiles: 1000
                maxSize: 1.5Gi
                keepLast: 10
                whenFull: yes
                every: 1h
                dryRun: yes
              - folder: Data/lidar_1/scans/
                maxSize: 500M
              - folder: Data/planner_1/maps
                unusedFor: 12h
            """);
        assertThat(parsed.faults()).isEmpty();
        // SweepRule: name, scope, pattern, limits, minimum age, whenFull, schedule (10 minutes by default), dryRun.
        // Limits: maximum age, maxFiles, maxSize, keepLast, whether the age counts from the last use.
        assertThat(parsed.rules().orElseThrow())
                .containsExactly(
                        new SweepRule(
                                "line 2: service camera *.jpg",
                                new RuleScope.Service("camera"),
                                NamePattern.of("*.jpg"),
                                new SweepRule.Limits(Duration.ofDays(7).toMillis(), 1_000, 1_610_612_736L, 10, false),
                                MIN_AGE,
                                true,
                                new SweepSchedule.FixedDelay(Duration.ofHours(1)),
                                true),
                        new SweepRule(
                                "line 11: Data/lidar_1/scans/",
                                new RuleScope.Folder("Data/lidar_1/scans"),
                                NamePattern.ALL,
                                new SweepRule.Limits(SweepRule.NO_LIMIT, SweepRule.NO_LIMIT, 500_000_000, 0, false),
                                MIN_AGE,
                                false,
                                new SweepSchedule.FixedDelay(Duration.ofMinutes(10)),
                                false),
                        new SweepRule(
                                "line 13: Data/planner_1/maps",
                                new RuleScope.Folder("Data/planner_1/maps"),
                                NamePattern.ALL,
                                new SweepRule.Limits(
                                        // unusedFor gets a grace period of 10 minutes.
                                        Duration.ofMinutes(12 * 60 + 10).toMillis(),
                                        SweepRule.NO_LIMIT,
                                        SweepRule.NO_LIMIT,
                                        0,
                                        true),
                                MIN_AGE,
                                false,
                                new SweepSchedule.FixedDelay(Duration.ofMinutes(10)),
                                false));
    }

    @Test
    void everyErrorIsReportedWithItsLineAndAHint() {
        RulesFile.ParseResult parsed = parse("""
            rules:
              - folder: /var/lib/aion/Data/a
                olderThan: 7
              - folder: Data/../config
                maxSize: 10GB
              - service: camera
                keepLst: 5
              - maxFiles: 3
              - folder: Data/a
                service: b
                maxFiles: -1
              - folder: Data/a
                unusedFor: 1 week
              - folder: Data/a
                olderThan: 7d
                unusedFor: 7d
            """);
        assertThat(parsed.rules()).isEmpty();
        assertThat(parsed.faults())
                .extracting(fault -> fault.line() + " " + fault.severity())
                .containsExactly(
                        "2 ERROR", // absolute path
                        "3 ERROR", // no unit
                        "4 ERROR", // outside Data
                        "5 ERROR", // unknown unit
                        "6 ERROR", // no limit
                        "7 ERROR", // unknown key
                        "8 ERROR", // selects no files
                        "9 ERROR", // both folder and service
                        "11 ERROR", // negative
                        "13 ERROR", // unknown unit
                        "14 ERROR"); // both olderThan and unusedFor
        assertThat(parsed.faults()).extracting(Fault::hint).doesNotContain("");
        assertThat(parsed.faults().get(5).hint()).isEqualTo("did you mean keepLast?");
    }

    /** With the default for {@code folder}, for example, the rule would apply to all files in Data. */
    @Test
    void keyWithoutAValueIsReportedInsteadOfUsingItsDefault() {
        List<String> narrowingKeys = List.of("folder", "service", "pattern", "keepLast");
        for (String key : List.of("folder", "service", "pattern", "keepLast", "olderThan", "maxFiles", "every")) {
            String others = key.equals("pattern") ? "maxSize: 1G, service: a" : "maxSize: 1G, pattern: '*.jpg'";
            RulesFile.ParseResult parsed =
                    parse("ignoreMicroservices: [{microservice: b}]\nrules: [{" + others + ", " + key + ": }]");
            assertThat(parsed.faults())
                    .as(key)
                    .singleElement()
                    .satisfies(fault -> assertThat(fault.message()).startsWith("'" + key + "' has no value"))
                    .satisfies(fault -> assertThat(fault.severity()).isEqualTo(Fault.Severity.WARNING));
            List<SweepRule> rules = parsed.rules().orElseThrow();
            assertThat(rules.getFirst().protects())
                    .as("ignoreMicroservices stays in effect")
                    .isTrue();
            // Without a key that narrows it, the rule would delete too much, so it becomes a dry run.
            assertThat(rules.getLast().dryRun()).as(key).isEqualTo(narrowingKeys.contains(key));
        }
        assertThat(parse("rules: [{pattern: a, olderThan: 1d, keepLast: 0}]").faults())
                .as("an explicit default value gets no warning")
                .isEmpty();
    }

    @Test
    void anEmptyFileHasNoRules() {
        assertThat(parse("").rules().orElseThrow()).isEmpty();
        assertThat(parse("rules:\n").rules().orElseThrow()).isEmpty();
        // In contrast, an invalid file gives no result at all.
        assertThat(parse("rules: [").rules()).isEmpty();
    }

    @Test
    void examplesInTheManualAreValid() throws IOException {
        List<String> examples = YAML.matcher(Files.readString(Path.of("..", "docs", "operating", "data-sweeper.md")))
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(examples).isNotEmpty();
        examples.forEach(
                example -> assertThat(parse(example).faults()).as(example).isEmpty());
    }
}
