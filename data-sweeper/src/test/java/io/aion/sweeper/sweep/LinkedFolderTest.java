package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.sweeper.watch.DataPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests sweeps (passes that delete old files) when {@code Data/camera_1}, the folder of a microservice instance, is a
 * link to a folder outside of AION_HOME. {@code scene} is a temporary AION_HOME, which it sweeps with a clock that is
 * 30 days ahead. Its plan previews a sweep, where {@code goes} marks the files to delete.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("more")
class LinkedFolderTest {

    private static final String CAMERA_RULE = "rules: [{service: camera, olderThan: 7d}]";

    private SweepScene scene;
    private Path usb;
    private Path picture;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        scene = new SweepScene(folder.toRealPath().resolve("home"));
        usb = folder.toRealPath().resolve("usb");
        picture = scene.file(usb + "/camera/day/1.jpg");
        link("Data/camera_1", usb.resolve("camera"));
    }

    private void link(String path, Path target) throws IOException {
        Files.createDirectories(scene.home().resolve(path).getParent());
        Files.createSymbolicLink(scene.home().resolve(path), target);
    }

    @Test
    void ruleForTheServiceOrFolderDeletesInTheLinkedFolder() throws Exception {
        Path beside = scene.file(usb + "/private.jpg");
        for (String rules : List.of(CAMERA_RULE, "rules: [{folder: Data/camera_1/day, olderThan: 7d}]")) {
            scene.file(picture.toString());
            scene.rules(rules);
            assertThat(scene.plan().files())
                    .filteredOn(SweepPlan.Line::goes)
                    .extracting(SweepPlan.Line::example)
                    .containsExactly("Data/camera_1/day/1.jpg");
            // The plan does not list the link itself.
            assertThat(scene.plan().files()).noneMatch(line -> line.example().equals("Data/camera_1"));
            assertThat(scene.sweep().files()).isEqualTo(1);
            assertThat(picture).doesNotExist();
        }
        assertThat(beside).exists();
        assertThat(scene.home().resolve("Data/camera_1")).isSymbolicLink();
    }

    @Test
    void fullSecondDiskIsSweptByItsOwnUsage() throws Exception {
        try (Mounts mounts = new Mounts()) {
            // A disk of 10 MB, which the nine files fill to 90 %.
            mounts.tmpfs(usb.resolve("camera"), 10, 1_000);
            for (int i = 0; i < 9; i++) {
                Files.write(usb.resolve("camera/" + i + ".mp4"), new byte[1 << 20]);
            }
            scene.rules("rules: [{service: camera, whenFull: yes}]");
            // Frees space above 80 % usage, down to 70 %, which takes two files.
            SweepSettings usual =
                    new SweepSettings(80, 70, Duration.ofDays(1), Duration.ZERO, Duration.ZERO, Duration.ofDays(7));
            try (Sweeper sweeper =
                    Sweepers.of(scene.home(), usual, Clock.offset(Clock.systemUTC(), Duration.ofHours(1)))) {
                assertThat(sweeper.plan().get().disks().getLast().folders()).containsExactly("Data/camera_1");
                assertThat(sweeper.sweep().get().files()).isEqualTo(2);
            }
        }
    }

    /** Only the first matching rule applies to a file, so the rule for "camera" in the second case has no effect. */
    @Test
    void ruleForAllOfDataDeletesNothingInTheLinkedFolder() throws Exception {
        for (String rules : List.of(
                "rules: [{folder: Data, olderThan: 7d}]",
                "rules: [{pattern: '*.jpg', maxFiles: 0}, {service: camera, olderThan: 7d}]",
                "sweepTargets: [{name: a, fileExtention: [jpg], interval: 1}]")) {
            scene.rules(rules);
            assertThat(scene.sweep().files()).isZero();
            assertThat(scene.plan().files().getFirst().reason()).startsWith("in a linked or mounted folder");
        }
    }

    @Test
    void otherLinksAreNotFollowedAndThePlanListsThem() throws Exception {
        Path other = scene.file(usb + "/other/1.jpg");
        link("Data/archive", usb.resolve("other"));
        link("Data/camera_1/video", usb.resolve("other"));
        scene.rules("rules: [{folder: Data/archive, olderThan: 7d}, {service: camera, olderThan: 7d}]");
        assertThat(scene.plan().files())
                .filteredOn(line -> line.reason().equals("a link, which AION does not follow"))
                .extracting(SweepPlan.Line::example)
                .containsExactlyInAnyOrder("Data/archive", "Data/camera_1/video");
        scene.sweep();
        assertThat(other).exists();
    }

    @Test
    void folderThatOverlapsAionHomeOrAnotherInstanceIsSkipped() throws Exception {
        scene.rules(CAMERA_RULE);
        link("Data/detector_1", usb.resolve("camera/day"));
        link("Data/camera_2", scene.home().resolve("config"));
        assertThat(scene.sweep().files()).isZero();
        assertThat(scene.plan().troubles())
                .anyMatch(text -> text.startsWith("Data/camera_1 was skipped") && text.contains("Data/detector_1"))
                .anyMatch(text -> text.startsWith("Data/camera_2 was skipped") && text.contains("AION_HOME"));
    }

    @Test
    void folderAboveAionHomeIsSkipped() throws Exception {
        scene.rules(CAMERA_RULE);
        Files.delete(scene.home().resolve("Data/camera_1"));
        link("Data/camera_1", usb.resolve(".."));
        assertThat(scene.sweep().files()).isZero();
    }

    @Test
    void fileInTheLinkedFolderIsAlsoRecognizedByItsRealPath() throws Exception {
        scene.rules(CAMERA_RULE);
        // AION never deletes the dead letters in an instance's folder "dead".
        Path needed = scene.file(usb + "/camera/dead/kanban.json");
        assertThat(scene.kept().protect(picture.toString())).isEqualTo("Data/camera_1/day/1.jpg");
        assertThat(scene.sweep().files()).isZero();
        assertThat(needed).exists();

        DataPaths data = new DataPaths(scene.home());
        data.refresh();
        assertThat(data.references().toDataPath(picture.toString())).contains("Data/camera_1/day/1.jpg");
    }

    @Test
    void personalDataIsErasedInTheLinkedFolder() throws Exception {
        FileEraser.ErasureRun run = scene.erasure();
        run.eraseFolders("camera", List.of("day"), entry -> true);
        assertThat(picture).doesNotExist();
        assertThat(run.unerasable()).isEmpty();
    }
}
