package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the aionctl commands that read the CSV files next to {@code services.yml}. The Modbus reader "plcs" reads the
 * tags (named values) in {@code tags.csv}, and the alarm "beyond" compares them with {@code limits.csv}. Exit code 3
 * means an invalid file.
 */
class LimitsCommandsTest extends CommandTest {

    @BeforeEach
    void writePlantFiles() throws IOException {
        Files.writeString(Path.of(file()), """
                microservices:
                  plcs:
                    readyMade: {modbus: {machines: {p1: {host: plc}}, read: tags.csv}}
                    nextService: {default: [{name: beyond}]}
                  beyond:
                    readyMade: {alarm: {limits: limits.csv}}
                    nextService: {default: [{name: foreman}]}
                  foreman: {always: yes}
                """);
        Files.writeString(home.resolve("tags.csv"), "Name;Address\n\"heat\";40001\nOil level;40002\n");
        writeLimits("p1,heat,80,2s");
    }

    @Test
    void checkReportsInvalidRowsAndUnknownTagsAndApplySendsNothing() throws IOException {
        writeLimits("p1,heat,80\n,Oil level,1\np2,Heat,80\np1,bar,hot");

        for (CommandResult result : List.of(run("check", file()), run("apply", "-f", file()))) {
            assertThat(result.code()).isEqualTo(3);
            assertThat(result.err().lines())
                    .containsExactly(
                            "limits.csv:5: error: the high 'hot' is not a plain number, as in 80 or -0.5",
                            "limits.csv:4: warning: the tag 'p2' is not read by any microservice that sends to this alarm (check its spelling)",
                            "limits.csv:4: warning: the tag 'Heat' is not read by any microservice that sends to this alarm (check its spelling)",
                            "aionctl: limits.csv has errors");
        }
        assertThat(aion.calls()).allMatch(call -> call.startsWith("GET /api/file/invalid-rows"));
    }

    @Test
    void aRowThatWasInvalidBeforeDoesNotBlockApply() throws IOException {
        // The fake AION reports that this row is already invalid in the applied file.
        aion.on("GET /api/file/invalid-rows", 200, "[\"limits.csv: p1, heat\"]")
                .on("PUT /api/file?dryRun=false", 200, "{}");
        writeLimits(",Oil level,2\np1,heat,hot");

        CommandResult result = run("apply", "-f", file());
        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.err()).contains("limits.csv:3: error: ");

