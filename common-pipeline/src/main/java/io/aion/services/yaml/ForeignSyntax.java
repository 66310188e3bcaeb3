package io.aion.services.yaml;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Non-YAML syntax in a file, such as a {@code //} comment, a Markdown fence or a lookalike character.
 *
 * @param index its index in the examined text
 * @param description a description of it
 * @param remedy what to do
 * @param correctedText the text with this comment or fence replaced by '#', or else with all lookalikes replaced
 */
public record ForeignSyntax(int index, String description, String remedy, String correctedText) {

    private static final String COMMENT_HINT = "a comment begins with '#'";
    /**
     * Matches the start of a C-style comment. It requires surrounding spaces, so that {@code http://} does not match.
     */
    private static final Pattern INLINE_COMMENT = Pattern.compile("(?<!\\S)(//|/\\*)(?!\\S)");

    private static final Pattern COMMENT_LINE = Pattern.compile("^\\s*(//|/\\*|<!--|--(?!\\S)|;)");
    private static final Pattern CODE_FENCE = Pattern.compile("^\\s*(```|~~~)");
    /** Matches the start of a YAML comment, whose content is ignored. */
    private static final Pattern YAML_COMMENT = Pattern.compile("(?<!\\S)#");

    /** Searches a line of the file. A code fence or comment takes precedence over the first lookalike. */
    static Optional<ForeignSyntax> findInLine(String line) {
        Matcher comment = YAML_COMMENT.matcher(line);
        String content = comment.find() ? line.substring(0, comment.start()) : line;
        Matcher fence = CODE_FENCE.matcher(content);
        if (fence.find()) {
            return Optional.of(new ForeignSyntax(
                    fence.start(1), "'" + fence.group(1) + "', a code fence of Markdown,", "remove this line", "#"));
        }
        Matcher marker = COMMENT_LINE.matcher(content);
        return marker.find() ? Optional.of(ofComment(content, marker)) : find(content);
    }

    /** Searches a key or value. A comment takes precedence over the first lookalike. */
    public static Optional<ForeignSyntax> find(String text) {
        Matcher marker = INLINE_COMMENT.matcher(text);
        if (marker.find()) {
            return Optional.of(ofComment(text, marker));
        }
        StringBuilder corrected = new StringBuilder();
        int firstIndex = -1;
        for (int i = 0; i < text.length(); i = text.offsetByCodePoints(i, 1)) {
            int character = text.codePointAt(i);
            Optional<String> ascii = Lookalikes.asciiFor(character);
            firstIndex = firstIndex < 0 && ascii.isPresent() ? i : firstIndex;
            corrected.append(ascii.orElseGet(() -> Character.toString(character)));
        }
        if (firstIndex < 0) {
            return Optional.empty();
        }
        int character = text.codePointAt(firstIndex);
        String ascii = Lookalikes.asciiFor(character).orElseThrow();
        // The replacement is empty for an invisible character, and blank for an unusual space.
        String remedy =
                ascii.isEmpty() ? "remove it" : ascii.isBlank() ? "write a plain space" : "write '" + ascii + "'";
        return Optional.of(new ForeignSyntax(
                firstIndex, "the character " + Lookalikes.describe(character), remedy, corrected.toString()));
    }

    private static ForeignSyntax ofComment(String text, Matcher marker) {
        return new ForeignSyntax(
                marker.start(1), "'" + marker.group(1) + "'", COMMENT_HINT, text.substring(0, marker.start(1)) + "#");
    }

    public boolean isComment() {
        return remedy.equals(COMMENT_HINT);
    }

    /** Returns the hint for a fault in the affected key or value. */
    public String hint() {
        return "the text contains " + description + ": " + remedy;
    }
}
