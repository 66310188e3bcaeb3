package io.aion.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * Tests {@code aionctl logs} for the microservice "watch", which has the instances 1 and 2. {@code aion.on} and
 * {@code aion.text} stub responses of a fake AION server; stubs for the same request answer in order. Exit code 5 means
 * not found.
 */
class LogsCommandTest extends CommandTest {

    @Test
    void logsShowsOneInstanceOrAllInstances() {
        aion.on(
                        "GET /api/services/watch",
                        200,
                        "{\"name\":\"watch\",\"instances\":[{\"number\":2},{\"number\":1},{\"number\":1}]}")
                .text("GET /api/services/watch/1/log?lines=100&follow=false", "one\n")
                .text("GET /api/services/watch/2/log?lines=100&follow=false", "two\nthree\n")
                .text("GET /api/services/watch/2/log?lines=1&follow=true", "three\n");
        assertThat(run("logs", "watch").out()).isEqualTo("watch-1 | one\nwatch-2 | two\nwatch-2 | three\n");
        assertThat(run("logs", "watch", "-n", "2", "--lines", "1", "-f").out()).isEqualTo("three\n");
        assertThat(run("logs", "nobody").code()).isEqualTo(5);
    }

    @Test
    void followContinuesAfterAionRestarts() {
        aion.on("GET /api/services/watch", 200, "{\"name\":\"watch\",\"instances\":[{\"number\":1},{\"number\":2}]}");
        // Each stream ends, and aionctl reconnects until the instance no longer exists.
        for (int number : new int[] {1, 2}) {
            String log = "GET /api/services/watch/" + number + "/log?lines=";
            aion.text(log + "100&follow=true", "before\n")
                    .on(log + "0&follow=true", 503, "{\"detail\":\"AION is starting\"}")
                    .text(log + "0&follow=true", "after\n")
                    .on(log + "0&follow=true", 404, "{\"detail\":\"there is no such instance\"}");
        }
        CommandResult run = run("logs", "watch", "-f");
        assertThat(run.out().lines())
                .containsExactlyInAnyOrder(
                        "watch-1 | before", "watch-2 | before", "watch-1 | after", "watch-2 | after");
        assertThat(run.err())
                .startsWith("aionctl: AION is starting\n")
                .endsWith("aionctl: there is no such instance\n");
        assertThat(run.code()).isEqualTo(5);
    }
}
