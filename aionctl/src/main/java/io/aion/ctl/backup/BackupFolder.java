package io.aion.ctl.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/** The backups of one device in a folder, which other devices may share. */
public final class BackupFolder {

    static final String ENDING = ".aion-backup";
    static final String PARTIAL = ENDING + ".partial";

    private final Path folder;
    private final String prefix;

    /** The names have the id of the device's servers too, because many devices keep the host name of their image. */
    public BackupFolder(Path folder, DeviceFolders device) throws IOException {
        this.folder = folder;
        String host = Files.readAllLines(Path.of("/proc/sys/kernel/hostname")).getFirst();
        String id = Files.readString(device.servers().resolve("id")).strip();
        prefix = (host + "-" + id + "-").replaceAll("[^\\w.-]", "_");
    }

    /** The file for a backup of that time. */
    public Path file(Instant now) {
        return folder.resolve(prefix + BackupFormat.stamp(now) + ENDING);
    }

    /** Deletes what a power cut has left, and the oldest beyond {@code count}. The one just written stays, whatever the clock said. */
    public void keep(int count, Path written) throws IOException {
        int kept = 1;
        for (Path file : DeviceFolders.entries(folder).reversed()) {
            String name = file.getFileName().toString();
            boolean earlier = name.startsWith(prefix) && name.endsWith(ENDING) && !file.equals(written);
            if ((earlier && ++kept > count) || (name.startsWith("." + prefix) && name.endsWith(PARTIAL))) {
                Files.delete(file);
            }
        }
    }
}
