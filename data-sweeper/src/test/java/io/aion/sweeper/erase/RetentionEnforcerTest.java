package io.aion.sweeper.erase;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.spring.AionHome;
import io.aion.spring.ApiToken;
import io.aion.spring.AtomicFile;
import io.aion.sweeper.files.KeptFiles;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.tables.DatabasePaths;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.sweeper.waiting.PathHash;
import io.aion.sweeper.watch.DataPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Applies the retention periods for personal data in services.yml to real files, with a clock that is two hours ahead.
 * {@code Data/camera_1} is the folder of instance 1 of "camera". Without {@code folders}, an instance's whole folder
 * expires; with an empty value, nothing does.
 */
class RetentionEnforcerTest {

    private static final String FILE = """
            microservices:
              camera: {command: [x], personalData: {keep: 1h, folders: [frames]}}
              door: {command: [x], personalData: {keep: 1h}}
              other: {command: [x], personalData: {folders: [frames]}}
              plain: {command: [x]}
              unsure: {command: [x], personalData: {keep: 1h, folders: []}}
              unsaid: {command: [x], personalData: {keep: 1h, folders: }}
            """;

    @TempDir
    Path home;

    /** The files that a queued message (kanban) still refers to. */
    private final Set<String> needed = ConcurrentHashMap.newKeySet();

    private final FilesInUse filesInUse = new FilesInUse() {
        @Override
        public String useReason(long path) {
            return needed.stream().anyMatch(file -> PathHash.of(file) == path) ? "a kanban needs it" : "";
        }

        @Override
        public String uncertaintyReason(long written) {
            return "";
        }

        @Override
        public String note() {
            return "";
        }
    };

    private RetentionEnforcer newEnforcer(KeptFiles kept) {
        Clock clock = Clock.offset(Clock.systemUTC(), Duration.ofHours(2));
        return new RetentionEnforcer(
                new FormerServices(new AtomicFile(home.resolve("Data/.sweeper/personal"))),
                new FileEraser(home, kept, filesInUse, () -> DatabasePaths.EMPTY, Duration.ofMinutes(1), clock),
                new ErasureClient(keeper -> Optional.empty(), ApiToken.readOrCreate(new AionHome(home))),
                new DataPaths(home),
                clock);
    }

