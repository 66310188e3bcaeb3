package io.aion.fleet.master;

import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.master.WorkerStatus.Decision;
import io.aion.fleet.master.WorkerStatus.State;
import io.aion.services.DevicePart;
import io.aion.services.ServicesFile;
import io.aion.services.split.Worker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the worker devices that run aion-core, the original Go implementation of AION. They are not authenticated,
 * confirm nothing and report no health, so {@link Workers} and roll-outs exclude them. Each such worker gets its part
 * (the services.yml generated for it) as soon as the part changes.
 */
public final class OriginalWorkers {

    private static final Logger log = LoggerFactory.getLogger(OriginalWorkers.class);

    /** Limits the number of workers, because every apply generates a part for each of them. */
    private static final int MAX_WORKERS = 200;

    /** The open gRPC call of one worker. */
    public interface Connection {

        /** Sends the part without blocking. */
        void send(ServicesFile part);

        /** Ends the call with a reason, which the worker prints. */
        void end(String reason);
    }

    /**
     * A connected worker.
     *
     * @param lastSentText the text of the part that was last sent to it; empty before the first
     * @param startedServices whether the worker has started each microservice, by name
     */
    private record WorkerSession(
            String address, Connection connection, String lastSentText, Map<String, Boolean> startedServices) {}

    private final DesiredFile desiredFile;
    private final WorkerList workers;
    private final Map<String, WorkerSession> sessions = new HashMap<>();
    private String lastWarning = "";

    public OriginalWorkers(DesiredFile desiredFile, FleetStore store) {
        this.desiredFile = desiredFile;
        workers = store.workerList();
    }

    /** Returns the name by which these workers know this device. */
    public String masterName() {
        String name = desiredFile.current().deviceName();
        return name.isEmpty() ? "master" : name;
    }

    /** Registers a worker, or ends its connection with the reason for the refusal. */
    public synchronized void join(String name, String address, Connection connection) {
        Optional<String> refusal = register(name, address);
        if (refusal.isPresent()) {
            warnOnce("refused a worker that runs the original AION: " + refusal.get());
            connection.end(refusal.get());
            return;
        }
        WorkerSession previous = sessions.put(name, new WorkerSession(address, connection, "", Map.of()));
        if (previous != null) {
            previous.connection().end("'" + name + "' has opened a new connection, which replaces this connection");
        }
        log.info("worker {}, which runs the original AION, has connected", name);
    }

    /**
     * Stores the worker, or returns the reason for refusing it. A worker that has joined with a key takes precedence
     * over an aion-core worker of the same name.
     */
    private Optional<String> register(String name, String address) {
        Optional<Worker> worker = Worker.ofOriginal(name, masterName());
        List<Worker> registeredWorkers = new ArrayList<>(workers.whereRunsOriginal(true));
        if (worker.isEmpty()) {
            return Optional.of("NODE_NAME is not a valid node name");
        }
        if (name.equals(masterName())) {
            return Optional.of("'" + name
                    + "' is the master, which runs its microservices itself and needs no worker; delete this worker");
        }
        if (workers.whereRunsOriginal(false).stream()
                .anyMatch(other -> other.name().equals(name) && !other.removed())) {
            return Optional.of("the name '" + name + "' is already used by another worker that has joined this master");
        }
        if (sessions.get(name) instanceof WorkerSession other
                && !other.address().equals(address)) {
            return Optional.of("another worker named '" + name + "' is connected from another address");
        }
        registeredWorkers.removeIf(other -> other.name().equals(name));
        if (registeredWorkers.size() >= MAX_WORKERS) {
            return Optional.of(
                    "this master has " + MAX_WORKERS + " workers that run the original AION, which is the maximum");
        }
        registeredWorkers.add(worker.get());
        return storeWorkers(registeredWorkers);
    }

    /** Stores the list, and returns an error message if that fails. */
    private Optional<String> storeWorkers(List<Worker> registeredWorkers) {
        try {
            workers.replaceOriginal(registeredWorkers);
            desiredFile.syncWithFleet();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the master can't write its list of workers: " + e);
        }
    }

