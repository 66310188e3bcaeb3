package io.aion.rules.tracking;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Decides the label of one track, and holds its crossings until then. They can't be counted earlier and moved later,
 * because a window takes a falling total for a counter that has started again.
 */
final class LabelVote {

    /** How long a crossing waits for the end of its track. An object may park in view. */
    private static final long MAX_WAIT_MILLIS = 10_000;

    private final Map<String, Double> scoreByLabel = new TreeMap<>();
    private final Map<String, Scene.Totals> waitingByLine = new HashMap<>();
    private long waitingSince;
    private boolean isDecided;

    /** Restores the result of {@link #toState}. */
    void restore(List<?> state) {
        ((Map<?, ?>) state.get(0))
                .forEach((label, score) -> scoreByLabel.put(label.toString(), ((Number) score).doubleValue()));
        Scene.readPairs(state.get(1), waitingByLine, Scene.Totals::new);
        waitingSince = Scene.number(state, 2).longValue();
        isDecided = Boolean.TRUE.equals(state.get(3));
    }

    List<Object> toState() {
        return List.of(
                Map.copyOf(scoreByLabel),
                Scene.writePairs(waitingByLine, Scene.Totals::toPair),
                waitingSince,
                isDecided);
    }

    void vote(String label, double score) {
        if (!isDecided) {
            scoreByLabel.merge(label, score, Double::sum);
        }
    }

    /** Holds a crossing, unless no label has a vote. */
    void hold(String line, Scene.Totals crossing, long time) {
        if (!scoreByLabel.isEmpty()) {
            waitingSince = waitingByLine.isEmpty() ? time : waitingSince;
            waitingByLine.merge(line, crossing, Scene.Totals::plus);
        }
    }

    /** Passes the crossings that are due to {@code counter}, each with the name {@code line.label}. */
    void release(long time, boolean hasEnded, BiConsumer<String, Scene.Totals> counter) {
        if (!waitingByLine.isEmpty() && (hasEnded || isDecided || time - waitingSince >= MAX_WAIT_MILLIS)) {
            String label = Collections.max(scoreByLabel.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            waitingByLine.forEach((line, crossings) -> counter.accept(line + "." + label, crossings));
            waitingByLine.clear();
            isDecided = true;
        }
    }
}
