package io.aion.ctl.trial.compare;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The result of a trial.
 *
 * @param ran the microservices that ran, each behind its senders
 * @param watched those that did not run, but have changed or may get other kanban
 * @param untried those of which the span says too little
 */
public record Findings(List<Ran> ran, List<Watched> watched, List<Untried> untried) {

    /** Of a change that concerns no microservice. */
    public static final Findings NONE = new Findings(List.of(), List.of(), List.of());

    /**
     * A microservice that ran.
     *
     * @param gaveUpBefore how many of its recorded kanban the earlier rule gives up; 0 where that is not known
     * @param memory for how long kanban of the past shape its outputs
     */
    public record Ran(String name, long received, Outputs outputs, long gaveUpBefore, Duration memory) {

        /** How many kanban it would give up. */
        public long givenUp() {
            return outputs.givenUp().stream().mapToLong(Difference::count).sum();
        }

        /** Whether any output was compared, or any kanban given up. */
        boolean hasResult() {
            return outputs.finished() + outputs.wouldFinish() + givenUp() > 0;
        }

        Stream<Difference> differences() {
            return Stream.concat(
                    outputs.differences().stream(),
                    givenUp() == gaveUpBefore ? Stream.empty() : outputs.givenUp().stream());
        }
    }

    /**
     * What a microservice would finish, beside what it did finish.
     *
     * @param moreByKey how many more it would finish with each key whose count differs; negative for fewer
     * @param notCompared outputs at the ends of the span
     * @param took its mean time for a kanban; zero where that is not known
     */
    public record Outputs(
            long finished,
            long wouldFinish,
            SortedMap<String, Long> moreByKey,
            List<Difference> differences,
            List<Difference> givenUp,
            long notCompared,
            Duration took,
            Duration wouldTake,
            List<Timeline.Mark> timeline) {}

    /** Differences of one kind, with the own time and the values of the first. */
    public record Difference(Kind kind, long count, Instant first, String example) {}

    /**
     * What differs.
     *
     * @param subject the key, the field or the reason; empty for the default key
     * @param earlier for {@link Type#KEY}, the key that it had
     */
    public record Kind(Type type, String subject, String earlier) {
        Kind(Type type, String subject) {
            this(type, subject, "");
        }
    }

    /** {@code OTHER} stands for all kinds beyond a limit. */
    public enum Type {
        NEW,
        MISSING,
        KEY,
        FIELD,
        GIVEN_UP,
        OTHER
    }

    /**
     * A microservice that did not run.
     *
     * @param changedProgram whether it is a changed program that the trial was told not to run
     * @param givenUp the kanban that lack a field for its placeholders
     * @param gaveUpBefore how many lack one without the change; 0 where that is not known
     */
    public record Watched(
            String name, long got, long wouldGet, boolean changedProgram, List<Difference> givenUp, long gaveUpBefore) {

        boolean differs() {
            return got != wouldGet
                    || givenUp.stream().mapToLong(Difference::count).sum() != gaveUpBefore;
        }
    }

    /** The own time of the first output that differs. */
    public Optional<Instant> firstDifference() {
        return ran.stream().flatMap(Ran::differences).map(Difference::first).min(Instant::compareTo);
    }

    /** Whether anything would be different. */
    public boolean differs() {
        return firstDifference().isPresent()
                || ran.stream().anyMatch(one -> one.givenUp() != one.gaveUpBefore())
                || watched.stream().anyMatch(Watched::differs);
    }
}
