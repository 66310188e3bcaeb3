package io.aion.sweeper.files;

import java.nio.file.attribute.BasicFileAttributes;

/**
 * Identifies a file independently of its name.
 *
 * @param device the file system, as in {@code st_dev}
 * @param inode the inode number
 */
public record FileId(long device, long inode) {

    private static final String DEVICE = "(dev=";
    private static final String INODE = ",ino=";

    /**
     * Parses the file key, such as {@code (dev=803,ino=42)}. Java exposes device and inode only in this string form.
     */
    static FileId of(BasicFileAttributes attributes) {
        String key = String.valueOf(attributes.fileKey());
        int middle = key.indexOf(INODE);
        if (!key.startsWith(DEVICE) || middle < 0) {
            throw new IllegalStateException("files have no numbers on this system, but " + key);
        }
        return new FileId(
                Long.parseUnsignedLong(key, DEVICE.length(), middle, 16),
                Long.parseLong(key, middle + INODE.length(), key.length() - 1, 10));
    }
}
