package io.aion.ctl.trial.compare;

import io.aion.ctl.json.PlainValues;
import io.aion.ctl.output.Table;
import io.aion.ctl.trial.compare.Findings.Difference;
import io.aion.ctl.trial.compare.Findings.DifferenceKind;
import io.aion.ctl.trial.compare.Findings.DifferenceType;
import io.aion.ctl.trial.compare.Findings.OutputSummary;
import io.aion.ctl.trial.engine.MetadataValues;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.kanban.Kanban;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares one microservice's outputs in a dry run with its recorded outputs. Outputs are paired by event time. Equal
 * pairs are counted at once. The others are buffered, and later grouped by how they differ.
 */
final class OutputComparison {

    /** The maximum number of buffered outputs. The dry run lags behind the recording by at most one batch. */
    private static final int MAX_PENDING = 50_000;

    private static final int MAX_GROUPS = 20;
    private static final int EXAMPLE_WIDTH = 100;

    /** The outputs of one event time that have no equal partner yet. */
    private record UnpairedOutputs(List<OutputKanban> recorded, List<OutputKanban> simulated) {}

    /** The output statistics of either the recording or the dry run. */
    private static final class OutputStats {
        private final Map<String, Long> countByKey = new TreeMap<>();
        private long count;
        private Duration totalProcessingTime = Duration.ZERO;

        void add(OutputKanban kanban) {
            countByKey.merge(kanban.connectionKey(), 1L, Long::sum);
            count++;
            totalProcessingTime = totalProcessingTime.plus(kanban.processingTime());
        }

        Duration meanProcessingTime() {
            return totalProcessingTime.dividedBy(Math.max(1, count));
        }
    }

    private final Tolerance tolerance;
    private final Predicate<OutputKanban> isNearStart;
    private final Predicate<OutputKanban> isNearEnd;
    private final BiConsumer<OutputKanban, Boolean> onSkipped;
    private final TreeMap<Instant, UnpairedOutputs> pending = new TreeMap<>();
    private final OutputStats recordedStats = new OutputStats();
    private final OutputStats simulatedStats = new OutputStats();
    private final Map<DifferenceKind, Difference> differenceGroups = new LinkedHashMap<>();
    private final Map<DifferenceKind, Difference> rejectionGroups = new LinkedHashMap<>();
    private final Timeline timeline = new Timeline();
    private int pendingCount;
    private long skippedCount;

    /**
     * Creates an empty comparison.
     *
     * @param isNearStart tests whether an output may depend on kanban before the time range
     * @param isNearEnd tests whether an output's partner may come after the time range
     * @param onSkipped receives each unpaired output that is skipped for these reasons, and whether it was recorded
     */
    OutputComparison(
            Tolerance tolerance,
            Predicate<OutputKanban> isNearStart,
            Predicate<OutputKanban> isNearEnd,
            BiConsumer<OutputKanban, Boolean> onSkipped) {
        this.tolerance = tolerance;
        this.isNearStart = isNearStart;
        this.isNearEnd = isNearEnd;
        this.onSkipped = onSkipped;
    }

    /**
     * Adds an output.
     *
     * @param isRecorded true for a recorded output, and false for an output of the dry run
     */
    void add(OutputKanban kanban, boolean isRecorded) {
        UnpairedOutputs unpaired = pending.computeIfAbsent(
                kanban.eventTime(), _ -> new UnpairedOutputs(new ArrayList<>(), new ArrayList<>()));
        List<OutputKanban> candidates = isRecorded ? unpaired.simulated() : unpaired.recorded();
        for (int i = 0; i < candidates.size(); i++) {
            OutputKanban candidate = candidates.get(i);
            if (candidate.connectionKey().equals(kanban.connectionKey())
                    && tolerance
                            .differingPaths(kanban.kanban(), candidate.kanban())
                            .isEmpty()) {
                candidates.remove(i);
                pendingCount--;
                recordedStats.add(isRecorded ? kanban : candidate);
                simulatedStats.add(isRecorded ? candidate : kanban);
                // The three counts are: unchanged, removed, added.
                timeline.add(kanban.eventTime(), 1, 0, 0);
                if (unpaired.recorded().isEmpty() && unpaired.simulated().isEmpty()) {
                    pending.remove(kanban.eventTime());
                }
                return;
            }
        }
        (isRecorded ? unpaired.recorded() : unpaired.simulated()).add(kanban);
        if (++pendingCount > MAX_PENDING) {
            compare(pending.pollFirstEntry().getValue());
        }
    }

    void addRejected(OutputKanban kanban, String reason) {
        addToGroup(
                rejectionGroups,
                new DifferenceKind(DifferenceType.GIVEN_UP, reason),
                kanban.eventTime(),
                preview(kanban.kanban().metadata()));
    }

