package io.aion.broker.fleet.rollout;

import io.aion.broker.fleet.rollout.TrialResult.TriedRule;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a trial on a worker's log says about a step that gets no kanban.
 *
 * @param text for a person, without a full stop; empty if there is no trial
 */
public record TrialVerdict(Outcome outcome, String text) {

    /** No trial has begun. */
    public static final TrialVerdict NONE = new TrialVerdict(Outcome.OPEN, "");

    /** As for live kanban. */
    private static final int LEAST_GIVEN_UP = 4;

    /** A trial runs only rules. It can't tell whether the microservices behind them accept other outputs, so those leave it open. */
    public enum Outcome {
        RUNNING,
        /** A rule would give up kanban. */
        HARM,
        /** Enough kanban have tried all that has changed, and no output differs. */
        SAME,
        OPEN
    }

    /** While it runs. */
    public static TrialVerdict running(String worker) {
        return new TrialVerdict(Outcome.RUNNING, "AION tries the change on the log of " + worker);
    }

    /** For a trial without a result. */
    public static TrialVerdict failed(String worker, String why) {
        return new TrialVerdict(Outcome.OPEN, "AION could not try the change on the log of " + worker + ": " + why);
    }

    /**
     * Judges a result.
     *
     * @param changed names of the microservices that the change concerns on the step's workers
     * @param rewires whether edges or intervals change. The same outputs may then go elsewhere
     */
    public static TrialVerdict of(String worker, TrialResult result, Set<String> changed, boolean rewires) {
        String trial = "in a trial on " + number(result.kanban()) + " logged kanban of " + worker + ", ";
        for (TriedRule rule : result.ran()) {
            if (rule.wouldGiveUp() >= LEAST_GIVEN_UP && rule.wouldGiveUp() > 2 * rule.gaveUpBefore()) {
                return new TrialVerdict(Outcome.HARM, trial + givenUp(rule));
            }
        }
        List<String> unproven = changed.stream()
                .filter(name -> result.ran().stream()
                        .noneMatch(rule -> rule.name().equals(name) && rule.received() >= Activity.ENOUGH_KANBAN))
                .sorted()
                .toList();
        if (result.differs()) {
            return new TrialVerdict(Outcome.OPEN, trial + differences(result));
        }
        if (!unproven.isEmpty() || rewires) {
            String lacks = rewires ? "the new wiring" : RolloutWords.names(unproven);
            return new TrialVerdict(Outcome.OPEN, trial + "no output differs, but that does not prove " + lacks);
        }
        return new TrialVerdict(Outcome.SAME, trial + "no output differs");
    }

    private static String differences(TrialResult result) {
        String rules = result.ran().stream()
                .filter(rule -> rule.wouldGiveUp() > rule.gaveUpBefore()
                        || !rule.differences().isEmpty())
                .limit(3)
                .map(rule ->
                        rule.wouldGiveUp() > rule.gaveUpBefore() ? givenUp(rule) : rule.name() + " " + rule.summary())
                .collect(Collectors.joining("; "));
        return "the outputs differ" + (rules.isEmpty() ? "" : " (" + rules + ")");
    }

    private static String givenUp(TriedRule rule) {
        return rule.name() + " gives up " + number(rule.wouldGiveUp()) + " instead of " + number(rule.gaveUpBefore())
                + ": " + rule.givenUp().getFirst().subject();
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
