package io.aion.sweeper.rules;

/**
 * A cutoff time that separates the oldest files from the rest. Several files may have exactly the cutoff time. Of
 * these, the cutoff selects only as many as are still needed, in the order of the calls to {@link #selects}.
 */
final class AgeCutoff {

    private final long time;
    private long files;
    private long bytes;
    private long maxFiles;

    /**
     * Creates a cutoff.
     *
     * @param time all earlier files are selected
     * @param files the number of files still needed at exactly that time
     * @param bytes the number of bytes still needed at exactly that time
     * @param maxFiles the maximum number of files to select at exactly that time
     */
    AgeCutoff(long time, long files, long bytes, long maxFiles) {
        this.time = time;
        this.files = files;
        this.bytes = bytes;
        this.maxFiles = maxFiles;
    }

    /** Returns a cutoff that selects only the files before the time. */
    static AgeCutoff at(long time) {
        return new AgeCutoff(time, 0, 0, 0);
    }

    /** Returns a copy for another pass over the same files. */
    AgeCutoff copy() {
        return new AgeCutoff(time, files, bytes, maxFiles);
    }

    /**
     * Returns whether a file is among the oldest. Selecting a file at exactly the cutoff time reduces the amounts still
     * needed, so call this once per file and pass.
     */
    boolean selects(long written, long size) {
        if (written != time) {
            return written < time;
        }
        if (maxFiles <= 0 || (files <= 0 && bytes <= 0)) {
            return false;
        }
        maxFiles--;
        files--;
        bytes -= size;
        return true;
    }
}
