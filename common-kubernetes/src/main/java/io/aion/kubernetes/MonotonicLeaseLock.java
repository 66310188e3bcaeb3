package io.aion.kubernetes;

import io.aion.spring.leadership.ClockReading;
import io.aion.spring.leadership.ObservedLease;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A lease lock that does not depend on synchronized clocks. Fabric8 compares the renewal time in the lease with the
 * local wall clock. This class instead measures the age on the monotonic clock, from the moment the renewal was first
 * observed.
 */
final class MonotonicLeaseLock extends LeaseLock {

    private final Consumer<ClockReading> onRenewed;
    private final Consumer<RuntimeException> onFailure;
    private final Supplier<ClockReading> clock;
    private ObservedLease observedLease;

    /**
     * Creates the lock.
     *
     * @param onRenewed called after this process has created or renewed the lease, with the time at which the request was
     *     sent
     * @param onFailure called when a request fails
     */
    MonotonicLeaseLock(
            String namespace,
            String name,
            String identity,
            Consumer<ClockReading> onRenewed,
            Consumer<RuntimeException> onFailure,
            Supplier<ClockReading> clock) {
        super(
                new ObjectMetaBuilder()
                        .withNamespace(namespace)
                        .withName(name)
                        .addToLabels("app.kubernetes.io/part-of", "aion")
                        .build(),
                identity);
        this.onRenewed = onRenewed;
        this.onFailure = onFailure;
        this.clock = clock;
        this.observedLease = new ObservedLease("", clock.get());
    }

    @Override
    public LeaderElectionRecord get(KubernetesClient client) {
        return execute(() -> super.get(client));
    }

    @Override
    public void create(KubernetesClient client, LeaderElectionRecord lease) {
        write(lease, () -> super.create(client, lease));
    }

    @Override
    public void update(KubernetesClient client, LeaderElectionRecord lease) {
        write(lease, () -> super.update(client, lease));
    }

    private void write(LeaderElectionRecord lease, Runnable request) {
        ClockReading sentAt = clock.get();
        // execute() requires a result, which is not used here.
        boolean _ = execute(() -> {
            request.run();
            return true;
        });
        if (identity().equals(lease.getHolderIdentity())) {
            onRenewed.accept(sentAt);
        }
    }

    /**
     * Runs a request and wraps any failure in a {@link KubernetesClientException}, because any other exception would
     * end Fabric8's leader elector.
     */
    private <T> T execute(Supplier<T> request) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            onFailure.accept(e);
            throw e;
        } catch (RuntimeException e) {
            onFailure.accept(e);
            throw new KubernetesClientException("could not read or write the Kubernetes lease for leader election", e);
        }
    }

    /**
     * Converts a lease to the elector's record. The renewal time is replaced with the local time at which this process
     * first observed the renewal. A manually created lease may lack any field.
     */
    @Override
    protected LeaderElectionRecord toRecord(Lease lease) {
        LeaseSpec spec = lease.getSpec() == null ? new LeaseSpec() : lease.getSpec();
        String holder = Objects.requireNonNullElse(spec.getHolderIdentity(), "");
        ClockReading now = clock.get();
        observedLease = observedLease.observe(
                Arrays.asList(holder, spec.getRenewTime(), lease.getMetadata().getUid()), now);
        ZonedDateTime wallTime = ZonedDateTime.now(ZoneOffset.UTC);
        return new LeaderElectionRecord(
                holder,
                Duration.ofSeconds(Objects.requireNonNullElse(spec.getLeaseDurationSeconds(), 1)),
                Objects.requireNonNullElse(spec.getAcquireTime(), wallTime),
                wallTime.minus(observedLease.age(now)),
                Objects.requireNonNullElse(spec.getLeaseTransitions(), 0));
    }
}
