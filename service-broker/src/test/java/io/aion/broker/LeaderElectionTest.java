package io.aion.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.broker.ServiceBrokerProperties.LeaderElection;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests the validation of the leader election's timings. The lease duration must exceed the renew deadline, which must
 * leave time for more than one renewal attempt.
 */
class LeaderElectionTest {

    @Test
    void unsafeTimingsAreRejected() {
        assertThatThrownBy(() -> settings(15, 15, 2)).hasMessageContaining("lease-duration (15000 ms) must be longer");
        assertThatThrownBy(() -> settings(15, 5, 3)).hasMessageContaining("renew-deadline (5000 ms)");
        assertThatThrownBy(() -> settings(15, 10, 0)).hasMessageContaining("renew-every");
        assertThat(settings(15, 10, 2).renewDeadline()).hasSeconds(10);
    }

    private static LeaderElection settings(int leaseSeconds, int renewDeadlineSeconds, int renewEverySeconds) {
        return new LeaderElection(
                true,
                "lease",
                "me",
                Duration.ofSeconds(leaseSeconds),
                Duration.ofSeconds(renewDeadlineSeconds),
                Duration.ofSeconds(renewEverySeconds),
                Duration.ofSeconds(1),
                Duration.ofSeconds(3));
    }
}
