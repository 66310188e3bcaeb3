package io.aion.fleet.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.rollout.Baseline;
import io.aion.fleet.rollout.Evidence;
import io.aion.fleet.rollout.Rollout;
import io.aion.fleet.rollout.RolloutState;
import io.aion.fleet.rollout.RolloutState.Release;
import io.aion.fleet.rollout.StepVerdict;
import io.aion.services.ProgramPins;
import io.aion.spring.WorkerHealth;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests how the master recognizes a services.yml that it has rolled back. A pin is a line that the master adds to that
 * file, and that fixes a program folder to the SHA-256 of its content.
 */
class RolloutStateTest {

    /** Otherwise the file on disk would take effect again after each stopped rollout, and harm the next worker. */
    @Test
    void rolledBackFileIsRecognizedWithAnySubsetOfItsPins() {
        byte[] unpinned = "microservices: {a: {}, b: {}}".getBytes(StandardCharsets.UTF_8);
        String programHash = "1".repeat(64);
        byte[] pinned = ProgramPins.replace(unpinned, Map.of("./a", programHash, "./b", programHash));
        Rollout stopped = Rollout.begin(2, false, Instant.EPOCH)
                .ended(Rollout.State.STOPPED, StepVerdict.NONE, "harm", Instant.EPOCH);

        // Release 1 is in effect, and the rollout of release 2 was stopped.
        RolloutState state = RolloutState.of(new Release("1", "1", "microservices: {}\n"))
                .withNewRollout(new Release("2", "2", new String(pinned, StandardCharsets.UTF_8)), stopped, Map.of());

        assertThat(state.matchesRolledBackTarget(unpinned)).isTrue();
        assertThat(state.matchesRolledBackTarget(ProgramPins.replace(unpinned, Map.of("./a", programHash))))
                .isTrue();
        assertThat(state.matchesRolledBackTarget(ProgramPins.replace(unpinned, Map.of("./a", "2".repeat(64)))))
                .as("with a corrected program")
                .isFalse();
    }

    /** These are parts of {@code rollout.json} and of a worker's report, as 0.2.0 wrote them. */
    @Test
    void dataOfAReleaseThatDidNotWatchReceiversStillOpens() {
        Baseline baseline = JsonMapper.shared().readValue("""
                {"activity": {"seconds": 60, "handled": 9, "sent": 9, "givenUp": 1, "workMicros": 0, "restarts": 0,
                  "errorLines": 0, "downSeconds": 0}, "dispersion": 1}""", Baseline.class);
        Evidence evidence = JsonMapper.shared().readValue("""
                {"figure": "givenUp", "microservice": "press", "devices": [], "worse": true, "now": 1, "text": "",
                  "reason": ""}""", Evidence.class);
        WorkerHealth.Service service = JsonMapper.shared().readValue("""
                {"name": "press", "state": "running", "trouble": "", "reason": "", "waiting": 0, "handled": 0,
                  "sent": 0, "givenUp": 0, "workMicros": 0, "restarts": 0, "errorLines": 0}""", WorkerHealth.Service.class);

        assertThat(baseline.failures()).isEqualTo(baseline.activity());
        assertThat(evidence.undecided()).isFalse();
        assertThat(service.senders()).isEmpty();
    }
}
