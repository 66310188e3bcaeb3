package io.aion.ctl.trial.compare;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A histogram of one microservice's outputs over time, which compares a dry run with the recording. The buckets widen
 * as needed, so their number is bounded.
 */
public final class Timeline {

    private static final int MAX_MARKS = 200;

    /**
     * One bucket. A changed output counts as both removed and added.
     *
     * @param first the event time of the earliest output
     * @param last the event time of the latest output
     * @param same the number of outputs that are equal in the recording and the dry run
     * @param gone the number of outputs that only the recording has
     * @param added the number of outputs that only the dry run has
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
        while (marks.size() > MAX_MARKS) {
            List<Mark> finer = marks();
            marks = new TreeMap<>();
            stepMillis *= 2;
            finer.forEach(this::put);
        }
    }

    /** Returns the buckets, oldest first. */
    List<Mark> marks() {
        return List.copyOf(marks.values());
    }

    private void put(Mark mark) {
        marks.merge(mark.first().toEpochMilli() / stepMillis, mark, Mark::plus);
    }
}
