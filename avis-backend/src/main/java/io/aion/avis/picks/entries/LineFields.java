package io.aion.avis.picks.entries;

import java.util.Optional;

/** Finds fields in the text of a line, written as JSON or as {@code name=value}. */
public final class LineFields {

    private static final int HEX_RADIX = 16;

    private LineFields() {}

    /** Returns the value of the first field with this name. */
    public static Optional<String> find(String text, String name) {
        for (int pos = text.indexOf(name); pos >= 0; pos = text.indexOf(name, pos + 1)) {
            int end = pos + name.length();
            char previousChar = pos == 0 ? ' ' : text.charAt(pos - 1);
            if (previousChar == '"' && end < text.length() && text.charAt(end) == '"') {
                int colon = skipBlanks(text, end + 1);
                if (colon < text.length() && text.charAt(colon) == ':') {
                    return Optional.of(readValue(text, skipBlanks(text, colon + 1)));
                }
            } else if (previousChar <= ' ' && end < text.length() && text.charAt(end) == '=') {
                return Optional.of(readValue(text, end + 1));
            }
        }
        return Optional.empty();
    }

    private static int skipBlanks(String text, int from) {
        int pos = from;
        while (pos < text.length() && text.charAt(pos) <= ' ') {
            pos++;
        }
        return pos;
    }

    private static String readValue(String text, int start) {
        if (start < text.length() && text.charAt(start) == '"') {
            return readQuoted(text, start + 1);
        }
        int end = start;
        while (end < text.length() && text.charAt(end) > ' ' && ",}]".indexOf(text.charAt(end)) < 0) {
            end++;
        }
        return text.substring(start, end);
    }

    /** Reads a quoted string up to its closing quote, and resolves JSON escapes. */
    private static String readQuoted(String text, int start) {
        StringBuilder value = new StringBuilder();
        for (int pos = start; pos < text.length() && text.charAt(pos) != '"'; pos++) {
            char c = text.charAt(pos);
            if (c != '\\' || pos + 1 == text.length()) {
                value.append(c);
                continue;
            }
            pos++;
            switch (text.charAt(pos)) {
                case 'n' -> value.append('\n');
                case 'r' -> value.append('\r');
                case 't' -> value.append('\t');
                // A Unicode escape, with four hexadecimal digits.
                case 'u' -> {
                    int code = parseHex(text, pos + 1);
                    value.append(code < 0 ? 'u' : (char) code);
                    pos += code < 0 ? 0 : 4;
                }
                default -> value.append(text.charAt(pos));
            }
        }
        return value.toString();
    }

    /** Parses four hexadecimal digits, or returns -1. */
    private static int parseHex(String text, int start) {
        int code = 0;
        for (int pos = start; pos < start + 4; pos++) {
            int digit = pos < text.length() ? Character.digit(text.charAt(pos), HEX_RADIX) : -1;
            if (digit < 0) {
                return -1;
            }
            code = code << 4 | digit;
        }
        return code;
    }
}
