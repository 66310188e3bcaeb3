package io.aion.sweeper.sweep;

import io.aion.sweeper.rules.FileVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the files of a sweep, or of its preview (the plan), by rule and verdict. Memory use does not grow with the
 * number of files.
 */
final class SweepTally {

    /** The rule index for files that no rule matches. */
    static final int NO_RULE = Integer.MAX_VALUE;

    private static final String NO_MATCH_REASON = "matches no file, or only files that an earlier rule already matches";

    private static final int MAX_FAILURE_MESSAGES = 20;
    /** Limits the distinct in-use reasons, so that the plan stays readable with hundreds of microservices. */
    private static final int MAX_USE_REASONS = 50;

    private final Map<LineKey, LineTotals> totalsByLine = new LinkedHashMap<>();
    private final List<String> failureMessages = new ArrayList<>();
    private long deletedFiles;
    private long deletedBytes;
    private long failureCount;

    /** The rules that matched at least one file, even if another rule gave the verdict. */
    private final Set<Integer> matchedRules = new HashSet<>();

    private final Set<String> useReasons = new HashSet<>();
    private final long[] verdictCounts = new long[FileVerdict.values().length];

    /**
     * Identifies a line of the plan.
     *
     * @param useReason why the files are in use; empty if they are not
     */
    private record LineKey(int rule, FileVerdict verdict, String useReason) {
        String reason() {
            return useReason.isEmpty() ? verdict.reason() : useReason;
        }
    }

    private static final class LineTotals {
        private long files;
        private long bytes;
        private String examplePath = "";
    }

    /**
     * Counts a file for the plan.
     *
     * @param matchingRule the first rule that matches the file
     * @param decidingRule the rule that gave the verdict
     */
    void addToPlan(
            int matchingRule,
            int decidingRule,
            FileVerdict verdict,
            String useReason,
            long size,
            String folder,
            String name) {
        matchedRules.add(matchingRule);
        // Beyond the limit, a new reason is dropped, and the line shows the verdict's general reason.
        String displayReason =
                useReasons.contains(useReason) || (useReasons.size() < MAX_USE_REASONS && useReasons.add(useReason))
                        ? useReason
                        : "";
        LineTotals totals = totalsByLine.computeIfAbsent(
                new LineKey(decidingRule, verdict, displayReason), key -> new LineTotals());
        totals.files++;
        totals.bytes += size;
        if (totals.examplePath.isEmpty()) {
            totals.examplePath = folder + "/" + name;
        }
    }

    void countDeletion(long size) {
        deletedFiles++;
        deletedBytes += size;
    }

    /** Counts a verdict during deletion. */
    void countVerdict(FileVerdict verdict) {
        verdictCounts[verdict.ordinal()]++;
    }

    /** Returns the number of files with this verdict. */
    long countOf(FileVerdict verdict) {
        return verdictCounts[verdict.ordinal()];
    }

    long deletedFiles() {
        return deletedFiles;
    }

    long deletedBytes() {
        return deletedBytes;
    }

    /** Counts a failure. Only the first messages are kept. */
    void addFailure(String message) {
        failureCount++;
        if (failureMessages.size() < MAX_FAILURE_MESSAGES) {
            failureMessages.add(message);
        }
    }

    long failureCount() {
        return failureCount;
    }

    List<String> failureMessages() {
        return List.copyOf(failureMessages);
    }

    /**
     * Returns one line per rule and reason, with deletions first. User rules that matched no file come last, because
     * they may contain a typo.
     *
     * @param ruleNames the names of all rules
     * @param userRuleCount the number of user rules
     */
    List<SweepPlan.Line> planLines(List<String> ruleNames, int userRuleCount) {
        Set<String> matchedNames = matchedRules.stream()
                .filter(rule -> rule != NO_RULE)
                .map(ruleNames::get)
                .collect(Collectors.toSet());
        return Stream.concat(
                        linesWithFiles(ruleNames),
                        ruleNames.stream()
                                .limit(userRuleCount)
                                .filter(rule -> !matchedNames.contains(rule))
                                .distinct()
                                .map(rule -> new SweepPlan.Line(rule, false, "NO_MATCH", NO_MATCH_REASON, 0, 0, "")))
                .toList();
    }

    private Stream<SweepPlan.Line> linesWithFiles(List<String> ruleNames) {
        return totalsByLine.entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<LineKey, LineTotals> entry) ->
                                !entry.getKey().verdict().isDeletion())
                        .thenComparingInt(entry -> entry.getKey().rule())
                        .thenComparing(entry -> entry.getKey().verdict()))
                .map(entry -> new SweepPlan.Line(
                        entry.getKey().rule() == NO_RULE
                                ? ""
                                : ruleNames.get(entry.getKey().rule()),
                        entry.getKey().verdict().isDeletion(),
                        entry.getKey().verdict().name(),
                        entry.getKey().reason(),
                        entry.getValue().files,
                        entry.getValue().bytes,
                        entry.getValue().examplePath));
    }
}
