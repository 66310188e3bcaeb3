package io.aion.sweeper.sweep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the file sizes and disk usage in a sweep's plan (the preview of what would be deleted) agree with
 * {@code du} and {@code df}. {@code SweepScene} sets up a temporary AION_HOME, and writes files of 5 bytes.
 */
@EnabledOnOs(OS.LINUX)
class RoomTest {

    @Test
    void theHolesOfASparseFileDoNotCount(@TempDir Path home) throws Exception {
        SweepScene scene = new SweepScene(home);
        scene.file("Data/camera_1/1.jpg");
        try (RandomAccessFile image =
                new RandomAccessFile(scene.file("Data/camera_1/disk.img").toFile(), "rw")) {
            image.setLength(54_000_000_000L);
        }
        scene.rules("rules: [{service: camera, maxSize: 10M}]");
        assertThat(scene.plan().files().getFirst().bytes()).isBetween(5L, 10_000_000L);
        assertThat(scene.sweep().files()).isZero();
    }

    /** Formulas for disk usage differ on a file system that reserves blocks for root, as ext4 does. */
    @Test
    void diskUsageMatchesDf(@TempDir Path home) throws Exception {
        SweepScene scene = new SweepScene(home);
        scene.file("Data/camera_1/1.jpg");
        double ours = scene.plan().disks().getFirst().usedPercent();
        Process df = new ProcessBuilder("df", "-Pk", home.toString()).start();
        String[] columns = new String(df.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList()
                .getLast()
                .split(" +");
        // df rounds up, and other processes write to the disk meanwhile.
        assertThat(ours + 0.5).isCloseTo(Double.parseDouble(columns[4].replace("%", "")), within(1.5));
    }
}
