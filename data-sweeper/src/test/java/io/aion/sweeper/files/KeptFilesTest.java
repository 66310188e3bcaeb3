package io.aion.sweeper.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.spring.AtomicFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the list of files that users have protected from sweeps, the passes that delete old files. */
class KeptFilesTest {

    /** Simulates a data disk that is mounted after AION has started. */
    @Test
    void protectedListIsReadFromTheCurrentlyMountedDisk(@TempDir Path home) throws Exception {
        Path data = home.resolve("Data");
        KeptFiles kept = new KeptFiles(home, new AtomicFile(data.resolve(".sweeper/kept")));
        Path disk = Files.createDirectories(home.resolve("disk/.sweeper"));
        Files.writeString(disk.resolve("kept"), "Data/camera_1/accident.mp4\n");
        Files.createFile(Files.createDirectory(home.resolve("disk/camera_1")).resolve("other.mp4"));
        Files.move(home.resolve("disk"), data);
        assertThat(kept.protectsFolder("Data")).isFalse();
        assertThat(kept.protectedNamesIn("Data/camera_1")).containsExactly("accident.mp4");
        kept.protect("Data/camera_1/other.mp4");
        assertThat(Files.readAllLines(data.resolve(".sweeper/kept")))
                .containsExactly("Data/camera_1/accident.mp4", "Data/camera_1/other.mp4");
    }

    /** Sweeps do not follow links, so they would not recognize the file under another path. */
    @Test
    void fileIsProtectedByItsRealPath(@TempDir Path folder) throws Exception {
        Path home = Files.createDirectories(folder.resolve("home"));
        Path disk = Files.createDirectories(folder.resolve("disk"));
        Files.createSymbolicLink(home.resolve("Data"), disk);
        Path day = Files.createDirectories(disk.resolve("camera_1/2026-12-21"));
        Path file = Files.createFile(day.resolve("accident.mp4"));
        Files.createSymbolicLink(disk.resolve("camera_1/latest"), day);
        KeptFiles kept = new KeptFiles(home, new AtomicFile(folder.resolve("kept")));
        String real = "Data/camera_1/2026-12-21/accident.mp4";
        String linked = "Data/camera_1/latest/accident.mp4";
        assertThat(kept.protect(linked)).isEqualTo(real);
        assertThat(kept.protect(file.toString())).isEqualTo(real);
        assertThat(kept.protectedNamesIn("Data/camera_1/2026-12-21")).containsExactly("accident.mp4");
        kept.unprotect(linked);
        assertThat(kept.all()).isEmpty();
        kept.protect(linked);
        Files.delete(file);
        kept.unprotect(real);
        assertThat(kept.all()).isEmpty();
        assertThatThrownBy(() -> kept.protect(disk.toString())).hasMessageContaining("not a path that AION cleans up");
    }
}
