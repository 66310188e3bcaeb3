package io.aion.services.yaml;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * Recognizes characters that look like YAML syntax but are not. They come from Japanese and Chinese keyboards, web
 * pages and word processors.
 */
public final class Lookalikes {

    private static final int FULL_WIDTH_SPACE = 0x3000;
    /** The full-width forms of printable ASCII. Subtracting the offset gives the ASCII character. */
    private static final int FULL_WIDTH_FIRST = 0xFF01;

    private static final int FULL_WIDTH_LAST = 0xFF5E;
    private static final int FULL_WIDTH_OFFSET = 0xFEE0;

    /** Maps typographic quotes, dashes, colons and commas to ASCII. Each key lists all variants of one character. */
    private static final Map<String, String> PUNCTUATION = Map.of(
            "\u201C\u201D\u201E\u201F\u00AB\u00BB", "\"",
            "\u2018\u2019\u201A\u201B", "'",
            "\u2010\u2011\u2012\u2013\u2014\u2015\u2212\u2022", "-",
            "\u2236\uFE55\uFE13\uA789", ":",
            "\u3001", ",");

    private Lookalikes() {}

    /**
     * Returns the ASCII text that a lookalike stands for, which is "" for an invisible character. Returns empty for
     * other characters.
     */
    public static Optional<String> asciiFor(int character) {
        if (character < 0x80) {
            return Optional.empty();
        }
        if (character == FULL_WIDTH_SPACE) {
            return Optional.of("  "); // as wide as two spaces
        }
        if (character >= FULL_WIDTH_FIRST && character <= FULL_WIDTH_LAST) {
            return Optional.of(Character.toString(character - FULL_WIDTH_OFFSET));
        }
        return switch (Character.getType(character)) {
            case Character.SPACE_SEPARATOR -> Optional.of(" ");
            // Invisible characters stand for nothing, except the two zero-width joiners, which emoji and some scripts
            // need.
            case Character.FORMAT -> character == 0x200C || character == 0x200D ? Optional.empty() : Optional.of("");
            default ->
                PUNCTUATION.entrySet().stream()
                        .filter(entry -> entry.getKey().indexOf(character) >= 0)
                        .map(Map.Entry::getValue)
                        .findFirst();
        };
    }

    /** Returns an unusual space or invisible character at either end of a text. YAML trims only plain spaces. */
    public static OptionalInt findOuterBlank(String text) {
        return text.isEmpty()
                ? OptionalInt.empty()
                : IntStream.of(text.codePointAt(0), text.codePointBefore(text.length()))
                        .filter(Lookalikes::isBlank)
                        .findFirst();
    }

    /** Returns the opening quote if the text is enclosed in typographic quotes. */
    public static OptionalInt findOpeningQuote(String text) {
        return !text.isEmpty() && isQuote(text.codePointAt(0)) && isQuote(text.codePointBefore(text.length()))
                ? OptionalInt.of(text.codePointAt(0))
                : OptionalInt.empty();
    }

    /** Returns the first comma lookalike in a text. */
    public static OptionalInt findComma(String text) {
        return text.codePoints()
                .filter(character -> asciiFor(character).filter(","::equals).isPresent())
                .findFirst();
    }

    private static boolean isQuote(int character) {
        return asciiFor(character)
                .filter(ascii -> ascii.equals("\"") || ascii.equals("'"))
                .isPresent();
    }

    private static boolean isBlank(int character) {
        return asciiFor(character).filter(String::isBlank).isPresent();
    }

    /** Returns the name of a character, such as {@code full-width colon} or {@code no-break space}. */
    public static String name(int character) {
        if (character == FULL_WIDTH_SPACE) {
            return "full-width space";
        }
        String name = Character.getName(character);
        return name == null ? "unnamed" : name.toLowerCase(Locale.ROOT).replace("fullwidth", "full-width");
    }

    /** Formats a character for a message, with its code point or name if it is invisible or a lookalike. */
    public static String describe(int codePoint) {
        if (codePoint == ' ') {
            return "space";
        }
        boolean isVisible = codePoint > ' '
                && Character.isDefined(codePoint)
                && !Character.isISOControl(codePoint)
                && !Character.isSpaceChar(codePoint)
                && Character.getType(codePoint) != Character.FORMAT
                && Character.getType(codePoint) != Character.NON_SPACING_MARK;
        String symbol = isVisible
                ? "'" + Character.toString(codePoint) + "'"
                : String.format(java.util.Locale.ROOT, "U+%04X", codePoint);
        boolean needsName = !Character.isISOControl(codePoint)
                && (!isVisible || asciiFor(codePoint).isPresent());
        return needsName ? symbol + " (" + name(codePoint) + ")" : symbol;
    }
}
