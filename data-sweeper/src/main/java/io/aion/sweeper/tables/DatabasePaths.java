package io.aion.sweeper.tables;

import io.aion.sweeper.rules.UnicodeNames;
import io.aion.sweeper.waiting.FileReferences;
import io.aion.sweeper.waiting.PathHash;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The files that the user's database tables protect from deletion. Each table value is a path or part of a path. As in
 * aion-core (the original AION), it protects every file whose absolute path contains it. Only a hash of each value is
 * kept, so a million values take 8 MB.
 */
public final class DatabasePaths {

    /** Protects no file, and reports no error. */
    public static final DatabasePaths EMPTY = unreadable("");

    /** The maximum path length on Linux. A longer value cannot match. */
    private static final int MAX_PATH_LENGTH = 4096;

    private static final int PREFILTER_INDEX_BITS = 18;

    private final String home;
    private final long[] sortedHashes;
    /** The distinct lengths of the values. Only substrings of these lengths need to be tested. */
    private final int[] lengths;
    /** A filter that rules out most substrings of a path before they are hashed; see {@link #quickHash}. */
    private final BitSet prefilter;

    private final String error;

    private DatabasePaths(String home, long[] sortedHashes, int[] lengths, BitSet prefilter, String error) {
        this.home = home;
        this.sortedHashes = sortedHashes;
        this.lengths = lengths;
        this.prefilter = prefilter;
        this.error = error;
    }

    /**
     * Returns the result for a database that could not be read.
     *
     * @param error the error text, which {@link #note} inserts into its message. The format is "the database ADDRESS
     *     names: REASON"
     */
    static DatabasePaths unreadable(String error) {
        return new DatabasePaths("", new long[0], new int[0], new BitSet(), error);
    }

    /** Returns why the database could not be read, or an empty string. */
    public String error() {
        return error;
    }

    /** Returns a note for the user if the database could not be read, and otherwise an empty string. */
    public String note() {
        return error.isEmpty()
                ? ""
                : "AION could not read the list of protected files from " + error
                        + ". Your cleanup rules delete no files until AION can read the list";
    }

    /**
     * Returns whether a whole folder is protected, because its path contains a value.
     *
     * @param folder relative to AION's home
     */
    public boolean protectsFolder(String folder) {
        return sortedHashes.length > 0 && containsValue(absolutePath(folder), 0);
    }

    /**
     * Returns whether a file is protected. Assumes that its {@linkplain #protectsFolder folder} is not protected as a whole.
     */
    public boolean protectsFile(String folder, String name) {
        if (sortedHashes.length == 0) {
            return false;
        }
        String prefix = absolutePath(folder);
        return containsValue(prefix + UnicodeNames.composed(name), prefix.length());
    }

    private String absolutePath(String folder) {
        return UnicodeNames.composed(home + "/" + folder + "/");
    }

    /**
     * Returns whether the path contains any value.
     *
     * @param checkedLength the length of a prefix that is already known to contain no value
     */
    private boolean containsValue(String path, int checkedLength) {
        for (int length : lengths) {
            for (int end = Math.max(length, checkedLength + 1); end <= path.length(); end++) {
                if (prefilter.get(quickHash(path, end - length, end))
                        && Arrays.binarySearch(sortedHashes, PathHash.of(path.substring(end - length, end))) >= 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Returns a substring's bit in {@link #prefilter}, computed from its length and its first and last characters. The
     * values of one column tend to have the same length and the same first and last characters, so they set only a few
     * bits.
     */
    private static int quickHash(String text, int start, int end) {
        int mixed = ((end - start) * 8191 + text.charAt(start)) * 8191 + text.charAt(end - 1);
        // Multiplicative hashing: the top bits of the product are the index.
        return mixed * 0x9E3779B1 >>> Integer.SIZE - PREFILTER_INDEX_BITS;
    }

    /** Collects the values of the tables. */
    static final class Builder {

        private static final int INITIAL_SIZE = 4096;
        private static final Pattern REDUNDANT_SEPARATORS = Pattern.compile("/(\\.?/)+");

        private final int maxValues;
        private final Path home;
        private final FileReferences references;
        private final BitSet lengths = new BitSet();
        private final BitSet prefilter = new BitSet();
        private long[] hashes = new long[INITIAL_SIZE];
        private int size;

        Builder(int maxValues, Path home, FileReferences references) {
            this.maxValues = maxValues;
            this.home = home;
            this.references = references;
        }

        /**
         * Adds a value, or returns false if the limit is reached. Ignores an empty value, although in aion-core an
         * empty value protects every file.
         */
        boolean add(String value) {
            String normalized = UnicodeNames.composed(normalize(value));
            if (normalized.isEmpty() || normalized.length() > MAX_PATH_LENGTH) {
                return true;
            }
            if (size == maxValues) {
                return false;
            }
            if (size == hashes.length) {
                hashes = Arrays.copyOf(hashes, Math.min(maxValues, size + size / 2));
            }
            hashes[size++] = PathHash.of(normalized);
            lengths.set(normalized.length());
            prefilter.set(quickHash(normalized, 0, normalized.length()));
            return true;
        }

        DatabasePaths build() {
            long[] sorted = Arrays.copyOf(hashes, size);
            Arrays.sort(sorted);
            return new DatabasePaths(home.toString(), sorted, lengths.stream().toArray(), prefilter, "");
        }

        /** Normalizes a value, and removes the folders above {@code Data}, whose names differ in a container. */
        private String normalize(String value) {
            Optional<String> dataPath = value.startsWith("/") ? references.toDataPath(value) : Optional.empty();
            if (dataPath.isPresent()) {
                // Keep a trailing slash, or camera_1/ would also match camera_10.
                return dataPath.get() + (value.endsWith("/") ? "/" : "");
            }
            // Collapse "//" and "/./", and drop everything before "/Data/" or a leading dot. For example,
            // "/mnt/Data/a.jpg" becomes "/Data/a.jpg", and "./a.jpg" becomes "/a.jpg".
            String path = REDUNDANT_SEPARATORS.matcher(value).replaceAll("/");
            int dataStart = path.startsWith("Data/") ? -1 : (path + "/").indexOf("/Data/");
            return path.substring(dataStart >= 0 ? dataStart : path.startsWith("./") ? 1 : 0);
        }
    }
}
