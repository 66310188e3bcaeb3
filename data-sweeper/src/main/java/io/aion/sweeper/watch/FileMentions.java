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
    private final Pointers pointers;
    private final Map<String, Boolean> dataPaths = new HashMap<>();

    FileMentions(Pointers pointers) {
        this.pointers = pointers;
    }

    /** False only if {@link Pointers#of} finds nothing in this kanban. */
    boolean mayPointAtFiles(byte[] json) {
        for (int i = 0; i < json.length; i++) {
            byte next = json[i];
            // UTF-16 or an escaped letter could hide a name.
            if (next == '"' ? mayPointAtFiles(json, i + 1) : next == 0 || (next == '\\' && has(json, i + 1, "u00"))) {
                return true;
            }
        }
        return false;
    }

    private boolean mayPointAtFiles(byte[] json, int name) {
        if (has(json, name, "fileList")) {
            return !has(json, name, "fileList\":[]");
        }
        if (!has(json, name, "dataPath")) {
            return has(json, name, "aion-payloads");
        }
        String opening = "dataPath\":\"";
        int start = name + opening.length();
        int end = start;
        while (end < json.length && json[end] != '"' && json[end] != '\\') {
            end++;
        }
        return !has(json, name, opening)
                || !has(json, end, "\"")
                || dataPaths.computeIfAbsent(new String(json, start, end - start, UTF_8), this::pointsAtFiles);
    }

    private boolean pointsAtFiles(String dataPath) {
        return !pointers.of(Kanban.empty().withFiles(dataPath, List.of()), "").isEmpty();
    }

    private static boolean has(byte[] json, int at, String ascii) {
        for (int i = 0; i < ascii.length(); i++) {
            if (at + i >= json.length || json[at + i] != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
