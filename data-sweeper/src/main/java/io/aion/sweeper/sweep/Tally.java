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
final class Tally {

    /** The rule index for files that no rule matches. */
    static final int NO_RULE = Integer.MAX_VALUE;

    private static final String NO_MATCH = "names no file, or only those of earlier rules";

    private static final int MAX_FAILURES = 20;
    /** Limits the distinct in-use reasons, so that the plan stays readable with hundreds of microservices. */
    private static final int MAX_USES = 50;

    private final Map<Key, Count> counts = new LinkedHashMap<>();
    private final List<String> troubles = new ArrayList<>();
    private long files;
    private long bytes;
    private long failed;

    /** The rules that matched at least one file, even if another rule gave the verdict. */
    private final Set<Integer> matchedRules = new HashSet<>();

    private final Set<String> uses = new HashSet<>();
    private final long[] verdicts = new long[FileVerdict.values().length];

    /**
     * Identifies a line of the plan.
     *
     * @param use why the files are in use; empty if they are not
     */
    private record Key(int rule, FileVerdict verdict, String use) {
        String reason() {
            return use.isEmpty() ? verdict.reason() : use;
        }
    }

    private static final class Count {
        private long files;
        private long bytes;
        private String example = "";
    }

    /**
     * Counts a file for the plan.
     *
     * @param first the first rule that matches the file
     * @param rule the rule that gave the verdict
     */
    void add(int first, int rule, FileVerdict verdict, String use, long size, String folder, String name) {
        matchedRules.add(first);
        // Beyond the limit, a new reason is dropped, and the line shows the verdict's general reason.
        String shown = uses.contains(use) || (uses.size() < MAX_USES && uses.add(use)) ? use : "";
        Count count = counts.computeIfAbsent(new Key(rule, verdict, shown), key -> new Count());
        count.files++;
        count.bytes += size;
        if (count.example.isEmpty()) {
            count.example = folder + "/" + name;
        }
    }

    void deleted(long size) {
        files++;
        bytes += size;
    }

    /** Counts a verdict during deletion. */
    void countVerdict(FileVerdict verdict) {
        verdicts[verdict.ordinal()]++;
    }

    /** Returns the number of files with this verdict. */
    long countOf(FileVerdict verdict) {
        return verdicts[verdict.ordinal()];
    }

    long files() {
        return files;
    }

    long bytes() {
        return bytes;
    }

    /** Counts a failure. Only the first messages are kept. */
    void addFailure(String message) {
        failed++;
        if (troubles.size() < MAX_FAILURES) {
            troubles.add(message);
        }
    }

    long failed() {
        return failed;
    }

    List<String> troubles() {
        return List.copyOf(troubles);
    }

    /**
     * Returns one line per rule and reason, with deletions first. User rules that matched no file come last, because
     * they may contain a typo.
     *
     * @param rules the names of all rules
     * @param userRules the number of user rules
     */
    List<SweepPlan.Line> lines(List<String> rules, int userRules) {
        Set<String> used = matchedRules.stream()
                .filter(rule -> rule != NO_RULE)
                .map(rules::get)
                .collect(Collectors.toSet());
        return Stream.concat(
                        counted(rules),
                        rules.stream()
                                .limit(userRules)
                                .filter(rule -> !used.contains(rule))
                                .distinct()
                                .map(rule -> new SweepPlan.Line(rule, false, NO_MATCH, 0, 0, "")))
                .toList();
    }

    private Stream<SweepPlan.Line> counted(List<String> rules) {
        return counts.entrySet().stream()
                .sorted(Comparator.comparing((Map.Entry<Key, Count> entry) ->
                                !entry.getKey().verdict().deletes())
                        .thenComparingInt(entry -> entry.getKey().rule())
                        .thenComparing(entry -> entry.getKey().verdict()))
                .map(entry -> new SweepPlan.Line(
                        entry.getKey().rule() == NO_RULE
                                ? ""
                                : rules.get(entry.getKey().rule()),
                        entry.getKey().verdict().deletes(),
                        entry.getKey().reason(),
                        entry.getValue().files,
                        entry.getValue().bytes,
                        entry.getValue().example));
    }
}
