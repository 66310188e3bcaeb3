package io.aion.fleet.master;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.DeliveringSource;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.DesiredSettings;
import io.aion.fleet.desired.ServicesDir;
import io.aion.fleet.desired.ServicesSource;
import io.aion.fleet.programs.DeliveredFiles;
import io.aion.services.split.Worker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the delivery of files that a source such as a ConfigMap bundles with services.yml. They are installed in the
 * folder {@code config}. A worker is a managed device, and its "part" is the services.yml generated for it.
 */
class DeliveringSourceTest {

    private static final String FILE = """
            microservices:
              watch: {command: [./watch/run], fromFolder: yes}
              limits: {readyMade: {folder: {path: $(AION_SERVICES_DIR), pattern: limits.csv}}}
            """;

    @TempDir
    private Path home;

    private final Map<String, byte[]> bundled = new HashMap<>();
    private String text = FILE;
    private Runnable sourceListener = () -> {};
    private FleetStore fleet;
    private DesiredFile file;

    @BeforeEach
    void start() throws IOException {
        bundled.put("watch/run", "#!/bin/sh".getBytes(UTF_8));
        bundled.put("limits.csv", "one".getBytes(UTF_8));
        bundled.put("watchers.txt", "not named".getBytes(UTF_8));
        open();
    }

    @Test
    void referencedFilesAreDeliveredAndAChangedFileCreatesARevision() throws IOException {
        assertThat(home.resolve("config/watch/run")).isExecutable();
        // services.yml does not refer to this file.
        assertThat(home.resolve("config/watchers.txt")).doesNotExist();
        changeLimits("two");
        assertThat(home.resolve("config/limits.csv")).hasContent("two");
        assertThat(file.revisions()).hasSize(2);

        // A restart adds no revision.
        file.close();
        open();
        assertThat(file.revisions()).hasSize(2);
    }

    @Test
    void invalidServicesFileChangesNoBundledFile() {
        text = FILE + "  wrong: {scale: many}\n";
        changeLimits("two");
        assertThat(home.resolve("config/limits.csv")).hasContent("one");
        assertThat(file.faults()).isNotEmpty();
    }

    @Test
    void unwritableFileIsReportedUntilItCanBeWritten() throws IOException {
        // A folder takes the name of the temporary file.
        Path obstacle = Files.createDirectories(home.resolve("config/.limits.csv.part/in-the-way"));
        changeLimits("two");
        assertThat(file.faults()).isNotEmpty();
        Files.delete(obstacle);
        sourceListener.run();
        assertThat(home.resolve("config/limits.csv")).hasContent("two");
        assertThat(file.faults()).isEmpty();
    }

    @Test
    void aChangedFileAloneChangesTheWorkersPart() throws IOException {
        // Only the worker's name matters here.
        Worker shop =
                new Worker("shop", "a2V5", new Worker.MasterAddress("office", "127.0.0.1", 11_012), Set.of(), false);
        fleet.workerList().replaceJoined(List.of(shop), Set.of("shop"));
        text = FILE.replace("limits: {", "limits: {targetNode: shop, ");
        sourceListener.run();
        String before = pinOfLimits();
        changeLimits("two");
        assertThat(pinOfLimits()).isNotEqualTo(before);
    }

    @Test
    void limitsFileOfAnAlarmIsDeliveredLocallyAndToAWorker() throws IOException {
        text = "microservices:\n  beyond: {readyMade: {alarm: {limits: limits.csv}}}\n";
        changeLimits("two");
        assertThat(home.resolve("config/limits.csv")).hasContent("two");

        Worker shop =
                new Worker("shop", "a2V5", new Worker.MasterAddress("office", "127.0.0.1", 11_012), Set.of(), false);
        fleet.workerList().replaceJoined(List.of(shop), Set.of("shop"));
        text = text.replace("beyond: {", "beyond: {targetNode: shop, ");
        sourceListener.run();
        String before = pinOfLimits();
        changeLimits("three");
        assertThat(pinOfLimits()).isNotEqualTo(before);
    }

    /** Returns the version of limits.csv that is recorded (pinned) in the worker's part. */
    private String pinOfLimits() {
        return Objects.requireNonNull(Objects.requireNonNull(file.workerParts().get("shop"))
                .file()
                .programs()
                .get("file limits.csv"));
    }

    private void changeLimits(String content) {
        bundled.put("limits.csv", content.getBytes(UTF_8));
        sourceListener.run();
    }

    private void open() throws IOException {
        Path config = home.resolve("config");
        fleet = new FleetStore(config);
        file = DesiredFile.open(
                new DeliveringSource(
                        new StubSource(),
                        new ServicesDir(config, home, false),
                        new DeliveredFiles(home, config),
                        fleet),
                new DesiredSettings(config, 1 << 20, 5, Duration.ofHours(1)),
                fleet,
                _ -> List.of(),
                () -> true,
                Clock.systemUTC());
    }

    private final class StubSource implements ServicesSource {
        @Override
        public String name() {
            return "services.yml";
        }

        @Override
        public String location() {
            return "the place";
        }

        @Override
        public SourceContent readContent(long limit) {
            return new SourceContent.Text(text.getBytes(UTF_8));
        }

        @Override
        public Map<String, byte[]> bundledFiles() {
            return bundled;
        }

        @Override
        public void replace(byte[] content) throws ApplyException {
            throw new ApplyException("change it there");
        }

        @Override
        public void watch(Runnable listener) {
            sourceListener = listener;
        }

        @Override
        public void close() {}
    }
}
