package io.aion.spring;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Finds out whether Linux has stopped writing to a disk, as it does with a worn card. */
public final class ReadOnlyDisk {

    private ReadOnlyDisk() {}

    /**
     * A sentence for a person; empty while the disk of this folder takes writes, or is only full. After an error, ext4 may refuse writes
     * without calling itself read-only. Opening an empty file shows that, and writes nothing after the first time.
     */
    public static String problem(Path folder) {
        try {
            Files.newByteChannel(folder.resolve(".writable"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .close();
            return "";
        } catch (AccessDeniedException | NoSuchFileException e) {
            return "";
        } catch (IOException e) {
            String reason = String.valueOf(e.getMessage());
            return reason.contains("Read-only") || reason.contains("Input/output") || !Files.isWritable(folder)
                    ? "the disk is read-only, so " + folder + " can't be written"
                    : "";
        }
    }
}
