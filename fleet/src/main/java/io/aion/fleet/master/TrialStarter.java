package io.aion.fleet.master;

import io.aion.fleet.rollout.RolloutState.Release;
import io.aion.fleet.rollout.TrialResult;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Starts dry runs ("trials") for a roll-out. A dry run passes a worker device's logged kanban through the changed
 * rules.
 */
@FunctionalInterface
public interface TrialStarter {

    /**
     * Starts a dry run over the 24 hours before {@code until}. Cancelling the future stops the dry run. On failure, the
     * cause's message gives the reason.
     *
     * @param earlierRevision the ID of the revision to compare with
     */
    Future<TrialResult> start(String worker, Release target, String earlierRevision, Instant until);

    /**
     * Returns an implementation that runs {@code aionctl try}. It skips user programs, because no operator has approved
     * their side effects.
     */
    static TrialStarter using(TrialRunner runner) {
        return (worker, target, earlierRevision, until) -> {
            List<String> options = List.of(
                    "--no-programs",
                    "--device=" + worker,
                    "--against=" + earlierRevision,
                    "--since=" + until.minusSeconds(24 * 60 * 60),
                    "--until=" + until);
            FutureTask<TrialResult> trial = new FutureTask<>(() -> runTrial(runner, target, options));
            Thread.ofVirtual().name("rollout-trial").start(trial);
            return trial;
        };
    }

    private static TrialResult runTrial(TrialRunner runner, Release target, List<String> options)
            throws IOException, InterruptedException {
        if (runner.unavailableReason().orElse(null) instanceof String reason) {
            throw new IOException(reason);
        }
        AtomicReference<String> lastEvent = new AtomicReference<>();
        runner.run(target.bytes(), options, lastEvent::set);
        JsonNode event = JsonMapper.shared().readTree(lastEvent.get());
        if (!event.has("result")) {
            throw new IOException(
                    event.path("failure").asString().lines().toList().getLast());
        }
        return JsonMapper.shared().treeToValue(event.get("result"), TrialResult.class);
    }
}
