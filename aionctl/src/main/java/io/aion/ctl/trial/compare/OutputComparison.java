package io.aion.ctl.trial.compare;

import io.aion.ctl.json.PlainValues;
import io.aion.ctl.output.Ages;
import io.aion.ctl.output.Table;
import io.aion.ctl.trial.engine.Finished;
import io.aion.ctl.trial.engine.Values;
import io.aion.kanban.Kanban;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one microservice would finish, beside what it did finish. Two outputs belong together if they have the same own time. Equal
 * ones cancel out at once; the others wait for a partner, and are then counted by what differs.
 */
final class OutputComparison {

    /** Outputs without a partner. The two sides are never more than a wave apart. */
    private static final int MOST_WAITING = 50_000;

    private static final int MOST_GROUPS = 20;
    private static final int EXAMPLE_WIDTH = 100;

    private record Waiting(List<Finished> before, List<Finished> after) {}

    /** Differences of one kind, with the first of them. */
    private record Group(long count, Instant time, String example) {}

    /** The outputs of one side. */
    private static final class Side {
        private final Map<String, Long> byKey = new TreeMap<>();
        private long count;
        private Duration work = Duration.ZERO;

        void add(Finished kanban) {
            byKey.merge(kanban.key(), 1L, Long::sum);
            count++;
            work = work.plus(kanban.work());
        }

        double meanMillis() {
            return work.toNanos() / 1e6 / count;
        }
    }

    private final Tolerance tolerance;
    private final Predicate<Finished> atTheBegin;
    private final Predicate<Finished> atTheEnd;
    private final BiConsumer<Finished, Boolean> passedOver;
    private final TreeMap<Instant, Waiting> waiting = new TreeMap<>();
    private final Side before = new Side();
    private final Side after = new Side();
    private final Map<String, Group> groups = new LinkedHashMap<>();
    private final Map<String, Group> givenUp = new LinkedHashMap<>();
    private int waitingCount;
    private long notCompared;

    /**
     * Has seen nothing yet.
     *
     * @param atTheBegin whether an output may depend on kanban before the span
     * @param atTheEnd whether an output's partner may lie behind the span
     * @param passedOver sees each output that is not compared for these reasons, and whether it is of the recording
     */
    OutputComparison(
            Tolerance tolerance,
            Predicate<Finished> atTheBegin,
            Predicate<Finished> atTheEnd,
            BiConsumer<Finished, Boolean> passedOver) {
        this.tolerance = tolerance;
        this.atTheBegin = atTheBegin;
        this.atTheEnd = atTheEnd;
        this.passedOver = passedOver;
    }

    /** @param really whether it is of the recording, and not of the trial */
    void add(Finished kanban, boolean really) {
        Waiting those = waiting.computeIfAbsent(kanban.time(), _ -> new Waiting(new ArrayList<>(), new ArrayList<>()));
        List<Finished> others = really ? those.after() : those.before();
        for (int i = 0; i < others.size(); i++) {
            Finished other = others.get(i);
            if (other.key().equals(kanban.key())
                    && tolerance.differences(kanban.kanban(), other.kanban()).isEmpty()) {
                others.remove(i);
                waitingCount--;
                before.add(really ? kanban : other);
                after.add(really ? other : kanban);
                if (those.before().isEmpty() && those.after().isEmpty()) {
                    waiting.remove(kanban.time());
                }
                return;
            }
        }
        (really ? those.before() : those.after()).add(kanban);
        if (++waitingCount > MOST_WAITING) {
            settle(waiting.pollFirstEntry().getValue());
        }
    }

    void gaveUp(Finished kanban, String reason) {
        count(givenUp, reason, kanban.time(), shown(kanban.kanban().metadata()));
    }

    /** Counts all that still wait for a partner. */
    void end() {
        waiting.values().forEach(this::settle);
        waiting.clear();
    }

