package io.aion.avis.logs.lines;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Detects the level of a log line from common markers near its start. */
public final class LevelDetector {

    /** The number of leading characters to search. It allows for a date, a thread and a logger name. */
    private static final int HEAD_CHARS = 160;
    /** The number of leading words to search. */
    private static final int MAX_WORDS = 8;

    /**
     * Matches {@code level=error}, {@code "severity": "WARN"} and the numeric levels of pino and bunyan. Skips
     * JSON-escaped colour codes.
     */
    private static final Pattern LEVEL_FIELD = Pattern.compile(
            "(?:^|[\\s{,])\"?(?:log\\.?)?(?:level|lvl|severity|levelname)\"?\\s*[=:]\\s*\"?(?:\\\\u001b\\[[0-9;]*m){0,3}([A-Za-z]+|[1-6]0\\b)",
            Pattern.CASE_INSENSITIVE);
    /** The glog format of Kubernetes and other Google software: {@code E0131 10:20:30.123456}. */
    private static final Pattern GLOG_LINE = Pattern.compile("([IWEF])\\d{4} \\d\\d:\\d\\d:\\d\\d.*", Pattern.DOTALL);

    /** The bit that makes an ASCII letter lower case. */
    private static final int LOWER_CASE_BIT = 0x20;

    private LevelDetector() {}

    /** Returns the level of a line, or {@link LineLevel#NONE} if it has none. */
    public static LineLevel detect(String rawText) {
        String text = VisibleText.withoutColours(rawText);
        String head = text.length() > HEAD_CHARS ? text.substring(0, HEAD_CHARS) : text;
        if (head.indexOf('=') >= 0 || head.startsWith("{")) {
            // A structured line may have its level after several other fields, so search further.
            String longHead = text.length() > 4 * HEAD_CHARS ? text.substring(0, 4 * HEAD_CHARS) : text;
            if (mayHaveLevelField(longHead)) {
                Matcher field = LEVEL_FIELD.matcher(longHead);
                if (field.find()) {
                    return parse(field.group(1));
                }
            }
        }
        if (startsWithError(head)) {
            return LineLevel.ERROR;
        }
        if (!head.isEmpty() && "IWEF".indexOf(head.charAt(0)) >= 0) {
            Matcher glog = GLOG_LINE.matcher(head);
            if (glog.matches()) {
                return parse(glog.group(1));
            }
        }
        return fromLeadingWords(head);
    }

    /** Recognizes the first line of a stack trace, and an error from .NET's console logger. */
    private static boolean startsWithError(String head) {
        return head.startsWith("Traceback (most recent call last)")
                || head.startsWith("  + Exception Group Traceback")
                || head.startsWith("Exception in thread ")
                || (head.startsWith("thread '") && head.contains(" panicked at "))
                || head.startsWith("fail: ");
    }

    /**
     * A fast check that avoids the slow {@link #LEVEL_FIELD} pattern for most lines. Every level field's name contains "eve"
     * or "lvl".
     */
    private static boolean mayHaveLevelField(String text) {
        for (int i = 1; i < text.length() - 1; i++) {
            if ((text.charAt(i) | LOWER_CASE_BIT) == 'v' && isEOrL(text.charAt(i - 1)) && isEOrL(text.charAt(i + 1))) {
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
    public static LineLevel parse(String word) {
        return switch (word) {
            case "E", "F", "50", "60" -> LineLevel.ERROR;
            case "W", "40" -> LineLevel.WARNING;
            case "I", "30" -> LineLevel.INFO;
            case "10", "20" -> LineLevel.DEBUG;
            default -> fromName(word.toUpperCase(Locale.ROOT));
        };
    }

    private static LineLevel fromName(String name) {
        return switch (name) {
            case "EMERG", "ALERT", "PANIC", "FATAL", "CRITICAL", "CRIT", "SEVERE", "ERROR", "ERR" -> LineLevel.ERROR;
            case "WARNING", "WARN" -> LineLevel.WARNING;
            case "NOTICE", "INFO" -> LineLevel.INFO;
            case "DEBUG", "FINE", "TRACE" -> LineLevel.DEBUG;
            // Abbreviations in the console output of logrus, zerolog and Serilog.
            case "PANI", "FATA", "FTL", "ERRO" -> LineLevel.ERROR;
            case "WRN" -> LineLevel.WARNING;
            case "INF" -> LineLevel.INFO;
            case "DEBU", "DBG" -> LineLevel.DEBUG;
            default -> LineLevel.NONE;
        };
    }

    /**
     * Returns the first level that one of the leading words names. A word that does not start with a letter is assumed
     * to be part of a date.
     */
    private static LineLevel fromLeadingWords(String head) {
        boolean onlyDateBefore = true;
        int wordCount = 0;
        int indentation = head.length() - head.stripLeading().length();
        for (int start = 0; start < head.length() && wordCount < MAX_WORDS; wordCount++) {
            int end = start;
            while (end < head.length() && head.charAt(end) > ' ') {
                end++;
            }
            LineLevel level = fromWord(head, start, end, onlyDateBefore);
            if (level != LineLevel.NONE) {
                return level;
            }
            onlyDateBefore &= start == end || !Character.isLetter(head.charAt(start));
            // Each extra space yields an empty word. Do not count it if it only aligns columns. Do count it in the
            // indentation, because a deeply indented line is probably source code.
            wordCount -= start == end && indentation < start ? 1 : 0;
            start = end + 1;
        }
        return LineLevel.NONE;
    }

    /**
     * Recognizes {@code ERROR}, {@code [WARN]} and {@code INFO:root:}. A word that is not all upper case needs
     * punctuation before it or a colon after it, as in {@code [error]} or {@code error:}. Only a date may precede such
     * a word.
     */
    private static LineLevel fromWord(String head, int from, int to, boolean onlyDateBefore) {
        int start = from;
        while (start < to && !Character.isLetterOrDigit(head.charAt(start))) {
            start++;
        }
        int end = start;
        while (end < to && Character.isLetter(head.charAt(end))) {
            end++;
        }
        // Reject short words, and parts of longer names such as ERROR_CODE or INFO.txt.
        if (end - start < 3 || (end < to && "._-/='".indexOf(head.charAt(end)) >= 0)) {
            return LineLevel.NONE;
        }
        String word = head.substring(start, end);
        boolean hasPunctuation = start > from || (end < to && head.charAt(end) == ':');
        return word.equals(word.toUpperCase(Locale.ROOT)) || (onlyDateBefore && hasPunctuation)
                ? parse(word)
                : LineLevel.NONE;
    }
}
