package io.aion.sweeper.rules;

/** The bytes and the number of files (inodes) that a sweep must free on a full disk. */
public record SpaceToFree(long bytes, long files) {

    /** The disk has enough free space. */
    public static final SpaceToFree NONE = new SpaceToFree(0, 0);

    /** Returns whether anything must be freed. */
    public boolean isNeeded() {
        return bytes > 0 || files > 0;
    }
}