    /** The own time of the earliest difference. */
    Optional<Instant> firstDifference() {
        return Stream.concat(groups.values().stream(), givenUp.values().stream())
                .map(Group::time)
                .min(Instant::compareTo);
    }

    long notCompared() {
        return notCompared;
    }

    /** A summary, and below it each kind of difference with its first example. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(summary());
        groups.forEach((what, group) -> lines.add("  " + Report.number(group.count()) + " " + what + ", first at "
                + group.time() + ": " + group.example()));
        givenUp.forEach((reason, group) -> {
            lines.add("would give up " + Report.number(group.count()) + ": " + reason);
            lines.add("  first at " + group.time() + ": " + group.example());
        });
        if (!before.work.isZero() && !after.work.isZero()) {
            lines.add("took " + Ages.millis(before.meanMillis()) + " ms for each kanban, would take "
                    + Ages.millis(after.meanMillis()) + " ms");
        }
        return lines;
    }

    private String summary() {
        String finished = "finished " + Report.number(before.count);
        if (groups.isEmpty()) {
            return finished + ", would finish the same";
        }
        Map<String, Long> more = new TreeMap<>(after.byKey);
        before.byKey.forEach((key, count) -> more.merge(key, -count, Long::sum));
        List<String> changes = more.entrySet().stream()
                .filter(change -> change.getValue() != 0 && !more.keySet().equals(Set.of(Kanban.DEFAULT_KEY)))
                .map(change -> Report.number(Math.abs(change.getValue()))
                        + (change.getValue() > 0 ? " more " : " fewer ")
                        + change.getKey())
                .toList();
        return finished + ", would finish " + Report.number(after.count)
                + (changes.isEmpty() ? "" : ": " + String.join(", ", changes));
    }

    private void settle(Waiting those) {
        waitingCount -= those.before().size() + those.after().size();
        for (int i = 0; i < Math.max(those.before().size(), those.after().size()); i++) {
            Finished was = i < those.before().size() ? those.before().get(i) : null;
            Finished would = i < those.after().size() ? those.after().get(i) : null;
            if (was != null && would != null) {
                settle(was, would);
            } else if (was != null) {
                settleAlone(was, before, "missing");
            } else if (would != null) {
                settleAlone(would, after, "new");
            }
        }
    }

    private void settle(Finished was, Finished would) {
        if (atTheBegin.test(was)) {
            notCompared++;
            return;
        }
        before.add(was);
        after.add(would);
        if (!was.key().equals(would.key())) {
            count(
                    groups,
                    "with the key " + would.key() + " instead of " + was.key(),
                    was.time(),
                    shown(would.kanban().metadata()));
        }
        Map<String, @Nullable Object> old = Values.byPath(was.kanban().metadata());
        Map<String, @Nullable Object> now = Values.byPath(would.kanban().metadata());
        for (String path : tolerance.differences(was.kanban(), would.kanban())) {
            String example = (old.containsKey(path) ? shown(old.get(path)) : "(none)") + " -> "
                    + (now.containsKey(path) ? shown(now.get(path)) : "(none)");
            count(groups, "with another " + path, was.time(), example);
        }
    }

    private void settleAlone(Finished kanban, Side side, String what) {
        if (atTheBegin.test(kanban) || atTheEnd.test(kanban)) {
            passedOver.accept(kanban, side == before);
            notCompared++;
            return;
        }
        side.add(kanban);
        String key = kanban.key().equals(Kanban.DEFAULT_KEY) ? "" : " with the key " + kanban.key();
        count(groups, what + key, kanban.time(), shown(kanban.kanban().metadata()));
    }

    private static void count(Map<String, Group> into, String what, Instant time, String example) {
        into.merge(
                into.size() < MOST_GROUPS || into.containsKey(what) ? what : "of further kinds",
                new Group(1, time, example),
                (first, _) -> new Group(first.count() + 1, first.time(), first.example()));
    }

    private static String shown(@Nullable Object value) {
        return Table.cut(PlainValues.line(value), EXAMPLE_WIDTH);
    }
}
