package io.aion.services.yaml;

import io.aion.services.At;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The {@link ForeignSyntax} behind a syntax error. The parser often stops lines later, with words about something else; so what
 * counts is that the error goes away, or moves on, when the slip is mended.
 */
final class SyntaxCause {

    /** Each takes another reading of the file. */
    private static final int MAX_TRIES = 20;

    private SyntaxCause() {}

    /**
     * The error to report.
     *
     * @param parse throws {@link WrongYaml} where a text is wrong
     */
    static WrongYaml of(WrongYaml error, String text, Consumer<String> parse) {
        String[] lines = YamlText.lines(text);
        int tries = 0;
        for (int i = Math.min(error.at().line(), lines.length) - 1; i >= 0 && tries < MAX_TRIES; i--) {
            Optional<ForeignSyntax> slip = ForeignSyntax.inLine(lines[i]);
            if (slip.isPresent()) {
                tries++;
                At at = new At(i + 1, lines[i].codePointCount(0, slip.get().index()) + 1);
                // Mended ones stay mended: there may be several in a row.
                lines[i] = slip.get().mended();
                if (goesOn(String.join("\n", lines), error.at().line(), parse)) {
                    return new WrongYaml(
                            at,
                            "not YAML: " + slip.get().what() + " stands here",
                            slip.get().remedy());
                }
            }
        }
        return error;
    }

    private static boolean goesOn(String text, int line, Consumer<String> parse) {
        try {
            parse.accept(text);
            return true;
        } catch (WrongYaml e) {
            return e.at().line() > line;
        }
    }
}
