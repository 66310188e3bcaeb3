package io.aion.avis.logs.lines;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects the level of a log line from common markers near its start. */
public final class Levels {

    /** The number of leading characters to search. It allows for a date, a thread and a logger name. */
    private static final int HEAD_CHARS = 160;
    /** The number of leading words to search. */
    private static final int MAX_WORDS = 8;

    private static final Map<String, Level> WORDS = Map.ofEntries(
            Map.entry("EMERG", Level.ERROR),
            Map.entry("ALERT", Level.ERROR),
            Map.entry("PANIC", Level.ERROR),
            Map.entry("FATAL", Level.ERROR),
            Map.entry("CRITICAL", Level.ERROR),
            Map.entry("CRIT", Level.ERROR),
            Map.entry("SEVERE", Level.ERROR),
            Map.entry("ERROR", Level.ERROR),
            Map.entry("ERR", Level.ERROR),
            Map.entry("WARNING", Level.WARNING),
            Map.entry("WARN", Level.WARNING),
            Map.entry("NOTICE", Level.INFO),
            Map.entry("INFO", Level.INFO),
            Map.entry("DEBUG", Level.DEBUG),
            Map.entry("FINE", Level.DEBUG),
            Map.entry("TRACE", Level.DEBUG),
            // Abbreviations in the console output of logrus, zerolog and Serilog.
            Map.entry("PANI", Level.ERROR),
            Map.entry("FATA", Level.ERROR),
            Map.entry("FTL", Level.ERROR),
            Map.entry("ERRO", Level.ERROR),
            Map.entry("WRN", Level.WARNING),
            Map.entry("INF", Level.INFO),
            Map.entry("DEBU", Level.DEBUG),
            Map.entry("DBG", Level.DEBUG));

    /**
     * Matches {@code level=error}, {@code "severity": "WARN"} and the numeric levels of pino and bunyan. Skips
     * JSON-escaped colour codes.
     */
    private static final Pattern FIELD = Pattern.compile(
            "(?:^|[\\s{,])\"?(?:log\\.?)?(?:level|lvl|severity|levelname)\"?\\s*[=:]\\s*\"?(?:\\\\u001b\\[[0-9;]*m){0,3}([A-Za-z]+|[1-6]0\\b)",
            Pattern.CASE_INSENSITIVE);
    /** The glog format of Kubernetes and other Google software: {@code E0131 10:20:30.123456}. */
    private static final Pattern GLOG = Pattern.compile("([IWEF])\\d{4} \\d\\d:\\d\\d:\\d\\d.*", Pattern.DOTALL);

    /** The bit that makes an ASCII letter lower case. */
    private static final int LOWER_CASE_BIT = 0x20;

    private Levels() {}

    /** Returns the level of a line, or {@link Level#NONE} if it has none. */
    public static Level of(String raw) {
        String text = VisibleText.withoutColours(raw);
        String head = text.length() > HEAD_CHARS ? text.substring(0, HEAD_CHARS) : text;
        if (head.indexOf('=') >= 0 || head.startsWith("{")) {
            // A structured line may have its level after several other fields, so search further.
            String fields = text.length() > 4 * HEAD_CHARS ? text.substring(0, 4 * HEAD_CHARS) : text;
            if (mayHaveField(fields)) {
                Matcher field = FIELD.matcher(fields);
                if (field.find()) {
                    return ofWord(field.group(1));
                }
            }
        }
        if (beginsError(head)) {
            return Level.ERROR;
        }
        if (!head.isEmpty() && "IWEF".indexOf(head.charAt(0)) >= 0) {
            Matcher glog = GLOG.matcher(head);
            if (glog.matches()) {
                return ofWord(glog.group(1));
            }
        }
        return byWord(head);
    }

    /** Recognizes the first line of a stack trace, and an error from .NET's console logger. */
    private static boolean beginsError(String head) {
        return head.startsWith("Traceback (most recent call last)")
                || head.startsWith("  + Exception Group Traceback")
                || head.startsWith("Exception in thread ")
                || (head.startsWith("thread '") && head.contains(" panicked at "))
                || head.startsWith("fail: ");
    }

    /**
     * A fast check that avoids the slow {@link #FIELD} pattern for most lines. Every level field's name contains "eve"
     * or "lvl".
     */
    private static boolean mayHaveField(String text) {
        for (int at = 1; at < text.length() - 1; at++) {
            if ((text.charAt(at) | LOWER_CASE_BIT) == 'v'
                    && isEOrL(text.charAt(at - 1))
                    && isEOrL(text.charAt(at + 1))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isEOrL(char c) {
        int lower = c | LOWER_CASE_BIT;
        return lower == 'e' || lower == 'l';
    }

    /** Returns the level for a name in any case, a glog letter, or a numeric level. */
    public static Level ofWord(String word) {
        return switch (word) {
            case "E", "F", "50", "60" -> Level.ERROR;
            case "W", "40" -> Level.WARNING;
            case "I", "30" -> Level.INFO;
            case "10", "20" -> Level.DEBUG;
            default -> WORDS.getOrDefault(word.toUpperCase(Locale.ROOT), Level.NONE);
        };
    }

    /**
     * Returns the first level that one of the leading words names. A word that does not start with a letter is assumed
     * to be part of a date.
     */
    private static Level byWord(String head) {
        boolean onlyDate = true;
        int words = 0;
        int indented = head.length() - head.stripLeading().length();
        for (int begin = 0; begin < head.length() && words < MAX_WORDS; words++) {
            int end = begin;
            while (end < head.length() && head.charAt(end) > ' ') {
                end++;
            }
            Level level = ofToken(head, begin, end, onlyDate);
            if (level != Level.NONE) {
                return level;
            }
            onlyDate &= begin == end || !Character.isLetter(head.charAt(begin));
            // Each extra space yields an empty word. Do not count it if it only aligns columns. Do count it in the
            // indentation, because a deeply indented line is probably source code.
            words -= begin == end && indented < begin ? 1 : 0;
            begin = end + 1;
        }
        return Level.NONE;
    }

    /**
     * Recognizes {@code ERROR}, {@code [WARN]} and {@code INFO:root:}. Lower case counts only as {@code [error]} or
     * {@code error:}, with at most a date before it.
     */
    private static Level ofToken(String head, int from, int to, boolean onlyDateBefore) {
        int begin = from;
        while (begin < to && !Character.isLetterOrDigit(head.charAt(begin))) {
            begin++;
        }
        int end = begin;
        while (end < to && Character.isLetter(head.charAt(end))) {
            end++;
        }
        // Reject short words, and parts of longer names such as ERROR_CODE or INFO.txt.
        if (end - begin < 3 || (end < to && "._-/='".indexOf(head.charAt(end)) >= 0)) {
            return Level.NONE;
        }
        String word = head.substring(begin, end);
        boolean marked = begin > from || (end < to && head.charAt(end) == ':');
        return word.equals(word.toUpperCase(Locale.ROOT)) || (onlyDateBefore && marked) ? ofWord(word) : Level.NONE;
    }
}
