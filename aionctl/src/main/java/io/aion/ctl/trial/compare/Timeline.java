package io.aion.ctl.trial.compare;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts the outputs of one microservice over time. Its steps grow as needed, so its size does not depend on the span. */
public final class Timeline {

    private static final int MOST_MARKS = 200;

    /**
     * The outputs of one step. One that has changed counts as gone and as added.
     *
     * @param first the own time of the earliest
     * @param last that of the latest
     */
    public record Mark(Instant first, Instant last, long same, long gone, long added) {
        private Mark plus(Mark other) {
            return new Mark(
                    first.isBefore(other.first) ? first : other.first,
                    last.isAfter(other.last) ? last : other.last,
                    same + other.same,
                    gone + other.gone,
                    added + other.added);
        }
    }

    private Map<Long, Mark> marks = new TreeMap<>();
    private long stepMillis = 1;

    Timeline() {}

    void count(Instant time, long same, long gone, long added) {
        put(new Mark(time, time, same, gone, added));
        while (marks.size() > MOST_MARKS) {
            List<Mark> finer = marks();
            marks = new TreeMap<>();
            stepMillis *= 2;
            finer.forEach(this::put);
        }
    }

    /** Oldest first. */
    List<Mark> marks() {
        return List.copyOf(marks.values());
    }

    private void put(Mark mark) {
        marks.merge(mark.first().toEpochMilli() / stepMillis, mark, Mark::plus);
    }
}
