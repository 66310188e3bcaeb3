package io.aion.fleet.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.rollout.Activity;
import io.aion.fleet.rollout.AffectedWorker;
import io.aion.fleet.rollout.Rollout;
import io.aion.fleet.rollout.RolloutPlan;
import io.aion.fleet.rollout.StepVerdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests how long a rollout keeps watching for regressions after an operator has promoted it, which skips its steps. */
class RolloutPlanTest {

    @Test
    void changeWithoutTrafficIsStillEvaluatedAfterSixDaysButNotAfterEight() {
        // A reachable worker that already runs the change, but whose microservice "web" gets no kanban (messages).
        List<AffectedWorker> idle = List.of(new AffectedWorker(
                "press-1", true, false, false, true, true, false, true, Set.of("web"), Map.of("web", Activity.NONE)));
        // A rollout to 1 worker, which has shown no regression.
        Rollout promoted =
                RolloutPlan.promote(Rollout.begin(1, false, Instant.EPOCH), idle, StepVerdict.NONE, Instant.EPOCH);

        assertThat(List.of(6, 8))
                .map(days -> RolloutPlan.advance(
                        promoted, idle, StepVerdict.NONE, 0, 0, Instant.EPOCH.plus(Duration.ofDays(days))))
                .map(Rollout::underEvaluation)
                .containsExactly(true, false);
    }
}
