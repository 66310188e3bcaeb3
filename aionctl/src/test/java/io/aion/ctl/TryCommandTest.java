package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl try}, a dry run that feeds recorded messages (kanban) through a changed {@code services.yml} and
 * compares the outputs with the recorded ones. It exits with 1 if they differ; "finished" in its report means "sent as
 * output". {@code TrialTest} in system-tests reads the log of a real device.
 */
class TryCommandTest extends CommandTest {

    private static final Instant BEGIN = Instant.parse("2026-11-22T10:00:00Z");
    /**
     * A pipeline from a press through a conversion to an alarm. The parameters are the conversion's name, its formula,
     * its receiver, and an extra setting.
     */
    private static final String FILE = """
            microservices:
              press: {nextService: {default: [{name: %1$s}]}}
              %1$s:
                readyMade: {compute: {set: {bar: %2$s}}}
                nextService: {default: [{name: %3$s}]}
                %4$s
              too-high:
                readyMade: {alarm: {when: bar > 180}}
                nextService: {default: [{name: foreman}]}
              foreman: {always: yes}
            """;

    /** Records one minute of the press, with a peak of 170 bar in the middle. */
    @BeforeEach
    void record() throws IOException {
        List<String> lines = new ArrayList<>();
        for (int second = 0; second < 60; second++) {
            int raw = second == 30 ? 17_000 : 10_000;
            lines.add(entry(second, "press", "{\"raw\": " + raw + "}"));
            lines.add(entry(second, "to-bar", "{\"raw\": " + raw + ", \"bar\": " + raw / 100 + "}"));
        }
        Files.write(home.resolve("day.jsonl"), lines);
    }

    @Test
    void theSameFileGivesNoDifference() throws IOException {
        CommandResult result = runTry("to-bar", "raw / 100", "");

        assertThat(result.out())
                .contains("60 kanban covering 59s", "to-bar     finished 60, and would produce the same outputs");
        assertThat(result.code()).isZero();
    }

    @Test
    void differencesAreGroupedByFieldAndKeyAndCanBeSavedAsATest() throws IOException {
        Path tests = home.resolve("services.test.yml");

        // Only the peak changes: 17,000 / 80 = 212.5 bar, which raises the alarm.
        CommandResult result = runTry("to-bar", "'raw > 15000 ? raw / 80 : raw / 100'", "", "--save", tests.toString());

        assertThat(result.code()).as(result.err()).isEqualTo(1);
        assertThat(result.out())
                .contains(
                        "1 with another bar, first at 2026-11-22T10:00:30Z: 170 -> 212.5",
                        "finished 0, would finish 2: 1 more cleared, 1 more raised",
                        "foreman    would get 2 kanban instead of 0 (did not run)");
        // The saved test passes with the changed formula, and fails with the original one.
        assertThat(run("test", file()).out()).contains("1 passed, 0 failed");
        Files.writeString(Path.of(file()), FILE.formatted("to-bar", "raw / 100", "too-high", ""));
        assertThat(run("test", file()).out()).contains("foreman received 0 kanban, expected 2");
    }

    @Test
    void ignoreAndToleranceOptionsSuppressDifferences() throws IOException {
        assertThat(runTry("to-bar", "raw / 100 + 0.01", "").code()).isEqualTo(1);
        assertThat(runTry("to-bar", "raw / 100 + 0.01", "", "--tolerance", "0.02")
                        .code())
                .isZero();
        assertThat(runTry("to-bar", "raw / 100 + 1", "", "--ignore", "bar").code())
                .isZero();
    }

    @Test
    void fileWithNothingToRunDoesNotSuggestTheAllOptionAgain() throws IOException {
        Files.writeString(Path.of(file()), "microservices: {results: {readyMade: {webhook: {listen: 8093}}}}");
        String day = home.resolve("day.jsonl").toString();

        CommandResult result = run("try", "-f", file(), "--recording", day, "--all");

        assertThat(result.out() + result.err()).contains("no rule or program").doesNotContain("--all");
    }

