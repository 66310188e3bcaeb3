package io.aion.send.files;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A range of a sparse file that reads as zeros and takes no space on the disk.
 *
 * @param start offset of its first byte
 * @param end offset of the first byte after it
 */
record FileHole(long start, long end) {

    /** A shorter hole counts as data: it saves little, and a file can have millions of them. */
    static final int MIN_LENGTH_BYTES = 64 * 1024;

    /** The maximum number of holes per kanban, which take about 3 MB of memory. Further holes count as data. */
    static final int MAX_HOLES = 100_000;

    /**
     * Smaller files are not searched for holes, so that sending small files, such as most pictures, does not load
     * native code.
     */
    private static final long MIN_FILE_BYTES = 1 << 20;

    /**
     * Finds the holes of a file, in order. The last byte is never part of a hole, because writing it sets the length of
     * the copy.
     *
     * @param maxHoles the maximum number of holes
     * @return the holes; empty if the system cannot detect them
     */
    static List<FileHole> find(Path file, long size, int maxHoles) {
        LinuxFile nativeFile =
                size < MIN_FILE_BYTES ? null : LinuxFile.open(file).orElse(null);
        if (nativeFile == null) {
            return List.of();
        }
        List<FileHole> holes = new ArrayList<>();
        try (nativeFile) {
            for (long start = nativeFile.nextHole(0); start >= 0 && holes.size() < maxHoles; ) {
                long end = Math.min(nativeFile.nextData(start), size - 1);
                if (end - start >= MIN_LENGTH_BYTES) {
                    holes.add(new FileHole(start, end));
                }
                // -1 ends the loop, after a failed seek or at the end of the file.
                start = end <= start || end == size - 1 ? -1 : nativeFile.nextHole(end);
            }
        }
        return List.copyOf(holes);
    }

    long length() {
        return end - start;
    }
}
