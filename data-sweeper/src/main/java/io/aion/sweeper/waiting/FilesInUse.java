package io.aion.sweeper.waiting;

import io.aion.sweeper.rules.SweepRule;

/**
 * Reports which files are still needed by kanban, so that no retention rule deletes them. The methods are called for
 * every file and must be fast.
 */
public interface FilesInUse {

    /**
     * Returns why a file or folder is needed, or an empty string if no known kanban refers to it.
     *
     * @param pathHash the hash of its path, from {@link PathHash}
     */
    String useReason(long pathHash);

    /**
     * Returns why AION cannot tell whether a file is needed, or an empty string if it can.
     *
     * @param writtenAt when the file was written, in epoch milliseconds
     */
    String uncertaintyReason(long writtenAt);

    /**
     * Returns the latest time at which a kanban may have needed a path, in epoch milliseconds, or 0 if no use is
     * recorded. Uses in the first {@link SweepRule#USE_GRACE_MILLIS} after the file was written may be unrecorded,
     * because every file counts as used during that time. Call this after {@link #useReason}, so that a use that ends
     * between the calls is not missed.
     */
    default long lastUse(long pathHash) {
        return 0;
    }

    /** Returns whether kanban are currently flowing. */
    default boolean isBusy() {
        return false;
    }

    /** Returns a note for the user if the information is incomplete, and otherwise an empty string. */
    String note();
}
