package io.aion.system;

import static io.aion.system.Sites.TIMEOUT_OPTION;
import static io.aion.system.Sites.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.testing.OnRabbitMq;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Repairs the state of a busy program on a worker through the master, and checks that no kanban is lost or repeated. */
@Tag("more")
@OnRabbitMq
class StateRepairTest {

    private static final String ENTRY = "pallet 7/a&b+c";
    private static final String FILE = """
            deviceName: office
            microservices:
              source:
                command: %s
                startup: yes
                targetNode: dock-1
                env: {PER_SECOND: "20"}
                nextService: {default: [{name: tally}]}
              tally: {command: %s, always: yes, targetNode: dock-1}
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Test
    void removesOneEntryOnAWorkerWhileKanbanArrive() throws Exception {
        try (Sites sites = new Sites(folder)) {
            sites.start("dock-1");
            Device master = sites.master();
            Device worker = sites.worker(1);
            master.apply(FILE.formatted(Programs.part("Source"), Programs.part("Tally")));
            soon().untilAsserted(() -> assertThat(state(master, "tally").out())
                    .containsPattern("entry +pallet 7/a&b\\+c +\"stuck\"")
                    .containsPattern("timer +late +20\\d\\d-"));

            ProcessHandle first = worker.process("tally");
            assertThat(state(master, "tally", "--remove", "late").exits(5).err())
                    .contains("has no entry 'late'");
            assertThat(state(master, "source").exits(5).err()).contains("has stored no state");
            String token = Files.readString(master.home().resolve("token"));
            Files.writeString(master.home().resolve("token"), "wrong");
            assertThat(state(master, "tally").exits(5).err()).contains("token");
            state(master, "tally", "--remove", ENTRY).exits(5);
            Files.writeString(master.home().resolve("token"), token);
            assertThat(first.isAlive()).isTrue();

            assertThat(state(master, "tally", "--remove", ENTRY).exits(0).out())
                    .contains("REMOVED VALUE", ENTRY, "stuck");
            assertThat(first.isAlive()).isFalse();

            Path source = worker.data().resolve("source_1");
            Files.createFile(source.resolve("stop"));
            soon().until(() -> Files.exists(source.resolve("done")));
            int sent = Files.readAllLines(source.resolve("confirmed")).size();
            soon().untilAsserted(() -> assertThat(state(master, "tally").out())
                    .matches("KIND.*\\nentry +total +" + sent + "\\ntimer +late .*\\n"));
            assertThat(worker.get("/api/dead")).isEmpty();
            assertThat(worker.text("/api/audit"))
                    .contains("remove '" + ENTRY + "' from the state of tally_1", "POST /api/services/tally/1/state")
                    .doesNotContain("stuck");
            assertThat(master.text("/api/audit")).contains("DELETE /api/workers/dock-1/api/services/tally/1/state");
        }
    }

    private static Aionctl.Result state(Device master, String... arguments) {
        Stream<String> options = Stream.of("--device", "dock-1", TIMEOUT_OPTION);
        return master.aionctl()
                .run(Stream.of(Stream.of("state"), Stream.of(arguments), options)
                        .flatMap(words -> words)
                        .toArray(String[]::new));
    }
}
