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

class RolloutStateTest {

    /** Otherwise the file on disk would take effect again after each stopped rollout, and harm the next worker. */
    @Test
    void rolledBackFileIsRecognizedWithAnySubsetOfItsPins() {
        byte[] written = "microservices: {a: {}, b: {}}".getBytes(StandardCharsets.UTF_8);
        String one = "1".repeat(64);
        byte[] pinned = ProgramPins.replace(written, Map.of("./a", one, "./b", one));
        Rollout stopped = Rollout.begin(2, false, Instant.EPOCH)
                .ended(Rollout.State.STOPPED, StepVerdict.NONE, "harm", Instant.EPOCH);

        RolloutState state = RolloutState.of(new Release("1", "1", "microservices: {}\n"))
                .withNewRollout(new Release("2", "2", new String(pinned, StandardCharsets.UTF_8)), stopped, Map.of());

        assertThat(state.matchesRolledBackTarget(written)).isTrue();
        assertThat(state.matchesRolledBackTarget(ProgramPins.replace(written, Map.of("./a", one))))
                .isTrue();
        assertThat(state.matchesRolledBackTarget(ProgramPins.replace(written, Map.of("./a", "2".repeat(64)))))
                .as("with a corrected program")
                .isFalse();
    }
}
