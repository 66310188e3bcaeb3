package io.aion.sweeper.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.kanban.Kanban;
import io.aion.sweeper.waiting.FileReferences;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Scans the raw JSON of kanban for file references, so that the majority without any need not be parsed. False
 * positives are possible, but false negatives are not. Use an instance on one thread, for one batch of log entries.
 */
final class FileReferenceScanner {
    /**
     * The bytes at which the scan looks closer. Each key that can refer to files has one rare letter: the L of
     * {@code fileList}, the P of {@code dataPath} and the y of {@code aion-payloads}. The scan also stops at a
     * backslash or a zero byte, because an escape or UTF-16 could hide such a key.
     */
    private static final boolean[] STOP_BYTES = new boolean[256];

    static {
        "LPy\\\0".chars().forEach(character -> STOP_BYTES[character] = true);
    }

    private final FileReferences references;
    private final Map<String, Boolean> resultByDataPath = new HashMap<>();

    FileReferenceScanner(FileReferences references) {
        this.references = references;
    }

    /** Returns false only if {@link FileReferences#pathsOf} would find nothing in this kanban or batch of kanban. */
    boolean mayReferToFiles(byte[] json) {
        for (int i = nextStop(json, 0); i < json.length; i = nextStop(json, i + 1)) {
            boolean isCandidate = switch (json[i]) {
                case 'L' -> matchesAt(json, i - "\"file".length(), "\"fileList") && !matchesAt(json, i, "List\":[]");
                case 'P' -> matchesAt(json, i - "\"data".length(), "\"dataPath") && dataPathMayReferToFiles(json, i);
                case 'y' -> matchesAt(json, i - "\"aion-pa".length(), "\"aion-payloads");
                // A Unicode escape could spell a key in another way. The default case is a zero byte, as in UTF-16.
                case '\\' -> matchesAt(json, i + 1, "u00");
                default -> true;
            };
            if (isCandidate) {
                return true;
            }
        }
        return false;
    }

    private static int nextStop(byte[] json, int from) {
        int i = from;
        while (i < json.length && !STOP_BYTES[json[i] & 0xFF]) {
            i++;
        }
        return i;
    }

    /**
     * Returns whether the value of {@code dataPath} may refer to files. Also returns true if the value has escapes or
     * unusual spacing, which this scan can't interpret.
     *
     * @param indexOfP the index of the P in {@code dataPath}
     */
    private boolean dataPathMayReferToFiles(byte[] json, int indexOfP) {
        String valuePrefix = "Path\":\"";
        int start = indexOfP + valuePrefix.length();
        int end = start;
        while (end < json.length && json[end] != '"' && json[end] != '\\') {
            end++;
        }
        return !matchesAt(json, indexOfP, valuePrefix)
                || !matchesAt(json, end, "\"")
                || resultByDataPath.computeIfAbsent(new String(json, start, end - start, UTF_8), this::refersToFiles);
    }

    private boolean refersToFiles(String dataPath) {
        return !references
                .pathsOf(Kanban.empty().withFiles(dataPath, List.of()), "")
                .isEmpty();
    }

    private static boolean matchesAt(byte[] json, int offset, String ascii) {
        for (int i = 0; i < ascii.length(); i++) {
            if (offset < 0 || offset + i >= json.length || json[offset + i] != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
