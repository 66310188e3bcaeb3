package io.aion.send.transfer;

import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the names of the devices for which an operator has paused sending. The file's first line identifies the
 * format, and each further line names one device.
 */
public final class PausedDevices {

    private static final Logger LOG = LoggerFactory.getLogger(PausedDevices.class);
    private static final String FORMAT_LINE = "AION-PAUSED 1";

    private final AtomicFile file;
    private volatile Set<String> devices = Set.of();

    /** Loads the file if it exists. If it is unreadable, logs a warning and pauses nothing. */
    public PausedDevices(Path file) {
        this.file = new AtomicFile(file);
        try {
            List<String> lines = this.file.read().lines().toList();
            if (!lines.isEmpty() && !lines.getFirst().equals(FORMAT_LINE)) {
                throw new IOException("the file does not begin with '" + FORMAT_LINE + "'");
            }
            // Skip the format line. A missing or empty file has no lines at all.
            devices = Set.copyOf(lines.subList(Math.min(1, lines.size()), lines.size()));
        } catch (IOException e) {
            LOG.warn(
                    "AION resumes sending kanban to all devices, because the list of paused devices in {} can't be read ({}); pause again"
                            + " with aionctl transfer pause",
                    file,
                    e.toString());
        }
    }

    /** Returns whether sending to the device is paused. */
    public boolean isPaused(String device) {
        return devices.contains(device);
    }

    /** Pauses or resumes a device, and returns once the change is on disk. */
    public synchronized void setPaused(String device, boolean paused) throws IOException {
        Set<String> updated = new TreeSet<>(devices);
        if (paused ? updated.add(device) : updated.remove(device)) {
            file.write(FORMAT_LINE + "\n" + String.join("\n", updated) + (updated.isEmpty() ? "" : "\n"));
            devices = Set.copyOf(updated);
        }
    }
}
