package io.aion.fleet.rollout;

import io.aion.fleet.rollout.TrialResult.Receiver;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        /** A rule or a ready-made would give up kanban. */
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
        for (Receiver one : result.harmed()) {
            if (one.wouldGiveUp() >= LEAST_GIVEN_UP && one.wouldGiveUp() > 2 * one.gaveUpBefore()) {
                return new TrialVerdict(Outcome.HARM, trial + givenUp(one));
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
        if (!result.untried().isEmpty()) {
            TrialResult.Untried first = result.untried().getFirst();
            return new TrialVerdict(Outcome.OPEN, trial + first.name() + " was not tried: " + first.text());
        }
        if (!unproven.isEmpty() || rewires) {
            String lacks = rewires ? "the new wiring" : RolloutWords.names(unproven);
            return new TrialVerdict(Outcome.OPEN, trial + "no output differs, but that does not prove " + lacks);
        }
        return new TrialVerdict(Outcome.SAME, trial + "no output differs");
    }

    private static String differences(TrialResult result) {
        String rules = Stream.concat(
                        result.harmed().stream().map(TrialVerdict::givenUp),
                        result.ran().stream()
                                .filter(rule -> !rule.differences().isEmpty())
                                .map(rule -> rule.name() + " " + rule.summary()))
                .limit(3)
                .collect(Collectors.joining("; "));
        return "the outputs differ" + (rules.isEmpty() ? "" : " (" + rules + ")");
    }

    private static String givenUp(Receiver one) {
        return one.name() + " gives up " + number(one.wouldGiveUp()) + " instead of " + number(one.gaveUpBefore())
                + ": " + one.givenUp().getFirst().subject();
    }

    private static String number(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }
}
