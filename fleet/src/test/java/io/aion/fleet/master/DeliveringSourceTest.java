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

/** The files that come with services.yml, as from a ConfigMap. */
class DeliveringSourceTest {

    private static final String FILE = """
            microservices:
              watch: {command: [./watch/run], fromFolder: yes}
              limits: {readyMade: {folder: {path: $(AION_SERVICES_DIR), pattern: limits.csv}}}
            """;

    @TempDir
    private Path home;

    private final Map<String, byte[]> beside = new HashMap<>();
    private String text = FILE;
    private Runnable changed = () -> {};
    private FleetStore fleet;
    private DesiredFile file;

    @BeforeEach
    void start() throws IOException {
        beside.put("watch/run", "#!/bin/sh".getBytes(UTF_8));
        beside.put("limits.csv", "one".getBytes(UTF_8));
        beside.put("watchers.txt", "not named".getBytes(UTF_8));
        open();
    }

    @Test
    void namedFilesArriveAndAChangeOfOneIsARevision() throws IOException {
        assertThat(home.resolve("config/watch/run")).isExecutable();
        assertThat(home.resolve("config/watchers.txt")).doesNotExist();
        limitsBecome("two");
        assertThat(home.resolve("config/limits.csv")).hasContent("two");
        assertThat(file.revisions()).hasSize(2);

        file.close();
        open();
        assertThat(file.revisions()).hasSize(2);
    }

    @Test
    void aWrongFileChangesNothingBesideIt() {
        text = FILE + "  wrong: {scale: many}\n";
        limitsBecome("two");
        assertThat(home.resolve("config/limits.csv")).hasContent("one");
        assertThat(file.faults()).isNotEmpty();
    }

    @Test
    void aFileThatCannotBeWrittenIsAFaultUntilItCan() throws IOException {
        Path obstacle = Files.createDirectories(home.resolve("config/.limits.csv.part/in-the-way"));
        limitsBecome("two");
        assertThat(file.faults()).isNotEmpty();
        Files.delete(obstacle);
        changed.run();
        assertThat(home.resolve("config/limits.csv")).hasContent("two");
        assertThat(file.faults()).isEmpty();
    }

    @Test
    void aChangedFileAloneChangesTheWorkersPart() throws IOException {
        Worker shop =
                new Worker("shop", "a2V5", new Worker.MasterAddress("office", "127.0.0.1", 11_012), Set.of(), false);
        fleet.workerList().replaceJoined(List.of(shop), Set.of("shop"));
        text = FILE.replace("limits: {", "limits: {targetNode: shop, ");
        changed.run();
        String before = pinOfLimits();
        limitsBecome("two");
        assertThat(pinOfLimits()).isNotEqualTo(before);
    }

    @Test
    void theLimitsOfAnAlarmReachAClusterAndAWorker() throws IOException {
        text = "microservices:\n  beyond: {readyMade: {alarm: {limits: limits.csv}}}\n";
        limitsBecome("two");
        assertThat(home.resolve("config/limits.csv")).hasContent("two");

        Worker shop =
                new Worker("shop", "a2V5", new Worker.MasterAddress("office", "127.0.0.1", 11_012), Set.of(), false);
        fleet.workerList().replaceJoined(List.of(shop), Set.of("shop"));
        text = text.replace("beyond: {", "beyond: {targetNode: shop, ");
        changed.run();
        String before = pinOfLimits();
        limitsBecome("three");
        assertThat(pinOfLimits()).isNotEqualTo(before);
    }

    private String pinOfLimits() {
        return Objects.requireNonNull(Objects.requireNonNull(file.workerParts().get("shop"))
                .file()
                .programs()
                .get("file limits.csv"));
    }

    private void limitsBecome(String content) {
        beside.put("limits.csv", content.getBytes(UTF_8));
        changed.run();
    }

    private void open() throws IOException {
        Path config = home.resolve("config");
        fleet = new FleetStore(config);
        file = DesiredFile.open(
                new DeliveringSource(
                        new Told(), new ServicesDir(config, home, false), new DeliveredFiles(home, config), fleet),
                new DesiredSettings(config, 1 << 20, 5, Duration.ofHours(1)),
                fleet,
                _ -> List.of(),
                () -> true,
                Clock.systemUTC());
    }

    private final class Told implements ServicesSource {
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
            return beside;
        }

        @Override
        public void replace(byte[] content) throws ApplyException {
            throw new ApplyException("change it there");
        }

        @Override
        public void watch(Runnable listener) {
            changed = listener;
        }

        @Override
        public void close() {}
    }
}
