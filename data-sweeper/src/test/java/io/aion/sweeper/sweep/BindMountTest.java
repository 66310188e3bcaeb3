package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a sweep (a pass that deletes old files) and an erasure of personal data stay out of a bind mount in
 * {@code Data}. The mounted folder is on the same disk, so its device number does not reveal the mount. {@code scene}
 * is a temporary AION_HOME, which it sweeps with a clock that is 30 days ahead.
 */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("more")
class BindMountTest {

    /** The ID of a message from another device, which names the folder of its received files. */
    private static final String KANBAN = "0190a1b2-0000-8000-8000-00000000000a";

    private SweepScene scene;
    private Path archive;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        scene = new SweepScene(
                Files.createSymbolicLink(folder.resolve("home"), Files.createDirectory(folder.resolve("real home"))));
        archive = Files.createDirectory(folder.resolve("archive"));
    }

    /** Mounts {@code archive} at this path in AION_HOME. */
    private void bind(Mounts mounts, String path) throws Exception {
        mounts.bind(archive, Files.createDirectories(scene.home().resolve(path)));
    }

    @Test
    void sweepReportsAndSkipsTheMountPoint() throws Exception {
        for (String mountPoint : List.of("Data/shared", "Data/camera_1/lot 7")) {
            Path certificate = scene.file(archive + "/certificate.pdf");
            scene.file("Data/camera_1/old.jpg");
            scene.rules("rules: [{folder: Data, olderThan: 7d}]");
            try (Mounts mounts = new Mounts()) {
                bind(mounts, mountPoint);
                assertThat(scene.plan().troubles()).singleElement().asString().contains(mountPoint, "mount point");
                assertThat(scene.sweep().files()).isEqualTo(1);
            }
            assertThat(certificate).exists();
        }
    }

    @Test
    void receivedFilesAreStillSwept() throws Exception {
        for (String mountPoint : List.of("Data/camera_1/received", "Data/camera_1")) {
            scene.rules("rules: [{folder: Data, olderThan: 7d}]");
            try (Mounts mounts = new Mounts()) {
                bind(mounts, mountPoint);
                Path received = scene.file("Data/camera_1/received/" + KANBAN + "/1.jpg");
                Path certificate = scene.file(archive + "/certificate.pdf");
                scene.sweep();
                assertThat(received).doesNotExist();
                assertThat(certificate).exists();
            }
        }
    }

    @Test
    void erasureEntersTheMountOnlyIfItsFolderIsConfigured() throws Exception {
        Path picture = scene.file(archive + "/face.jpg");
        try (Mounts mounts = new Mounts()) {
            bind(mounts, "Data/camera_1/frames");
            // The folder "" is an instance's whole folder.
            FileEraser.ErasureRun unnamed = scene.erasure();
            unnamed.eraseFolders("camera", List.of(""), entry -> true);
            assertThat(picture).exists();
            assertThat(unnamed.unerasable()).singleElement().asString().contains("mount point", "personalData.folders");

            FileEraser.ErasureRun named = scene.erasure();
            named.eraseFolders("camera", List.of("frames"), entry -> true);
            assertThat(picture).doesNotExist();
            assertThat(named.unerasable()).isEmpty();
        }
    }
}
