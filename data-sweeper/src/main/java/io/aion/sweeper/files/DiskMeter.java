package io.aion.sweeper.files;

import io.aion.sweeper.rules.DiskUsage;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the usage of the disk that holds a folder. */
public final class DiskMeter {

    private static final Logger log = LoggerFactory.getLogger(DiskMeter.class);
    private static final int STAT_TIMEOUT_SECONDS = 5;

    private final Path folder;
    private boolean isInodeCountUnavailable;

    /** Creates an instance for the disk that holds the folder. */
    public DiskMeter(Path folder) {
        this.folder = folder;
    }

    /** Returns the current usage of bytes and inodes. */
    public DiskUsage usage() {
        long[] inodes = readInodeCounts();
        DiskUsage byteUsage = usageWithoutInodes();
        return new DiskUsage(byteUsage.totalBytes(), byteUsage.freeBytes(), inodes[0], inodes[1]);
    }

    /** Returns the usage without inodes, because counting them may start a process. */
    public DiskUsage usageWithoutInodes() {
        File disk = folder.toFile();
        long available = disk.getUsableSpace();
        // A write between the two readings can make the difference negative.
        long reservedForRoot = Math.max(0, disk.getFreeSpace() - available);
        return new DiskUsage(disk.getTotalSpace() - reservedForRoot, available, 0, 0);
    }

    /**
     * Returns the total and the free number of inodes, or two zeros if they are unknown. Java has no API for them. If
     * native calls are unavailable, this method runs the {@code stat} command, which works even on a full disk.
     */
    private long[] readInodeCounts() {
        if (isInodeCountUnavailable) {
            return new long[2];
        }
        try {
            if (LinuxCalls.AVAILABLE) {
                return LinuxCalls.readInodeCounts(folder);
            }
            Process stat = new ProcessBuilder("stat", "-f", "-c", "%c %d", folder.toString())
                    .redirectErrorStream(true)
                    .start();
            stat.getOutputStream().close();
            String output = new String(stat.getInputStream().readNBytes(1_000), StandardCharsets.UTF_8).strip();
            if (stat.waitFor(STAT_TIMEOUT_SECONDS, TimeUnit.SECONDS) && output.matches("[0-9]+ [0-9]+")) {
                int separator = output.indexOf(' ');
                return new long[] {
                    Long.parseLong(output.substring(0, separator)), Long.parseLong(output.substring(separator + 1))
                };
            }
            stat.destroyForcibly();
            log.debug("stat -f {} said: {}", folder, output);
        } catch (IOException | NumberFormatException e) {
            isInodeCountUnavailable = true;
            log.warn(
                    "could not read the inode usage of {}, so AION checks only the free disk space: {}",
                    folder,
                    e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new long[2];
    }
}
