package io.aion.sweeper.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.kanban.Kanban;
import io.aion.sweeper.waiting.Pointers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells from the bytes of its JSON that a kanban points at no file, as most do not. The sweeper then need not decode it. It errs only
 * towards "may". For one thread, and for one batch of entries.
 */
final class FileMentions {
    /** A rare letter of each name, and what could hide a name: an escape, or UTF-16. */
    private static final boolean[] SIGNS = new boolean[256];

    static {
        "LPy\\\0".chars().forEach(sign -> SIGNS[sign] = true);
    }

    private final Pointers pointers;
    private final Map<String, Boolean> dataPaths = new HashMap<>();

    FileMentions(Pointers pointers) {
        this.pointers = pointers;
    }

    /** False only if {@link Pointers#of} finds nothing in this kanban, or in any of this batch. */
    boolean mayPointAtFiles(byte[] json) {
        for (int i = nextSign(json, 0); i < json.length; i = nextSign(json, i + 1)) {
            boolean may = switch (json[i]) {
                case 'L' -> has(json, i - "\"file".length(), "\"fileList") && !has(json, i, "List\":[]");
                case 'P' -> has(json, i - "\"data".length(), "\"dataPath") && dataPathMayPoint(json, i);
                case 'y' -> has(json, i - "\"aion-pa".length(), "\"aion-payloads");
                case '\\' -> has(json, i + 1, "u00");
                default -> true;
            };
            if (may) {
                return true;
            }
        }
        return false;
    }

    private static int nextSign(byte[] json, int from) {
        int i = from;
        while (i < json.length && !SIGNS[json[i] & 0xFF]) {
            i++;
        }
        return i;
    }

    private boolean dataPathMayPoint(byte[] json, int sign) {
        String opening = "Path\":\"";
        int start = sign + opening.length();
        int end = start;
        while (end < json.length && json[end] != '"' && json[end] != '\\') {
            end++;
        }
        return !has(json, sign, opening)
                || !has(json, end, "\"")
                || dataPaths.computeIfAbsent(new String(json, start, end - start, UTF_8), this::pointsAtFiles);
    }

    private boolean pointsAtFiles(String dataPath) {
        return !pointers.of(Kanban.empty().withFiles(dataPath, List.of()), "").isEmpty();
    }

    private static boolean has(byte[] json, int at, String ascii) {
        for (int i = 0; i < ascii.length(); i++) {
            if (at < 0 || at + i >= json.length || json[at + i] != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
