package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl rollout}, which controls the staged deployment of a change to managed devices (workers).
 * {@code aion.on} stubs a response of a fake AION server; stubs for the same request answer in order, and the last
 * repeats. Exit code 5 means refused, 7 that the roll-out was stopped, and 8 that no message has reached the changed
 * microservices yet.
 */
class RolloutCommandsTest extends CommandTest {

    /** A roll-out in its first step. "previous" is the revision of {@code services.yml} before it. */
    private static final String RUNNING = """
            {"state":"running","summary":"AION watches press-1.","previous":"r1",
             "steps":[{"name":"one","state":"running","size":1,"devices":["press-1"],"note":""}]}\
            """;

    /**
     * A roll-out that was stopped because the share of failed messages ("givenUp") rose from 0.01 % to 10 %. The worker
     * press-9 is unreachable ("away").
     */
    private static final String STOPPED = """
            {"state":"stopped","summary":"It was stopped.","previous":"r1","givenUp":{"press-1":41},"away":["press-9"],
             "steps":[{"name":"one","state":"stopped","size":1,"devices":["press-1"],"note":""}],
             "evidence":[{"figure":"givenUp","microservice":"press","worse":true,"now":0.1,"before":1.0E-4,"others":null,
                          "reason":"want 320"}]}\
            """;

    @Test
    void statusFollowsARolloutAndExitsWithItsResult() {
        aion.on("GET /api/rollout", 200, RUNNING).on("GET /api/rollout", 200, STOPPED);

        CommandResult run = run("rollout", "status");

        assertThat(run.code()).isEqualTo(7);
        assertThat(run.err()).startsWith("AION watches press-1.\n").contains("dead resend --all --device press-1");
        assertThat(run.out())
                .startsWith("It was stopped.\n")
                .containsPattern("press +failed +10.0 % +0.0 % .* worse: want 320")
                .contains("not compared: press-9");
    }

    @Test
    void statusDoesNotReportAnUntriedChangeAsDone() {
        aion.on("GET /api/rollout", 200, RUNNING)
                .on(
                        "GET /api/rollout",
                        200,
                        RUNNING.replace("\"previous\"", "\"untried\":true,\"held\":[\"press-4\"],\"previous\""));

        CommandResult run = run("rollout", "status");

        assertThat(run.code()).isEqualTo(8);
        assertThat(run.out()).contains("Workers pinned to their current revision: press-4");
        assertThat(run.err()).contains("aionctl rollout promote");
    }

    @Test
    void statusWorksWithoutWatchingAndWithoutARollout() {
        assertThat(run("rollout", "status").out()).startsWith("There is no roll-out.");
        aion.on("GET /api/rollout", 200, RUNNING);

        CommandResult run = run("rollout", "status", "--watch=false");

        assertThat(run.code()).isZero();
        assertThat(run.out()).containsPattern("one +running +1 +press-1");
    }

    @Test
    void undoNeverAppliesARevisionThatIsRollingOutOrWasStopped() {
        aion.on("GET /api/file/revisions", 200, "[{\"id\":\"r3\"},{\"id\":\"r2\"},{\"id\":\"r1\"}]")
                .on("GET /api/rollout", 200, RUNNING)
                .on("GET /api/rollout", 200, STOPPED)
                .text("GET /api/file/revisions/r1", "one")
                .text("GET /api/file/revisions/r3", "three")
                .on("PUT /api/file?rollback=true&dryRun=false", 200, "{\"changed\":true}");

        // During the roll-out, undo returns to "previous". After the stop, it applies the newest revision.
        assertThat(run("rollout", "undo").err()).contains("applied revision r1");
        assertThat(run("rollout", "undo").err()).contains("applied revision r3");
    }

    @Test
    void refusedCallPrintsTheReason() {
        aion.on("POST /api/rollout/pause", 409, "{\"detail\":\"the roll-out is done\"}")
                .on("POST /api/rollout/promote", 200, "{\"summary\":\"Done.\"}");

        assertThat(run("rollout", "pause")).isEqualTo(new CommandResult(5, "", "aionctl: the roll-out is done\n"));
        assertThat(run("rollout", "promote").out()).isEqualTo("Done.\n");
    }
}