    @Test
    void rejectedKanbanAreReportedWithTheReason() throws IOException {
        // The misspelt field "rwa" makes the conversion fail on every kanban.
        assertThat(runTry("to-bar", "rwa / 100", "").out()).containsPattern("would reject 60: .*rwa");
    }

    @Test
    void renamedMicroserviceIsComparedWithTheOutputsUnderItsOldName() throws IOException {
        assertThat(runTry("scale", "raw / 100", "renamedFrom: to-bar").out())
                .containsPattern("scale +finished 60, and would produce the same outputs");
    }

    @Test
    void payloadReferencesAreNotADifference() throws IOException {
        // "aion-payloads" refers to data that is stored outside the kanban. Only the recorded inputs get it here.
        Path day = home.resolve("day.jsonl");
        Files.write(
                day,
                Files.readAllLines(day).stream()
                        .map(line -> line.contains("\"press\"")
                                ? line.replace("{\"raw\"", "{\"aion-payloads\": {\"frame\": {\"bytes\": 5}}, \"raw\"")
                                : line)
                        .toList());

        assertThat(day).content().contains("aion-payloads");
        assertThat(runTry("to-bar", "raw / 100", "").out()).contains("finished 60, and would produce the same outputs");
    }

    @Test
    void emptyTimeRangeAndInvalidRecordingAreRejected() throws IOException {
        // The test clock is at 12:00, two hours after the recording.
        assertThat(runTry("to-bar", "raw", "", "--since", "10m").err())
                .contains("there is no kanban in this time range");
        Files.writeString(home.resolve("day.jsonl"), "at,service\n");
        assertThat(runTry("to-bar", "raw", "").err()).contains("day.jsonl:1: error: not a recorded kanban");
    }

    @Test
    void kanbanThatBothVersionsRejectAreNotADifference() throws IOException {
        // Both the baseline, revision 7, and the changed file misspell the field "raw".
        aion.text("GET /api/file/revisions/7", FILE.formatted("to-bar", "rwa / 100", "too-high", ""));
        Files.write(home.resolve("day.jsonl"), List.of(entry(0, "press", "{\"raw\": 1}")));

        CommandResult result = runTry("to-bar", "rwa / 50", "", "--against", "7");

        assertThat(result.out()).contains("would reject 1: ", "rejects 1 without the change");
        assertThat(result.code()).isZero();
    }

    @Test
    void lastJsonEventHasATimelineThatLocatesTheDifference() throws IOException {
        String out = runTry("to-bar", "'raw > 15000 ? raw / 80 : raw / 100'", "", "--events")
                .out();

        Json toBar = JsonReader.read(out.lines().toList().getLast())
                .at("result", "ran")
                .items()
                .getFirst();
        // One bucket per second. Only the peak has an output that the recording lacks.
        assertThat(toBar.at("timeline").items())
                .hasSize(60)
                .filteredOn(mark -> mark.at("added").number(0) > 0)
                .extracting(mark -> mark.at("first").text())
                .containsExactly("2026-11-22T10:00:30Z");
    }

    /**
     * Runs {@code aionctl try} on the recording, with the given name, formula and extra YAML setting for the
     * conversion.
     */
    private CommandResult runTry(String name, String formula, String extraSetting, String... options)
            throws IOException {
        Files.writeString(Path.of(file()), FILE.formatted(name, formula, "too-high", extraSetting));
        List<String> arguments = new ArrayList<>(List.of(
                "try", "-f", file(), "--recording", home.resolve("day.jsonl").toString()));
        arguments.addAll(List.of(options));
        return run(arguments.toArray(String[]::new));
    }

    /** Returns the recorded output of a microservice, {@code second} seconds after {@code BEGIN}. */
    private static String entry(int second, String service, String metadata) {
        return """
                {"id": "%2$s-%1$d", "flow": "flow-%1$d", "service": "%2$s", "number": 1, "key": "default", "at": "%3$s", "metadata": %4$s}""".formatted(second, service, BEGIN.plusSeconds(second), metadata);
    }
}
