package io.aion.status.rules;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aion.spring.leadership.Leadership;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * Tests that only the elected leader among several pods runs the rules (built-in processing steps), with a fake
 * election. A term is one uninterrupted period of leadership, and "halt" records that the process would be halted. The
 * service broker's tests cover the election, and {@code scripts/system-test failover} covers both together.
 */
class LeaseOwnershipTest {

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Terms election = new Terms();

    @Test
    void aStandbyIsReadyAndStartsTheRulesWithItsTerm() {
        try (RuleOwnership ownership = new LeaseOwnership(election, () -> events.add("halt"))) {
            ownership.whenOwner(() -> events.add("start"));
            await().until(() -> election.reads.get() > 2);
            assertThat(events).isEmpty();
            assertThat(ownership.mayRun()).isFalse();
            assertThat(ownership.notReadyReason()).isEmpty();

            election.current = 1;
            await().until(() -> events.contains("start"));
            assertThat(ownership.mayRun()).isTrue();

            ownership.release(() -> events.add("stop"));
            assertThat(events).containsExactly("start", "stop", "release");
        }
    }

    /** Another pod may have run the rules between the two terms. */
    @Test
    void theRulesNeverRunInASecondTerm() {
        election.current = 1;
        try (RuleOwnership ownership = new LeaseOwnership(election, () -> events.add("halt"))) {
            ownership.whenOwner(() -> events.add("start"));
            await().until(() -> events.contains("start"));

            election.current = 2;
            assertThat(ownership.mayRun()).isFalse();
            await().until(() -> events.contains("halt"));
            assertThat(events).containsOnlyOnce("start");
        }
    }

    @Test
    void aLeaseIsRefusedWithoutTheKubernetesClient() {
        assertThatThrownBy(() -> LeaseOwnership.inPod("rules", Clock.systemUTC()))
                .hasMessageContaining("aion.status-kanban.lease is set, but this process is not a Kubernetes pod");
    }

    /** An election whose terms the test sets. */
    private final class Terms implements Leadership {
        final AtomicInteger reads = new AtomicInteger();
        volatile long current = NO_TERM;

        @Override
        public long term() {
            reads.incrementAndGet();
            return current;
        }

        @Override
        public String name() {
            return "pod";
        }

        @Override
        public String leaderName() {
            return "";
        }

        @Override
        public boolean receivesRequests() {
            return isLeader();
        }

        @Override
        public void start(Runnable onChange) {}

        @Override
        public void close() {
            current = NO_TERM;
            events.add("release");
        }
    }
}
