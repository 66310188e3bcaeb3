package io.aion.send.files;

import java.io.IOException;
import java.nio.file.FileStore;
import java.util.Set;

/**
 * The file system to which the files of a transfer are written.
 *
 * @param keepFree the bytes that must stay free
 */
record ReceivingDisk(FileStore store, long keepFree) {

    /**
     * File systems without sparse files, which fill holes with zeros. They are common on USB disks and memory cards.
     */
    private static final Set<String> WITHOUT_HOLES = Set.of("vfat", "exfat", "msdos");

    boolean supportsHoles() {
        return !WITHOUT_HOLES.contains(store.type());
    }

    /**
     * Checks that there is space for the bytes.
     *
     * @param reserved the bytes that other transfers are about to write
     * @throws IOException with a message for the user, if there is too little space
     */
    void requireSpace(long bytes, long reserved) throws IOException {
        long free = store.getUsableSpace() - keepFree - reserved;
        if (bytes > 0 && free < bytes) {
            throw new IOException("its disk is full: the files have " + megabytes(bytes) + ", and "
                    + megabytes(Math.max(0, free)) + " can be used; free some there");
        }
    }

    private static String megabytes(long bytes) {
        return (bytes + 999_999) / 1_000_000 + " MB";
    }
}
