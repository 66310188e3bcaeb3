package io.aion.fleet.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ApplyResult;
import io.aion.fleet.desired.Author;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.DesiredSettings;
import io.aion.fleet.desired.ServicesDir;
import io.aion.fleet.programs.DeliveredFiles;
import io.aion.programs.FolderListing;
import io.aion.programs.ProgramManifest;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.services.DevicePart;
import io.aion.services.change.Change;
import io.aion.services.split.Worker;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.FileSystemUtils;

/**
 * Tests the upload of the files next to services.yml, from a user's folder to a device (the master) and on to a device
 * that it manages (its worker). The folders {@code user}, {@code master} and {@code shop} stand for the three machines.
 */
class FolderApplierTest {

    private static final String FILE = """
            microservices:
              watch: {command: [./watch/run], fromFolder: yes}
              limits: {readyMade: {folder: {path: $(AION_SERVICES_DIR), pattern: limits.csv}}}
              gauge: {readyMade: {folder: {path: $(AION_SERVICES_DIR)/inbox}}}
              plc: {readyMade: {modbus: {host: plc, read: tags/press.csv}}}
              rows: {readyMade: {sql: {url: "sqlite:$(AION_SERVICES_DIR)/shop.db", table: t}}}
            """;

    @TempDir
    private Path root;

    private Node master;

    @BeforeEach
    void start() throws IOException {
        for (String path : List.of(
                "watch/run",
                "watch/old.py",
                "watch/seen.db-wal",
                "limits.csv",
                "tags/press.csv",
                "inbox/a.csv",
                "shop.db",
                "private.txt")) {
            write("user/" + path, "one");
        }
        write("user/watch/seen.db", "SQLite format 3\0");
        master = new Node("master", false);
    }

    @AfterEach
    void close() {
        master.file.close();
    }

    /** The data files are the inbox and the SQLite databases. Nothing refers to private.txt. */
    @Test
    void referencedFilesAreUploadedButDataFilesAreNot() throws Exception {
        assertThat(files(master.upload(FILE)))
                .containsExactly("limits.csv", "tags/press.csv", "watch/old.py", "watch/run");
        assertThat(root.resolve("master/config/tags/press.csv")).hasContent("one");
        assertThat(master.upload(FILE).changed()).isFalse();
    }

    @Test
    void changedFileAffectsOnlyItsMicroserviceAndARollbackRestoresIt() throws Exception {
        master.upload(FILE);
        byte[] first = master.file.validText();
        Optional<String> watch = master.delivered.versionOf(List.of("watch"));
        Optional<String> limits = master.delivered.versionOf(List.of("limits.csv"));
        master.file.close();
        master = new Node("master", false);
        write("user/watch/run", "two");
        Files.delete(root.resolve("user/watch/old.py"));

        master.upload(FILE);
        assertThat(root.resolve("master/config/watch/run")).hasContent("two");
        assertThat(root.resolve("master/config/watch/old.py")).doesNotExist();
        assertThat(master.delivered.versionOf(List.of("watch"))).isNotEqualTo(watch);
        assertThat(master.delivered.versionOf(List.of("limits.csv"))).isEqualTo(limits);

        // No upload ID, and true for a rollback.
        master.folder.apply(first, "", true, _ -> true, Author.UNKNOWN);
        assertThat(root.resolve("master/config/watch/run")).hasContent("one");
        assertThat(master.delivered.versionOf(List.of("watch"))).isEqualTo(watch);
    }

    @Test
    void filesWrittenOnTheDeviceAreKept() throws Exception {
        write("master/config/limits.csv", "by hand");
        // Nothing may be written through this link either.
        Files.createSymbolicLink(root.resolve("master/config/tags"), Files.createDirectory(root.resolve("elsewhere")));
        master.upload(FILE);
        write("master/config/watch/old.py", "edited");
        Files.delete(root.resolve("user/watch/old.py"));

        assertThat(master.upload(FILE).faults())
                .anyMatch(fault -> fault.message().startsWith("limits.csv was written or changed"));
        assertThat(root.resolve("master/config/limits.csv")).hasContent("by hand");
        assertThat(root.resolve("master/config/watch/old.py")).hasContent("edited");
        assertThat(root.resolve("elsewhere")).isEmptyDirectory();
    }

