package io.aion.avis.picks.groups;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The details of a group of log messages that was picked as important. This record is stored as JSON.
 *
 * <p>A rule is an entry of {@code avis-rules.yml}. It picks matching lines, and may send a notification about them.
 *
 * @param numbers the instance numbers of the senders, in ascending order; empty for senders that are not microservices
 * @param first the time of the first occurrence, in epoch milliseconds
 * @param last the time of the last occurrence
 * @param text the message of the last occurrence
 * @param context the lines around the last occurrence, oldest first
 * @param handOn the pending notifications, as rule names separated by line breaks; earlier releases stored a single
 *     name here
 * @param ruledBy the last match time of each rule that sends notifications, by rule name
 * @param lines the matched line of each pending notification, by rule name. It need not be the group's last line
 */
public record Pick(
        PickSeverity severity,
        PickReason reason,
        List<Integer> numbers,
        long first,
        long last,
        String text,
        List<ContextLine> context,
        String handOn,
        Map<String, Long> ruledBy,
        Map<String, Line> lines) {

    /** The maximum number of instances to list. */
    private static final int MAX_INSTANCES = 100;

    /**
     * Accepts {@code null} for {@code numbers}, {@code ruledBy} and {@code lines}, which earlier releases did not
     * store.
     */
    public Pick(
            PickSeverity severity,
            PickReason reason,
            @Nullable List<Integer> numbers,
            long first,
            long last,
            String text,
            List<ContextLine> context,
            String handOn,
            @Nullable Map<String, Long> ruledBy,
            @Nullable Map<String, Line> lines) {
        this.severity = severity;
        this.reason = reason;
        this.numbers = Objects.requireNonNullElse(numbers, List.of());
        this.first = first;
        this.last = last;
        this.text = text;
        this.context = context;
        this.handOn = handOn;
        this.ruledBy = Objects.requireNonNullElse(ruledBy, Map.of());
        this.lines = Objects.requireNonNullElse(lines, Map.of());
    }

    /** The message that a rule matched, with its context lines. */
    public record Line(String text, List<ContextLine> context) {}

    /**
     * A context line.
     *
     * @param id the id for {@code GET /api/logs/{id}}
     * @param at the timestamp, in epoch milliseconds
     * @param marked whether this is the picked line
     */
    public record ContextLine(String id, long at, String text, boolean marked) {}

    /** Merges this pick with a later occurrence. */
    Pick merge(Pick later) {
        boolean useLaterReason = isSupersededBy(later);
        Map<String, Line> mergedLines = new HashMap<>(lines);
        mergedLines.putAll(later.lines);
        return new Pick(
                useLaterReason ? later.severity : severity,
                useLaterReason ? later.reason : reason,
                numbers.containsAll(later.numbers) ? numbers : instanceNumbersOf(Stream.of(this, later)),
                Math.min(first, later.first),
                Math.max(last, later.last),
                later.text,
                later.context,
                later.handOn.isEmpty() ? handOn : joinRuleNames(Stream.concat(handOn.lines(), later.handOn.lines())),
                later.ruledBy.isEmpty() ? ruledBy : later.ruledBy,
                mergedLines);
    }

    /**
     * Returns whether the later occurrence's reason replaces this one. The more important reason code wins. With equal
     * codes the later occurrence wins, unless it comes from another, less severe rule. Both enums list their most
     * important constant first, so a lower value is more important.
     */
    private boolean isSupersededBy(Pick later) {
        int order = later.reason.code().compareTo(reason.code());
        boolean sameRule = Objects.equals(
                later.reason.values().get(PickReason.RULE_KEY), reason.values().get(PickReason.RULE_KEY));
        return order < 0 || (order == 0 && (sameRule || later.severity.compareTo(severity) <= 0));
    }

    private static String joinRuleNames(Stream<String> names) {
        return names.distinct().collect(Collectors.joining("\n"));
    }

    /** Returns the distinct instance numbers of the picks, in ascending order. */
    public static List<Integer> instanceNumbersOf(Stream<Pick> picks) {
        return picks.flatMap(pick -> pick.numbers.stream())
                .distinct()
                .sorted()
                .limit(MAX_INSTANCES)
                .toList();
    }

    /**
     * Returns a copy that records a match by a rule that sends notifications.
     *
     * @param matchTimes the time of each rule's last match, in epoch milliseconds
     * @param rule the name of the rule that must send a notification, or empty
     */
    public Pick withRuleMatch(Map<String, Long> matchTimes, String rule) {
        Map<String, Line> matched = rule.isEmpty() ? Map.of() : Map.of(rule, new Line(text, context));
        return new Pick(severity, reason, numbers, first, last, text, context, rule, matchTimes, matched);
    }

    /** Returns a copy in which this rule's notification is no longer pending. */
    Pick withoutPending(String rule) {
        Map<String, Line> remainingLines = new HashMap<>(lines);
        remainingLines.remove(rule);
        String names = joinRuleNames(handOn.lines().filter(name -> !name.equals(rule)));
        return new Pick(severity, reason, numbers, first, last, text, context, names, ruledBy, remainingLines);
    }

    /** Returns a copy for a rule's notification, with that rule's severity, reason and matched line. */
    public Pick forRule(String rule, PickSeverity ruleSeverity, PickReason ruleReason) {
        Line line = lines.getOrDefault(rule, new Line(text, context));
        return new Pick(
                ruleSeverity, ruleReason, numbers, first, last, line.text(), line.context(), handOn, ruledBy, lines);
    }

    /** Returns all context lines, including those kept for pending notifications. */
    public Stream<ContextLine> allContext() {
        return Stream.concat(context.stream(), lines.values().stream().flatMap(line -> line.context().stream()));
    }
}
