package io.aion.sweeper.rules;

/**
 * A cutoff time that separates the oldest files from the rest. Several files may have exactly the cutoff time. Of
 * these, the cutoff selects only as many as are still needed, in the order of the calls to {@link #trySelect}.
 */
final class AgeCutoff {

    private final long cutoffTime;
    private long filesNeeded;
    private long bytesNeeded;
    private long maxFiles;

    /**
     * Creates a cutoff.
     *
     * @param cutoffTime all earlier files are selected
     * @param filesNeeded the number of files still needed at exactly that time
     * @param bytesNeeded the number of bytes still needed at exactly that time
     * @param maxFiles the maximum number of files to select at exactly that time
     */
    AgeCutoff(long cutoffTime, long filesNeeded, long bytesNeeded, long maxFiles) {
        this.cutoffTime = cutoffTime;
        this.filesNeeded = filesNeeded;
        this.bytesNeeded = bytesNeeded;
        this.maxFiles = maxFiles;
    }

    /** Returns a cutoff that selects only the files before the time. */
    static AgeCutoff at(long cutoffTime) {
        return new AgeCutoff(cutoffTime, 0, 0, 0);
    }

    /** Returns a copy for another pass over the same files. */
    AgeCutoff copy() {
        return new AgeCutoff(cutoffTime, filesNeeded, bytesNeeded, maxFiles);
    }

    /**
     * Returns whether a file is among the oldest. Selecting a file at exactly the cutoff time reduces the amounts still
     * needed, so call this once per file and pass.
     */
    boolean trySelect(long writtenAt, long size) {
        if (writtenAt != cutoffTime) {
            return writtenAt < cutoffTime;
        }
        if (maxFiles <= 0 || (filesNeeded <= 0 && bytesNeeded <= 0)) {
            return false;
        }
        maxFiles--;
        filesNeeded--;
        bytesNeeded -= size;
        return true;
    }
}
