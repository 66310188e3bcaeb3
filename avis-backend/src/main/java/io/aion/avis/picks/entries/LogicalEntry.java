package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.StoredLine;
import java.util.List;
import java.util.function.Predicate;

/**
 * A logical log entry: a line with any indented lines after it, or a stack trace with its preceding message.
 *
 * @param mainLine the most informative line; for a stack trace, the exception or its root cause
 * @param context up to five lines, oldest first. For a stack trace, these are its first line and its exceptions. For a
 *     single line, they are that line and the lines before it
 * @param level the level of the first line; a stack trace counts as an error unless it is logged as a warning
 * @param ruleName the name of the user's matching rule in {@code avis-rules.yml}, or empty
 */
public record LogicalEntry(
        StoredLine mainLine,
        List<StoredLine> context,
        int lineCount,
        LineLevel level,
        boolean isTrace,
        String ruleName) {

    /** Returns a copy without the matching context lines. */
    LogicalEntry withoutContext(Predicate<StoredLine> isExcluded) {
        return new LogicalEntry(
                mainLine,
                context.stream().filter(isExcluded.negate()).toList(),
                this.lineCount,
                level,
                isTrace,
                ruleName);
    }

    /**
     * Returns whether this is an error or a stack trace, which is reported as important even if none of the user's
     * rules matches.
     */
    public boolean isError() {
        return isTrace || level == LineLevel.ERROR;
    }
}
