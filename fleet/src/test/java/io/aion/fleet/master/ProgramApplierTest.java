package io.aion.fleet.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ApplyResult;
import io.aion.fleet.desired.Author;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.DesiredSettings;
import io.aion.programs.ProgramManifest.ProgramFile;
import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.change.Change;
import io.aion.services.split.Worker;
import io.aion.services.split.Worker.MasterAddress;
import io.aion.spring.programs.ProgramStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which version of a program folder the master gives to its workers (the devices that it manages), with real
 * files. Applying services.yml pins each folder to a content hash in the worker's part: the services.yml that the
 * master generates for it.
 */
class ProgramApplierTest {

    private static final String SERVICES_YML = """
            microservices:
              orders: {}
              press: {targetNode: press-*, command: [./press/run]}
              pack: {targetNode: pack-1}
            """;

    @TempDir
    private Path home;

    private DesiredSettings settings;
    private FleetStore fleet;
    private DesiredFile file;

    @BeforeEach
    void start() throws IOException {
        // Keeps 3 revisions of services.yml.
        settings = new DesiredSettings(home.resolve("config"), 1 << 20, 3, Duration.ofHours(1));
        write("config/press/run", "one");
        // A microservice without a command runs from Runtime/<name>.
        write("Runtime/pack/run", "pack");
        write("Runtime/orders/run", "stays here");
        open();
        join("press-1", "pack-1");
    }

    @AfterEach
    void close() {
        file.close();
    }

    @Test
    void changedCodeAffectsOnlyTheWorkersThatRunIt() throws Exception {
        apply(SERVICES_YML);
        String before = programId("press-1");
        String other = part("pack-1").text();
        assertThat(programs("press-1")).containsOnlyKeys("./press");
        assertThat(programs("pack-1")).containsOnlyKeys("Runtime/pack");
        // The master runs its own program, "orders", without a pinned version.
        assertThat(file.current().programs()).isEmpty();
        assertThat(apply(SERVICES_YML).changed()).isFalse();

        write("config/press/run", "two");
        ApplyResult plan = newApplier().preview(bytes(SERVICES_YML), false);
        // Only the first versions of press and pack are stored, because a preview stores nothing.
        assertThat(home.resolve("programs/manifests").toFile().list()).hasSize(2);
        // The text in effect pins the old versions. Applying it must pin the new ones all the same.
        ApplyResult applied = apply(new String(file.validText(), StandardCharsets.UTF_8));

        assertThat(applied.workers()).isEqualTo(plan.workers()).hasSize(1);
        assertThat(applied.workers().getFirst().changes())
                .map(Change::toString)
                .containsExactly("~ microservice press program ./press: " + before.substring(0, 12) + " -> "
                        + programId("press-1").substring(0, 12));
        assertThat(part("pack-1").text()).isEqualTo(other);
    }

    @Test
    void rollbackRestoresTheProgramVersionsOfItsRevision() throws Exception {
        // Without the folder, the revision pins no version, and the worker uses the program that is installed on it.
        Files.move(home.resolve("config/press"), home.resolve("away"));
        apply(SERVICES_YML);
        byte[] installedOnWorker = file.validText();
        Files.move(home.resolve("away"), home.resolve("config/press"));
        apply(SERVICES_YML);
        byte[] first = file.validText();
        String one = programId("press-1");
        write("config/press/run", "two");
        apply(SERVICES_YML);

        rollback(first);
        assertThat(programId("press-1")).isEqualTo(one);
        rollback(installedOnWorker);
        assertThat(programs("press-1")).isEmpty();
        // Removing the folder also removes a pinned version.
        apply(SERVICES_YML);
        Files.move(home.resolve("config/press"), home.resolve("away"));
        apply(SERVICES_YML);
        assertThat(programs("press-1")).isEmpty();
    }

    @Test
    void aRestartSendsNoCodeThatWasNotApplied() throws Exception {
        apply(SERVICES_YML);
        String applied = programId("press-1");
        write("config/press/run", "half edited");

        restartWith(SERVICES_YML);
        assertThat(programId("press-1")).isEqualTo(applied);
        assertThat(file.revisions()).hasSize(1);

        // A changed services.yml counts as an apply.
        restartWith(SERVICES_YML + "  more: {}\n");
        assertThat(programId("press-1")).isNotEqualTo(applied);
    }

    @Test
    void workerThatJoinsAfterTheApplyGetsAProgramThatNoWorkerRanBefore() throws Exception {
        join("pack-1");
        apply(SERVICES_YML);
        join("pack-1", "press-7");
        assertThat(programFiles("press-7")).containsExactly("run");
    }

    @Test
    void virtualEnvironmentsAndIgnoredFilesAreNotSent() throws Exception {
        for (String path : List.of(
                ".venv/x",
                "env/pyvenv.cfg",
                "a/node_modules/x",
                "a/__pycache__/x",
                ".git/x",
                "bin/x",
                "bin/kept",
                "a/b.log",
                "a/bin/x")) {
            write("config/press/" + path, "x");
        }
        // Ignores the top-level bin except bin/kept, and all .log files. A link within the folder is sent.
        write("config/press/.dockerignore", "# built here\r\n/bin/\r\n**/*.l[a-z]g\r\n!bin/kept\r\n");
        Files.createSymbolicLink(home.resolve("config/press/a/again"), Path.of("../run"));

        apply(SERVICES_YML);

        assertThat(programFiles("press-1")).containsExactly(".dockerignore", "a/again", "a/bin/x", "bin/kept", "run");
    }

