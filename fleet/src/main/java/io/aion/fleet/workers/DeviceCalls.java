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

/**
 * Sends a master's HTTP requests to one device of its fleet or to all, including the master itself.
 *
 * @param localDeviceName provides this device's current name
 */
public record DeviceCalls(
        WorkerLinks links, ServiceBrokerClient broker, DeviceApi api, Supplier<String> localDeviceName) {

    /** The timeout for querying all devices. It is half of aionctl's timeout. */
    private static final Duration BROADCAST_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The size limit that the workers' responses share equally, so that a hundred of them fit into the master's heap.
     * Each worker still gets at least {@link #MIN_BYTES_PER_DEVICE}.
     */
    private static final int MAX_TOTAL_RESPONSE_BYTES = 8 << 20;

    private static final int MIN_BYTES_PER_DEVICE = 64 << 10;

    /**
     * One device's response to a request that went to all devices.
     *
     * @param body the JSON body, if the request succeeded
     * @param problem the error message; empty on success
     * @param ageMs the age of the data: 0 if the device responded, and otherwise the age of {@code health}. Null if
     *     there is no health report either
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
        boolean hasDefiniteAnswer() {
            return status == 200 || status == 404;
        }
    }

    /**
     * Calls one device, with a timeout of 30 s.
     *
     * @throws ProblemException if there is no such device
     */
    public LinkAnswer callOne(String device, LinkCall call) throws InterruptedException {
        if (!device.equals(localDeviceName.get()) && !links.isConnected(device)) {
            JsonNode worker = fetchWorkers().get(device);
            if (worker == null) {
                throw ProblemException.notFound(
                        "there is no worker '" + device + "'; 'aionctl get devices' lists all workers");
            }
            if (runsOriginal(worker)) {
                throw ProblemException.conflict(
                        "'" + device + "' runs the original AION, which does not support remote calls; use kubectl");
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
        Map<String, JsonNode> workers = fetchWorkers();
        workers.values().removeIf(DeviceCalls::runsOriginal);
        if (workers.isEmpty()) {
            return List.of();
        }
        int bytesPerDevice = Math.max(MIN_BYTES_PER_DEVICE, MAX_TOTAL_RESPONSE_BYTES / workers.size());
        // The argument false gives the request only viewer rights.
        LinkCall call = new LinkCall("GET", path, Map.of(), new byte[0], false, bytesPerDevice);
        List<Callable<DeviceAnswer>> calls = new ArrayList<>();
        calls.add(() -> query(localDeviceName.get(), LinkCall.get(path), NullNode.getInstance()));
        workers.forEach((name, status) -> calls.add(() -> query(name, call, status)));
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            return executor.invokeAll(calls).stream().map(Future::resultNow).toList();
        }
    }

    /** Calls one device. If it gives no definite answer, adds its last health report from {@code workerStatus}. */
    private DeviceAnswer query(String device, LinkCall call, JsonNode workerStatus) throws InterruptedException {
        LinkAnswer response = call(device, call, BROADCAST_TIMEOUT);
        JsonNode nullNode = NullNode.getInstance();
        int status = response.status();
        JsonNode body = status == 200 ? response.json() : nullNode;
        DeviceAnswer answer = new DeviceAnswer(device, status, body, response.errorMessage(), 0L, nullNode);
        if (answer.hasDefiniteAnswer()) {
            return answer;
        }
        JsonNode health = workerStatus.hasNonNull("health") ? workerStatus.path("health") : nullNode;
        Long ageMs = health.isNull() ? null : workerStatus.path("ageMs").asLong(0);
        return new DeviceAnswer(device, status, nullNode, answer.problem(), ageMs, health);
    }

    private LinkAnswer call(String device, LinkCall call, Duration timeout) throws InterruptedException {
        return device.equals(localDeviceName.get()) ? api.call(call, timeout) : links.call(device, call, timeout);
    }

    private static boolean runsOriginal(JsonNode worker) {
        return worker.path("original").asBoolean(false);
    }

    /** Returns the entries of {@code GET /api/workers} by name. */
    private Map<String, JsonNode> fetchWorkers() throws InterruptedException {
        Map<String, JsonNode> workers = new LinkedHashMap<>();
        try {
            broker.workers().forEach(worker -> workers.put(worker.path("name").asString(""), worker));
        } catch (IOException e) {
            throw ProblemException.unavailable("could not get the list of workers: " + e.getMessage());
        }
        return workers;
    }
}