    /** Evaluates the buffered outputs, and returns the result. */
    OutputSummary finish() {
        pending.values().forEach(this::compare);
        pending.clear();
        SortedMap<String, Long> countChangeByKey = new TreeMap<>(simulatedStats.countByKey);
        recordedStats.countByKey.forEach((key, count) -> countChangeByKey.merge(key, -count, Long::sum));
        // With only the default key, counts by key would merely repeat the totals.
        boolean hasCustomKeys = !countChangeByKey.keySet().equals(Set.of(Kanban.DEFAULT_KEY));
        countChangeByKey.values().removeIf(count -> count == 0 || !hasCustomKeys);
        return new OutputSummary(
                recordedStats.count,
                simulatedStats.count,
                countChangeByKey,
                List.copyOf(differenceGroups.values()),
                List.copyOf(rejectionGroups.values()),
                skippedCount,
                recordedStats.meanProcessingTime(),
                simulatedStats.meanProcessingTime(),
                timeline.buckets());
    }

    /** Pairs the remaining outputs of one event time by position. Any surplus counts as missing or new. */
    private void compare(UnpairedOutputs unpaired) {
        pendingCount -= unpaired.recorded().size() + unpaired.simulated().size();
        for (int i = 0;
                i < Math.max(unpaired.recorded().size(), unpaired.simulated().size());
                i++) {
            OutputKanban recorded =
                    i < unpaired.recorded().size() ? unpaired.recorded().get(i) : null;
            OutputKanban simulated =
                    i < unpaired.simulated().size() ? unpaired.simulated().get(i) : null;
            if (recorded != null && simulated != null) {
                compare(recorded, simulated);
            } else if (recorded != null) {
                countUnpaired(recorded, recordedStats, DifferenceType.MISSING);
            } else if (simulated != null) {
                countUnpaired(simulated, simulatedStats, DifferenceType.NEW);
            }
        }
    }

    private void compare(OutputKanban recorded, OutputKanban simulated) {
        if (isNearStart.test(recorded)) {
            skippedCount++;
            return;
        }
        recordedStats.add(recorded);
        simulatedStats.add(simulated);
        // A changed output counts as one removed and one added.
        timeline.add(recorded.eventTime(), 0, 1, 1);
        if (!recorded.connectionKey().equals(simulated.connectionKey())) {
            addToGroup(
                    differenceGroups,
                    new DifferenceKind(DifferenceType.KEY, simulated.connectionKey(), recorded.connectionKey()),
                    recorded.eventTime(),
                    preview(simulated.kanban().metadata()));
        }
        Map<String, @Nullable Object> recordedValues =
                MetadataValues.flatten(recorded.kanban().metadata());
        Map<String, @Nullable Object> simulatedValues =
                MetadataValues.flatten(simulated.kanban().metadata());
        for (String path : tolerance.differingPaths(recorded.kanban(), simulated.kanban())) {
            String example = (recordedValues.containsKey(path) ? preview(recordedValues.get(path)) : "(none)") + " -> "
                    + (simulatedValues.containsKey(path) ? preview(simulatedValues.get(path)) : "(none)");
            addToGroup(differenceGroups, new DifferenceKind(DifferenceType.FIELD, path), recorded.eventTime(), example);
        }
    }

    private void countUnpaired(OutputKanban kanban, OutputStats stats, DifferenceType type) {
        if (isNearStart.test(kanban) || isNearEnd.test(kanban)) {
            onSkipped.accept(kanban, stats == recordedStats);
            skippedCount++;
            return;
        }
        stats.add(kanban);
        // The three counts are: unchanged, removed, added.
        timeline.add(kanban.eventTime(), 0, stats == recordedStats ? 1 : 0, stats == simulatedStats ? 1 : 0);
        DifferenceKind kind = new DifferenceKind(
                type, kanban.connectionKey().equals(Kanban.DEFAULT_KEY) ? "" : kanban.connectionKey());
        addToGroup(
                differenceGroups,
                kind,
                kanban.eventTime(),
                preview(kanban.kanban().metadata()));
    }

    /**
     * Counts a difference in the group for its kind. A group keeps its first example. Once there are
     * {@link #MAX_GROUPS} groups, new kinds count as {@code OTHER}.
     */
    static void addToGroup(
            Map<DifferenceKind, Difference> groups, DifferenceKind actualKind, Instant time, String example) {
        DifferenceKind kind = groups.size() < MAX_GROUPS || groups.containsKey(actualKind)
                ? actualKind
                : new DifferenceKind(DifferenceType.OTHER, "");
        groups.merge(
                kind,
                new Difference(kind, 1, time, example),
                (group, _) -> new Difference(kind, group.count() + 1, group.firstTime(), group.example()));
    }

    static String preview(@Nullable Object value) {
        return Table.truncate(PlainValues.toCompactJson(value), EXAMPLE_WIDTH);
    }
}
