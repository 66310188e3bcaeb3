package io.aion.ctl.trial.compare;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The result of a dry run, which feeds recorded kanban (messages) through a changed pipeline and compares the outputs
 * with the recorded ones. To dead-letter a kanban means to move it to the dead-letter queue.
 *
 * @param ran the microservices that ran, in pipeline order
 * @param watched the microservices that did not run, but have changed or may receive different kanban
 * @param untried the microservices for which the dry run is inconclusive
 */
public record Findings(List<ExecutedService> ran, List<ObservedService> watched, List<UntriedService> untried) {

    /** The result for a change that affects no microservice. */
    public static final Findings NONE = new Findings(List.of(), List.of(), List.of());

    /**
     * A microservice that ran.
     *
     * @param gaveUpBefore the number of recorded kanban that it dead-letters without the change, or 0 if unknown
     * @param memory how long an input can influence later outputs
     */
    public record ExecutedService(String name, long received, Outputs outputs, long gaveUpBefore, Duration memory) {

        /** Returns the number of kanban that the microservice would dead-letter. */
        public long givenUp() {
            return outputs.givenUp().stream().mapToLong(Difference::count).sum();
        }

        /** Returns whether any output was compared, or any kanban was dead-lettered. */
        boolean hasResult() {
            return outputs.finished() + outputs.wouldFinish() + givenUp() > 0;
        }

        // Dead letters count as differences only if their number has changed.
        Stream<Difference> differences() {
            return Stream.concat(
                    outputs.differences().stream(),
                    givenUp() == gaveUpBefore ? Stream.empty() : outputs.givenUp().stream());
        }
    }

    /**
     * Compares a microservice's simulated outputs (those of the dry run) with its recorded outputs.
     *
     * @param moreByKey the simulated count minus the recorded count, for each connection key whose counts differ
     * @param givenUp the kanban that would be dead-lettered, grouped by reason
     * @param notCompared the number of outputs that were skipped at the start and end of the time range
     * @param took the recorded processing time per kanban, or zero if unknown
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

    /** A group of similar differences, with the event time and the values of the first one. */
    public record Difference(Kind kind, long count, Instant first, String example) {}

    /**
     * The criterion by which differences are grouped.
     *
     * @param subject the connection key, field or rejection reason; empty for a new or missing output with the default
     *     key
     * @param earlier the recorded connection key if the key has changed, and otherwise empty
     */
    public record Kind(Type type, String subject, String earlier) {
        Kind(Type type, String subject) {
            this(type, subject, "");
        }
    }

    /**
     * The type of a difference: an output is new, is missing, has another connection key or another field value, or an
     * input is dead-lettered ({@code GIVEN_UP}). {@code OTHER} collects the remaining differences once the number of
     * groups reaches its limit.
     */
    public enum Type {
        NEW,
        MISSING,
        KEY,
        FIELD,
        GIVEN_UP,
        OTHER
    }

    /**
     * A microservice that did not run. Only its inputs are compared.
     *
     * @param got the number of kanban that it received in the recording
     * @param wouldGet the number of kanban that it would receive with the change
     * @param changedProgram whether it is a program that would have run, had the user allowed it
     * @param givenUp the kanban that it would dead-letter, because they lack a field that its settings require
     * @param gaveUpBefore the number of such kanban without the change, or 0 if unknown
     */
    public record ObservedService(
            String name, long got, long wouldGet, boolean changedProgram, List<Difference> givenUp, long gaveUpBefore) {

        boolean differs() {
            return got != wouldGet
                    || givenUp.stream().mapToLong(Difference::count).sum() != gaveUpBefore;
        }
    }

    /** Returns the event time of the first output that differs. */
    public Optional<Instant> firstDifference() {
        return ran.stream()
                .flatMap(ExecutedService::differences)
                .map(Difference::first)
                .min(Instant::compareTo);
    }

    /** Returns whether the change has any effect. */
    public boolean differs() {
        return firstDifference().isPresent()
                || ran.stream().anyMatch(one -> one.givenUp() != one.gaveUpBefore())
                || watched.stream().anyMatch(ObservedService::differs);
    }
}
