package io.aion.sweeper.waiting;

/**
 * Hashes paths with FNV-1a, so that a file's hash can be derived from its folder's hash. The sweeper uses the hashes to
 * recognize files that queued kanban still need, so a collision only keeps a file that could have been deleted.
 */
public final class PathHash {

    private static final long OFFSET_BASIS = 0xcbf29ce484222325L;
    private static final long PRIME = 0x100000001b3L;

    private PathHash() {}

    /** Returns the hash of a path that is relative to AION's home. */
    public static long of(String path) {
        return append(OFFSET_BASIS, path);
    }

    /** Returns the hash of an entry, given the hash of its folder. */
    public static long child(long folderHash, String name) {
        return append(append(folderHash, "/"), name);
    }

    private static long append(long hash, String text) {
        long result = hash;
        for (int i = 0; i < text.length(); i++) {
            result = (result ^ text.charAt(i)) * PRIME;
        }
        return result;
    }
}
