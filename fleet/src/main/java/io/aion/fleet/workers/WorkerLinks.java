package io.aion.fleet.workers;

import io.aion.fleet.health.HealthWatch;
import io.aion.spring.CallerHeaders;
import io.aion.spring.WorkerHealth;
import io.aion.spring.WorkerReport;
import io.aion.spring.WorkerReport.Assignment;
import io.aion.spring.WorkerReport.Roster;
import io.aion.threads.Threads;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The connections of a master device to the devices that it manages, its workers. A worker must first have
 * <em>joined</em>, which means that the master trusts its key.
 *
 * <p>This class sends the service broker a <em>roster</em> with the joined devices and the connected workers' reports.
 * The broker answers with a <em>part</em> (a generated services.yml) for each worker that needs one, and this class
 * delivers those parts. It stores nothing, because each report shows which file the worker runs.
 */
public final class WorkerLinks implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(WorkerLinks.class);

    /** The interval for polling the service broker while a worker is connected. It bounds the delay of a new part. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** How long a removal waits for the connected workers to confirm it. {@code aionctl} waits 10 s in total. */
    private static final Duration CONFIRMATION_TIMEOUT = Duration.ofSeconds(4);

    /** The only path prefixes that a worker may read on its master. */
    static final List<String> WORKER_READABLE_PATHS = List.of("/api/programs/");

    private final JoinedDevices devices;
    private final ServiceBrokerClient broker;
    private final DeviceApi api;
    private final HealthWatch health;
    private final LinkSettings settings;
    private final Map<String, WorkerLink> linksByWorker = new HashMap<>();
    private final Map<String, DuplicateConnection> duplicates = new HashMap<>();
    private final Semaphore wakeSignal = new Semaphore(0);
    private final Thread thread =
            Thread.ofVirtual().name("worker-links").unstarted(() -> Threads.runUntilInterrupted(this::run));

    /**
     * A second connection under a worker's name, which was refused.
     *
     * @param refusedAtNanos the time, from {@link System#nanoTime()}
     */
    private record DuplicateConnection(String host, long refusedAtNanos) {}

    /** One worker's connection. It has its own writer thread, so that a slow worker blocks no other. */
    private final class WorkerLink {
        private final JsonSocket socket;
        private final LinkCalls calls;
        private final BlockingQueue<LinkMessage> outbox = new LinkedBlockingQueue<>();
        private volatile WorkerReport report;
        /** The version last queued; empty if the worker needed no part, and null before the first offer. */
        private @Nullable String offeredVersion;

        private long offeredAtNanos;
        private @Nullable List<String> sentRevokedKeys;
        private volatile List<String> confirmedRevokedKeys = List.of();

        private WorkerLink(JsonSocket socket, LinkCalls calls, WorkerReport report) {
            this.socket = socket;
            this.calls = calls;
            this.report = report;
        }

        /**
         * Queues a part if it is new or due for a retry.
         *
         * @param part null if the worker needs none
         */
        private void offer(@Nullable Assignment part) {
            String version = part == null ? "" : part.version();
            boolean isRetryDue = part != null
                    && System.nanoTime() - offeredAtNanos
                            > settings.maxBackoff().toNanos();
            if (isRetryDue || !version.equals(offeredVersion)) {
                offeredVersion = version;
                offeredAtNanos = System.nanoTime();
                // Only the newest part matters.
                outbox.removeIf(message -> message.revokedKeys() == null);
                outbox.add(LinkMessage.ofPart(part));
            }
        }

        private void offerRevokedKeys(List<String> keys) {
            if (!keys.equals(sentRevokedKeys)) {
                sentRevokedKeys = keys;
                outbox.add(LinkMessage.ofRevokedKeys(keys));
            }
        }

        private void runWriter() {
            try {
                while (true) {
                    LinkMessage next = outbox.poll(settings.heartbeatInterval().toMillis(), TimeUnit.MILLISECONDS);
                    socket.send(next == null ? LinkMessage.HEARTBEAT : next);
                }
            } catch (IOException e) {
                socket.close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Creates an instance. Polling begins with {@link #start}. */
    public WorkerLinks(
            JoinedDevices devices,
            ServiceBrokerClient broker,
            DeviceApi api,
            HealthWatch health,
            LinkSettings settings) {
        this.devices = devices;
        this.broker = broker;
        this.api = api;
        this.health = health;
        this.settings = settings;
    }

    /** Starts the background thread. */
    public void start() {
        thread.start();
    }

    /** Returns whether the device is connected as a worker. */
    public synchronized boolean isConnected(String device) {
        return linksByWorker.containsKey(device);
    }

    /**
     * Waits a few seconds for the connected workers to confirm that they no longer trust a removed key.
     *
     * @return the names of the workers that have not confirmed it, including the unreachable ones
     * @throws IOException if the service broker does not provide the list of workers
     */
    public List<String> awaitRevocation(String removedDevice, String key) throws IOException, InterruptedException {
        wakeSignal.release();
        List<String> pending = new ArrayList<>();
        for (JsonNode worker : broker.workers()) {
            String state = worker.path("state").asString("");
            // The master has given no keys to these workers, or no longer manages them.
            if (!worker.path("original").asBoolean(false) && !state.equals("unused") && !state.equals("removed")) {
                pending.add(worker.path("name").asString(""));
            }
        }
        pending.remove(removedDevice);
        long deadlineNanos = System.nanoTime() + CONFIRMATION_TIMEOUT.toNanos();
        while (pending.stream().anyMatch(this::isConnected) && deadlineNanos - System.nanoTime() > 0) {
            Thread.sleep(20);
            synchronized (this) {
                pending.removeIf(name ->
                        linksByWorker.get(name) instanceof WorkerLink link && link.confirmedRevokedKeys.contains(key));
            }
        }
        return pending;
    }

    /** Calls a worker. Without a connection, the answer has the status 503. */
    LinkAnswer call(String worker, LinkCall call, Duration timeout) throws InterruptedException {
        WorkerLink link;
        synchronized (this) {
            link = linksByWorker.get(worker);
        }
        return link == null ? LinkCalls.notConnected(worker) : link.calls.call(call, timeout);
    }

    /**
     * Serves a connection that a worker has opened, until it ends.
     *
     * @param trustError the message with which to refuse an untrusted device; empty if it is trusted
     */
    public void serve(Socket acceptedSocket, String workerName, String trustError) {
        try (JsonSocket socket = new JsonSocket(acceptedSocket, settings.idleTimeout());
                LinkCalls calls = new LinkCalls(socket, workerName, call -> handleRequest(workerName, call))) {
            // Read the first report even from a device that will be refused. Closing a socket with unread bytes resets
            // the connection, and the refusal could be lost.
            WorkerLink link = new WorkerLink(
                    socket, calls, requireValidReport(socket.receive(LinkMessage.class, LinkMessage.MAX_BYTES)));
            String refusal = trustError.isEmpty() ? register(workerName, link) : trustError;
            if (!refusal.isEmpty()) {
                socket.send(LinkMessage.ofRefusal(refusal));
                return;
            }
            Thread writer = Thread.ofVirtual().name("worker-writer").start(link::runWriter);
            try {
                while (true) {
                    wakeSignal.release();
                    awaitReportChange(link);
                }
            } finally {
                writer.interrupt();
                remove(workerName, link);
            }
        } catch (IOException e) {
            LOG.debug("the connection of worker {} has ended: {}", workerName, ConnectionFaults.describe(e));
        }
    }

    /** Reads reports until a field other than the health changes. Health updates can wait for the next poll. */
    private static void awaitReportChange(WorkerLink link) throws IOException {
        WorkerReport previous = link.report.withoutHealth();
        do {
            LinkMessage message = link.calls.receive();
            link.report = requireValidReport(message);
            if (message.revokedKeys() != null) {
                link.confirmedRevokedKeys = message.revokedKeys();
            }
        } while (link.report.withoutHealth().equals(previous));
    }

    private LinkAnswer handleRequest(String worker, LinkCall call) {
        if (!call.method().equals("GET") || WORKER_READABLE_PATHS.stream().noneMatch(call.path()::startsWith)) {
            return LinkAnswer.failed(403, "workers are not allowed to make this call to the master");
        }
        Map<String, String> callerHeaders = Map.of(CallerHeaders.USER, CallerHeaders.encode(worker));
        // The argument false gives the forwarded request only viewer rights.
        return api.call(
                new LinkCall("GET", call.path(), callerHeaders, new byte[0], false, call.limit()), DeviceApi.TIMEOUT);
    }

    /**
     * Returns the message's report after validating it. The master's name and address are copied from the report into
     * the worker's part. An invalid name or address there would make the master's whole services.yml invalid.
     */
    private static WorkerReport requireValidReport(LinkMessage message) throws IOException {
        WorkerReport report = message.report();
        if (report == null || !report.master().isValid()) {
            throw new IOException("the worker sent a status report in which the master's name or address is invalid");
        }
        return report;
    }

    /** Registers a connection. Returns the reason for a refusal, or an empty string. */
    private synchronized String register(String name, WorkerLink link) {
        if (!devices.publicKeys().containsKey(name)) {
            return "the devices have not joined (paired with) each other; " + ConnectionFaults.JOIN_ADVICE;
        }
        WorkerLink existing = linksByWorker.get(name);
        if (existing != null && existing.report.processId() != link.report.processId()) {
            duplicates.put(name, new DuplicateConnection(link.socket.remoteHost(), System.nanoTime()));
            return "another device called '" + name + "' is connected, from " + existing.socket.remoteHost()
                    + ". If this device is a clone, delete its AION_HOME/devices, set another deviceName, and run 'aionctl device join' again."
                    + " If this device is only reconnecting, the master will accept it after detecting that the old connection is lost";
        }
        if (existing != null) {
            existing.socket.close();
        } else {
            duplicates.remove(name);
        }
        linksByWorker.put(name, link);
        return "";
    }

    private synchronized void remove(String name, WorkerLink link) {
        linksByWorker.remove(name, link);
        wakeSignal.release();
    }

    private void run() throws InterruptedException {
        Roster lastRoster = null;
        long lastRosterNanos = 0;
        String lastError = "";
        while (true) {
            wakeSignal.tryAcquire(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            wakeSignal.drainPermits();
            Roster roster = buildRoster();
            // A restarted service broker must learn the joined devices, even while no worker is connected.
            boolean isResendDue = !roster.joined().isEmpty()
                    && System.nanoTime() - lastRosterNanos
                            > settings.idleTimeout().toNanos();
            // Report nothing while the list of trusted devices is damaged, because all workers would seem removed.
            // Also skip an unchanged roster without connected workers.
            if (!devices.loadError().isEmpty()
                    || (roster.connected().isEmpty() && roster.equals(lastRoster) && !isResendDue)) {
                continue;
            }
            try {
                deliverParts(roster, broker.reportRoster(roster));
                lastRoster = roster;
                lastRosterNanos = System.nanoTime();
                lastError = "";
            } catch (IOException | RuntimeException e) {
                if (!roster.connected().isEmpty() && !lastError.equals(e.toString())) {
                    lastError = e.toString();
                    LOG.warn("cannot send configurations to workers for now: {}", e.getMessage());
                }
            }
            // This comes after the roster, because any message tells a new worker that it is registered.
            deliverRevokedKeys(roster, devices.revokedKeys());
        }
    }

    private synchronized Roster buildRoster() {
        long now = System.nanoTime();
        duplicates
                .values()
                .removeIf(duplicate -> now - duplicate.refusedAtNanos()
                        > settings.idleTimeout().toNanos());
        Map<String, WorkerReport> reports = new HashMap<>();
        linksByWorker.forEach((name, link) -> reports.put(name, link.report));
        Map<String, String> duplicateHosts = new HashMap<>();
        duplicates.forEach((name, duplicate) -> duplicateHosts.put(name, duplicate.host()));
        WorkerHealth ownHealth = reports.isEmpty() ? null : health.latestAndRefresh(() -> {});
        return new Roster(devices.publicKeys(), reports, duplicateHosts, ownHealth);
    }

    private synchronized void deliverRevokedKeys(Roster sentRoster, List<String> keys) {
        linksByWorker.forEach((name, link) -> {
            if (sentRoster.connected().containsKey(name)) {
                link.offerRevokedKeys(keys);
            }
        });
    }

    private synchronized void deliverParts(Roster sentRoster, Map<String, Assignment> parts) {
        linksByWorker.forEach((name, link) -> {
            // Ignore a response that was based on an outdated report.
            if (sentRoster.connected().get(name) instanceof WorkerReport sentReport
                    && sentReport.withoutHealth().equals(link.report.withoutHealth())) {
                link.offer(parts.get(name));
            }
        });
    }

    @Override
    public synchronized void close() {
        thread.interrupt();
        linksByWorker.values().forEach(link -> link.socket.close());
    }
}
