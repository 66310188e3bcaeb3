package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.LevelDetector;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.VisibleText;
import io.aion.spring.StartFailure;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Extracts a log line's message by removing its timestamp, level and colours. */
public final class LineMessage {

    private static final List<String> MESSAGE_FIELDS = List.of("msg", "message", "log", "error");
    /** Matches the prefixes that can precede an exception's name. */
    private static final Pattern EXCEPTION_PREFIX =
            Pattern.compile("Caused by: |\\[cause]: |Exception in thread \"[^\"]*\" |\\| (?=[\\w.]+(: |$))");
    /** The maximum number of leading words to remove: date, time, zone, level, process id and separators. */
    private static final int MAX_PREFIX_WORDS = 8;
    /** {@code ERR} is the shortest level. A single letter such as "I" is treated as an ordinary word. */
    private static final int MIN_LEVEL_CHARS = 3;

    private LineMessage() {}

    /** Returns a log line's message, up to its first line break. For a failed start of Spring Boot, returns its description. */
    public static String of(String line) {
        String text = VisibleText.withoutColours(line).stripLeading();
        if (text.startsWith("{")) {
            List<String> startFailure = StartFailure.describe(text);
            if (!startFailure.isEmpty()) {
                return String.join(" ", startFailure);
            }
            for (String name : MESSAGE_FIELDS) {
                Optional<String> message = LineFields.find(text, name)
                        .filter(value -> !value.isBlank())
                        .filter(value -> !value.startsWith("{"));
                if (message.isPresent()) {
                    return firstLine(message.get());
                }
            }
        }
        // Every EXCEPTION_PREFIX starts with one of these characters, so most lines avoid the pattern.
        int start = "CE[|".indexOf(text.isEmpty() ? ' ' : text.charAt(0)) < 0 ? 0 : skipExceptionPrefix(text);
        start = start == 0 ? findMessageStart(text) : start;
        return firstLine(start == 0 ? text : text.substring(start));
    }

    private static int skipExceptionPrefix(String text) {
        Matcher prefix = EXCEPTION_PREFIX.matcher(text);
        return prefix.lookingAt() ? prefix.end() : 0;
    }

    /** Truncates a text to a number of chars, without splitting a surrogate pair. */
    public static String truncate(String text, int maxChars) {
        if (text.length() <= maxChars) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(maxChars - 1)) ? maxChars - 1 : maxChars);
    }

    private static String firstLine(String text) {
        int end = text.indexOf('\n');
        return (end < 0 ? text : text.substring(0, end)).strip();
    }

    private static int findMessageStart(String text) {
        int start = 0;
        for (int words = 0; words < MAX_PREFIX_WORDS && start < text.length(); words++) {
            int end = start;
            while (end < text.length() && text.charAt(end) > ' ') {
                end++;
            }
            int next = skipPrefixWord(text, start, end, start > 0);
            if (next == start) {
                break;
            }
            start = next;
            while (start < text.length() && text.charAt(start) <= ' ') {
                start++;
            }
        }
        // If the line has only a prefix, use that as its message.
        return start == text.length() ? 0 : start;
    }

    /**
     * Returns the index after a word's timestamp, level or separator, or {@code start} if the word belongs to the
     * message.
     */
    private static int skipPrefixWord(String text, int start, int end, boolean isAfterPrefix) {
        int letters = 0;
        int digits = 0;
        int dateSeparators = 0;
        int dots = 0;
        for (int i = start; i < end; i++) {
            char c = text.charAt(i);
            if (CharClasses.isDigit(c)) {
                digits++;
            } else if (c == ':' || c == '-' || c == '/') {
                dateSeparators++;
            } else if (c == '.') {
                dots++;
                // A T or Z after a digit belongs to an ISO timestamp, and does not count as a letter.
            } else if (CharClasses.isLetter(c) && (digits == 0 || (c != 'T' && c != 'Z'))) {
                letters++;
            }
        }
        // A date or time, such as 2026-01-31T10:20:30Z or 10:20:30.123. With more dots, it may be an IP address.
        boolean isDate = letters == 0 && digits >= 4 && dateSeparators >= 1 && dots < 2;
        // The glog format of Kubernetes writes E0131 for an error on January 31st.
        boolean isGlogPrefix =
                letters == 1 && digits == 4 && end - start == 5 && "IWEF".indexOf(text.charAt(start)) >= 0;
        // Spring Boot prints the process id and "---" after the level.
        boolean isSeparator = isAfterPrefix && letters == 0 && (digits == 0 || text.startsWith(" ---", end));
        return isDate || isGlogPrefix || isSeparator ? end : skipLevel(text, start, end);
    }

    /**
     * Returns the index after a level such as {@code ERROR}, {@code [warn]} or {@code info:}, or {@code start} if there
     * is none. Lower case counts only with such punctuation.
     */
    private static int skipLevel(String text, int start, int end) {
        int from = start;
        while (from < end && !CharClasses.isLetterOrDigit(text.charAt(from))) {
            from++;
        }
        int to = from;
        while (to < end && CharClasses.isLetter(text.charAt(to))) {
            to++;
        }
        if (to - from < MIN_LEVEL_CHARS || (to < end && ":])>,;|".indexOf(text.charAt(to)) < 0)) {
            return start;
        }
        String word = text.substring(from, to);
        boolean hasPunctuation = from > start || to < end;
        if (LevelDetector.parse(word) == LineLevel.NONE
                || !(hasPunctuation || word.equals(word.toUpperCase(Locale.ROOT)))) {
            return start;
        }
        while (to < end && !CharClasses.isLetterOrDigit(text.charAt(to))) {
            to++;
        }
        return to;
    }
}
