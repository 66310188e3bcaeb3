package io.aion.fleet.desired;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.fleet.master.FleetStore;
import io.aion.spring.AtomicFile;
import io.aion.spring.ServicesView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests versions of services.yml that are valid YAML, but would stop or change more than their author intended. Each
 * accepted version is stored as a revision, in a file named by its time and hash.
 */
class HarmfulFileTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SERVICES_A_B = "microservices:\n  a:\n  b:\n";
    private static final String NO_SERVICES = "microservices: {}\n";

    @TempDir
    private Path folder;

    @Test
    void resultTellsWhetherAllMicroservicesWouldStop() throws Exception {
        try (DesiredFile file = open()) {
            assertThat(file.apply(bytes(SERVICES_A_B)).endsEverything()).isFalse();
            assertThat(file.preview(bytes(NO_SERVICES)).endsEverything()).isTrue();
            assertThat(file.preview(bytes("microservices: {c: {}}")).endsEverything())
                    .isTrue();
            assertThat(file.preview(bytes("microservices: {b: {}}")).endsEverything())
                    .isFalse();
            assertThat(file.preview(bytes("microservices: {c: {renamedFrom: a}}"))
                            .endsEverything())
                    .isFalse();
            // After an explicit apply, only the result says so, and no warning remains.
            assertThat(file.apply(bytes("microservices: {c: {}}")).endsEverything())
                    .isTrue();
            assertThat(file.faults()).isEmpty();
        }
    }

    @Test
    void watchedFileThatStopsAllMicroservicesHasAWarningUntilTheNextChange() throws Exception {
        try (DesiredFile file = open()) {
            file.apply(bytes(SERVICES_A_B));
            write("microservices: {c: {}}");
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(file.faults())
                            .singleElement()
                            .asString()
                            .contains("ENDS EVERY MICROSERVICE THAT RAN BEFORE: a, b", "aionctl rollback"));
            write("microservices: {c: {}, d: {}}");
            await().atMost(TIMEOUT).until(() -> file.faults().isEmpty());
        }
    }

    @Test
    void unrelatedFileStopsNoMicroservice() throws Exception {
        try (DesiredFile file = open()) {
            file.apply(bytes(SERVICES_A_B));
            assertThat(file.apply(bytes("{\"celsius\": 212}")).wasRejected()).isTrue();
            write("# microservices:\n#   a:\n");
            await().atMost(TIMEOUT).until(() -> file.faults().toString().contains("only comments"));
            assertThat(file.current().microservices()).containsOnlyKeys("a", "b");
        }
    }

    /**
     * The newest revision has "d" indented wrongly. It stands for a file that an older AION accepted, and that is now
     * an error. An upgrade must not go back to an older revision, or run nothing.
     */
    @Test
    void aRevisionThatAnEarlierVersionAcceptedStaysInEffect() throws Exception {
        String misplaced = "microservices:\n  c:\n    always: yes\n    d:\n      always: yes\n";
        Path revisions = Files.createDirectory(folder.resolve("revisions"));
        Files.writeString(revisions.resolve("20260101T100000000Z-aaaaaaaaaaaa.yml"), SERVICES_A_B);
        Files.writeString(revisions.resolve("20260102T100000000Z-bbbbbbbbbbbb.yml"), misplaced);
        write(misplaced);
        try (DesiredFile file = open()) {
            assertThat(file.current().microservices()).containsOnlyKeys("c");
            assertThat(file.faults()).singleElement().asString().contains("wrong indentation");
            // AION's other services see the same file.
            ServicesView view = new ServicesView(folder.resolve("services.yml"));
            view.reload();
            assertThat(view.current()).isEqualTo(file.current());
        }
    }

    @Test
    void pathsThatAFileUsesInTheServicesFolderAreListed() throws IOException {
        Files.createFile(
                Files.createDirectories(folder.resolve("Runtime/installed")).resolve("run"));
        Files.createFile(Files.createDirectories(folder.resolve("config")).resolve("app.jar"));
        // The services folder, AION's home, and that microservices run as local processes.
        ServicesDir dir = new ServicesDir(folder.resolve("config"), folder, true);
        // Expects the folder, the paths needed in it, and the commands among them that are missing. "installed" is
        // found in Runtime instead, and the web page "desk" needs a folder with its name.
        assertThat(dir.pathsUsedBy(bytes("""
                        microservices:
                          reader: {command: [./reader/run], env: {IN: $(AION_SERVICES_DIR)/in}}
                          store: {command: [java, -cp, '$(AION_SERVICES_DIR)/app.jar:/lib/more.jar', a/b]}
                          installed: {command: [./installed/run]}
                          absolute: {command: [/bin/true]}
                        pages:
                          desk: {port: 8100}
                        """)))
                .isEqualTo(new ServicesDirUse(
                        folder.resolve("config").toString(),
                        List.of("./reader/run", "in", "app.jar", "desk"),
                        List.of("./reader/run")));
    }

    private DesiredFile open() throws IOException {
        // At most 10,000 bytes and 20 revisions, polled every 500 ms.
        DesiredSettings settings = new DesiredSettings(folder, 10_000, 20, Duration.ofMillis(500));
        return DesiredFile.open(
                settings.createFolderSource(),
                settings,
                new FleetStore(settings.folder()),
                services -> List.of(),
                () -> true,
                Clock.systemUTC());
    }

    private void write(String content) throws IOException {
        AtomicFile.shared(folder.resolve("services.yml")).write(bytes(content));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
