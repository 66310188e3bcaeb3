package io.aion.spring;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Detects a disk that Linux has made read-only, as happens with a worn SD card. */
public final class ReadOnlyDisk {

    private ReadOnlyDisk() {}

    /**
     * Returns an error message if the folder's disk is read-only. Returns an empty string if the disk is writable or
     * merely full.
     *
     * <p>The check opens an empty file for writing, because ext4 may refuse writes after an error without reporting a
     * read-only mount. Only the first call, which creates that file, writes anything.
     */
    public static String findProblem(Path folder) {
        try {
            Files.newByteChannel(folder.resolve(".writable"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)
                    .close();
            return "";
        } catch (AccessDeniedException | NoSuchFileException e) {
            // A missing folder or permission says nothing about the disk.
            return "";
        } catch (IOException e) {
            String reason = String.valueOf(e.getMessage());
            return reason.contains("Read-only") || reason.contains("Input/output") || !Files.isWritable(folder)
                    ? "the disk is read-only, so " + folder + " can't be written"
                    : "";
        }
    }
}
