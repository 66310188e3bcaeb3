package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl describe} and {@code explain}, which report on a single microservice and its messages (kanban).
 * The fake server {@code aion} stubs the API, in which {@code /api/board} is the live status. The test clock is fixed
 * at 2026-11-22T12:00:00Z.
 */
class DescribeAndExplainTest extends CommandTest {

    @Test
    void describeWorksWithoutTheLiveStatus() {
        aion.on("GET /api/services/sensor", 200, """
            {"name":"sensor","instances":[{"number":1,"mode":"always","state":"running","reason":"","pid":42,"since":"2026-11-22T11:58:00Z","restarts":0,"waiting":3,
              "lastExit":{"code":1,"at":"2026-11-22T11:50:00Z","how":"exited 1"},"nextTry":null}],
             "nextService":{"default":["watch"],"far":[{"name":"log","device":"cellar"}],"done":[]}}\
            """)
                .on("GET /api/board", 503, "{\"detail\":\"Redis" + " is away\"}")
                .on("GET /api/queues", 200, "[]");
        CommandResult run = run("describe", "service", "sensor");
        assertThat(run.err()).isEqualTo("aionctl: could not read the live status: Redis is away\n");
        assertThat(run.out()).isEqualTo("""
            Service  sensor

            Next services
              default -> watch
              far -> log on cellar
              done -> nothing: its kanban end here

            Instances
              1  running since 2m, pid 42, always, restarts 0, waiting 3
                 last run: exited 1, 10m ago
            """);
        assertThat(run.code()).isZero();
    }

    @Test
    void describeAndExplainAdviseAConsumerThatReportsNoFinishedKanban() {
        String sink = "{\"name\":\"sink\",\"instances\":[{\"number\":1,\"state\":\"running\"}]}";
        // "unreported" counts the kanban that an instance received without reporting them as finished.
        String board = """
            {"services":[{"service":"other","number":1,"unreported":3},{"service":"sink","number":1,"in":0,"unreported":12}]}""";
        aion.on("GET /api/services/sink", 200, sink)
                .on("GET /api/services/sink/explain", 200, sink)
                .on("GET /api/board", 200, board)
                .on("GET /api/board/glance", 200, board);
        for (String command : new String[] {"describe", "explain"}) {
            assertThat(run(command, "sink").out())
                    .containsSubsequence(
                            "received 12 kanban, but reported none as finished", "aionctl dead list", "\"metadata\"")
                    .containsOnlyOnce("reported none as finished");
        }
    }

    @Test
    void explainNamesTheCauseAndWhatToDo() {
        aion.on("GET /api/services/camera/explain", 200, """
            {"name":"camera","instances":[
              {"number":1,"copy":1,"mode":"always","state":"starting","causes":[{"code":"image-missing","what":"camera-001: there is no image a/camera:1","todo":"Push it."}]},
              {"number":2,"copy":2,"mode":"always","state":"running","causes":[]}]}\
            """);
        CommandResult run = run("explain", "camera");
        assertThat(run.out()).isEqualTo("""
            camera-001  starting  image-missing
              camera-001: there is no image a/camera:1
              To do: Push it.
            camera-002.2  running
              It runs.
            """);
        assertThat(run.code()).isZero();
        assertThat(run("explain", "camera", "-o", "json").out()).contains("\"code\" : \"image-missing\"");
        assertThat(run("explain", "camera", "-o", "yaml").out()).contains("code: image-missing");
        // Exit code 5 means refused or not found, and 2 an invalid command line.
        assertThat(run("explain", "nobody").code()).isEqualTo(5);
        assertThat(run("explain").code()).isEqualTo(2);
    }
}
