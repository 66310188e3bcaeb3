package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.Level;
import io.aion.avis.logs.lines.StoredLine;
import java.util.List;
import java.util.function.Predicate;

/**
 * A logical log entry: a single line, or a stack trace with its preceding message.
 *
 * @param main the most informative line; for a stack trace, the exception or its root cause
 * @param context up to five lines, oldest first. For a stack trace, these are its first line and its exceptions. For a
 *     single line, they are that line and the lines before it
 * @param level the level of the first line; a stack trace counts as an error unless it is logged as a warning
 * @param rule the name of the user's matching rule in {@code avis-rules.yml}, or empty
 */
public record Entry(StoredLine main, List<StoredLine> context, int lines, Level level, boolean trace, String rule) {

    /** Returns a copy without the matching context lines. */
    Entry without(Predicate<StoredLine> lines) {
        return new Entry(main, context.stream().filter(lines.negate()).toList(), this.lines, level, trace, rule);
    }

    /**
     * Returns whether this is an error or a stack trace, which is reported as important even if none of the user's
     * rules matches.
     */
    public boolean isError() {
        return trace || level == Level.ERROR;
    }
}
