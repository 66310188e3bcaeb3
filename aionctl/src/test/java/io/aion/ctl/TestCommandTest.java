package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;

/**
 * Tests {@code aionctl test}, which runs a user's {@code services.test.yml} on a pipeline of built-in rules in
 * simulated time. In that file, {@code given} lists the input messages (kanban), {@code expect} what each microservice
 * must receive, and {@code dead} the messages that it must fail on. {@code TrialTest} in system-tests covers programs.
 */
class TestCommandTest extends CommandTest {

    /**
     * A press whose raw readings are converted to bar, and then go to an alarm and a 10 s window. A daily schedule
     * starts an SQL query.
     */
    static final String PRESS = """
            microservices:
              press: {nextService: {default: [{name: to-bar}]}}
              to-bar:
                readyMade: {compute: {set: {bar: raw / 100}}}
                nextService: {default: [{name: too-high}, {name: per-10s}]}
              too-high:
                readyMade: {alarm: {when: bar > 180, for: 3s}}
                nextService: {default: [{name: foreman}]}
              per-10s:
                readyMade: {window: {every: 10s, fields: {bar: [max, count]}}}
                nextService: {default: [{name: history}]}
              at-six:
                readyMade: {schedule: {cron: "0 6 * * *", timeZone: Asia/Tokyo}}
                nextService: {default: [{name: last-shift}]}
              last-shift:
                readyMade: {sql: {url: "sqlite:a.db", query: select 1}}
                nextService: {default: [{name: foreman}]}
              history: {always: yes}
              foreman: {always: yes}
            """;

    /** One kanban every 4 ms makes 2,500 in each 10 s window. */
    @Test
    void windowsCountAllKanbanOfALongInputAndCloseOnTime() throws IOException {
        CommandResult result = test("""
                long:
                  given:
                    - {from: press, metadata: {raw: 100}, every: 4ms, for: 20s}
                    - {wait: 2s}
                  expect:
                    history:
                      - {metadata: {window: {start: "2026-01-01T00:00:00.000Z"}, bar: {count: 2500}}}
                      - {from: per-10s, metadata: {bar: {count: 2500, max: 1.0}}}
                """);

        assertThat(result.out()).isEqualTo("✓ long\n1 passed, 0 failed\n");
        assertThat(result.code()).isZero();
    }

    @Test
    void aPayloadNeedsAFileAndAValidNameButNoServer() throws IOException {
        Files.writeString(home.resolve("a.jpg"), "abc");
        String file = """
                photo:
                  given: [{from: too-high, payloads: {%s}}]
                  expect: {foreman: [{metadata: {aion-payloads: {image: {bytes: 3}}}}]}
                """;

        assertThat(test(file.formatted("image: a.jpg")).out()).isEqualTo("✓ photo\n1 passed, 0 failed\n");
        assertThat(test(file.formatted("image: b.jpg, a/b: a.jpg")).err())
                .contains("services.test.yml:2:", "there is no file", "the payload name 'a/b' is not valid");
    }

    @Test
    void chainedWindowWaitsForEverySeriesOfTheUpstreamWindow() throws IOException {
        Files.writeString(home.resolve("services.yml"), """
                microservices:
                  quarter:
                    readyMade: {window: {every: 15m, by: meter, time: at, fields: {kw: [mean]}}}
                    nextService: {default: [{name: building}]}
                  building:
                    readyMade: {window: {every: 15m, fields: {kw.mean: [sum]}}}
                    nextService: {default: [{name: report}]}
                  report: {always: yes}
                """);
        // Each meter is one series. The reading of b arrives 90 s late, but the sum must still be 10 + 20.
        Files.writeString(home.resolve("services.test.yml"), """
                both:
                  start: 2026-03-02T08:10:00Z
                  given:
                    - {to: quarter, metadata: {meter: a, kw: 10, at: "2026-03-02T08:10:00Z"}}
                    - {wait: 90s}
                    - {to: quarter, metadata: {meter: b, kw: 20, at: "2026-03-02T08:10:00Z"}}
                    - {wait: 10m}
                  expect:
                    report: [{metadata: {kw: {mean: {sum: 30}}}}]
                """);

        assertThat(run("test", home.toString()).out()).contains("1 passed, 0 failed");
    }

