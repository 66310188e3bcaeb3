package io.aion.ctl.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.ctl.Env;
import io.aion.ctl.command.kanban.DeadListCommand;
import io.aion.ctl.command.kanban.GetKanbanCommand;
import io.aion.ctl.command.kanban.TraceCommand;
import io.aion.ctl.command.service.DescribeCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.output.Table;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * Checks that aionctl never truncates the ids that other commands need as arguments: the id of a kanban (message) and
 * of its flow (trace). The last argument of {@code formatLines} is the terminal width.
 */
class NarrowTerminalTest {

    private static final String FLOW = "0190a1b2-c3d4-7e5f-8a9b-0c1d2e3f4a5b";
    private static final String ID = "0190a1b2-ffff-8e5f-8a9b-0c1d2e3f4a5b";
    /** Standard output and standard error are terminals, and the clock is two minutes after the sample kanban. */
    private static final Env ENV = new Env(
            new ByteArrayInputStream(new byte[0]),
            new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
            new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
            false,
            true,
            true,
            Map.of(),
            Clock.fixed(Instant.parse("2026-11-22T12:00:00Z"), ZoneOffset.UTC));

    @Test
    void kanbanShowTheFlowThatTraceNeeds() {
        Json answer = JsonReader.read("""
            {"kanban":[{"id":"%s","flow":"%s","service":"host-sensor","number":1,"key":"default","sent":"2026-11-22T11:58:00.000001Z",
              "entered":"2026-11-22T11:58:00.000500Z","left":"2026-11-22T11:58:00.013000Z",
              "metadata":{"result":{"class":"bolt"},"load":0.93,"host":"日本"}}]}\
            """.formatted(ID, FLOW));
        GetKanbanCommand command = attachToRoot(new GetKanbanCommand());
        assertThat(command.formatLines(answer, 80))
                .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(80))
                .last()
                .asString()
                .startsWith("119s  host-sensor  default  " + FLOW + "  {\"");
        assertThat(command.formatLines(answer, 1_000).getLast())
                .contains(FLOW, ID, "2026-11-22T11:58:00.000001Z", "日本");
    }

    @Test
    void deadLettersShowTheIdThatResendNeeds() {
        Json answer = JsonReader.read("""
            [{"id":"%s","virtualHost":"/","queue":"dead","service":"load-watch","number":1,"reason":"failed 5 times: no room","at":"t","trail":{"flow":"%s"}}]\
            """.formatted(ID, FLOW));
        assertThat(attachToRoot(new DeadListCommand()).formatLines(answer, 80))
                .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(80))
                .last()
                .asString()
                .contains(ID, "load-watch", "failed");
    }

    @Test
    void theDescriptionShowsTheLastFlow() {
        Json answer = JsonReader.read("""
            {"name":"watch","instances":[],"nextService":{},"queues":[],
             "board":[{"service":"watch","number":1,"in":3,"out":3,"waiting":0,"lastOut":{"key":"default","flow":"%s"}}]}\
            """.formatted(FLOW));
        assertThat(attachToRoot(new DescribeCommand()).formatLines(answer, 80))
                .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(80))
                .contains("  last flow of 1: " + FLOW);
        assertThat(String.join("\n", attachToRoot(new DescribeCommand()).formatLines(answer, 200)))
                .contains(FLOW);
    }

    @Test
    void aTraceShowsItsTimes() {
        Json answer = JsonReader.read("""
            {"flow":"%s","hops":[{"id":"%s","parents":[],"service":"host-sensor","number":1,"key":"default","sent":"2026-11-22T11:58:00.000001Z","hopMs":0.5,"workMs":12.5,"metadata":{"load":0.93}}]}\
            """.formatted(FLOW, ID));
        assertThat(attachToRoot(new TraceCommand()).formatLines(answer, 80))
                .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(80))
                .last()
                .asString()
                .contains("11:58:00.000 ", "0.50", "12.5", "{\"load\":0.93}");
    }

    @Test
    void charactersThatTakeTwoColumnsCountTwice() {
        Table table = new Table(List.of(Json.NULL)).column("NAME", _ -> "カメラ").column("REASON", _ -> "写真がありません");
        assertThat(table.lines(18)).isEqualTo(List.of("NAME    REASON", "カメラ  写真があ…"));
        assertThat(Table.truncate("日本語", 5)).isEqualTo("日本…");
    }

    private static <T extends Subcommand> T attachToRoot(T command) {
        new CommandLine(new RootCommand(ENV)).addSubcommand(command);
        return command;
    }
}
