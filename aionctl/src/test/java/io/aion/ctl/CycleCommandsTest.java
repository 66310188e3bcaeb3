package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.output.Terminal;
import io.aion.ctl.top.BoardView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/**
 * Tests how aionctl reports whether microservices meet their deadlines. A cycle is the period within which a
 * microservice must send or handle each message (kanban), and its goal is the percentage of cycles that must be on
 * time. {@code aion.on} stubs the status and body of a request to a fake AION server.
 */
class CycleCommandsTest extends CommandTest {

    /**
     * The measurements of two instances: "sensor" meets its goal, and "control" misses it. The "rival" is the program
     * that competes for the CPU.
     */
    private static final String CYCLES = """
            [{"service":"sensor","number":1,"cycleMs":1.0,"goal":99.0,"onTime":100.0,"belowGoal":false,
              "delays":{"longestMs":0.4}},
             {"service":"control","number":1,"cycleMs":1.0,"goal":99.9,"onTime":99.1,"belowGoal":true,"seconds":600,
              "cycles":600000,"late":5400,"rival":"camera","processSeen":true,
              "causes":[{"cause":"core","late":5000},{"cause":"queue","late":400}],
              "delays":{"p50Ms":0.3,"p99Ms":0.9,"p999Ms":4.1,"longestMs":7.4,"longestCause":"core",
                        "longestAt":"2026-01-01T13:51:07.318123Z"}}]""";

    private static String running(String name) {
        return """
                {"name":"%s","instances":[{"number":1,"mode":"always","state":"running","restarts":0,"waiting":0}]}""".formatted(name);
    }

    @Test
    void getServicesShowsTheOnTimePercentage() {
        aion.on("GET /api/board/cycles", 200, CYCLES)
                .on("GET /api/services", 200, "[" + running("control") + "," + running("camera") + "]");
        assertThat(run("get", "services").out())
                .containsPattern("WAITING +ON TIME +REASON")
                .containsPattern("control .* 99.1% +below its goal of 99.9%; longest 7.40 ms \\(no free core\\)")
                .containsPattern("camera .* 0\\s*\n");
    }

    @Test
    void explainCountsTheCausesAndSaysWhatToDo() {
        aion.on("GET /api/board/cycles", 200, CYCLES).on("GET /api/services/control/explain", 200, running("control"));
        assertThat(run("explain", "control").out()).isEqualTo("""
                control-001  running
                  It runs.
                  99.1% on time for 1ms, below its goal of 99.9%; longest 7.40 ms (no free core)
                  5400 of 600000 cycles late in the last 10m; delay p50 0.30 ms, p99 0.90 ms, p99.9 4.10 ms; longest at 13:51:07.318
                    5000 waited for a free CPU core; the busiest other program was camera
                    400 waited in the queue
                  To do: Give the microservice a dedicated CPU core, or run the competing program on another device.
                """);
    }

    @Test
    void explainReportsAClockJump() {
        String jumped =
                CYCLES.replace("\"late\":5400,", "\"late\":5400,\"clockJumpedAt\":\"2026-01-01T13:50:00.250Z\",");
        aion.on("GET /api/board/cycles", 200, jumped).on("GET /api/services/control/explain", 200, running("control"));
        assertThat(run("explain", "control").out()).contains("A clock jumped at 13:50:00.250");
    }

    @Test
    void topShowsEveryCycleButReportsOnlyAMissedGoalAsAProblem() {
        Json board = JsonReader.read("{\"services\":[],\"cycles\":" + CYCLES + "}");
        String missed = "control-1 99.1% on time for 1ms, below its goal of 99.9%; longest 7.40 ms (no free core)";
        assertThat(BoardView.render(board, Json.NULL, Json.NULL, "", new Terminal.Size(120, 30), false))
                .endsWith("sensor-1 100% on time for 1ms, goal 99%; longest 0.40 ms", missed);
        assertThat(BoardView.problems(board, Json.NULL)).containsExactly(missed);
    }

    @Test
    void applyWarnsOfCycleGoalsThatTheDeviceHasNeverMet() throws IOException {
        Files.writeString(Path.of(file()), """
                microservices:
                  sensor: {cycle: 1ms, nextService: {default: [{name: control}, {name: slow}, {name: quick}]}}
                  control: {cycle: 1ms, onTime: 99.9%}
                  slow: {cycle: 1s}
                  quick: {cycle: 500us, inMemory: yes}
                """);
        // /cycles/kept lists the best past results of this device, for senders ("source") and for receivers.
        aion.on("PUT /api/file?dryRun=false", 200, "{\"changed\":true}").on("GET /api/board/cycles/kept", 200, """
                [{"source":true,"cycleMs":1.0,"onTime":99.5},{"source":false,"cycleMs":1.0,"onTime":18.0},
                 {"source":false,"cycleMs":10.0,"onTime":100.0}]""");
        assertThat(run("apply", "-f", file()).err().lines().filter(line -> line.contains("warning")))
                .containsExactly(
                        file()
                                + ":3: warning: 'control' requires 99.9% of its cycles to be on time with a cycle of 1ms, which this device has not achieved"
                                + " before (the best result of a receiving microservice was 18% with a cycle of 1ms). To reduce delays, set 'inMemory: yes', but"
                                + " queued kanban are then lost when RabbitMQ restarts",
                        file()
                                + ":5: warning: 'quick' requires 99% of its cycles to be on time with a cycle of 0.5ms, which this device has not achieved"
                                + " before (AION has not yet measured a receiving microservice with a cycle this short)");
    }
}
