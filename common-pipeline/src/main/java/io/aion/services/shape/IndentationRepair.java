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
    private static final int MAX_PARSED_CHARS = 2_000_000;

    /** Matches a key or list item. Reindenting any other line would only make it part of the previous value. */
    private static final Pattern ENTRY_LINE = Pattern.compile(" *(- |[^#\\s][^#]*:(\\s|$))");

    private final String[] lines;
    private final Group schema;

    /**
     * A shift of the lines from {@code from} to {@code to} (zero-based, end exclusive). Afterwards, the first of them
     * is indented by {@code indent} spaces.
     */
    private record Shift(int from, int to, int indent) {}

    private IndentationRepair(String text, Group schema) {
        this.lines = YamlText.lines(text);
        this.schema = schema;
    }

    /**
     * Reads a file like {@link YamlReader#read(byte[])}, but reports an indentation error at the line that really
     * causes it.
     */
    public static Optional<YamlDocument> read(byte[] content, Shape.Group schema) {
        try {
            return YamlReader.read(content);
        } catch (InvalidYamlException e) {
            throw e.mayBeIndentation() ? explain(e, YamlText.decode(content), schema) : e;
        }
    }

    /** Returns a more precise error if a single shift fixes the file, or else the given error. */
    static InvalidYamlException explain(InvalidYamlException error, String text, Group schema) {
        return new IndentationRepair(text, schema)
                .bestRepair(error.position().line() - 1, MAX_PARSED_CHARS / text.length())
                .orElse(error);
    }

    /** Tries the shifts, and describes the one that leaves no errors and the fewest warnings. */
    private Optional<InvalidYamlException> bestRepair(int errorLine, int maxAttempts) {
        Optional<Shift> best = Optional.empty();
        int fewestWarnings = Integer.MAX_VALUE;
        for (Shift shift :
                candidateShifts(errorLine).stream().limit(maxAttempts).toList()) {
            int warnings = warningsAfter(shift);
            if (warnings < fewestWarnings) {
                fewestWarnings = warnings;
                best = Optional.of(shift);
            }
            if (fewestWarnings == 0) {
                break;
            }
        }
        return best.map(shift -> new InvalidYamlException(
                new FilePosition(shift.from() + 1, indentOf(shift.from()) + 1),
                IndentationCheck.MESSAGE_PREFIX + "this line begins with " + indentOf(shift.from()) + " spaces",
                "the expected indentation is " + shift.indent()
                        + (shift.to() > shift.from() + 1
                                ? "; also shift the following lines, through line " + shift.to()
                                : "")));
    }

    /**
     * Returns the shifts to try. Suspects are the line where the parser stopped, the line before, and each enclosing
     * line with its first child.
     */
    private List<Shift> candidateShifts(int errorLine) {
        Set<Integer> suspects = new LinkedHashSet<>();
        // Scanning upwards, a line encloses the error if it is indented less than this.
        int enclosingIndent = Integer.MAX_VALUE;
        int nextEntryLine = errorLine;
        for (int line = Math.min(errorLine, lines.length - 1); line >= 0; line--) {
            if (ENTRY_LINE.matcher(lines[line]).lookingAt()) {
                if (indentOf(line) < enclosingIndent) {
                    suspects.addAll(List.of(Math.min(nextEntryLine, lines.length - 1), line));
                    // The line with the error does not count as enclosing, because its own indentation may be wrong.
                    enclosingIndent = line == errorLine ? enclosingIndent : indentOf(line);
                }
                nextEntryLine = line;
            }
        }
        // Try the indentation of each suspect, and one or two levels deeper.
        TreeSet<Integer> indents = new TreeSet<>();
        suspects.forEach(line -> indents.addAll(List.of(indentOf(line), indentOf(line) + 2, indentOf(line) + 4)));
        List<Shift> shifts = new ArrayList<>();
        for (int line : suspects) {
            // Shift either the line alone, or the line with its whole block.
            for (int to : new TreeSet<>(List.of(line + 1, endOfBlock(line)))) {
                indents.stream()
                        .filter(indent -> indent != indentOf(line))
                        .forEach(indent -> shifts.add(new Shift(line, to, indent)));
            }
        }
        return shifts;
    }

    /** Returns the index after the last line that is nested below the given line. */
    private int endOfBlock(int first) {
        int end = first + 1;
        for (int line = end; line < lines.length; line++) {
            if (!lines[line].isBlank() && !lines[line].stripLeading().startsWith("#")) {
                if (indentOf(line) <= indentOf(first)) {
                    break;
                }
                end = line + 1;
            }
        }
        return end;
    }

    /** Returns the number of warnings after a shift, or {@link Integer#MAX_VALUE} if an error remains. */
    private int warningsAfter(Shift shift) {
        String[] shiftedLines = Arrays.copyOf(lines, lines.length);
        int delta = shift.indent() - indentOf(shift.from());
        for (int line = shift.from(); line < shift.to(); line++) {
            shiftedLines[line] =
                    " ".repeat(Math.max(0, indentOf(line) + delta)) + lines[line].substring(indentOf(line));
        }
        Faults faults = new Faults("");
        try {
            YamlReader.parse(String.join("\n", shiftedLines)).ifPresent(document -> {
                IndentationCheck.report(document, schema, faults);
                new ShapeReader(document, faults).read(document.root(), schema, "");
            });
        } catch (InvalidYamlException e) {
            return Integer.MAX_VALUE;
        }
        return faults.errorCount() > 0 ? Integer.MAX_VALUE : faults.sorted().size();
    }

    private int indentOf(int line) {
        int spaces = 0;
        while (lines[line].startsWith(" ", spaces)) {
            spaces++;
        }
        return spaces;
    }
}
