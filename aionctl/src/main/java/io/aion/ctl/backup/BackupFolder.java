package io.aion.ctl.backup;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;

/** The backups of one device in a folder, which other devices may share. */
public final class BackupFolder {

    static final String ENDING = ".aion-backup";
    private static final int ATTEMPTS = 3;
    private static final String PARTIAL = ENDING + ".partial";

    private final Path folder;
    private final String prefix;

    /** Writes a backup, and returns a note for a person. */
    public interface Content {
        String writeTo(OutputStream out) throws IOException;
    }

    /** @param device with which the names of its backups begin */
    public BackupFolder(Path folder, String device) {
        this.folder = folder;
        prefix = (device + "-").replaceAll("[^\\w.-]", "_");
    }

    /** The file appears only when it is complete and on the disk, readable by its owner alone. Returns the content's note. */
    public String write(Path file, Content content) throws IOException {
        Path partial = Files.createTempFile(folder, "." + file.getFileName(), PARTIAL);
        partial.toFile().deleteOnExit();
        try {
            String note = fill(partial, content);
            BackupFormat.sync(partial);
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
            BackupFormat.sync(folder);
            return note;
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    /** Begins again after an apply in between. */
    private static String fill(Path file, Content content) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try (OutputStream out =
                    Files.newOutputStream(file, LinkOption.NOFOLLOW_LINKS, StandardOpenOption.TRUNCATE_EXISTING)) {
                return content.writeTo(out);
            } catch (Failure e) {
                if (e.exit() != ExitCode.REFUSED || attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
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
