package io.aion.fleet.rollout;

import io.aion.fleet.rollout.TrialResult.Receiver;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The verdict of a dry run (a "trial"), which replays a worker's logged kanban through a changed services.yml. A
 * roll-out gives a change to the workers in steps. If the workers of a step get no live kanban, this verdict can decide
 * whether the change is safe.
 *
 * @param text a description without a final period; empty if there is no dry run
 */
public record TrialVerdict(Outcome outcome, String text) {

    /** No dry run has started. */
    public static final TrialVerdict NONE = new TrialVerdict(Outcome.OPEN, "");

    /** The minimum number of failures for a regression. The same minimum applies to live kanban. */
    private static final int MIN_FAILURES = 4;

    /** The result of a dry run. */
    public enum Outcome {
        RUNNING,
        /** A rule or connector would move kanban to the dead-letter queue. */
        HARM,
        /** Every change was tested with enough kanban, and no output differs. */
        SAME,
        /**
         * The dry run is inconclusive. That includes changed outputs, because a dry run executes only AION's rules, and
         * not the microservices that would receive those outputs.
         */
        OPEN
    }

    /** Returns the verdict for a dry run in progress. */
    public static TrialVerdict running(String worker) {
        return new TrialVerdict(
                Outcome.RUNNING, "AION is testing the change in a dry run on the logged kanban of " + worker);
    }

    /** Returns the verdict for a dry run that failed. */
    public static TrialVerdict failed(String worker, String reason) {
        return new TrialVerdict(
                Outcome.OPEN, "AION could not do a dry run on the logged kanban of " + worker + ": " + reason);
    }

    /**
     * Evaluates a result.
     *
     * @param changedServices the names of the changed microservices on the step's workers
     * @param isRewired whether edges or intervals change, so that equal outputs may go elsewhere
     */
    public static TrialVerdict of(String worker, TrialResult result, Set<String> changedServices, boolean isRewired) {
        String prefix = "in a dry run on " + formatCount(result.kanban()) + " logged kanban of " + worker + ", ";
        for (Receiver receiver : result.regressions()) {
            // Some kanban may fail without the change too (gaveUpBefore), so the failures must more than double.
            if (receiver.failureCount() >= MIN_FAILURES && receiver.failureCount() > 2 * receiver.gaveUpBefore()) {
                return new TrialVerdict(Outcome.HARM, prefix + describeFailures(receiver));
            }
        }
        // Find the changed microservices that did not run, or got too few messages to prove anything.
        List<String> unprovenServices = changedServices.stream()
                .filter(name -> result.ran().stream()
                        .noneMatch(rule -> rule.name().equals(name) && rule.received() >= Activity.MIN_SAMPLE_SIZE))
                .sorted()
                .toList();
        if (result.differs()) {
            return new TrialVerdict(Outcome.OPEN, prefix + describeDifferences(result));
        }
        if (!result.untried().isEmpty()) {
            TrialResult.Untried firstUntried = result.untried().getFirst();
            return new TrialVerdict(
                    Outcome.OPEN, prefix + firstUntried.name() + " was not tested: " + firstUntried.text());
        }
        if (!unprovenServices.isEmpty() || isRewired) {
            String untested = isRewired
                    ? "the new routes, because equal outputs may now go to other microservices"
                    : RolloutMessages.formatNames(unprovenServices) + ", which processed fewer than "
                            + Activity.MIN_SAMPLE_SIZE + " of these kanban";
            return new TrialVerdict(
                    Outcome.OPEN,
                    prefix + "no output differs from the previous version, but that is not enough to verify "
                            + untested);
        }
        return new TrialVerdict(Outcome.SAME, prefix + "no output differs");
    }

    private static String describeDifferences(TrialResult result) {
        String rules = Stream.concat(
                        result.regressions().stream().map(TrialVerdict::describeFailures),
                        result.ran().stream()
                                .filter(rule -> !rule.differences().isEmpty())
                                .map(rule -> rule.name() + " " + rule.summary()))
                .limit(3)
                .collect(Collectors.joining("; "));
        return "the outputs differ" + (rules.isEmpty() ? "" : " (" + rules + ")");
    }

    private static String describeFailures(Receiver receiver) {
        // givenUp() groups the failed kanban by their reason, which is subject().
        return receiver.name() + " fails on " + formatCount(receiver.failureCount()) + " kanban instead of "
                + formatCount(receiver.gaveUpBefore()) + ": "
                + receiver.givenUp().getFirst().subject();
    }

    private static String formatCount(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
