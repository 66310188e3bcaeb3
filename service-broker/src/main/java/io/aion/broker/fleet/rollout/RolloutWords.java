package io.aion.broker.fleet.rollout;

import io.aion.broker.fleet.rollout.RolloutPlan.Phase;
import java.util.List;

/** A roll-out in sentences. */
public final class RolloutWords {

    private static final int MOST_NAMES = 3;

    private RolloutWords() {}

    /** How it stands. The words change only when the roll-out does, so a client can print each new summary. */
    public static String summary(Rollout rollout, Phase phase) {
        String step =
                "step " + (rollout.current() + 1) + " of " + rollout.steps().size();
        String devices = names(rollout.step().devices());
        return switch (rollout.state()) {
            case RUNNING -> "The roll-out is at " + step + ": " + waitsFor(phase, devices) + ".";
            case PAUSED -> "The roll-out is paused at " + step + ".";
            case DONE -> "The roll-out is done.";
            case STOPPED -> "The roll-out was stopped and taken back: " + rollout.why() + ".";
            case UNDONE -> "The roll-out was undone.";
        };
    }

    private static String waitsFor(Phase phase, String devices) {
        return switch (phase) {
            case ALL_AWAY -> "it waits for a worker to connect";
            case DELIVERING -> "the change is on its way to " + devices;
            case UNDELIVERED -> "it waits for a worker that takes the change";
            case WATCHING -> "AION watches " + devices;
            case SILENT -> "it waits to hear from " + devices + " again";
        };
    }

    static String names(List<String> devices) {
        return devices.size() <= MOST_NAMES
                ? String.join(", ", devices)
                : devices.getFirst() + " and " + (devices.size() - 1) + " more";
    }
}
