package io.aion.sweeper.files;

import io.aion.sweeper.rules.Usage;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures the usage of the disk that holds a folder. */
public final class Disk {

    private static final Logger log = LoggerFactory.getLogger(Disk.class);
    private static final int TIMEOUT_SECONDS = 5;

    private final Path folder;
    private boolean inodesUnknown;

    /** Creates an instance for the disk that holds the folder. */
    public Disk(Path folder) {
        this.folder = folder;
    }

    /** Returns the current usage of bytes and inodes. */
    public Usage usage() {
        long[] inodes = inodes();
        Usage bytes = bytesOnly();
        return new Usage(bytes.bytes(), bytes.freeBytes(), inodes[0], inodes[1]);
    }

    /** Returns the usage without inodes, because counting them may start a process. */
    public Usage bytesOnly() {
        File disk = folder.toFile();
        long available = disk.getUsableSpace();
        // The total excludes the blocks that are reserved for root.
        return new Usage(disk.getTotalSpace() - disk.getFreeSpace() + available, available, 0, 0);
    }

    /**
     * Returns the total and the free number of inodes, or two zeros if they are unknown. Java has no API for them. If
     * native calls are unavailable, this method runs the {@code stat} command, which works even on a full disk.
     */
    private long[] inodes() {
        if (inodesUnknown) {
            return new long[2];
        }
        try {
            if (LinuxCalls.AVAILABLE) {
                return LinuxCalls.inodes(folder);
            }
            Process stat = new ProcessBuilder("stat", "-f", "-c", "%c %d", folder.toString())
                    .redirectErrorStream(true)
                    .start();
            stat.getOutputStream().close();
            String output = new String(stat.getInputStream().readNBytes(1_000), StandardCharsets.UTF_8).strip();
            if (stat.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) && output.matches("[0-9]+ [0-9]+")) {
                int space = output.indexOf(' ');
                return new long[] {
                    Long.parseLong(output.substring(0, space)), Long.parseLong(output.substring(space + 1))
                };
            }
            stat.destroyForcibly();
            log.debug("stat -f {} said: {}", folder, output);
        } catch (IOException | NumberFormatException e) {
            inodesUnknown = true;
            log.warn("the inodes of {} can't be counted, only its bytes: {}", folder, e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return new long[2];
    }
}
