package io.aion.ctl.trial.compare;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The result of a dry run. A dry run feeds recorded kanban through a changed pipeline, and compares the outputs with
 * the recorded outputs.
 *
 * @param executed the microservices that ran, in pipeline order
 * @param observed the microservices that did not run, but have changed or may receive different kanban
 * @param untried the untested microservices, for which the dry run is inconclusive
 */
public record Findings(List<ExecutedService> executed, List<ObservedService> observed, List<UntriedService> untried) {

    /** The result for a change that affects no microservice. */
    public static final Findings NONE = new Findings(List.of(), List.of(), List.of());

    /**
     * A microservice that ran.
     *
     * @param deadLetteredBefore the number of recorded kanban that it dead-letters without the change, or 0 if unknown
     * @param lookback how long an input can influence later outputs
     */
    public record ExecutedService(
            String name, long inputCount, OutputSummary outputs, long deadLetteredBefore, Duration lookback) {

        /** Returns the number of kanban that the microservice would dead-letter. */
        public long deadLetteredCount() {
            return outputs.deadLetters().stream().mapToLong(Difference::count).sum();
        }

        /** Returns whether any output was compared, or any kanban was dead-lettered. */
        boolean hasResult() {
            return outputs.recordedCount() + outputs.simulatedCount() + deadLetteredCount() > 0;
        }

        // Returns the differences. Dead letters count as differences only if their number has changed.
        Stream<Difference> differences() {
            return Stream.concat(
                    outputs.differences().stream(),
                    deadLetteredCount() == deadLetteredBefore ? Stream.empty() : outputs.deadLetters().stream());
        }
    }

    /**
     * Compares a microservice's simulated outputs (those of the dry run) with its recorded outputs.
     *
     * @param countChangeByKey the simulated count minus the recorded count, for each connection key whose counts
     *     differ; empty if all outputs have the default key
     * @param deadLetters the kanban that would be dead-lettered, grouped by reason
     * @param skippedCount the number of outputs that were skipped at the start and end of the time range
     * @param recordedMeanTime the recorded processing time per kanban, or zero if unknown
     */
    public record OutputSummary(
            long recordedCount,
            long simulatedCount,
            SortedMap<String, Long> countChangeByKey,
            List<Difference> differences,
            List<Difference> deadLetters,
            long skippedCount,
            Duration recordedMeanTime,
            Duration simulatedMeanTime,
            List<Timeline.TimeBucket> timeline) {}

    /** A group of similar differences, with the event time and the values of the first one. */
    public record Difference(DifferenceKind kind, long count, Instant firstTime, String example) {}

    /**
     * The criterion by which differences are grouped.
     *
     * @param subject the connection key, field or rejection reason; empty for a new or missing output with the default
     *     key
     * @param previousKey the recorded connection key if the key has changed, and otherwise empty
     */
    public record DifferenceKind(DifferenceType type, String subject, String previousKey) {
        DifferenceKind(DifferenceType type, String subject) {
            this(type, subject, "");
        }
    }

    /**
     * The type of a difference: an output is new, is missing, has another connection key or another field value, or an
     * input is dead-lettered ({@code GIVEN_UP}). {@code OTHER} collects the remaining differences once the number of
     * groups reaches its limit.
     */
    public enum DifferenceType {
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
     * @param recordedInputs the number of kanban that it received in the recording
     * @param simulatedInputs the number of kanban that it would receive with the change
     * @param isBlockedProgram whether it is a program that would have run, had the user allowed it
     * @param deadLetters the kanban that it would dead-letter, because they lack a field that its settings require
     * @param deadLetteredBefore the number of such kanban without the change, or 0 if unknown
     */
    public record ObservedService(
            String name,
            long recordedInputs,
            long simulatedInputs,
            boolean isBlockedProgram,
            List<Difference> deadLetters,
            long deadLetteredBefore) {

        boolean differs() {
            return recordedInputs != simulatedInputs
                    || deadLetters.stream().mapToLong(Difference::count).sum() != deadLetteredBefore;
        }
    }

    /** Returns the event time of the first difference in the outputs or dead letters of the microservices that ran. */
    public Optional<Instant> firstDifferenceTime() {
        return executed.stream()
                .flatMap(ExecutedService::differences)
                .map(Difference::firstTime)
                .min(Instant::compareTo);
    }

    /** Returns whether the change has any effect. */
    public boolean differs() {
        return firstDifferenceTime().isPresent()
                || executed.stream().anyMatch(service -> service.deadLetteredCount() != service.deadLetteredBefore())
                || observed.stream().anyMatch(ObservedService::differs);
    }
}
