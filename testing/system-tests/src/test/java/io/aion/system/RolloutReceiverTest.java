package io.aion.system;

import static io.aion.system.Sites.TIMEOUT_OPTION;
import static io.aion.system.Sites.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.OnRabbitMq;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Checks on real devices that a roll-out stops if the master's receiver fails on the kanban of a changed worker. */
@Tag("more")
@OnRabbitMq
class RolloutReceiverTest {

    private static final String FILE = """
            deviceName: office
            microservices:
              scale:
                command: %s
                always: yes
                startup: yes
                targetNode: dock-*
                env: {DO: %s}
                nextService: {default: [{name: recorder}]}
              recorder: {command: %s, always: yes, startup: yes}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void aChangeThatBreaksTheMastersReceiverIsRolledBackAtTheFirstWorker() throws Exception {
        try (Sites sites = new Sites(folder)) {
            sites.start("dock-1", "dock-2");
            Device master = sites.master();
            master.apply(file("weigh"));
            sites.awaitCurrent();
            soon().untilAsserted(() -> assertThat(master.get("/api/workers"))
                    .allMatch(worker -> worker.at("/health/services/0/sent").asLong(0) > 75));
            int revisions = sites.worker(2).get("/api/file/revisions").size();

            master.apply(file("give-up"));
            soon().until(() ->
                    master.get("/api/rollout").path("state").asString().equals("stopped"));

            Aionctl.Result status =
                    master.aionctl().run("rollout", "status", TIMEOUT_OPTION).exits(7);
            assertThat(status.out())
                    .containsPattern(
                            "rolled back: recorder on office failed on \\d+ of \\d+ kanban from dock-1; before the change, 0 of")
                    .contains("it is no good");
            assertThat(status.err()).contains("aionctl dead resend --all --device office");
            JsonNode senders = master.get("/api/dead/by/service").at("/recorder/senders");
            assertThat(senders.propertyNames()).containsExactly("dock-1");
            sites.awaitCurrent();
            assertThat(sites.worker(1).text("/api/file")).contains("DO: weigh");
            assertThat(sites.worker(2).get("/api/file/revisions")).hasSize(revisions);
        }
    }

    private static String file(String action) {
        return FILE.formatted(Programs.part("Scale"), action, Programs.part("Moody"));
    }
}
