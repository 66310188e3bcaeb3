package io.aion.broker.kubernetes;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.ServiceBrokerProperties.LeaderElection;
import io.aion.kubernetes.KubernetesAccess;
import io.aion.kubernetes.LeaseLeadership;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the leader election between service brokers, AION's orchestrators, against a fake Kubernetes API with one
 * Lease. The leader also puts a label on its pod, which {@code leases.labelled()} reports. A broker's term increases
 * each time it becomes the leader.
 */
class LeaseLeadershipTest {

    private final FakeLeases leases = new FakeLeases();
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable one : open) {
            one.close();
        }
    }

    @Test
    void standbyTakesOverAtOnceWhenTheLeaderShutsDown() throws Exception {
        LeaseLeadership first = broker("first", endpoint());
        await().until(() -> first.isLeader() && first.receivesRequests());
        LeaseLeadership second = broker("second", endpoint());
        await().until(() -> second.leaderName().equals("first"));
        assertThat(second.isLeader()).isFalse();
        assertThat(leases.labelled()).isEqualTo("first");
        first.close();
        assertThat(first.isLeader()).isFalse();
        await().until(second::isLeader);
        await().until(() -> leases.labelled().equals("second"));
        assertThat(second.term()).isEqualTo(1);
    }

    /** If it released the lease first, its late request would take the label from the next leader. */
    @Test
    void closingLeaderKeepsTheLeaseUntilItsLabelRequestCompletes() throws Exception {
        FakeLeases.Way endpoint = endpoint();
        // Blocks the PATCH request that sets the label.
        endpoint.patches.lock();
        LeaseLeadership first = broker("first", endpoint, Duration.ofHours(1));
        await().until(endpoint.patches::hasQueuedThreads);
        Thread leaving = Thread.ofPlatform().start(first::close);
        await().until(() -> leaving.getState() == Thread.State.BLOCKED || !leaving.isAlive());
        assertThat(leases.holder()).isEqualTo("first");
        endpoint.patches.unlock();
        leaving.join();
        assertThat(leases.holder()).isEmpty();
    }

    @Test
    void leaderThatCannotRenewStepsDownBeforeAnotherLeadsAndCanLeadAgain() throws Exception {
        FakeLeases.Way endpoint = endpoint();
        LeaseLeadership first = broker("first", endpoint);
        await().until(first::isLeader);
        LeaseLeadership second = broker("second", endpoint());
        await().until(() -> second.leaderName().equals("first"));
        AtomicInteger overlaps = new AtomicInteger();
        endpoint.refuse(true);
        await().until(() -> {
            boolean secondLeads = second.isLeader();
            overlaps.addAndGet(secondLeads && first.isLeader() ? 1 : 0);
            return secondLeads;
        });
        assertThat(overlaps).hasValue(0);
        endpoint.refuse(false);
        await().until(() -> first.leaderName().equals("second"));
        second.close();
        await().until(first::isLeader);
        // This is its second term, or a later one if a slow machine made it miss a renewal.
        assertThat(first.term()).isGreaterThanOrEqualTo(2);
    }

    @Test
    void restartedContainerRegainsTheLeaseOfItsPodAtOnce() throws Exception {
        Duration never = Duration.ofHours(1);
        leases.put("""
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"lease","uid":"1"},
                 "spec":{"holderIdentity":"first","leaseDurationSeconds":3600,
                 "acquireTime":"2026-01-01T00:00:00.000000Z","renewTime":"2026-01-01T00:00:00.000000Z"}}""");
        LeaseLeadership other = broker("other", endpoint(), never);
        await().until(() -> other.leaderName().equals("first"));
        LeaseLeadership again = broker("first", endpoint(), never);
        await().until(again::isLeader);
        assertThat(other.isLeader()).isFalse();
    }

    @Test
    void manuallyCreatedLeaseIsAcquired() throws Exception {
        leases.put("""
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{"name":"lease","uid":"1"}}""");
        LeaseLeadership only = broker("only", endpoint());
        await().until(only::isLeader);
        assertThat(leases.holder()).isEqualTo("only");
    }

    /** Opens one broker's own endpoint of the fake API, which a test can block or make refuse requests. */
    private FakeLeases.Way endpoint() throws IOException {
        FakeLeases.Way endpoint = leases.new Way();
        open.push(endpoint);
        return endpoint;
    }

    private LeaseLeadership broker(String name, FakeLeases.Way endpoint) {
        // A busy machine may stall for a second or two, which must not cost the lease.
        return broker(name, endpoint, Duration.ofSeconds(6));
    }

    /** Starts a candidate with this lease duration. Its renew deadline is two thirds of that. */
    private LeaseLeadership broker(String name, FakeLeases.Way endpoint, Duration duration) {
        KubernetesAccess access = new KubernetesAccess(
                new KubernetesClientBuilder()
                        .withConfig(new ConfigBuilder()
                                .withAutoConfigure(false)
                                .withMasterUrl(endpoint.address())
                                .withRequestRetryBackoffLimit(0)
                                .build())
                        .build(),
                "ns");
        open.push(access);
        LeaseLeadership leadership = new LeaseLeadership(
                access,
                new LeaderElection(
                                true,
                                "lease",
                                name,
                                duration,
                                duration.multipliedBy(2).dividedBy(3),
                                Duration.ofMillis(100),
                                Duration.ofMillis(50),
                                duration.dividedBy(3))
                        .candidate(),
                Clock.systemUTC());
        open.push(leadership);
        leadership.start(() -> {});
        return leadership;
    }
}
