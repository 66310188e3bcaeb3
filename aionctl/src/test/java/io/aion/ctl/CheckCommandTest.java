package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl check}, which validates a {@code services.yml} and its CSV files offline. {@code file()} is the
 * path of that file, and {@code aion} is a fake server that records requests. Exit code 3 means an invalid file.
 */
class CheckCommandTest extends CommandTest {

    /** A Modbus reader whose machines are listed in {@code plcs.csv}. */
    private static final String PLANT =
            "microservices: {a: {readyMade: {modbus: {machines: plcs.csv, read: {n: holding 0}}}}}";

    /**
     * A master with two workers (managed devices). {@code %s} is a key of press-2, which is valid only as "plc".
     */
    private static final String FLEET = """
            deviceName: office
            devices:
              press-1: {values: {plc: 10.0.0.1}}
              press-2: {values: {%s: 10.0.0.2}}
            microservices:
              press:
                targetNode: press-*
                env: {PLC: "${value:plc}", PASSWORD: "${secret:plc}"}
                nextService: {default: [{name: archive}]}
              archive: {readyMade: {sql: {url: "sqlite:a.db", table: a, columns: {a: "{a}"}}}}
            """;

    @Test
    void checkWorksOfflineAndListsTheChecksThatNeedARunningAion() throws IOException {
        // The file is in UTF-16 with CRLF, as Windows may save it.
        Files.writeString(Path.of(file()), FLEET.formatted("plc").replace("\n", "\r\n"), StandardCharsets.UTF_16);

        CommandResult result = run("check", home.toString());

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.out().lines())
                .containsExactly(
                        file() + " has no errors: 2 microservices",
                        "not checked without a running AION: whether these secrets exist: plc",
                        "not checked without a running AION: whether these workers are paired with the master, or are Kubernetes nodes: press-*",
                        "not checked without a running AION: whether the programs of these microservices are installed: press");
        assertThat(aion.calls()).isEmpty();
    }

    @Test
    void checkReportsEachInvalidMachineRowAndApplySendsNothing() throws IOException {
        Files.writeString(Path.of(file()), PLANT);
        Files.writeString(home.resolve("plcs.csv"), """
                Hall 2, as of March
                Machine;IP address;Port;Note
                a;10.0.0.1;;"two
                lines"
                b;10.0.0.256;0
                a;10.0.0.3;502,0
                c;10.0.0.1
                d;;502
                """, StandardCharsets.UTF_16);

        for (CommandResult result : List.of(run("check", file()), run("apply", "-f", file()))) {
            assertThat(result.code()).isEqualTo(3);
            assertThat(result.err().lines())
                    .containsExactly(
                            "plcs.csv:5: error: the host '10.0.0.256' is not a host name, or an IP address without a port and leading zeros",
                            "plcs.csv:5: error: the port '0' is not a whole number from 1 to 65535",
                            "plcs.csv:6: error: line 3 has the same name",
                            "plcs.csv:7: error: line 3 has the same address",
                            "plcs.csv:8: warning: this row has no host, so AION ignores it",
                            "plcs.csv: warning: AION ignores these columns: 'Note'",
                            "aionctl: plcs.csv has errors");
        }
        assertThat(aion.calls()).isEmpty();
    }

    @Test
    void machineListMayBeInShiftJisOrMissingLocally() throws IOException {
        Files.writeString(Path.of(file()), PLANT);
        CommandResult missing = run("check", file());
        Files.writeString(home.resolve("plcs.csv"), "設備名,IPアドレス\r\nプレス1,10.0.0.1\r\n", Charset.forName("Shift_JIS"));
        CommandResult japanese = run("check", file());

        assertThat(List.of(missing.code(), japanese.code())).containsOnly(0);
        assertThat(missing.err()).contains("plcs.csv: warning");
        assertThat(japanese.err()).isEmpty();
    }

    @Test
    void checkValidatesTheConfigurationOfEachWorker() throws IOException {
        // The typo leaves press-2 without the value "plc", which line 8 uses.
        Files.writeString(Path.of(file()), FLEET.formatted("pcl"));

        CommandResult result = run("check", "-f", file());

        assertThat(result.code()).isEqualTo(3);
        assertThat(result.err()).contains(file() + ":8:", "press-2").doesNotContain("press-1");
    }

    @Test
    void checkNamesProgramsWhoseFullQueueWouldStopAnAlarm() throws IOException {
        Files.writeString(Path.of(file()), """
                microservices:
                  plc: {always: yes, nextService: {default: [{name: filter}, {name: history}, {name: cloud}]}}
                  filter: {nextService: {default: [{name: hot}]}}
                  hot: {readyMade: {alarm: {when: bar > 180, text: Hot}}, nextService: {default: [{name: horn}]}}
                  horn: {}
                  history: {}
                  cloud: {whenFull: dropOldest}
                """);

        // If the queue of "history" fills up, it blocks "plc", which feeds the alarm. "cloud" drops messages instead.
        assertThat(run("check", file()).out()).contains("alarms stop: history. If", "'whenFull: dropOldest'");
    }

    @Test
    void checkReportsAnInvalidExpression() throws IOException {
        Files.writeString(Path.of(file()), "microservices:\n  a:\n    readyMade: {compute: {where: bar > > 1}}\n");

        CommandResult result = run("check", file());

        assertThat(result.code()).isEqualTo(3);
        assertThat(result.err()).contains(file() + ":3:");
    }
}