    @Test
    void failureShowsExpectedAndReceivedKanbanAndTheirPath() throws Exception {
        Path junit = home.resolve("junit.xml");

        // 200 bar raises the alarm, and nothing clears it. The test's name needs escaping in the JUnit report.
        CommandResult result = test("""
                a <peak> & "more":
                  given: [{from: press, metadata: {raw: 20000}, every: 1s, for: 5s}]
                  expect: {foreman: [{key: cleared}]}
                """, "--junit", junit.toString());

        // Exit code 1: a test has failed.
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out())
                .contains(
                        "services.test.yml:1)",
                        "foreman received 1 kanban, but not the expected ones",
                        "expected  {\"key\":\"cleared\"}",
                        "received  {\"from\":\"too-high\",\"key\":\"raised\"",
                        "too-high -(raised)-> here, after 3.0 s",
                        "0 passed, 1 failed");
        Element suite = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(junit.toFile())
                .getDocumentElement();
        assertThat(suite.getAttribute("failures")).isEqualTo("1");
        assertThat(((Element) suite.getElementsByTagName("testcase").item(0)).getAttribute("name"))
                .isEqualTo("a <peak> & \"more\"");
    }

    /** The field "raw" is misspelt, so "to-bar" fails on the kanban. */
    @Test
    void deadLetterFailsTheTestUnlessItIsExpected() throws IOException {
        CommandResult result = test("""
                surprise:
                  given: [{from: press, metadata: {rwa: 1}}]
                  expect: {foreman: []}
                expected:
                  given: [{from: press, metadata: {rwa: 1}}]
                  dead: {to-bar: [{metadata: {rwa: 1}}]}
                """);

        assertThat(result.out())
                .contains("✗ surprise", "to-bar failed on 1 kanban, expected 0", "press -> here", "✓ expected")
                .containsPattern("reason .*raw");
    }

    @Test
    void connectorDoesNotRunButItsResponseCanBeStubbed() throws IOException {
        // "answers" stubs the SQL connector. The schedule fires twice, at 06:00 in Tokyo, which is 21:00 UTC.
        CommandResult result = test("""
                with:
                  start: 2026-03-01T05:59:00+09:00
                  given: [{wait: 1d}, {wait: 2m}]
                  answers: {last-shift: {metadata: {rows: [{most: 240}]}}}
                  expect:
                    foreman:
                      - {metadata: {schedule: {time: "2026-02-28T21:00:00.000Z"}, rows: [{most: 240}]}}
                      - {metadata: {schedule: {previous: "2026-02-28T21:00:00.000Z"}}}
                without:
                  given: [{wait: 1d}]
                  expect: {foreman: [{}]}
                """);

        assertThat(result.out())
                .contains("✓ with", "✗ without", "last-shift received kanban but does not run in a test");
        assertThat(home.resolve("a.db")).doesNotExist();
    }

    @Test
    void testFailsIfAReportRunsBeforeItsLastWindowIsStored() throws IOException {
        String file = """
        microservices:
          per-minute:
            readyMade: {window: {every: 1m, wait: 20s, fields: {parts: [sum]}}}
            nextService: {default: [{name: history}, {name: both}]}
          history: {readyMade: {sql: {url: "sqlite:/a.db", table: sums}}}
          shift-end:
            readyMade: {schedule: {cron: "1 * * * *", wait: %s}}
            nextService: {default: [{name: report}, {name: both}]}
          report: {readyMade: {sql: {url: "sqlite:/a.db", query: "select * from sums where time >= {schedule.previous}"}}}
          both: {always: yes}
        """;
        Files.writeString(home.resolve("services.test.yml"), """
        the window comes first:
          given: [{to: per-minute, metadata: {parts: 1}}, {wait: 2m}]
          expect: {both: [{from: per-minute}, {from: shift-end}]}
        """);

        // The window closes 20 s after its minute ends. A schedule that waits 5 s is too early, and 30 s is enough.
        Files.writeString(Path.of(file()), file.formatted("5s"));
        assertThat(run("test", file()).out())
                .contains(
                        "but not the expected ones",
                        "report runs its query for 2026-01-01T00:01:00Z before history has stored the last time window");
        Files.writeString(Path.of(file()), file.formatted("30s"));
        assertThat(run("test", file()).out()).contains("1 passed, 0 failed");
    }

    @Test
    void largeNumbersAndLeadingZerosArePreserved() throws IOException {
        CommandResult result = test("""
                exact:
                  given: [{from: press, metadata: {raw: 1, serial: 340123450000000017, part: 0010}}]
                  expect: {too-high: [{metadata: {serial: 340123450000000017, part: "0010"}}]}
                rounded:
                  given: [{from: press, metadata: {raw: 1, serial: 340123450000000017}}]
                  expect: {too-high: [{metadata: {serial: 340123450000000000}}]}
                """);

        assertThat(result.out()).contains("✓ exact", "✗ rounded");
    }

    @Test
    void allErrorsOfTheTestFileAreReportedAtOnce() throws IOException {
        CommandResult result = test("""
                a:
                  given:
                    - {from: pres}
                    - {from: press, every: 1s}
                    - {wait: soon}
                    - {recording: none.jsonl}
                  expect: {forman: []}
                b:
                  given: []
                c:
                  expcet: {}
                """);

        // Exit code 3: the file is invalid.
        assertThat(result.code()).isEqualTo(3);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .contains(
                        ":3:14: error: services.yml has no microservice 'pres' (did you mean press?)",
                        ":4:7: error: 'every' and 'for' belong together",
                        ":5:14: error: 'soon' is not a duration",
                        ":6:19: error: there is no file",
                        "did you mean foreman?",
                        ":8:1: error: the test has no expectations",
                        "did you mean expect?");
    }

    /** Runs {@code aionctl test} on {@code PRESS}, with the given content of {@code services.test.yml}. */
    private CommandResult test(String tests, String... options) throws IOException {
        Files.writeString(Path.of(file()), PRESS);
        Files.writeString(home.resolve("services.test.yml"), tests);
        String[] arguments = new String[options.length + 2];
        arguments[0] = "test";
        arguments[1] = file();
        System.arraycopy(options, 0, arguments, 2, options.length);
        return run(arguments);
    }
}
