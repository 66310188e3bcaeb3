package io.aion.broker.kubernetes;

import io.aion.broker.ServiceBrokerProperties.LeaderElection;
import io.aion.broker.leadership.ClockReading;
import io.aion.broker.leadership.HeldLease;
import io.aion.broker.leadership.Leadership;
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
 * Leadership by a Lease of the namespace and the library's elector. That one notices a lost lease at its next look, which an
 * answer that does not come delays; so {@link HeldLease} decides whether we act, and the elector only whether we renew.
 */
public final class LeaseLeadership implements Leadership {

    private static final Logger LOG = LoggerFactory.getLogger(LeaseLeadership.class);

    private final LeaderElection settings;
    private final KubernetesClient client;
    private final Clock clock;
    private final BrokerLease lease;
    private final ActingLabel label;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private volatile Runnable changed = () -> {};
    private volatile HeldLease tenure;
    private volatile String leader = "";
    private volatile long labelled = NONE;
    private volatile String trouble = "";
    private volatile boolean closed;
    private volatile @Nullable CompletableFuture<?> standing;

    /** Takes no part before it is started. */
    public LeaseLeadership(KubernetesAccess access, LeaderElection settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
        this.client = access.client(settings.requestTimeout());
        this.label = new ActingLabel(client, access.namespace(), settings.name());
        this.tenure = HeldLease.none(now());
        this.lease = new BrokerLease(
                access.namespace(), settings.lease(), settings.name(), this::renewed, this::failed, this::now);
    }

    private ClockReading now() {
        return new ClockReading(System.nanoTime(), clock.instant());
    }

    @Override
    public long term() {
        return tenure.termAt(now(), settings.renewDeadline());
    }

    /** A pod's own name, so that a container that starts again has its lease at once. */
    @Override
    public String name() {
        return settings.name();
    }

    /** One that has lost its lease to nobody is no leader. */
    @Override
    public String leader() {
        return !leader.equals(name()) || acts() ? leader : "";
    }

    @Override
    public boolean found() {
        return labelled == term();
    }

    @Override
    public void start(Runnable listener) {
        changed = listener;
        threads.execute(this::stand);
    }

    /** An elector serves once: for one term, or until something has gone wrong in it. */
    private void stand() {
        LOG.info("stands for the lease {} as {}", settings.lease(), settings.name());
        while (!closed) {
            CompletableFuture<?> elector = new LeaderElector(client, config(), threads).start();
            standing = elector;
            if (closed) {
                elector.cancel(true);
            }
            try {
                elector.get();
            } catch (CancellationException e) {
                return;
            } catch (ExecutionException e) {
                LOG.warn("the election has to begin anew: {}", e.toString());
            } catch (InterruptedException e) {
                return;
            }
            ended("the lease was not renewed in time");
            try {
                Thread.sleep(settings.lookEvery());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private LeaderElectionConfig config() {
        LeaderCallbacks callbacks =
                new LeaderCallbacks(() -> {}, () -> ended("the lease is not ours any more"), this::leaderIs);
        return new LeaderElectionConfig(
                lease,
                settings.leaseDuration(),
                settings.renewDeadline(),
                settings.renewEvery(),
                callbacks,
                true,
                settings.lease()) {
            /** Looking costs less than renewing, which writes to disk. */
            @Override
            public Duration getRetryPeriod() {
                return acts() ? settings.renewEvery() : settings.lookEvery();
            }
        };
    }

    private void leaderIs(String name) {
        leader = name;
        if (!name.isEmpty() && !name.equals(name())) {
            LOG.info("stands by: {} acts", name);
        }
    }

    private synchronized void renewed(ClockReading asked) {
        if (closed) {
            return;
        }
        trouble = "";
        long before = tenure.term();
        tenure = tenure.renewed(asked, now(), settings.renewDeadline());
        leader = name();
        long term = tenure.term();
        if (term != before) {
            LOG.info("acts from now on, as {} (term {})", name(), term);
            threads.execute(() -> label(term));
            changed.run();
        }
    }

    private synchronized void ended(String why) {
        if (tenure.held()) {
            tenure = tenure.ended();
            LOG.warn("does not act any more: {}. Instances and kanban go on", why);
            changed.run();
        }
    }

    /** Said once, not at each look. */
    private void failed(RuntimeException e) {
        String why = Requests.why(e);
        if (!closed && !why.equals(trouble)) {
            trouble = why;
            LOG.warn("the lease {} can't be asked for: {}; it is asked for again", settings.lease(), why);
        }
    }

    private void label(long term) {
        String told = "";
        while (term() == term && !closed) {
            try {
                synchronized (label) {
                    if (!closed) {
                        label.take();
                    }
                }
                labelled = term;
                return;
            } catch (RuntimeException e) {
                if (e instanceof KubernetesClientException kube && kube.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                    LOG.info("no pod is called {}: no Service leads here", name());
                    labelled = term;
                    return;
                }
                String why = Requests.why(e);
                if (!why.equals(told)) {
                    LOG.warn("callers are not led here yet, the label of this pod can't be set: {}; tried again", why);
                }
                told = why;
            }
            try {
                Thread.sleep(settings.renewEvery());
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    /** The lease is given back, so that the next one need not wait for its end. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            tenure = tenure.ended();
        }
        // An interrupt does not take a request back. A late one for the label would take it from the next leader.
        synchronized (label) {
            CompletableFuture<?> last = standing;
            if (last != null) {
                last.cancel(true);
            }
            threads.shutdownNow();
        }
    }
}
