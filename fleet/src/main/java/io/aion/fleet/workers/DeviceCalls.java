package io.aion.fleet.workers;

import io.aion.spring.ProblemException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.NullNode;

/** Sends a master's HTTP requests to one device of its fleet or to all, including the master itself. */
public final class DeviceCalls {

    /** The timeout for querying all devices. It is half of aionctl's timeout. */
    private static final Duration BROADCAST_TIMEOUT = Duration.ofSeconds(5);

    /** The size limit that all responses share, so that a hundred of them fit into the master's heap. */
    private static final int TOTAL_BYTES = 8 << 20;

    private static final int MIN_BYTES = 64 << 10;

    private final WorkerLinks links;
    private final ServiceBrokerClient broker;
    private final DeviceApi api;
    private final Supplier<String> ownName;

    /**
     * One device's response to a request that went to all devices.
     *
     * @param body the JSON body, if the request succeeded
     * @param problem the error message; empty on success
     * @param ageMs 0 if the device responded, and otherwise the age of {@code health}; null if nothing is known
     * @param health the last health report of a worker that did not respond
     */
    public record DeviceAnswer(
            String device,
            int status,
            JsonNode body,
            String problem,
            @Nullable Long ageMs,
            JsonNode health) {

        /** Returns whether the device gave a definite answer, which includes "not found". */
        boolean answered() {
            return status == 200 || status == 404;
        }
    }

    /**
     * Creates an instance.
     *
     * @param ownName provides this device's current name
     */
    public DeviceCalls(WorkerLinks links, ServiceBrokerClient broker, DeviceApi api, Supplier<String> ownName) {
        this.links = links;
        this.broker = broker;
        this.api = api;
        this.ownName = ownName;
    }

    /**
     * Calls one device, with a timeout of 30 s.
     *
     * @throws ProblemException if there is no such device
     */
    public LinkAnswer callOne(String device, LinkCall call) throws InterruptedException {
        if (!device.equals(ownName.get()) && !links.isConnected(device)) {
            JsonNode worker = workers().get(device);
            if (worker == null) {
                throw ProblemException.notFound("there is no worker '" + device + "'; 'aionctl get devices' lists all");
            }
            if (runsOriginal(worker)) {
                throw ProblemException.conflict(
                        "'" + device + "' runs the original AION, which answers no calls; use kubectl");
            }
        }
        return call(device, call, DeviceApi.TIMEOUT);
    }

    /**
     * Sends a GET to all devices in parallel, with a timeout of 5 s.
     *
     * @return the master's response, then those of the workers by name; empty if there are no workers
     */
    public List<DeviceAnswer> callAll(String path) throws InterruptedException {
        Map<String, JsonNode> workers = workers();
        workers.values().removeIf(DeviceCalls::runsOriginal);
        if (workers.isEmpty()) {
            return List.of();
        }
        int share = Math.max(MIN_BYTES, TOTAL_BYTES / workers.size());
        // The request has only viewer rights (false).
        LinkCall call = new LinkCall("GET", path, Map.of(), new byte[0], false, share);
        List<Callable<DeviceAnswer>> calls = new ArrayList<>();
        calls.add(() -> query(ownName.get(), LinkCall.get(path), NullNode.getInstance()));
        workers.forEach((name, status) -> calls.add(() -> query(name, call, status)));
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAll(calls).stream().map(Future::resultNow).toList();
        }
    }

    /** Calls one device. If it gives no definite answer, adds its last health report from {@code status}. */
    private DeviceAnswer query(String device, LinkCall call, JsonNode status) throws InterruptedException {
        LinkAnswer answer = call(device, call, BROADCAST_TIMEOUT);
        JsonNode none = NullNode.getInstance();
        DeviceAnswer fresh = new DeviceAnswer(
                device, answer.status(), answer.status() == 200 ? answer.json() : none, answer.problem(), 0L, none);
        if (fresh.answered()) {
            return fresh;
        }
        return status.hasNonNull("health")
                ? new DeviceAnswer(
                        device,
                        fresh.status(),
                        none,
                        fresh.problem(),
                        status.path("ageMs").asLong(0),
                        status.path("health"))
                : new DeviceAnswer(device, fresh.status(), none, fresh.problem(), null, none);
    }

    private LinkAnswer call(String device, LinkCall call, Duration timeout) throws InterruptedException {
        return device.equals(ownName.get()) ? api.call(call, timeout) : links.call(device, call, timeout);
    }

    private static boolean runsOriginal(JsonNode worker) {
        return worker.path("original").asBoolean(false);
    }

    /** Returns the entries of {@code GET /api/workers} by name. */
    private Map<String, JsonNode> workers() throws InterruptedException {
        Map<String, JsonNode> workers = new LinkedHashMap<>();
        try {
            broker.workers().forEach(worker -> workers.put(worker.path("name").asString(""), worker));
        } catch (IOException e) {
            throw ProblemException.unavailable("the list of workers is not known: " + e.getMessage());
        }
        return workers;
    }
}