    @Test
    void folderWithEscapingOrBrokenLinksIsRejected() throws Exception {
        Files.createSymbolicLink(home.resolve("config/press/out"), home.resolve("Runtime/orders"));
        Files.createSymbolicLink(home.resolve("config/press/loop"), Path.of("."));
        Files.createSymbolicLink(home.resolve("config/press/lost"), Path.of("nothing"));

        ApplyResult refused = newApplier().apply(bytes(SERVICES_YML), false, _ -> true, Author.UNKNOWN);

        assertThat(refused.faults())
                .map(Fault::toString)
                .singleElement()
                .asString()
                .contains(
                        ":3:1: error: the folder ./press of 'press'",
                        "out points outside the folder",
                        "forms a loop",
                        "lost points to a file that does not exist");
        assertThat(file.isLoaded()).isFalse();

        // If the file is found at startup instead, only the worker with that folder is affected.
        restartWith(SERVICES_YML);
        assertThat(part("press-1").errors()).hasSize(1);
        assertThat(programFiles("pack-1")).containsExactly("run");
    }

    @Test
    void singleFileNextToServicesYmlIsSentWithoutItsFolder() throws Exception {
        write("config/press.py", "x");

        apply(SERVICES_YML.replace("./press/run", "python3, $(AION_SERVICES_DIR)/press.py"));

        assertThat(programs("press-1")).containsOnlyKeys("file press.py");
        assertThat(programFiles("press-1")).containsExactly("press.py");
    }

    @Test
    void programsThatNoRevisionUsesAreDeleted() throws Exception {
        apply(SERVICES_YML);
        ProgramStore store = new ProgramStore(home);
        String oldest = programId("press-1");
        Files.createDirectories(store.versionPath(oldest).resolve(".venv"));
        // These three revisions displace the first one.
        for (String code : List.of("two", "three", "four")) {
            write("config/press/run", code);
            apply(SERVICES_YML);
        }

        // An unused version is deleted only when it is a day old.
        new ProgramSweeper(file, fleet, () -> true, Clock.systemUTC()).sweep();
        assertThat(store.readManifest(oldest)).isPresent();
        new ProgramSweeper(file, fleet, () -> true, Clock.offset(Clock.systemUTC(), Duration.ofDays(2))).sweep();

        assertThat(store.readManifest(oldest)).isEmpty();
        assertThat(home.resolve("programs/versions")).isEmptyDirectory();
        try (Stream<Path> kept = Files.list(home.resolve("programs/files"))) {
            for (Path one : kept.toList()) {
                assertThat(Files.readString(one)).isIn("two", "three", "four", "pack");
            }
        }
        assertThat(home.resolve("programs/files").toFile().list()).hasSize(4);
    }

    private void open() throws IOException {
        fleet = new FleetStore(settings.folder());
        file = DesiredFile.open(
                settings.createFolderSource(), settings, fleet, _ -> List.of(), () -> true, Clock.systemUTC());
    }

    private ProgramApplier newApplier() {
        return new ProgramApplier(
                file,
                settings,
                fleet,
                new Workers(
                        file,
                        fleet,
                        (_, _, _, _) -> new CompletableFuture<>(),
                        Duration.ZERO,
                        Clock.systemUTC(),
                        () -> 0));
    }

    private void restartWith(String text) throws IOException {
        close();
        write("config/services.yml", text);
        open();
    }

    /** Makes these devices the master's only workers. */
    private void join(String... names) throws IOException {
        MasterAddress master = new MasterAddress("office", "127.0.0.1", 11_012);
        fleet.workerList()
                .replaceJoined(
                        Stream.of(names)
                                .map(name -> new Worker(name, "a2V5", master, Set.of(), false))
                                .toList(),
                        Set.of(names));
        file.syncWithFleet();
    }

    private ApplyResult apply(String text) throws ApplyException {
        ApplyResult applied = newApplier().apply(bytes(text), false, _ -> true, Author.UNKNOWN);
        assertThat(applied.wasRejected()).as(applied.faults().toString()).isFalse();
        return applied;
    }

    private void rollback(byte[] revision) throws ApplyException {
        assertThat(newApplier().apply(revision, true, _ -> true, Author.UNKNOWN).changed())
                .isTrue();
    }

    private DevicePart part(String worker) {
        return Objects.requireNonNull(file.workerParts().get(worker));
    }

    /** Returns the ID of each program version that the worker gets, by folder. */
    private Map<String, String> programs(String worker) {
        return part(worker).file().programs();
    }

    private String programId(String worker) {
        assertThat(programs(worker)).hasSize(1);
        return programs(worker).values().iterator().next();
    }

    private List<String> programFiles(String worker) throws IOException {
        return new ProgramStore(home)
                .readManifest(programId(worker)).orElseThrow().files().stream()
                        .map(ProgramFile::path)
                        .toList();
    }

    private void write(String path, String content) throws IOException {
        Files.createDirectories(home.resolve(path).resolveSibling(".").normalize());
        Files.writeString(home.resolve(path), content);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
