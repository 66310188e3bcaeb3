package io.aion.services.shape;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.shape.Shape.Group;
import io.aion.services.yaml.InvalidYamlException;
import io.aion.services.yaml.YamlDocument;
import io.aion.services.yaml.YamlReader;
import io.aion.services.yaml.YamlText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Finds the line whose indentation causes a syntax error. The YAML parser stops at the first line that contradicts an
 * earlier one, although the earlier line is often the wrong one. This class reindents each suspect line in turn, and
 * reports the shift that fixes the file. It does not change the file.
 */
public final class IndentationRepair {

    /**
     * The maximum number of characters to parse across all attempts, which is enough to try every suspect line in a 20
     * KB file.
     */
    private static final int BUDGET = 2_000_000;

    /** Matches a key or list item. Reindenting any other line would only make it part of the previous value. */
    private static final Pattern ENTRY = Pattern.compile(" *(- |[^#\\s][^#]*:(\\s|$))");

    private final String[] lines;
    private final Group keys;

    /**
     * A shift of the lines from {@code from} to {@code to} (zero-based, end exclusive). Afterwards, the first of them
     * is indented by {@code indent} spaces.
     */
    private record Move(int from, int to, int indent) {}

    private IndentationRepair(String text, Group keys) {
        this.lines = YamlText.lines(text);
        this.keys = keys;
    }

    /**
     * Reads a file like {@link YamlReader#read(byte[])}, but reports an indentation error at the line that really
     * causes it.
     */
    public static Optional<YamlDocument> read(byte[] content, Shape.Group keys) {
        try {
            return YamlReader.read(content);
        } catch (InvalidYamlException e) {
            throw e.hint().contains("indentation") ? explain(e, YamlText.decode(content), keys) : e;
        }
    }

    /** Returns a more precise error if a single shift fixes the file, or else the given error. */
    static InvalidYamlException explain(InvalidYamlException error, String text, Group keys) {
        return new IndentationRepair(text, keys)
                .bestRepair(error.at().line() - 1, BUDGET / text.length())
                .orElse(error);
    }

    /** Tries the shifts, and describes the one that leaves no errors and the fewest warnings. */
    private Optional<InvalidYamlException> bestRepair(int errorLine, int tries) {
        Optional<Move> best = Optional.empty();
        int fewest = Integer.MAX_VALUE;
        for (Move move : moves(errorLine).stream().limit(tries).toList()) {
            int warnings = warningsAfter(move);
            if (warnings < fewest) {
                fewest = warnings;
                best = Optional.of(move);
            }
            if (fewest == 0) {
                break;
            }
        }
        return best.map(move -> new InvalidYamlException(
                new FilePosition(move.from() + 1, indent(move.from()) + 1),
                IndentationCheck.PREFIX + "this line begins with " + indent(move.from()) + " spaces",
                "it fits with " + move.indent()
                        + (move.to() > move.from() + 1 ? "; move the lines up to " + move.to() + " with it" : "")));
    }

    /**
     * Returns the shifts to try. Suspects are the line where the parser stopped, the line before, and each enclosing
     * line with its first child.
     */
    private List<Move> moves(int errorLine) {
        Set<Integer> suspects = new LinkedHashSet<>();
        // Scanning upwards, a line encloses the error if it is indented less than this.
        int enclosed = Integer.MAX_VALUE;
        int following = errorLine;
        for (int line = Math.min(errorLine, lines.length - 1); line >= 0; line--) {
            if (ENTRY.matcher(lines[line]).lookingAt()) {
                if (indent(line) < enclosed) {
                    suspects.addAll(List.of(Math.min(following, lines.length - 1), line));
                    enclosed = line == errorLine ? enclosed : indent(line);
                }
                following = line;
            }
        }
        // Try the indentation of each suspect, and one or two levels deeper.
        TreeSet<Integer> indents = new TreeSet<>();
        suspects.forEach(line -> indents.addAll(List.of(indent(line), indent(line) + 2, indent(line) + 4)));
        List<Move> moves = new ArrayList<>();
        for (int line : suspects) {
            // Shift either the line alone, or the line with its whole block.
            for (int to : new TreeSet<>(List.of(line + 1, endOfBlock(line)))) {
                indents.stream()
                        .filter(indent -> indent != indent(line))
                        .forEach(indent -> moves.add(new Move(line, to, indent)));
            }
        }
        return moves;
    }

    /** Returns the index after the last line that is nested below the given line. */
    private int endOfBlock(int first) {
        int end = first + 1;
        for (int line = end; line < lines.length; line++) {
            if (!lines[line].isBlank() && !lines[line].stripLeading().startsWith("#")) {
                if (indent(line) <= indent(first)) {
                    break;
                }
                end = line + 1;
            }
        }
        return end;
    }

    /** Returns the number of warnings after a shift, or {@link Integer#MAX_VALUE} if an error remains. */
    private int warningsAfter(Move move) {
        String[] moved = Arrays.copyOf(lines, lines.length);
        int shift = move.indent() - indent(move.from());
        for (int line = move.from(); line < move.to(); line++) {
            moved[line] = " ".repeat(Math.max(0, indent(line) + shift)) + lines[line].substring(indent(line));
        }
        Faults faults = new Faults("");
        try {
            YamlReader.parse(String.join("\n", moved)).ifPresent(document -> {
                IndentationCheck.report(document, keys, faults);
                new ShapeReader(document, faults).read(document.root(), keys, "");
            });
        } catch (InvalidYamlException e) {
            return Integer.MAX_VALUE;
        }
        return faults.errors() > 0 ? Integer.MAX_VALUE : faults.inOrder().size();
    }

    private int indent(int line) {
        int spaces = 0;
        while (lines[line].startsWith(" ", spaces)) {
            spaces++;
        }
        return spaces;
    }
}
