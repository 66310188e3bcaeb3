package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that {@code aionctl try}, {@code test} and {@code replay} do not run microservices with side effects, and do
 * not report an untried change as equivalent. {@code try} is a dry run of a changed {@code services.yml} on recorded
 * messages (kanban). It exits with 0 if the outputs are the same, 1 if they differ, and 8 if it could not try the
 * change.
 */
class UntriedTest extends CommandTest {

    private static final String FILE = """
            microservices:
              press:
                readyMade: {modbus: {host: 127.0.0.1, read: {bar: 40001 INT * 0.1}}}
                nextService: {default: [{name: too-high}, {name: history}, {name: limits}, {name: notice}, {name: checker}]}
              too-high:
                readyMade: {alarm: {when: bar > 180}}
                nextService: {default: [{name: foreman}]}
              unused: {readyMade: {compute: {where: bar > 1}}}
              history:
                readyMade: {sql: {url: "sqlite:a.db", table: readings, columns: {bar: "{bar}", note: "{note?}", at: "{$time}"}}}
              limits:
                readyMade: {sql: {url: "sqlite:a.db", query: "select '{1,2}'"}}
                nextService: {default: [{name: report}]}
              notice:
                command: [./notice/run]
                readyMade: {mail: {host: 127.0.0.1, from: a@example.com, to: [b@example.com], subject: Hello}}
              checker: {always: yes, command: [sleep, "600"]}
              foreman: {always: yes}
              report: {always: yes}
            """;
    /** A recording: three readings of the press, and the alarm that the second one raised. */
    private static final String DAY = """
            at,service,key,bar,alarm.state
            2026-03-01T09:00:00Z,press,,100
            2026-03-01T09:00:10Z,press,,200
            2026-03-01T09:00:10Z,too-high,raised,200,raised
            2026-03-01T09:00:30Z,press,,200
            """;

    @BeforeEach
    void record() throws IOException {
        Files.writeString(home.resolve("day.csv"), DAY);
        aion.text("GET /api/file/revisions/7", FILE);
    }

    @Test
    void tryReportsAChangeAsSameDifferentOrNotTried() throws IOException {
        assertTryResult("bar > 180", "bar > 190", 0, "too-high +finished 1, and would produce the same outputs");
        assertTryResult(
                "bar > 180", "bar > 180, for: 1d", 8, "too-high +not tried: its outputs depend on kanban outside");
        assertTryResult("bar > 1}", "bar > 2}", 8, "unused +not tried: no kanban");
        assertTryResult("INT * 0.1", "INT * 10", 8, "press +not tried: this built-in connector has changed");
        assertTryResult("Hello", "Goodbye", 8, "notice +not tried: .* never run in a dry run");
        assertTryResult(
                "{bar}", "{baar}", 1, "would reject 3: the metadata has no field 'baar' .the setting 'columns.bar'");
        assertTryResult("600", "601", 8, "checker +not tried: .* did not allow it to run");
    }

    /**
     * Replaces a text in {@code FILE} and compares the result with the unchanged revision 7. Answers "n" if aionctl
     * asks to start the user's programs, which only the change to "checker" causes.
     */
    private void assertTryResult(String oldText, String newText, int code, String expectedPattern) throws IOException {
        Files.writeString(Path.of(file()), FILE.replace(oldText, newText));
        String day = home.resolve("day.csv").toString();

        CommandResult result = CommandResult.of(
                aion, variables, "n\n", true, "try", "-f", file(), "--recording", day, "--against=7", "--ignore=alarm");

        assertThat(result.out()).as(result.err()).containsPattern(expectedPattern);
        assertThat(result.code()).isEqualTo(code);
        assertThat(result.err().contains("Start your programs?")).isEqualTo(oldText.equals("600"));
    }

    @Test
    void testFailsIfItsExpectationsCannotBeChecked() throws IOException {
        Files.writeString(Path.of(file()), FILE);
        Files.writeString(home.resolve("day.csv"), DAY.replace(",press,,200", ",Press,,200"));
        // a: the recording misspells its sender. b: the expectation depends on an SQL query, which does not run. c: the
        // SQL connector would reject the kanban. d: a program does not run. e: passes with a warning, because it checks
        // only what arrives.
        Files.writeString(home.resolve("services.test.yml"), """
                a: {given: [{recording: day.csv}], expect: {foreman: []}}
                b: {given: [{from: press, metadata: {bar: 1}}], expect: {report: []}}
                c: {given: [{to: history, metadata: {baar: 1}}], dead: {history: []}}
                d: {given: [{to: notice}], dead: {notice: []}}
                e: {given: [{to: history}], expect: {history: [{}]}}
                """);

        assertThat(run("test", file()).out())
                .containsSubsequence(
                        "✗ a",
                        "'Press'",
                        "did you mean press?",
                        "✗ b",
                        "limits received kanban but does not run",
                        "✗ c",
                        "no field 'bar'",
                        "✗ d",
                        "notice does not run",
                        "✓ e",
                        "warning: history would move a kanban to the dead-letter queue");
    }

    @Test
    void replayExplainsItsEffectOnRowsBeforePrompting() {
        // The first replay sees a table without a key, so it adds rows. The second sees a key, so it overwrites them.
        aion.text("GET /api/file", FILE).text("GET /api/file", FILE.replace("table:", "key: [note], table:"));
        aion.on("GET /api/kanban/lag", 200, "{\"behind\": false, \"storedUntil\": \"2026-11-22T12:00:00Z\"}");

        assertThat(run("replay", "--since=2h", "--to=history").err())
                .containsSubsequence("will be duplicated", "nothing was sent");
        assertThat(run("replay", "--since=2h", "--until=1h", "--to=history").err())
                .containsSubsequence("after --until", "overwrites the row with the older value", "nothing was sent");
    }

    @Test
    void replayRefusesToSendCommandsToASerialDevice() {
        aion.text(
                "GET /api/file",
                FILE.replace(
                        "foreman: {always: yes}", "foreman: {readyMade: {lines: {serial: /dev/ttyS0, send: go}}}"));

        assertThat(run("replay", "--since=2h", "--to=foreman", "-y").err()).contains("foreman writes to a machine");
    }
}