        // A newly invalid row blocks it.
        writeLimits(",Oil level,full\np1,heat,hot");
        assertThat(run("apply", "-f", file()).code()).isEqualTo(3);
    }

    @Test
    void applyReportsAnInvalidRowOfAFileWithoutMachinesAndGoesAhead() throws IOException {
        aion.on("PUT /api/file?dryRun=false", 200, "{}");
        // Invalid rows block only a services.yml with the setting "machines", as earlier releases accepted any other.
        Files.writeString(Path.of(file()), "microservices: {a: {readyMade: {alarm: {limits: limits.csv}}}}");
        writeLimits(",heat,hot");

        CommandResult result = run("apply", "-f", file());

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.err()).contains("limits.csv:2: error: ");
    }

    @Test
    void checkWarnsOfRowsAndColumnsOfASharedListThatReaderAndAlarmIgnore() throws IOException {
        Files.writeString(Path.of(file()), Files.readString(Path.of(file())).replace("limits.csv", "tags.csv"));
        Files.writeString(home.resolve("tags.csv"), """
                Name,Address,Scaling,Clamp Low,Max,Alarm High,Empty
                heat,40001,,1,400,80,
                flow,40002,Square Root
                heat,40003
                level
                """);

        CommandResult result = run("check", file());

        assertThat(result.code()).isZero();
        assertThat(result.err()
                        .replaceAll("tags.csv(:\\d)?: warning: AION ignores ", "")
                        .lines())
                .containsExactlyInAnyOrder(
                        "the lines with square root scaling: 3",
                        "the lines with the same name as an earlier row: 4",
                        "the lines with no name or no address: 5",
                        "the lines with no limit: 3-5",
                        "these columns: 'Clamp Low', 'Max'");
    }

    @Test
    void checkOnlyWarnsIfATagListPreventsItsReaderFromStarting() throws IOException {
        writeLimits(",heat,80");
        // An address with the letter O for 0, a list without rows, and a list without a header.
        for (String content : new String[] {"Name,Address\nheat,4OOO1\n", "Name,Address\n", "heat,40001\n"}) {
            Files.writeString(home.resolve("tags.csv"), content);
            var result = run("check", file());
            assertThat(result.code()).isZero();
            assertThat(result.err()).contains("tags.csv:1: warning: modbus cannot start, because ");
        }
    }

    @Test
    void checkNamesTagsWithAnUnknownTypeOrAddress() throws IOException {
        writeLimits(",heat,80");
        Files.writeString(home.resolve("tags.csv"), """
                Name,Address,Type
                heat,40001,uint16_t
                a,40002,BCD
                b,4OOO3,Float 32
                c,holding 7 REAL,analog
                d,40009.1
                """);

        assertThat(run("check", file()).err().lines())
                .containsExactly(
                        "tags.csv:3: warning: AION ignores the lines with an unknown type: 3",
                        "tags.csv:4: warning: AION ignores the lines with an unknown address: 4");
    }

    @Test
    void checkNamesSymbolicTagsAndTheAlarmsThatDependOnThem() throws IOException {
        Files.writeString(Path.of(file()), Files.readString(Path.of(file())).replace("modbus", "s7"));
        // A symbolic tag, such as "Faults", has no address, so the S7 connector cannot read it.
        Files.writeString(home.resolve("tags.csv"), "Name,DataType,Address\nSpeed,Int,%MW10\nFaults,UInt,<No Value>\n");
        Files.writeString(home.resolve("limits.csv"), "Alarm text,Trigger tag,Trigger bit\nStop,Faults,0\n");

        assertThat(run("check", file()).err().lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("tags.csv:3: warning", "symbolic", "opcua"),
                        line -> assertThat(line).contains("limits.csv:2: warning", "'Faults bit 0' is not read"));
    }

    @Test
    void checkDescribesRowsWithMappedColumnsAndTestUsesThem() throws IOException {
        Files.writeString(
                Path.of(file()),
                Files.readString(Path.of(file()))
                        .replace("tags.csv", "tags.csv, columns: {tag: Point, address: Reg}")
                        .replace("limits.csv", "limits.csv, columns: {tag: 1, bit: 2, delay: 3, priority: 4}"));
        Files.writeString(home.resolve("tags.csv"), "Point,Reg\nFAULTS,40001\n");
        // Tag, bit, delay in seconds and priority. The value 8 below sets bit 3.
        Files.writeString(home.resolve("limits.csv"), "FAULTS,3,5,High\n");
        Files.writeString(home.resolve("services.test.yml"), """
                bit 3:
                  given:
                    - {from: plcs, metadata: {machine: {name: p1}, FAULTS: 8}}
                    - {wait: 7s}
                  expect:
                    foreman: [{key: raised}]
                """);

        CommandResult result = run("check", "--rows", file());

        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines())
                .startsWith(
                        "tags.csv:2: FAULTS: address 40001",
                        "limits.csv:1: FAULTS bit 3: rings while 1, after 5 s, high");
        assertThat(run("test", file()).out()).contains("1 passed, 0 failed");
    }

    @Test
    void testUsesTheLimitsFileAndFailsIfItIsMissing() throws IOException {
        Files.writeString(home.resolve("services.test.yml"), """
                hot:
                  given:
                    - {from: plcs, metadata: {machine: {name: p1}, heat: 90}}
                    - {wait: 5s}
                  expect:
                    foreman: [{key: raised, metadata: {tag: heat, value: 90}}]
                """);
        assertThat(run("test", file()).out()).contains("1 passed, 0 failed");

        Files.delete(home.resolve("limits.csv"));
        CommandResult missing = run("test", file());
        assertThat(missing.code()).isEqualTo(3);
        assertThat(missing.err()).contains("limits.csv:1: error: cannot read the file");
    }

    @Test
    void tryShowsTheAlarmsThatChangedLimitsWouldHaveRaised() throws IOException {
        Path day = Files.writeString(home.resolve("day.csv"), """
                at,service,metadata.machine.name,metadata.heat
                2026-11-22T10:00:00Z,plcs,p1,70
                2026-11-22T10:00:10Z,plcs,p1,50
                2026-11-22T10:00:20Z,plcs,p1,50
                """);
        // No reading exceeds the limit of 80, so nothing differs. With a limit of 60, the first reading raises an
        // alarm.
        assertThat(run("try", "-f", file(), "--recording", day.toString()).code())
                .isZero();

        writeLimits("p1,heat,60");
        assertThat(run("try", "-f", file(), "--recording", day.toString()).out())
                .contains("1 more cleared, 1 more raised");
    }

    /** Writes {@code limits.csv}. Its first row is on line 2, and a row without a machine applies to all machines. */
    private void writeLimits(String rows) throws IOException {
        Files.writeString(home.resolve("limits.csv"), "machine,tag,high,delay\n" + rows);
    }
}