    /** Records which microservices a worker has started. */
    public synchronized void recordStarted(Connection connection, Map<String, Boolean> startedServices) {
        sessions.replaceAll((_, session) -> session.connection().equals(connection)
                ? new WorkerSession(session.address(), connection, session.lastSentText(), startedServices)
                : session);
    }

    /** Notes that a connection has ended. */
    public synchronized void leave(Connection connection) {
        sessions.values().removeIf(session -> session.connection().equals(connection));
    }

    /** Ends all connections. */
    public synchronized void disconnectAll(String reason) {
        List<WorkerSession> endedSessions = List.copyOf(sessions.values());
        sessions.clear();
        endedSessions.forEach(session -> session.connection().end(reason));
    }

    /** Sends changed parts to the connected workers, and removes disconnected workers that have nothing to run. */
    public synchronized void deliverParts() {
        List<Worker> registeredWorkers = workers.whereRunsOriginal(true);
        for (String name : List.copyOf(sessions.keySet())) {
            if (registeredWorkers.stream().noneMatch(worker -> worker.name().equals(name))
                    && sessions.remove(name) instanceof WorkerSession replacedSession) {
                replacedSession
                        .connection()
                        .end("the name '" + name + "' now belongs to a worker that has joined this master");
            } else if (sessions.get(name) instanceof WorkerSession session
                    && desiredFile.workerParts().get(name) instanceof DevicePart part
                    && part.errors().isEmpty()
                    && !part.text().equals(session.lastSentText())) {
                session.connection().send(part.file());
                sessions.put(
                        name,
                        new WorkerSession(
                                session.address(), session.connection(), part.text(), session.startedServices()));
            }
        }
        List<Worker> remaining = registeredWorkers.stream()
                .filter(worker -> sessions.containsKey(worker.name())
                        || !hasNothingToRun(desiredFile.workerParts().get(worker.name())))
                .toList();
        if (remaining.size() < registeredWorkers.size()) {
            storeWorkers(remaining).ifPresent(this::warnOnce);
        }
    }

    /**
     * Returns which microservices each connected worker has started, by {@code NAME/ADDRESS}. These workers do not
     * report crashes.
     */
    public synchronized Map<String, Map<String, Boolean>> startedServices() {
        Map<String, Map<String, Boolean>> byWorker = new TreeMap<>();
        sessions.forEach((name, session) -> byWorker.put(name + "/" + session.address(), session.startedServices()));
        return byWorker;
    }

    /** Returns the status of all registered workers. */
    public synchronized List<WorkerStatus> status() {
        return workers.whereRunsOriginal(true).stream()
                .map(worker -> {
                    DevicePart part = desiredFile.workerParts().get(worker.name());
                    int microserviceCount =
                            part == null ? 0 : part.file().microservices().size();
                    return decide(worker, part)
                            .toStatus(worker.name(), microserviceCount, "it runs the original AION")
                            .asOriginal();
                })
                .toList();
    }

    /** Returns a worker's state, the reason for that state, and whether its part is due to be sent. */
    private Decision decide(Worker worker, @Nullable DevicePart part) {
        WorkerSession session = sessions.get(worker.name());
        if (part == null || !part.errors().isEmpty()) {
            String reason = part == null
                    ? "the master's services.yml is missing or has errors"
                    : part.errors().getFirst().toString();
            // HELD means that the master sends no part. AWAY means that the worker is not connected.
            return new Decision(State.HELD, reason, false);
        }
        if (session == null) {
            return new Decision(
                    State.AWAY,
                    "not connected; this worker can connect only if aion.service-broker.original.address is set on the master",
                    false);
        }
        if (!part.text().equals(session.lastSentText())) {
            return new Decision(State.PENDING, "", true);
        }
        return hasNothingToRun(part)
                ? new Decision(State.UNUSED, "no targetNode in services.yml matches this worker", false)
                : new Decision(State.CURRENT, "", false);
    }

    private static boolean hasNothingToRun(@Nullable DevicePart part) {
        return part != null
                && part.errors().isEmpty()
                && part.file().microservices().isEmpty();
    }

    /**
     * Logs a warning unless it equals the previous one, because a refused worker restarts and reconnects continually.
     */
    private void warnOnce(String message) {
        if (!message.equals(lastWarning)) {
            lastWarning = message;
            log.warn("{}", message);
        }
    }
}
