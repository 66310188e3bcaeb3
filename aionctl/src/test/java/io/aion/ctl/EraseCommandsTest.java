package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl erase}, which permanently deletes the data of a person or a microservice. {@code aion.on} stubs
 * the status and body of a request to a fake AION server. Exit code 2 means an invalid command line, and 5 that the
 * erasure was not confirmed.
 */
class EraseCommandsTest extends CommandTest {

    /**
     * An unfinished erasure. "gone" counts the erased items of each kind (a kanban is a message), and "waits" explains
     * what remains.
     */
    private static final String ERASURE = """
            {"id":"1","asked":"2026-11-22T11:59:00Z","what":"a person","gone":{"files":2,"bytes":1999,"kanban":7,"parked":1,"statics":2,"lines":3},
             "waits":["RabbitMQ's log stream still has copies"],"tried":null,"done":null}
            """;

    private CommandResult runWithInput(String input, String... args) {
        return CommandResult.of(aion, Map.of("AION_HOME", home.toString()), input, false, args);
    }

    @Test
    void erasePreviewsTheErasureAndAsksForConfirmation() {
        aion.on("POST /api/erasures", 200, ERASURE);
        CommandResult run = runWithInput("y\n", "erase", "person", "Jane \"JJ\" $x *");
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.err()).startsWith("""
            will be erased permanently: 2 files (2.0 kB), 7 log entries, 1 dead or unrouted kanban, 2 static kanban, 3 log lines
            not yet: RabbitMQ's log stream still has copies
            Erase it? [y/N] """);
        assertThat(run.out())
                .startsWith(
                        "erased: 2 files (2.0 kB), 7 log entries, 1 dead or unrouted kanban, 2 static kanban, 3 log lines\n");
        assertThat(aion.calls())
                .containsExactly(
                        "POST /api/erasures {\"person\":\"Jane \\\"JJ\\\" $x *\",\"dryRun\":true}",
                        "POST /api/erasures {\"person\":\"Jane \\\"JJ\\\" $x *\",\"dryRun\":false}");
    }

    @Test
    void eraseDeletesNothingWithoutConfirmation() {
        aion.on("POST /api/erasures", 200, ERASURE);
        assertThat(runWithInput("", "erase", "person", "4711").code()).isEqualTo(5);
        // With "-", the first input line names the person. The second answers the prompt.
        assertThat(runWithInput("4711\nno\n", "erase", "person", "-").code()).isEqualTo(5);
        CommandResult plan = runWithInput("", "erase", "service", "camera", "--from", "15m", "--dry-run");
        assertThat(plan.out()).startsWith("would be erased: 2 files");
        assertThat(aion.calls()).hasSize(3).allMatch(call -> call.endsWith("\"dryRun\":true}"));
        assertThat(aion.calls().get(1)).contains("\"person\":\"4711\"");
        assertThat(aion.calls().getLast()).contains("\"service\":\"camera\",\"from\":\"15m\",\"to\":\"\"");
        assertThat(runWithInput("", "erase").code()).isEqualTo(2);
        aion.on("POST /api/erasures/again", 200, "{\"erasures\":3}");
        assertThat(runWithInput("", "erase", "again").out()).startsWith("repeating 3 erasures");
    }

    /** "terms" are the retention periods in {@code services.yml}, after which AION erases data continuously. */
    @Test
    void getErasuresListsErasedAndRemainingData() {
        aion.on(
                "GET /api/erasures",
                200,
                "{\"erasures\":[" + ERASURE + "],\"terms\":[{\"service\":\"camera\","
                        + "\"keepSeconds\":86400,\"gone\":{\"files\":1,\"bytes\":5,\"kanban\":0,\"parked\":0,\"statics\":0,\"lines\":0},\"waits\":[]}]}");
        assertThat(run("get", "erasures").out()).isEqualTo("""
            ASKED                 WHAT                      DONE     GONE                                                                                      NOT YET
            2026-11-22T11:59:00Z  a person                  no       2 files (2.0 kB), 7 log entries, 1 dead or unrouted kanban, 2 static kanban, 3 log lines  RabbitMQ's log stream still has copies
            services.yml          service camera after 24h  goes on  1 files (5 B)
            """);
    }
}