    @Test
    void fileWrittenOnTheDeviceIsNotDeletedEvenIfAnIdenticalOneWasUploaded() throws Exception {
        master.upload(FILE);
        // Three files are written on the device, and the user has identical copies.
        for (String path : List.of("watch/zero.txt", "watch/old.py", "watch/copied.py")) {
            write("master/config/" + path, "12.7");
            write("user/" + path, "12.7");
        }
        master.upload(FILE);
        // AION overwrites this one, so it may later delete it.
        write("user/watch/copied.py", "two");
        master.upload(FILE);
        assertThat(root.resolve("master/config/watch/copied.py")).hasContent("two");
        master.file.close();
        master = new Node("master", false);
        for (String name : List.of("zero.txt", "old.py", "copied.py")) {
            Files.delete(root.resolve("user/watch/" + name));
        }

        ApplyResult applied = master.upload(FILE);
        assertThat(files(applied)).containsExactly("watch/copied.py");
        assertThat(applied.faults()).anyMatch(fault -> fault.message().startsWith("watch/zero.txt was written"));
        assertThat(root.resolve("master/config/watch/zero.txt")).hasContent("12.7");
        assertThat(root.resolve("master/config/watch/old.py")).hasContent("12.7");
        // The warning is given only once.
        assertThat(master.upload(FILE).faults())
                .noneMatch(fault -> fault.message().contains("zero.txt"));
    }

    @Test
    void invalidServicesFileChangesNoOtherFile() throws Exception {
        assertThat(master.upload(FILE + "  wrong: {scale: many}\n").wasRejected())
                .isTrue();
        assertThat(root.resolve("master/config/limits.csv")).doesNotExist();
    }

    /** {@code processes} says whether the worker runs its microservices as local processes or as pods. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWorkerGetsItsFiles(boolean processes) throws Exception {
        Worker joined =
                new Worker("shop", "a2V5", new Worker.MasterAddress("office", "127.0.0.1", 11_012), Set.of(), false);
        master.fleet.workerList().replaceJoined(List.of(joined), Set.of("shop"));
        master.file.syncWithFleet();
        master.upload(FILE.replaceAll("(watch|limits): \\{", "$0targetNode: shop, "));
        DevicePart part = Objects.requireNonNull(master.file.workerParts().get("shop"));
        Node worker = new Node("shop", processes);
        assertThat(worker.place.missingPrograms(part.file().programs())).containsOnlyKeys("./watch", "file limits.csv");

        // Stands in for the worker's download.
        FileSystemUtils.copyRecursively(root.resolve("master/programs"), root.resolve("shop/programs"));
        ApplyResult applied =
                worker.folder.apply(part.text().getBytes(StandardCharsets.UTF_8), "", false, _ -> true, Author.UNKNOWN);
        worker.file.close();

        // A worker that runs local processes installs the program "watch" separately, and not as a changed file.
        assertThat(files(applied))
                .isEqualTo(processes ? List.of("limits.csv") : List.of("limits.csv", "watch/old.py", "watch/run"));
        assertThat(root.resolve("shop/config/limits.csv")).hasContent("one");
    }

    /** Returns the names of the files that the apply has changed. */
    private static List<String> files(ApplyResult applied) {
        return applied.changes().stream()
                .filter(change ->
                        change.subject().equals("file") && !change.name().isEmpty())
                .map(Change::name)
                .toList();
    }

    private void write(String path, String content) throws IOException {
        Files.createDirectories(Objects.requireNonNull(root.resolve(path).getParent()));
        Files.writeString(root.resolve(path), content);
    }

    /** One device, whose AION_HOME is the folder with its name. Creating it again simulates a restart. */
    private final class Node {
        private final ServicesDir place;
        private final FleetStore fleet;
        private final DesiredFile file;
        private final DeliveredFiles delivered;
        private final FolderApplier folder;

        Node(String name, boolean processes) throws IOException {
            place = new ServicesDir(root.resolve(name + "/config"), root.resolve(name), processes);
            DesiredSettings settings = new DesiredSettings(place.folder(), 1 << 20, 3, Duration.ofHours(1));
            fleet = new FleetStore(place.folder());
            file = DesiredFile.open(
                    settings.createFolderSource(), settings, fleet, _ -> List.of(), () -> true, Clock.systemUTC());
            Workers workers = new Workers(
                    file, fleet, (_, _, _, _) -> new CompletableFuture<>(), Duration.ZERO, Clock.systemUTC(), () -> 0);
            delivered = new DeliveredFiles(place.home(), place.folder());
            folder = new FolderApplier(file, new ProgramApplier(file, settings, fleet, workers), place, delivered);
        }

        /** Uploads the user's files that {@code FILE} refers to, and applies the text as services.yml. */
        ApplyResult upload(String text) throws IOException, ApplyException {
            List<ProgramFile> all = new ArrayList<>();
            for (String path : place.filesToUploadFor(file.parseAccepted(FILE.getBytes(StandardCharsets.UTF_8)))) {
                all.addAll(FolderListing.ofUser().listRelative(root.resolve("user"), path));
            }
            ProgramManifest manifest = new ProgramManifest(all);
            ProgramStore store = new ProgramStore(place.home());
            store.add(manifest);
            for (ProgramFile one : all) {
                Files.copy(
                        root.resolve("user/" + one.path()),
                        store.contentPath(one.hash()),
                        StandardCopyOption.REPLACE_EXISTING);
            }
            return folder.apply(text.getBytes(StandardCharsets.UTF_8), manifest.id(), false, _ -> true, Author.UNKNOWN);
        }
    }
}
