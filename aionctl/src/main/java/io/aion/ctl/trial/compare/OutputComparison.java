package io.aion.ctl.trial.compare;

import io.aion.ctl.json.PlainValues;
import io.aion.ctl.output.Table;
import io.aion.ctl.trial.compare.Findings.Difference;
import io.aion.ctl.trial.compare.Findings.Kind;
import io.aion.ctl.trial.compare.Findings.Outputs;
import io.aion.ctl.trial.compare.Findings.Type;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Values;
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
    private record UnpairedOutputs(List<OutputKanban> before, List<OutputKanban> after) {}

    /** The output statistics of either the recording or the dry run. */
    private static final class Side {
        private final Map<String, Long> byKey = new TreeMap<>();
        private long count;
        private Duration work = Duration.ZERO;

        void add(OutputKanban kanban) {
            byKey.merge(kanban.key(), 1L, Long::sum);
            count++;
            work = work.plus(kanban.work());
        }

        Duration meanWork() {
            return work.dividedBy(Math.max(1, count));
        }
    }

    private final Tolerance tolerance;
    private final Predicate<OutputKanban> nearStart;
    private final Predicate<OutputKanban> nearEnd;
    private final BiConsumer<OutputKanban, Boolean> onSkipped;
    private final TreeMap<Instant, UnpairedOutputs> pending = new TreeMap<>();
    private final Side before = new Side();
    private final Side after = new Side();
    private final Map<Kind, Difference> groups = new LinkedHashMap<>();
    private final Map<Kind, Difference> rejected = new LinkedHashMap<>();
    private final Timeline timeline = new Timeline();
    private int pendingCount;
    private long notCompared;

    /**
     * Creates an empty comparison.
     *
     * @param nearStart tests whether an output may depend on kanban before the time range
     * @param nearEnd tests whether an output's partner may come after the time range
     * @param onSkipped receives each unpaired output that is skipped for these reasons, and whether it was recorded
     */
    OutputComparison(
            Tolerance tolerance,
            Predicate<OutputKanban> nearStart,
            Predicate<OutputKanban> nearEnd,
            BiConsumer<OutputKanban, Boolean> onSkipped) {
        this.tolerance = tolerance;
        this.nearStart = nearStart;
        this.nearEnd = nearEnd;
        this.onSkipped = onSkipped;
    }

    /**
     * Adds an output.
     *
     * @param isRecorded true for a recorded output, and false for an output of the dry run
     */
    void add(OutputKanban kanban, boolean isRecorded) {
        UnpairedOutputs unpaired =
                pending.computeIfAbsent(kanban.time(), _ -> new UnpairedOutputs(new ArrayList<>(), new ArrayList<>()));
        List<OutputKanban> others = isRecorded ? unpaired.after() : unpaired.before();
        for (int i = 0; i < others.size(); i++) {
            OutputKanban other = others.get(i);
            if (other.key().equals(kanban.key())
                    && tolerance.differences(kanban.kanban(), other.kanban()).isEmpty()) {
                others.remove(i);
                pendingCount--;
                before.add(isRecorded ? kanban : other);
                after.add(isRecorded ? other : kanban);
                // The three counts are: unchanged, removed, added.
                timeline.count(kanban.time(), 1, 0, 0);
                if (unpaired.before().isEmpty() && unpaired.after().isEmpty()) {
                    pending.remove(kanban.time());
                }
                return;
            }
        }
        (isRecorded ? unpaired.before() : unpaired.after()).add(kanban);
        if (++pendingCount > MAX_PENDING) {
            compare(pending.pollFirstEntry().getValue());
        }
    }

    void addRejected(OutputKanban kanban, String reason) {
        count(
                rejected,
                new Kind(Type.GIVEN_UP, reason),
                kanban.time(),
                preview(kanban.kanban().metadata()));
    }

    /** Evaluates the buffered outputs, and returns the result. */
    Outputs finish() {
        pending.values().forEach(this::compare);
        pending.clear();
        SortedMap<String, Long> more = new TreeMap<>(after.byKey);
        before.byKey.forEach((key, count) -> more.merge(key, -count, Long::sum));
        // With only the default key, counts by key would merely repeat the totals.
        boolean hasKeys = !more.keySet().equals(Set.of(Kanban.DEFAULT_KEY));
        more.values().removeIf(count -> count == 0 || !hasKeys);
        return new Outputs(
                before.count,
                after.count,
                more,
                List.copyOf(groups.values()),
                List.copyOf(rejected.values()),
                notCompared,
                before.meanWork(),
                after.meanWork(),
                timeline.marks());
    }

    /** Pairs the remaining outputs of one event time by position. Any surplus counts as missing or new. */
    private void compare(UnpairedOutputs unpaired) {
        pendingCount -= unpaired.before().size() + unpaired.after().size();
        for (int i = 0; i < Math.max(unpaired.before().size(), unpaired.after().size()); i++) {
            OutputKanban recorded =
                    i < unpaired.before().size() ? unpaired.before().get(i) : null;
            OutputKanban simulated =
                    i < unpaired.after().size() ? unpaired.after().get(i) : null;
            if (recorded != null && simulated != null) {
                compare(recorded, simulated);
            } else if (recorded != null) {
                countUnpaired(recorded, before, Type.MISSING);
            } else if (simulated != null) {
                countUnpaired(simulated, after, Type.NEW);
            }
        }
    }

    private void compare(OutputKanban recorded, OutputKanban simulated) {
        if (nearStart.test(recorded)) {
            notCompared++;
            return;
        }
        before.add(recorded);
        after.add(simulated);
        // A changed output counts as one removed and one added.
        timeline.count(recorded.time(), 0, 1, 1);
        if (!recorded.key().equals(simulated.key())) {
            count(
                    groups,
                    new Kind(Type.KEY, simulated.key(), recorded.key()),
                    recorded.time(),
                    preview(simulated.kanban().metadata()));
        }
        Map<String, @Nullable Object> old = Values.byPath(recorded.kanban().metadata());
        Map<String, @Nullable Object> now = Values.byPath(simulated.kanban().metadata());
        for (String path : tolerance.differences(recorded.kanban(), simulated.kanban())) {
            String example = (old.containsKey(path) ? preview(old.get(path)) : "(none)") + " -> "
                    + (now.containsKey(path) ? preview(now.get(path)) : "(none)");
            count(groups, new Kind(Type.FIELD, path), recorded.time(), example);
        }
    }

    private void countUnpaired(OutputKanban kanban, Side side, Type type) {
        if (nearStart.test(kanban) || nearEnd.test(kanban)) {
            onSkipped.accept(kanban, side == before);
            notCompared++;
            return;
        }
        side.add(kanban);
        timeline.count(kanban.time(), 0, side == before ? 1 : 0, side == after ? 1 : 0);
        Kind kind = new Kind(type, kanban.key().equals(Kanban.DEFAULT_KEY) ? "" : kanban.key());
        count(groups, kind, kanban.time(), preview(kanban.kanban().metadata()));
    }

    /**
     * Counts a difference in the group for its kind. A group keeps its first example. Once there are
     * {@link #MAX_GROUPS} groups, new kinds count as {@code OTHER}.
     */
    static void count(Map<Kind, Difference> into, Kind wanted, Instant time, String example) {
        Kind kind = into.size() < MAX_GROUPS || into.containsKey(wanted) ? wanted : new Kind(Type.OTHER, "");
        into.merge(
                kind,
                new Difference(kind, 1, time, example),
                (first, _) -> new Difference(kind, first.count() + 1, first.first(), first.example()));
    }

    static String preview(@Nullable Object value) {
        return Table.cut(PlainValues.line(value), EXAMPLE_WIDTH);
    }
}
