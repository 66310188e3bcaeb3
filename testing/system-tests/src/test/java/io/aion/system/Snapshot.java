package io.aion.system;

import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/**
 * Captures everything that a services.yml determines: the processes, RabbitMQ's topology, the file and its revisions.
 * Each item is one line, so that a failure shows the difference.
 */
record Snapshot(Map<String, String> processes, List<String> broker, String file, String revisions) {

    static Snapshot of(Device device) {
        String host = device.host().name();
        List<String> broker = new ArrayList<>();
        for (JsonNode queue : device.host().api().get("/queues/" + host)) {
            if (isErasuresQueue(queue.path("name"))) {
                continue;
            }
            // Omit the queue's effective policy, which the management API updates seconds later. The policies are
            // listed below.
            broker.add("queue " + queue.path("name") + queue.path("arguments"));
        }
        for (JsonNode exchange : device.host().api().get("/exchanges/" + host)) {
            broker.add("exchange " + exchange.path("name") + exchange.path("type") + exchange.path("arguments"));
        }
        for (JsonNode binding : device.host().api().get("/bindings/" + host)) {
            // The bindings for activation hints change at run time, independently of the file.
            JsonNode destination = binding.path("destination");
            if (destination.asString().startsWith(Names.ACTIVATE_PREFIX) || isErasuresQueue(destination)) {
                continue;
            }
            broker.add("binding " + binding.path("source") + binding.path("routing_key") + binding.path("destination"));
        }
        for (JsonNode policy : device.host().api().get("/policies/" + host)) {
            broker.add("policy " + policy.path("name") + policy.path("pattern") + policy.path("definition"));
        }
        broker.sort(String::compareTo);
        return new Snapshot(
                processes(device),
                broker,
                device.text("/api/file"),
                device.get("/api/file/revisions").toString());
    }

    /** The data-sweeper declares this queue when it is ready, independently of the file. */
    private static boolean isErasuresQueue(JsonNode queue) {
        return queue.asString().equals(Names.ERASURES_QUEUE);
    }

    /** Returns the state, PID and restart count of each instance. */
    static Map<String, String> processes(Device device) {
        Map<String, String> processes = new TreeMap<>();
        for (JsonNode service : device.get("/api/services")) {
            for (JsonNode instance : service.path("instances")) {
                processes.put(
                        service.path("name").asString() + " " + instance.path("number"),
                        instance.path("state").asString() + " " + instance.path("pid") + ", restarts "
                                + instance.path("restarts"));
            }
        }
        return processes;
    }
}
