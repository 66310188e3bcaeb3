package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.top.BoardView;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how aionctl reports and handles microservices that look healthy but do not process their messages (kanban).
 * {@code aion.on} stubs a response of a fake AION server; stubs for the same request answer in order, and the last
 * repeats. Exit code 4 means unreachable, and 5 refused or not found.
 */
class UnhealthyCommandsTest extends CommandTest {

    private static final String REMOVED_SERVICE = """
        {"name":"gone","removed":true,"nextService":{},"instances":[{"number":1,"state":"draining","since":null,"waiting":2,"reason":"2 wait"}]}""";

    @Test
    void restartWaitsForTheNewRun() {
        aion.on("POST /api/services/a/restart?number=2", 200, service("stopped", "is stopping: it is restarting"))
                .on("GET /api/services/a", 200, service("starting", ""))
                .on("GET /api/services/a", 200, service("running", ""))
                .on("POST /api/services/a/restart", 200, service("no-command", "it has no command"));

        assertThat(run("restart", "a", "-n", "2")).isEqualTo(new CommandResult(0, "a-002  running\n", ""));
        assertThat(run("restart", "a")).isEqualTo(new CommandResult(5, "a-002  no-command  it has no command\n", ""));
        assertThat(run("restart", "nobody").code()).isEqualTo(5);
    }

    @Test
    void aProgramInAnIdeIsNeitherRestartedNorTakenForAionsProcess() {
        String service = """
                {"name":"a","instances":[{"number":1,"state":"running","up":false,"reason":"runs outside AION"}]}""";
        aion.on("POST /api/services/a/restart", 200, service)
                .on("GET /api/services/a", 200, service)
                .on("POST /api/services/a/1/environment", 200, "{\"variables\":{\"MS_NUMBER\":\"1\"}}");

        assertThat(run("restart", "a")).isEqualTo(new CommandResult(5, "a-001  running  runs outside AION\n", ""));
        assertThat(run("env", "a")).isEqualTo(new CommandResult(0, "MS_NUMBER=1\n", ""));
    }

    @Test
    void drainWaitsUntilTheInstanceHasStopped() {
        // The three responses: the instance is stopping, the queue still has a reader, and three kanban have moved.
        String answer = "{'queues':[{'queue':'q','to':'dead','moved':%d,'trouble':'%s'}],'stopping':[%s]}";
        for (String next : List.of(
                answer.formatted(0, "read", "'a-001'"), answer.formatted(0, "read", ""), answer.formatted(3, "", ""))) {
            aion.on("POST /api/services/a/drain", 200, next.replace('\'', '"'));
        }

        assertThat(run("drain", "a")).isEqualTo(new CommandResult(0, "3 moved from q to dead\n", "ending a-001\n"));
    }

    @Test
    void describeReportsKanbanQueuedForRemovedMicroservices() {
        aion.on("GET /api/services", 200, "[" + REMOVED_SERVICE + "]")
                .on("GET /api/services/gone", 200, REMOVED_SERVICE)
                .on("GET /api/services/a", 200, service("running", ""));

        assertThat(run("describe", "gone").out())
                .contains("services.yml no longer has this", "waiting 2")
                .doesNotContain("end here");
        assertThat(run("describe", "a").out()).contains("2 earlier kanban", "still queued for gone");
    }

    @Test
    void traceReportsADeadLetterAndALaggingLog() {
        aion.on("GET /api/trace/f", 200, """
                {"hops":[{"id":"f","service":"camera","parents":[]}]}""")
                .on("GET /api/dead?queue=dead,unrouted&flow=f", 200, """
                [{"id":"f","queue":"dead","service":"reader","at":"2026-01-01T10:00:00.123Z","reason":"no label","trail":{"id":"f","flow":"f"}}]""")
                .on("GET /api/kanban?limit=50", 200, "{\"kanban\":[]}")
                .on("GET /api/kanban/lag", 200, "{\"message\":\"the log is 8 min behind\"}");

        CommandResult trace = run("trace", "f");
        assertThat(trace.out())
                .contains("Failed in reader at 10:00:00.123: no label", "dead resend f")
                .doesNotContain("another flow");
        assertThat(trace.err()).isEqualTo(run("get", "kanban").err()).isEqualTo("the log is 8 min behind\n");
    }

    @Test
    void logStoreTimeoutIsNotReportedAsAnUnreachableAion() {
        aion.on("GET /api/trace/f", 504, "")
                .on("GET /api/kanban/lag", 200, "{\"message\":\"the log is 8 min behind\"}");

        assertThat(run("trace", "f"))
                .isEqualTo(
                        new CommandResult(4, "", "aionctl: the log store did not respond; the log is 8 min behind\n"));
    }

    @Test
    void topReportsRunningInstancesThatAreUnhealthy() {
        Json services = JsonReader.read("""
            [%s,{"name":"a","instances":[{"number":1,"state":"running","failures":4,"reason":"keeps exiting"},
              {"number":2,"state":"running","stuck":{},"reason":"has handled nothing"},{"number":3,"state":"running","failures":1}]}]""".formatted(REMOVED_SERVICE));
        Json board = JsonReader.read("""
            {"services":[{"service":"a","number":3,"waiting":800,"growingSince":"2026-01-01T10:00:00.1Z"}]}""");

        assertThat(BoardView.problems(board, services))
                .containsExactly(
                        "a-1 running: keeps exiting",
                        "a-2 running: has handled nothing",
                        "gone-1 draining: 2 wait",
                        "a-3 falls behind: its queue has been growing since 10:00:00, now 800 kanban");
    }

    /** Returns the microservice "a", whose only instance has the number 2 and is displayed as "a-002". */
    private static String service(String state, String reason) {
        return "{\"name\":\"a\",\"instances\":[{\"number\":2,\"state\":\"%s\",\"reason\":\"%s\"}]}"
                .formatted(state, reason);
    }
}
