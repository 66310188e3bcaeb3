package io.aion.fleet.workers;

import io.aion.fleet.health.HealthWatch;
import io.aion.messaging.connection.Backoff;
import io.aion.services.ServicesFile;
import io.aion.services.split.Worker.MasterAddress;
import io.aion.spring.WorkerReport;
import io.aion.spring.programs.ProgramStore;
import io.aion.threads.Threads;
import java.io.IOException;
import java.net.Socket;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A worker's connection to its master. It sends status reports, installs each new part (the services.yml that the
 * master generates for this worker), and answers the master's HTTP requests.
 *
 * <p>Reporting to a master and being managed by it are separate. {@link MasterChoice#master} is the device that gets
 * the reports. {@link MasterChoice#managingMaster} returns that device only while it has the right to manage this one. Without
 * that right, the master's parts are discarded and its requests are refused.
 *
 * <p>One background thread connects, reports and installs. Each connection adds a thread that reads the master's
 * messages. Releasing {@code wakeSignal} ends the background thread's current wait.
 */
public final class MasterLink implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(MasterLink.class);

    /** The interval for detecting local changes, such as a new secret or a manual edit. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /**
     * How long to wait for a new master to register this worker. {@code aionctl} waits 10 s in total, including the
     * pairing.
     */
    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(4);

    /**
     * How long a connection must last to count as stable, and so to confirm an upgrade. Connecting once is not enough:
     * if an upgraded AION crashes soon after each start, the master cannot roll the upgrade back.
     */
    private static final Duration STABLE_AFTER = Duration.ofSeconds(30);

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(200);
    private static final String NO_ANSWER_MESSAGE = "the master has not responded yet";

    /** Opens a worker's encrypted connection to its master. */
    @FunctionalInterface
    public interface Dialer {

        /**
         * Connects to the master.
         *
         * @throws IOException with a message for the operator, if the connection fails
         */
        Socket connect(MasterAddress master, Duration timeout) throws IOException;
    }

    private final Dialer dialer;
    private final UnaryOperator<List<String>> revoker;
    private final MasterChoice masterChoice;
    private final ServiceBrokerClient broker;
    private final DeviceApi api;
    private final HealthWatch healthWatch;
    private final PartInstaller partInstaller;
    private final Supplier<ServicesFile> servicesFile;
    private final LinkSettings settings;
    private final Backoff backoff;
    /** A random ID by which the master tells a reconnect from a second device with the same name. */
    private final long processId = new SecureRandom().nextLong();

    private final Semaphore wakeSignal = new Semaphore(0);
    private final Thread thread =
            Thread.ofVirtual().name("master-link").unstarted(() -> Threads.runUntilInterrupted(this::run));
    private volatile @Nullable LinkCalls currentSession;
    /** The keys that the master has revoked; null until it has sent them on the current connection. */
    private volatile @Nullable List<String> revokedKeys;

    private volatile Runnable onStable = () -> {};
    private volatile boolean closed;
    private volatile String disconnectReason = NO_ANSWER_MESSAGE;

    /**
     * Creates the link.
     *
     * @param revoker stops trusting the keys that the master has revoked, and returns those for which it has succeeded
     * @param servicesFile provides this device's current services.yml
     */
    public MasterLink(
            Dialer dialer,
            UnaryOperator<List<String>> revoker,
            MasterChoice masterChoice,
            ServiceBrokerClient broker,
            DeviceApi api,
            HealthWatch healthWatch,
            ProgramStore programs,
            Supplier<ServicesFile> servicesFile,
            LinkSettings settings) {
        this.dialer = dialer;
        this.revoker = revoker;
        this.masterChoice = masterChoice;
        this.broker = broker;
        this.api = api;
        this.healthWatch = healthWatch;
        partInstaller = new PartInstaller(
                broker,
                programs,
                path -> call(LinkCall.get(path), DeviceApi.TIMEOUT),
                servicesFile,
                wakeSignal::release);
        this.servicesFile = servicesFile;
        this.settings = settings;
        // The delay doubles after each attempt.
        backoff = new Backoff(INITIAL_BACKOFF, settings.maxBackoff(), 2);
    }

    /** Starts the background thread, which is idle while this device has no master. */
    public void start() {
        thread.start();
    }

    /**
     * Sets a listener for a stable connection. Once a connection to the master has lasted 30 s, the listener runs about
     * every second.
     */
    public void setStableListener(Runnable listener) {
        onStable = listener;
    }

    /** Returns why the master is not connected, or an empty string if it is. */
    public String disconnectReason() {
        return disconnectReason;
    }

    /**
     * Calls the master, which answers only the paths in {@link WorkerLinks#WORKER_READABLE_PATHS}. Without a connection, the
     * answer has the status 503.
     */
    public LinkAnswer call(LinkCall call, Duration timeout) throws InterruptedException {
        LinkCalls current = currentSession;
        return current == null ? LinkCalls.notConnected("the master") : current.call(call, timeout);
    }

    /**
     * Grants or revokes a joined device's right to manage this device. Waits a few seconds for a new master to register
     * this worker.
     *
     * @throws IOException with a message for the operator, if the change fails
     */
    public void setManagedBy(String device, boolean mayManage) throws IOException, InterruptedException {
        if (!mayManage) {
            masterChoice.revokeManagement(device);
            wakeSignal.release();
            return;
        }
        List<MasterAddress> addresses = candidateAddresses(device);
        if (addresses.isEmpty()) {
            throw new IOException("this device has no address for its master '" + device
                    + "'. Set the master's addr under 'devices' in this device's services.yml. Or run 'aionctl device invite' on the master, and"
                    + " 'aionctl device join CODE --manage' here");
        }
        if (masterChoice.address(device).isEmpty()) {
            masterChoice.storeAddress(addresses.getFirst());
        }
        boolean isNewMaster = !masterChoice.master().equals(Optional.of(device));
        masterChoice.allowManagement(device);
        if (isNewMaster) {
            disconnectReason = NO_ANSWER_MESSAGE;
        }
        wakeSignal.release();
        long deadlineNanos = System.nanoTime() + REGISTRATION_TIMEOUT.toNanos();
        while (!disconnectReason.isEmpty() && deadlineNanos - System.nanoTime() > 0) {
            Thread.sleep(20);
        }
    }

    /**
     * Returns the addresses to try. The address in services.yml comes first, so that a master can move. The stored
     * address is a fallback, so that a wrong address in services.yml cannot cut this worker off from its master.
     */
    private List<MasterAddress> candidateAddresses(String master) {
        Stream<MasterAddress> configured = Stream.ofNullable(
                        servicesFile.get().devices().get(master))
                .filter(device -> !device.addr().isEmpty())
                .map(device -> new MasterAddress(master, device.addr(), device.aionPort()));
        return Stream.concat(configured, masterChoice.address(master).stream())
                .distinct()
                .toList();
    }

    private void run() throws InterruptedException {
        while (!closed) {
            Optional<String> master = masterChoice.master();
            if (master.isEmpty()) {
                wakeSignal.acquire();
            } else {
                connectAndRunSession(master.get());
                wakeSignal.tryAcquire(backoff.next().toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    private void connectAndRunSession(String master) throws InterruptedException {
        String reason =
                "this device has no address for the master; run 'aionctl device invite' on the master, and 'aionctl device join CODE --manage' here";
        for (MasterAddress address : candidateAddresses(master)) {
            try (JsonSocket socket =
                    new JsonSocket(dialer.connect(address, settings.connectTimeout()), settings.idleTimeout())) {
                reason = runSession(address, socket);
                break;
            } catch (IOException | RuntimeException e) {
                reason = address.host() + ":" + address.port() + ": " + ConnectionFaults.describe(e);
            }
        }
        if (!closed && !reason.equals(disconnectReason)) {
            LOG.info(
                    "no connection to the master {}, so this device keeps running its current services.yml: {}",
                    master,
                    reason);
        }
        disconnectReason = reason;
    }

    /** Sends reports and installs parts until the connection ends, and returns the reason. */
    private String runSession(MasterAddress master, JsonSocket socket) throws InterruptedException {
        partInstaller.discardOffer();
        revokedKeys = null;
        AtomicReference<@Nullable String> endReason = new AtomicReference<>();
        LinkCalls session = new LinkCalls(socket, master.name(), call -> handleRequest(master.name(), call));
        Thread reader = Thread.ofVirtual().name("master-reader").start(() -> {
            try (session) {
                endReason.set(receiveMessages(master.name(), session));
            }
            wakeSignal.release();
        });
        try {
            WorkerReport lastReport = null;
            List<String> lastConfirmed = List.of();
            long lastReportNanos = 0;
            long startNanos = System.nanoTime();
            while (endReason.get() == null && masterChoice.master().equals(Optional.of(master.name()))) {
                if (masterChoice.managingMaster().equals(Optional.of(master.name()))) {
                    partInstaller.install(master.name());
                } else {
                    partInstaller.discardOffer();
                }
                if (disconnectReason.isEmpty() && System.nanoTime() - startNanos > STABLE_AFTER.toNanos()) {
                    onStable.run();
                }
                PartInstaller.Refusal refusal = partInstaller.refusal();
                WorkerReport report = new WorkerReport(
                        processId,
                        master,
                        broker.fileStatus(),
                        masterChoice.managingMaster().isPresent(),
                        refusal.version(),
                        refusal.reason(),
                        healthWatch.latestAndRefresh(wakeSignal::release));
                // The master has no say over the keys in a file that is not its own.
                List<String> confirmed = report.obeys() && revokedKeys instanceof List<String> keys
                        ? revoker.apply(report.file().fromMaster() ? keys : List.of())
                        : lastConfirmed;
                if (!report.equals(lastReport)
                        || !confirmed.equals(lastConfirmed)
                        || System.nanoTime() - lastReportNanos
                                > settings.heartbeatInterval().toNanos()) {
                    socket.send(LinkMessage.ofReport(report, confirmed.equals(lastConfirmed) ? null : confirmed));
                    lastConfirmed = confirmed;
                    lastReport = report;
                    lastReportNanos = System.nanoTime();
                }
                wakeSignal.tryAcquire(
                        Math.min(
                                POLL_INTERVAL.toMillis(),
                                settings.heartbeatInterval().toMillis()),
                        TimeUnit.MILLISECONDS);
            }
        } catch (IOException e) {
            endReason.compareAndSet(null, ConnectionFaults.describe(e));
        }
        String reason = endReason.get();
        socket.close();
        reader.join();
        // Discard the reader's wake-up, so that the backoff is not skipped.
        wakeSignal.drainPermits();
        return reason == null ? NO_ANSWER_MESSAGE : reason;
    }

    private LinkAnswer handleRequest(String master, LinkCall call) {
        return masterChoice.managingMaster().equals(Optional.of(master))
                ? api.call(call, DeviceApi.TIMEOUT)
                : LinkAnswer.failed(
                        403,
                        "the worker does not accept calls from this master. To allow them, run on the worker: aionctl device allow "
                                + master + " --manage");
    }

    /** Receives messages until the connection ends, and returns the reason. */
    private String receiveMessages(String master, LinkCalls session) {
        try {
            while (true) {
                LinkMessage message = session.receive();
                if (message.refusal() != null) {
                    return message.refusal();
                }
                currentSession = session;
                if (!disconnectReason.isEmpty()) {
                    disconnectReason = "";
                    backoff.reset();
                    LOG.info("connected to the master {}", master);
                }
                if (message.revokedKeys() != null) {
                    revokedKeys = message.revokedKeys();
                    wakeSignal.release();
                }
                if (message.part() != null) {
                    partInstaller.offer(message.part());
                }
            }
        } catch (IOException e) {
            return ConnectionFaults.describe(e);
        }
    }

    @Override
    public void close() {
        closed = true;
        partInstaller.close();
        thread.interrupt();
    }
}
