package io.aion.fleet.rollout;

import java.util.List;

/** Formats the status of a roll-out for users. */
public final class RolloutMessages {

    private static final int MAX_LISTED_NAMES = 3;

    private RolloutMessages() {}

    /**
     * Returns a summary. The text contains no running counters or times, so a client can print it whenever it changes.
     */
    public static String summary(Rollout rollout, List<AffectedWorker> workers) {
        String step =
                "step " + (rollout.current() + 1) + " of " + rollout.steps().size();
        String suffix = rollout.underEvaluation()
                ? " AION keeps evaluating the change until the workers have processed enough kanban to judge it."
                : "";
        return switch (rollout.state()) {
            case RUNNING -> "The roll-out is at " + step + ": " + describePhase(rollout, workers) + ".";
            case PAUSED -> "The roll-out is paused at " + step + ".";
            case DONE -> "The roll-out is done." + suffix;
            case PROMOTED -> "An operator promoted the change to all workers before its evaluation finished." + suffix;
            case STOPPED -> "The roll-out was stopped and rolled back: " + rollout.why() + ".";
            case UNDONE -> "The roll-out was undone.";
        };
    }

    private static String describePhase(Rollout rollout, List<AffectedWorker> workers) {
        String devices = formatNames(rollout.currentStep().devices());
        return switch (RolloutPlan.phase(rollout, workers)) {
            case ALL_AWAY ->
                workers.stream().anyMatch(AffectedWorker::isHeld)
                        ? "waiting for a worker that can be updated; each affected worker is disconnected or held (excluded from updates)"
                        : "waiting for a worker to connect";
            case DELIVERING -> "the change is being sent to " + devices;
            case UNDELIVERED -> "waiting for a worker that accepts the change";
            case UNTRIED -> {
                List<String> untested = RolloutPlan.untestedServices(rollout, workers).stream()
                        .map(name -> name.equals(ActivityHistory.WHOLE_DEVICE) ? "the change" : name)
                        .toList();
                yield "waiting for enough kanban to evaluate " + formatNames(untested) + " on " + devices;
            }
            case WATCHING -> "AION is monitoring " + devices;
            case SILENT -> "waiting for the next report from " + devices;
        };
    }

    /** Lists up to three names. A longer list is shortened to its first name and a count. */
    public static String formatNames(List<String> names) {
        return names.size() <= MAX_LISTED_NAMES
                ? String.join(", ", names)
                : names.getFirst() + " and " + (names.size() - 1) + " more";
    }
}
