package io.aion.avis.picks.entries;

import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.StoredLine;
import io.aion.spring.StartFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The last relevant output of an instance before it crashed. The output is divided into entries, each a line with any
 * indented lines after it, or a whole stack trace.
 *
 * @param entry the last error, or else the last entry
 * @param context up to five lines, oldest first. For a stack trace, these are its first line and the lines that name
 *     exceptions. Otherwise they are the last lines printed
 */
public record CrashOutput(LogicalEntry entry, List<StoredLine> context) {

    private static final int MAX_CONTEXT_LINES = 5;

    /**
     * Extracts the crash output from an instance's last lines, given oldest first. Returns empty if there is no output.
     *
     * @param since the time before which errors are unrelated to the crash, in epoch milliseconds
     * @param suppressingRule returns the name of the rule that suppresses a line, or an empty string
     */
    public static Optional<CrashOutput> of(
            List<StoredLine> lines, long since, Function<LogLine, String> suppressingRule) {
        // In a plain-text log, Spring Boot's report of a failed start has one line for each sentence.
        List<StoredLine> report = lines.stream()
                .dropWhile(line ->
                        line.line().timestamp() <= since || !line.line().text().equals(StartFailure.TITLE))
                .dropWhile(line -> !line.line().text().equals("Description:"))
                .skip(1)
                .filter(line -> !line.line().text().isBlank())
                .limit(MAX_CONTEXT_LINES)
                .toList();
        if (!report.isEmpty()) {
            return Optional.of(new CrashOutput(
                    new LogicalEntry(report.getFirst(), report, report.size(), LineLevel.NONE, false, ""), report));
        }
        List<LogicalEntry> entries = new ArrayList<>();
        EntryAssembler assembler = new EntryAssembler(entries::add);
        lines.forEach(line -> assembler.add(line, suppressingRule.apply(line.line())));
        assembler.flush();
        // Drop the suppressed entries, which are those with a rule name. If all are suppressed, keep them, because a
        // crash is always reported.
        if (entries.stream().anyMatch(entry -> entry.ruleName().isEmpty())) {
            entries.removeIf(entry -> !entry.ruleName().isEmpty());
        }
        // Each reduce() selects the last element.
        return entries.stream()
                .filter(entry -> entry.isError() && entry.mainLine().line().timestamp() > since)
                .reduce((previous, next) -> next)
                .or(() -> entries.stream().reduce((previous, next) -> next))
                .map(entry -> new CrashOutput(
                        entry,
                        entry.isTrace()
                                ? entry.context()
                                : lines.subList(Math.max(0, lines.size() - MAX_CONTEXT_LINES), lines.size())));
    }
}
