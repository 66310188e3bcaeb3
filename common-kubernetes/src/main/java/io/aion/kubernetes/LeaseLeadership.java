package io.aion.kubernetes;

import io.aion.spring.leadership.Candidate;
import io.aion.spring.leadership.ClockReading;
import io.aion.spring.leadership.HeldLease;
import io.aion.spring.leadership.Leadership;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leader election with a Kubernetes Lease and Fabric8's elector. The elector only acquires and renews the lease. It
 * notices a lost lease only at its next poll, which a hanging request can delay. Therefore {@link HeldLease} decides
 * whether this process is the leader.
 *
 * <p>A <em>term</em> is a number that identifies one period of leadership. In log messages, the leader is said to
 * "act".
 */
public final class LeaseLeadership implements Leadership {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseLeadership.class);

    private final Candidate settings;
    private final KubernetesClient client;
    private final Clock clock;
    private final MonotonicLeaseLock leaseLock;
    private final LeaderLabel leaderLabel;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile Runnable onChange = () -> {};
    private volatile HeldLease heldLease;
    private volatile String leaderName = "";
    /** The last term for which {@link #labelPod} has finished. Requests reach this process only after that. */
    private volatile long labelledTerm = NO_TERM;

    private volatile String lastError = "";
    private volatile boolean closed;
    private volatile @Nullable CompletableFuture<?> currentElection;

    /** The service provider that is registered in {@code META-INF/services}. */
    public static final class InCluster implements Provider {

        @Override
        public Leadership open(Candidate candidate, Clock clock) {
            return new LeaseLeadership(
                    KubernetesAccess.open("", candidate.requestTimeout(), candidate.lookEvery()), candidate, clock);
        }
    }

    /** Creates a candidate, which joins the election when {@link #start} is called. */
    public LeaseLeadership(KubernetesAccess access, Candidate settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        this.client = access.client(settings.requestTimeout());
        this.leaderLabel = new LeaderLabel(client, access.namespace(), settings.name(), settings.label());
        this.heldLease = HeldLease.initial(now());
        this.leaseLock = new MonotonicLeaseLock(
                access.namespace(), settings.lease(), settings.name(), this::onRenewed, this::onFailure, this::now);
    }

    private ClockReading now() {
        return new ClockReading(System.nanoTime(), clock.instant());
    }

    @Override
    public long term() {
        return heldLease.termAt(now(), settings.renewDeadline());
    }

    /** Returns the pod's name, so that a restarted container gets its lease back immediately. */
    @Override
    public String name() {
        return settings.name();
    }

    /** Returns the leader's name, or an empty string if this process has lost the lease and no successor is known. */
    @Override
    public String leaderName() {
        return !leaderName.equals(name()) || isLeader() ? leaderName : "";
    }

    @Override
    public boolean receivesRequests() {
        return labelledTerm == term();
    }

    @Override
    public void start(Runnable listener) {
        onChange = listener;
        threads.execute(this::runElection);
    }

    /**
     * Takes part in the election until closed. An elector ends after one term or a failure, so each round creates a new
     * elector.
     */
    private void runElection() {
        LOG.info("joining the leader election for the Kubernetes lease {} as {}", settings.lease(), settings.name());
        while (!closed) {
            CompletableFuture<?> round = new LeaderElector(client, config(), threads).start();
            currentElection = round;
            if (closed) {
                round.cancel(true);
            }
            try {
                round.get();
            } catch (CancellationException e) {
                return;
            } catch (ExecutionException e) {
                LOG.warn("restarting the leader election: {}", e.toString());
            } catch (InterruptedException e) {
                return;
            }
            stepDown("its Kubernetes lease was not renewed in time");
            try {
                // lookEvery is the interval at which a standby checks the lease.
                Thread.sleep(settings.lookEvery());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private LeaderElectionConfig config() {
        LeaderCallbacks callbacks = new LeaderCallbacks(
                () -> {},
                () -> stepDown("this " + settings.service() + " no longer holds the lease"),
                this::onNewLeader);
        return new LeaderElectionConfig(
                leaseLock,
                settings.leaseDuration(),
                settings.renewDeadline(),
                settings.renewEvery(),
                callbacks,
                // Release the lease when the election is cancelled.
                true,
                settings.lease()) {
            /**
             * Returns separate periods for leader and standby. A standby can poll often, because it only reads the
             * lease, whereas each renewal makes Kubernetes write to disk.
             */
            @Override
            public Duration getRetryPeriod() {
                return isLeader() ? settings.renewEvery() : settings.lookEvery();
            }
        };
    }

    private void onNewLeader(String name) {
        leaderName = name;
        if (!name.isEmpty() && !name.equals(name())) {
            LOG.info("this {} is on standby; {} is the active one", settings.service(), name);
        }
    }

    private synchronized void onRenewed(ClockReading sentAt) {
        if (closed) {
            return;
        }
        lastError = "";
        long previousTerm = heldLease.term();
        heldLease = heldLease.afterRenewal(sentAt, now(), settings.renewDeadline());
        leaderName = name();
        long term = heldLease.term();
        if (term != previousTerm) {
            LOG.info("this {} is now active, as {} (term {})", settings.service(), name(), term);
            threads.execute(() -> labelPod(term));
            onChange.run();
        }
    }

    private synchronized void stepDown(String reason) {
        if (heldLease.isHeld()) {
            heldLease = heldLease.afterLoss();
            LOG.warn(
                    "this {} is no longer active: {}. Microservices keep running, and kanban are still delivered",
                    settings.service(),
                    reason);
            onChange.run();
        }
    }

    /** Logs a failure, unless it is the same as the previous one. */
    private void onFailure(RuntimeException e) {
        String reason = KubernetesErrors.describe(e);
        if (!closed && !reason.equals(lastError)) {
            lastError = reason;
            LOG.warn("could not request the lease {}: {}; retrying", settings.lease(), reason);
        }
    }

    /** Labels this pod so that the Service routes requests to it. Retries while the term lasts. */
    private void labelPod(long term) {
        String lastLoggedReason = "";
        while (term() == term && !closed) {
            try {
                synchronized (leaderLabel) {
                    if (!closed) {
                        leaderLabel.claim();
                    }
                }
                labelledTerm = term;
                return;
            } catch (RuntimeException e) {
                if (e instanceof KubernetesClientException apiError
                        && apiError.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                    LOG.info(
                            "could not set the leader label, because there is no pod named {}. No Kubernetes Service will route requests to this {}",
                            name(),
                            settings.service());
                    labelledTerm = term;
                    return;
                }
                String reason = KubernetesErrors.describe(e);
                if (!reason.equals(lastLoggedReason)) {
                    LOG.warn(
                            "could not label this pod as the leader, so the Kubernetes Service does not route to it yet: {}; retrying",
                            reason);
                }
                lastLoggedReason = reason;
            }
            try {
                Thread.sleep(settings.renewEvery());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** Releases the lease, so that a successor does not have to wait for it to expire. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            heldLease = heldLease.afterLoss();
        }
        // Wait for a label request in flight. An interrupt would not cancel it, and it could take the label from the
        // next leader.
        synchronized (leaderLabel) {
            CompletableFuture<?> round = currentElection;
            if (round != null) {
                round.cancel(true);
            }
            threads.shutdownNow();
        }
    }
}
