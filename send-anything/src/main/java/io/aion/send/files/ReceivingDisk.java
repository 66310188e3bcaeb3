package io.aion.send.files;

import java.io.IOException;
import java.nio.file.FileStore;
import java.util.Set;

/**
 * The file system to which the files of a transfer are written.
 *
 * @param minFreeBytes the bytes that must stay free
 */
record ReceivingDisk(FileStore store, long minFreeBytes) {

    /**
     * File systems without sparse files, which fill holes with zeros. They are common on USB disks and memory cards.
     * exFAT through FUSE has the type {@code fuseblk}.
     */
    private static final Set<String> TYPES_WITHOUT_HOLES = Set.of("vfat", "exfat", "msdos", "fuseblk");

    boolean supportsHoles() {
        return !TYPES_WITHOUT_HOLES.contains(store.type());
    }

    /**
     * Checks that there is space for the bytes.
     *
     * @param reservedBytes the bytes that other transfers are about to write
     * @throws IOException with a message for the user, if there is too little space
     */
    void requireSpace(long bytes, long reservedBytes) throws IOException {
        long availableBytes = store.getUsableSpace() - minFreeBytes - reservedBytes;
        if (bytes > 0 && availableBytes < bytes) {
            throw new IOException("the receiving disk is full: the files need " + formatMegabytes(bytes) + ", and "
                    + formatMegabytes(Math.max(0, availableBytes))
                    + " are available; free disk space on the receiving device");
        }
    }

    private static String formatMegabytes(long bytes) {
        return (bytes + 999_999) / 1_000_000 + " MB";
    }
}
