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
     * @param sent the text of the part that it received last
     */
    private record Session(String address, Connection connection, String sent, Map<String, Boolean> started) {}

    private final DesiredFile file;
    private final WorkerList workers;
    private final Map<String, Session> connected = new HashMap<>();
    private String lastWarning = "";

    public OriginalWorkers(DesiredFile file, FleetStore store) {
        this.file = file;
        workers = store.workerList();
    }

    /** Returns the name by which these workers know this device. */
    public String masterName() {
        String name = file.current().deviceName();
        return name.isEmpty() ? "master" : name;
    }

    /** Registers a worker, or ends its connection with the reason for the refusal. */
    public synchronized void join(String name, String address, Connection connection) {
        Optional<String> refusal = register(name, address);
        if (refusal.isPresent()) {
            warnOnce("a worker of the original is refused: " + refusal.get());
            connection.end(refusal.get());
            return;
        }
        Session before = connected.put(name, new Session(address, connection, "", Map.of()));
        if (before != null) {
            before.connection().end("'" + name + "' has connected again");
        }
        log.info("worker {} of the original has connected", name);
    }

    /**
     * Stores the worker, or returns the reason for refusing it. A worker that has joined with a key takes precedence
     * over an aion-core worker of the same name.
     */
    private Optional<String> register(String name, String address) {
        Optional<Worker> worker = Worker.ofOriginal(name, masterName());
        List<Worker> registered = new ArrayList<>(workers.ofKind(true));
        if (worker.isEmpty()) {
            return Optional.of("NODE_NAME is not the name of a node");
        }
        if (name.equals(masterName())) {
            return Optional.of("'" + name + "' is the master, which runs its microservices itself; delete this worker");
        }
        if (workers.ofKind(false).stream().anyMatch(other -> other.name().equals(name) && !other.removed())) {
            return Optional.of("a worker '" + name + "' has joined with its key, and keeps that name");
        }
        if (connected.get(name) instanceof Session other && !other.address().equals(address)) {
            return Optional.of("a worker '" + name + "' is connected from another address");
        }
        registered.removeIf(other -> other.name().equals(name));
        if (registered.size() >= MAX_WORKERS) {
            return Optional.of("this master has " + MAX_WORKERS + " workers of the original, and takes no more");
        }
        registered.add(worker.get());
        return write(registered);
    }

    /** Stores the list, and returns an error message if that fails. */
    private Optional<String> write(List<Worker> registered) {
        try {
            workers.writeOriginal(registered);
            file.syncWithFleet();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the master can't write its list of workers: " + e);
        }
    }

    /** Records which microservices a worker has started. */
    public synchronized void report(Connection connection, Map<String, Boolean> started) {
        connected.replaceAll((_, session) -> session.connection().equals(connection)
                ? new Session(session.address(), connection, session.sent(), started)
                : session);
    }

    /** Notes that a connection has ended. */
    public synchronized void leave(Connection connection) {
        connected.values().removeIf(session -> session.connection().equals(connection));
    }

    /** Ends all connections. */
    public synchronized void disconnectAll(String reason) {
        List<Session> all = List.copyOf(connected.values());
        connected.clear();
        all.forEach(session -> session.connection().end(reason));
    }

    /** Sends changed parts to the connected workers, and removes disconnected workers that have nothing to run. */
    public synchronized void deliver() {
        List<Worker> registered = workers.ofKind(true);
        for (String name : List.copyOf(connected.keySet())) {
            if (registered.stream().noneMatch(worker -> worker.name().equals(name))
                    && connected.remove(name) instanceof Session replaced) {
                replaced.connection().end("a worker '" + name + "' has joined with its key, and takes that name");
            } else if (connected.get(name) instanceof Session session
                    && file.parts().get(name) instanceof DevicePart part
                    && part.errors().isEmpty()
                    && !part.text().equals(session.sent())) {
                session.connection().send(part.file());
                connected.put(
                        name, new Session(session.address(), session.connection(), part.text(), session.started()));
            }
        }
        List<Worker> kept = registered.stream()
                .filter(worker -> connected.containsKey(worker.name())
                        || !isEmpty(file.parts().get(worker.name())))
                .toList();
        if (kept.size() < registered.size()) {
            write(kept).ifPresent(this::warnOnce);
        }
    }

    /**
     * Returns which microservices each connected worker has started, by {@code NAME/ADDRESS}. These workers do not
     * report crashes.
     */
    public synchronized Map<String, Map<String, Boolean>> started() {
        Map<String, Map<String, Boolean>> all = new TreeMap<>();
        connected.forEach((name, session) -> all.put(name + "/" + session.address(), session.started()));
        return all;
    }

    /** Returns the status of all registered workers. */
    public synchronized List<WorkerStatus> status() {
        return workers.ofKind(true).stream()
                .map(worker -> {
                    DevicePart part = file.parts().get(worker.name());
                    int count = part == null ? 0 : part.file().microservices().size();
                    return decide(worker, part)
                            .status(worker.name(), count, "it runs the original AION")
                            .asOriginal();
                })
                .toList();
    }

    /** Returns a worker's state, the reason for that state, and whether its part is due to be sent. */
    private Decision decide(Worker worker, @Nullable DevicePart part) {
        Session session = connected.get(worker.name());
        if (part == null || !part.errors().isEmpty()) {
            String reason = part == null
                    ? "services.yml here has errors, or does not exist"
                    : part.errors().getFirst().toString();
            return new Decision(State.HELD, reason, false);
        }
        if (session == null) {
            return new Decision(
                    State.AWAY, "it can connect only while aion.service-broker.original.address is set", false);
        }
        if (!part.text().equals(session.sent())) {
            return new Decision(State.PENDING, "", true);
        }
        return isEmpty(part)
                ? new Decision(State.UNUSED, "no targetNode names it", false)
                : new Decision(State.CURRENT, "", false);
    }

    private static boolean isEmpty(@Nullable DevicePart part) {
        return part != null
                && part.errors().isEmpty()
                && part.file().microservices().isEmpty();
    }

    /** Suppresses repeats, because a refused worker restarts and reconnects continually. */
    private void warnOnce(String line) {
        if (!line.equals(lastWarning)) {
            lastWarning = line;
            log.warn("{}", line);
        }
    }
}