    private void file(String name) throws IOException {
        Path file = home.resolve("Data").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "12345");
    }

    private List<String> remainingFiles() throws IOException {
        try (Stream<Path> all = Files.walk(home.resolve("Data"))) {
            return all.filter(Files::isRegularFile)
                    .map(file -> home.resolve("Data").relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    /**
     * An erasure searches an alarm's text for a person's ID only if a placeholder in it names the ID's field, a part of
     * it, or its parent. A trailing ? makes a placeholder optional.
     */
    @Test
    void alarmTextsAreSearchedOnlyIfAPlaceholderCanQuoteTheId() {
        FormerServices former = new FormerServices(new AtomicFile(home.resolve("personal")));
        String file =
                "{gate: {personalData: {metadata: [person.id]}}, hot: {readyMade: {alarm: {when: bar > 1, text: '{bar} {%s}'}}}}";

        assertThat(List.of("person.id", "person.id?", "person.id.site", "person", "person.idle", "per"))
                .filteredOn(path -> former.searchedFields(services(file.replace("%s", path)))
                        .contains("alarm.text"))
                .containsExactly("person.id", "person.id?", "person.id.site", "person");
    }

    /** The files that the microservice left behind still contain personal data. */
    @Test
    void removedOrRenamedMicroserviceKeepsItsRetentionPeriod() throws Exception {
        AtomicFile stateFile = new AtomicFile(home.resolve("Data/.sweeper/personal"));
        Instant start = Instant.parse("2026-12-01T10:00:00Z");
        var before =
                services("{old: {personalData: {keep: 1h, metadata: [person.id]}}, b: {personalData: {keep: 1d}}}");
        var after = services("{new: {renamedFrom: old, personalData: {keep: 1h, metadata: [worker]}}, b: {}}");
        new FormerServices(stateFile).update(before, start);
        FormerServices former = new FormerServices(stateFile);
        assertThat(former.personFields(after)).containsExactly("worker", "person.id");
        // "trouble.reason" is the text of a health alert, which may quote an ID.
        assertThat(former.searchedFields(after)).containsExactly("worker", "person.id", "trouble.reason");
        assertThat(former.update(after, start)).containsOnlyKeys("new", "old");
        // "old" is forgotten one retention period (1 h) after its removal. "new" is still listed, so it never is.
        former.forgetIfExpired("old", start.plusSeconds(3_599));
        assertThat(former.update(after, start))
                .as("the log may still hold its kanban")
                .containsOnlyKeys("new", "old");
        former.forgetIfExpired("old", start.plusSeconds(3_600));
        former.forgetIfExpired("new", start.plusSeconds(9_999));
        assertThat(former.update(after, start)).containsOnlyKeys("new");

        // The files of a renamed microservice also expire under its former name.
        file("door_1/x");
        RetentionEnforcer enforcer =
                newEnforcer(new KeptFiles(home, new AtomicFile(home.resolve("Data/.sweeper/kept"))));
        former.update(services("{door: {personalData: {keep: 1h}}}"), start);
        enforcer.enforce(services("{gate: {renamedFrom: door}}"));
        assertThat(enforcer.statuses()).extracting(RetentionStatus::service).contains("door");
        assertThat(home.resolve("Data/door_1/x")).doesNotExist();
    }

    private static ServicesFile services(String microservices) {
        return ServicesParser.parse(
                        ("microservices: " + microservices).getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
    }

    @Test
    void onlyExpiredFilesInTheConfiguredFoldersAreDeleted() throws Exception {
        for (String name : List.of(
                "camera_1/frames/a.jpg",
                "camera_2/frames/day/b.jpg",
                "camera_1/other/c.jpg",
                "door_1/x",
                "door_1/.in-hand/mark",
                "door_x/y",
                "other_1/frames/d.jpg",
                "plain_1/e",
                "unsure_1/f",
                "unsaid_1/g",
                "camera_1/frames/new.jpg",
                "camera_1/frames/needed.jpg",
                "camera_1/frames/kept.jpg")) {
            file(name);
        }
        // By the enforcer's clock, new.jpg is only 30 minutes old.
        Files.setLastModifiedTime(
                home.resolve("Data/camera_1/frames/new.jpg"),
                FileTime.from(Instant.now().plus(Duration.ofMinutes(90))));
        needed.add("Data/camera_1/frames/needed.jpg");
        KeptFiles kept = new KeptFiles(home, new AtomicFile(home.resolve("Data/.sweeper/kept")));
        kept.protect("Data/camera_1/frames/kept.jpg");
        RetentionEnforcer enforcer = newEnforcer(kept);
        var file = ServicesParser.parse(FILE.getBytes(StandardCharsets.UTF_8), "services.yml")
                .file()
                .orElseThrow();
        enforcer.enforce(file);
        assertThat(remainingFiles())
                .containsExactly(
                        ".sweeper/kept",
                        ".sweeper/personal",
                        "camera_1/frames/kept.jpg",
                        "camera_1/frames/needed.jpg",
                        "camera_1/frames/new.jpg",
                        "camera_1/other/c.jpg",
                        "door_1/.in-hand/mark", // AION needs this folder after a crash
                        "door_x/y", // not the folder of an instance
                        "other_1/frames/d.jpg", // no retention period
                        "plain_1/e",
                        "unsaid_1/g",
                        "unsure_1/f");
        RetentionStatus camera = enforcer.statuses().getFirst();
        assertThat(enforcer.statuses())
                .extracting(RetentionStatus::service)
                .containsExactly("camera", "door", "unsaid", "unsure");
        assertThat(enforcer.statuses().getLast().waits())
                .anyMatch(reason -> reason.startsWith("all files of unsure were kept"));
        // gone() counts what was erased, and waits() lists why expired data remains. No other AION service runs here.
        assertThat(camera.gone().files()).isEqualTo(2);
        assertThat(camera.waits())
                .containsExactlyInAnyOrder(
                        "a file is not erased yet: a kanban needs it",
                        "a file is not erased yet: it is protected by 'aionctl keep'",
                        "kanban-replicator has not started yet",
                        "service-broker has not started yet",
                        "status-kanban has not started yet",
                        "avis-backend has not started yet");
        // The two blocked files are erased once they are released.
        needed.clear();
        kept.unprotect("Data/camera_1/frames/kept.jpg");
        enforcer.enforce(file);
        assertThat(enforcer.statuses().getFirst().gone().files()).isEqualTo(4);
        assertThat(enforcer.statuses().getFirst().waits()).allMatch(reason -> reason.endsWith("has not started yet"));
    }
}
