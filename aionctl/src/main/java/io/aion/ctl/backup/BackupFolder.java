package io.aion.ctl.backup;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/** Manages one device's backup files in a folder that other devices may share. */
public final class BackupFolder {

    static final String SUFFIX = ".aion-backup";
    private static final int MAX_ATTEMPTS = 3;
    private static final String PARTIAL_SUFFIX = SUFFIX + ".partial";

    private final Path folder;
    private final String fileNamePrefix;

    /** Writes a backup, and returns a note for the user. */
    public interface BackupContent {
        String writeTo(OutputStream out) throws IOException;
    }

    /**
     * Creates a view of one device's backups in a folder.
     *
     * @param deviceName the device's name including its id, with which each file name starts
     */
    public BackupFolder(Path folder, String deviceName) {
        this.folder = folder;
        fileNamePrefix = (deviceName + "-").replaceAll("[^\\w.-]", "_");
    }

    /** Writes a file atomically and durably, readable only by its owner. Returns the content's note. */
    public String write(Path file, BackupContent content) throws IOException {
        Path partial = Files.createTempFile(folder, "." + file.getFileName(), PARTIAL_SUFFIX);
        partial.toFile().deleteOnExit();
        try {
            String note = writeWithRetry(partial, content);
            BackupFormat.sync(partial);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            BackupFormat.sync(folder);
            return note;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /**
     * Writes the content. Starts over if the content fails with {@link ExitCode#REFUSED}, as it does when a new
     * services.yml is applied during the backup. Makes at most {@link #MAX_ATTEMPTS} attempts.
     */
    private static String writeWithRetry(Path file, BackupContent content) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (OutputStream out =
                    Files.newOutputStream(file, LinkOption.NOFOLLOW_LINKS, StandardOpenOption.TRUNCATE_EXISTING)) {
                return content.writeTo(out);
            } catch (CommandFailedException e) {
                if (e.exitCode() != ExitCode.REFUSED || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Returns the path for a backup made at the given time. */
    public Path pathFor(Instant now) {
        return folder.resolve(fileNamePrefix + BackupFormat.formatTimestamp(now) + SUFFIX);
    }

    /**
     * Deletes this device's partial files, and its oldest backups until {@code keepCount} remain. Always keeps
     * {@code latestBackup}, even if a wrong clock makes it look old.
     */
    public void prune(int keepCount, Path latestBackup) throws IOException {
        // Start at 1 to count the latest backup.
        int backupCount = 1;
        for (Path file : DeviceFolders.listSorted(folder).reversed()) {
            String name = file.getFileName().toString();
            boolean isOtherBackup =
                    name.startsWith(fileNamePrefix) && name.endsWith(SUFFIX) && !file.equals(latestBackup);
            if ((isOtherBackup && ++backupCount > keepCount)
                    || (name.startsWith("." + fileNamePrefix) && name.endsWith(PARTIAL_SUFFIX))) {
                Files.delete(file);
            }
        }
    }
}
