package io.aion.fleet.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.rollout.Rollout;
import io.aion.fleet.rollout.RolloutState;
import io.aion.fleet.rollout.RolloutState.Release;
import io.aion.fleet.rollout.StepVerdict;
import io.aion.services.ProgramPins;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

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
}
