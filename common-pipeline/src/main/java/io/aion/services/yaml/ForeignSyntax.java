package io.aion.services.yaml;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Non-YAML syntax in a file, such as a {@code //} comment, a Markdown fence or a lookalike character.
 *
 * @param index its index in the examined text
 * @param what a description of it
 * @param remedy what to do
 * @param mended the text with all such syntax corrected
 */
public record ForeignSyntax(int index, String what, String remedy, String mended) {

    private static final String COMMENT_HINT = "a comment begins with '#'";
    /**
     * Matches the start of a C-style comment. It requires surrounding spaces, so that {@code http://} does not match.
     */
    private static final Pattern COMMENT = Pattern.compile("(?<!\\S)(//|/\\*)(?!\\S)");

    private static final Pattern COMMENT_LINE = Pattern.compile("^\\s*(//|/\\*|<!--|--(?!\\S)|;)");
    private static final Pattern FENCE = Pattern.compile("^\\s*(```|~~~)");
    /** Matches the start of a YAML comment, whose content is ignored. */
    private static final Pattern YAML_COMMENT = Pattern.compile("(?<!\\S)#");

    /** Returns the first occurrence in a line of the file. */
    static Optional<ForeignSyntax> inLine(String line) {
        Matcher comment = YAML_COMMENT.matcher(line);
        String code = comment.find() ? line.substring(0, comment.start()) : line;
        Matcher fence = FENCE.matcher(code);
        if (fence.find()) {
            return Optional.of(new ForeignSyntax(
                    fence.start(1), "'" + fence.group(1) + "', a code fence of Markdown,", "remove this line", "#"));
        }
        Matcher marker = COMMENT_LINE.matcher(code);
        return marker.find() ? Optional.of(comment(code, marker)) : find(code);
    }

    /** Returns the first occurrence in a key or value. */
    public static Optional<ForeignSyntax> find(String text) {
        Matcher marker = COMMENT.matcher(text);
        if (marker.find()) {
            return Optional.of(comment(text, marker));
        }
        StringBuilder fixed = new StringBuilder();
        int first = -1;
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int character = text.codePointAt(i);
            Optional<String> ascii = Lookalikes.asciiFor(character);
            first = first < 0 && ascii.isPresent() ? i : first;
            fixed.append(ascii.orElseGet(() -> Character.toString(character)));
        }
        if (first < 0) {
            return Optional.empty();
        }
        int character = text.codePointAt(first);
        String ascii = Lookalikes.asciiFor(character).orElseThrow();
        // The replacement is empty for an invisible character, and blank for an unusual space.
        String remedy =
                ascii.isEmpty() ? "remove it" : ascii.isBlank() ? "write a plain space" : "write '" + ascii + "'";
        return Optional.of(
                new ForeignSyntax(first, "the character " + Lookalikes.describe(character), remedy, fixed.toString()));
    }

    private static ForeignSyntax comment(String text, Matcher marker) {
        return new ForeignSyntax(
                marker.start(1), "'" + marker.group(1) + "'", COMMENT_HINT, text.substring(0, marker.start(1)) + "#");
    }

    public boolean isComment() {
        return remedy.equals(COMMENT_HINT);
    }

    /** Returns the hint for a fault in the affected key or value. */
    public String hint() {
        return "it has " + what + ": " + remedy;
    }
}
