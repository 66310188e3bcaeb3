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

/** A folder of the same disk is mounted in {@code Data}, so its device number does not reveal the mount. */
@SuppressWarnings("NullAway.Init") // set before each test
@Tag("more")
class BindMountTest {

    private static final String KANBAN = "0190a1b2-0000-8000-8000-00000000000a";

    private SweepScene scene;
    private Path archive;

    @BeforeEach
    void prepare(@TempDir Path folder) throws IOException {
        scene = new SweepScene(
                Files.createSymbolicLink(folder.resolve("home"), Files.createDirectory(folder.resolve("real home"))));
        archive = Files.createDirectory(folder.resolve("archive"));
    }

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
