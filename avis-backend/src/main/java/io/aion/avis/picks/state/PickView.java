package io.aion.avis.picks.state;

import io.aion.avis.picks.groups.MessageGroup;
import io.aion.avis.picks.groups.Pick;
import io.aion.avis.picks.groups.Pick.ContextLine;
import io.aion.avis.picks.groups.PickReason;
import io.aion.avis.picks.rules.PickRule;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the list of important log lines, called a pick, as the HTTP API returns it. AION sorts a service's log
 * messages into groups that differ only in some words, and a pick summarizes the important messages of one group. Users
 * can merge and split groups.
 *
 * @param id the id, which stays the same when the pick recurs
 * @param group the id of its group of similar messages, for merging and splitting; equal to {@code id}
 * @param number the instance that logged it, or {@code null} if there are none or several
 * @param numbers all instances that logged it, in ascending order
 * @param count the number of occurrences in the requested time range
 * @param first the time of the first occurrence
 * @param last the time of the last occurrence
 * @param pattern the message with {@code <*>} for its variable parts, or empty for an event without a log line
 * @param text the message of the last occurrence
 * @param counts the occurrences in each of 60 equal intervals of the time range
 * @param mutedUntil the end of the mute, or {@code null} if the pick is unmuted or muted permanently
 * @param merged the patterns of all groups that a user has merged, including this group; empty if it is not merged
 * @param split the split group of which this is a subgroup, or else this group if it is split, or else {@code null}
 */
public record PickView(
        String id,
        String group,
        String service,
        @Nullable Integer number,
        List<Integer> numbers,
        String severity,
        int count,
        String first,
        String last,
        ReasonView reason,
        String pattern,
        String text,
        List<Line> context,
        int[] counts,
        boolean acknowledged,
        boolean muted,
        @Nullable String mutedUntil,
        List<String> merged,
        @Nullable Split split) {

    /**
     * The prefix of a group's pattern if the group stands for an event without a log line. Other groups consist of
     * similar log messages.
     */
    static final String EVENT_PREFIX = "\u0001";

    private static final int HISTOGRAM_BUCKETS = 60;

    /** Sorts errors first, and then by time, newest first. */
    static final Comparator<PickView> DISPLAY_ORDER = Comparator.comparing(
                    (PickView view) -> !view.severity().equals("error"))
            .thenComparing(Comparator.comparing((PickView view) -> Instant.parse(view.last()))
                    .reversed());

    /** The reason for a pick. */
    public record ReasonView(String code, Map<String, Object> values) {
        static ReasonView of(PickReason reason) {
            return new ReasonView(reason.code().apiName(), reason.values());
        }
    }

    /**
     * A context line of a pick.
     *
     * @param marked whether this is the picked line
     */
    public record Line(String id, String time, String text, boolean marked) {
        static Line of(ContextLine line) {
            return new Line(line.id(), toIsoTime(line.at()), line.text(), line.marked());
        }
    }

    /**
     * A group that a user has split.
     *
     * @param group the group's id, for undoing the split
     * @param position the index of the word by which it was split, starting at 0
     */
    public record Split(String group, String pattern, int position) {}

    /**
     * The picks of a time range.
     *
     * @param lines the total number of log lines
     * @param other the number of lines that belong to no pick
     */
    public record Page(String since, String until, long lines, long other, List<PickView> picks) {}

    /**
     * A time range, in epoch milliseconds.
     *
     * @param to the end (exclusive)
     * @param now the current time, which determines what is muted
     */
    public record Period(long from, long to, long now) {
        /** Returns a range that extends by this range's length on both sides of a time. */
        Period around(long time) {
            return new Period(time - (to - from), time + (to - from), now);
        }
    }

    /**
     * Creates the view for a rule's notification, or returns {@code null} if the group was not picked in the period.
     */
    static @Nullable PickView of(ServicePicks service, MessageGroup group, Period period, PickRule rule) {
        PickReasons.RatedReason rated = PickReasons.forRule(rule);
        return of(
                service,
                group,
                List.of(group),
                period,
                pick -> pick.forRule(rule.name(), rated.severity(), rated.reason()));
    }

    /**
     * Creates the view of one group, or of several that a user has merged.
     *
     * @param shownGroup the group that provides the id and the pattern
     * @return the view, or {@code null} if none of the groups was picked in the period
     */
    static @Nullable PickView of(
            ServicePicks service, MessageGroup shownGroup, List<MessageGroup> groups, Period period) {
        return of(service, shownGroup, groups, period, pick -> pick);
    }

    private static @Nullable PickView of(
            ServicePicks service,
            MessageGroup shownGroup,
            List<MessageGroup> groups,
            Period period,
            UnaryOperator<Pick> mapper) {
        int[] counts = new int[HISTOGRAM_BUCKETS];
        List<Pick> picks = new ArrayList<>();
        boolean allAcknowledged = true;
        for (MessageGroup group : groups) {
            if (group.pick() == null) {
                continue;
            }
            int[] histogram = group.pickHistory().histogram(period.from(), period.to(), HISTOGRAM_BUCKETS);
            if (Arrays.stream(histogram).sum() == 0) {
                continue;
            }
            picks.add(mapper.apply(group.pick()));
            allAcknowledged &= group.isAcknowledged();
            Arrays.setAll(counts, i -> counts[i] + histogram[i]);
        }
        if (picks.isEmpty()) {
            return null;
        }
        Pick latest = picks.stream().max(Comparator.comparingLong(Pick::last)).orElseThrow();
        // Reason codes and severities list their most important constant first, so the minimum is the most important.
        Pick worst = picks.stream()
                .min(Comparator.comparing((Pick pick) -> pick.reason().code()))
                .orElseThrow();
        List<Integer> instanceNumbers = Pick.instanceNumbersOf(picks.stream());
        boolean muted = shownGroup.isMuted(period.now());
        String id = service.idOf(shownGroup);
        return new PickView(
                id,
                id,
                service.name(),
                instanceNumbers.size() == 1 ? instanceNumbers.getFirst() : null,
                instanceNumbers,
                picks.stream()
                        .map(Pick::severity)
                        .min(Comparator.naturalOrder())
                        .orElseThrow()
                        .apiName(),
                Arrays.stream(counts).sum(),
                toIsoTime(picks.stream().mapToLong(Pick::first).min().orElseThrow()),
                toIsoTime(latest.last()),
                ReasonView.of(worst.reason()),
                pattern(shownGroup),
                latest.text(),
                latest.context().stream().map(Line::of).toList(),
                counts,
                allAcknowledged,
                muted,
                muted && shownGroup.mutedUntil() < MessageGroup.MUTED_FOREVER
                        ? toIsoTime(shownGroup.mutedUntil())
                        : null,
                groups.size() > 1 ? groups.stream().map(PickView::pattern).toList() : List.of(),
                service.groups()
                        .splitParent(shownGroup)
                        .map(parent -> new Split(service.idOf(parent), pattern(parent), parent.splitPosition()))
                        .orElse(null));
    }

    private static String pattern(MessageGroup group) {
        return group.pattern().startsWith(EVENT_PREFIX) ? "" : group.pattern();
    }

    static String toIsoTime(long epochMillis) {
        return Objects.toString(Instant.ofEpochMilli(epochMillis));
    }
}
