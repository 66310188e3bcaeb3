package io.aion.sweeper.files;

import java.nio.file.attribute.BasicFileAttributes;

/**
 * Identifies a file independently of its name.
 *
 * @param device the file system, as in {@code st_dev}
 * @param inode the inode number
 */
public record FileId(long device, long inode) {

    private static final String DEVICE_PREFIX = "(dev=";
    private static final String INODE_PREFIX = ",ino=";

    /**
     * Parses the file key, such as {@code (dev=803,ino=42)}. Java exposes device and inode only in this string form.
     */
    static FileId of(BasicFileAttributes attributes) {
        String key = String.valueOf(attributes.fileKey());
        int inodeStart = key.indexOf(INODE_PREFIX);
        if (!key.startsWith(DEVICE_PREFIX) || inodeStart < 0) {
            throw new IllegalStateException("this system does not report inode numbers; the file key is " + key);
        }
        return new FileId(
                Long.parseUnsignedLong(key, DEVICE_PREFIX.length(), inodeStart, 16),
                Long.parseLong(key, inodeStart + INODE_PREFIX.length(), key.length() - 1, 10));
    }
}
