package io.aion.fleet.workers;

import io.aion.fleet.workers.DeviceCalls.DeviceAnswer;
import io.aion.kanban.KanbanId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The trace of a flow (a message and all messages derived from it) across a master and its workers.
 *
 * @param hops the messages in the format of {@code GET /api/trace/{flow}}, each with its {@code device}. Duplicates are
 *     removed, and parents precede their children
 * @param complete false if a device's trace was truncated
 * @param parked the flow's dead letters from {@code GET /api/dead}, each with its {@code device}
 * @param missing the devices that did not respond
 */
public record FlowAcrossDevices(
        String flow, List<ObjectNode> hops, boolean complete, List<ObjectNode> parked, List<DeviceAnswer> missing) {

    /** Merges the devices' traces and dead letters. */
    public static FlowAcrossDevices of(String flow, List<DeviceAnswer> traces, List<DeviceAnswer> parked) {
        Map<String, DeviceAnswer> missing = new LinkedHashMap<>();
        Stream.concat(traces.stream(), parked.stream())
                .filter(answer -> !answer.answered())
                .forEach(answer -> missing.putIfAbsent(answer.device(), answer));
        return new FlowAcrossDevices(
                flow,
                parentsFirst(deduplicate(traces.stream()
                        .flatMap(trace -> tagWithDevice(trace, trace.body().path("hops")))
                        .toList())),
                traces.stream().allMatch(trace -> trace.body().path("complete").asBoolean(true)),
                parked.stream()
                        .flatMap(list -> tagWithDevice(list, list.body()))
                        .toList(),
                List.copyOf(missing.values()));
    }

    private static Stream<ObjectNode> tagWithDevice(DeviceAnswer answer, JsonNode entries) {
        return entries.valueStream()
                .filter(JsonNode::isObject)
                .map(entry -> ((ObjectNode) entry).put("device", answer.device()));
    }

    /**
     * Removes duplicates. A kanban that crosses devices is logged by both devices, and only the sender's entry is kept.
     * The receiver's entry has the same ID or, after a broadcast, an ID derived from it.
     */
    private static Map<String, ObjectNode> deduplicate(List<ObjectNode> all) {
        // The first entry of each ID wins, so sort the sender's entry first. A sender's entry has the field toDevice,
        // and a receiver's entry has toService.
        Map<String, ObjectNode> hops = new LinkedHashMap<>();
        all.stream()
                .sorted(Comparator.comparing(
                                (ObjectNode hop) -> text(hop, "toDevice").isEmpty())
                        .thenComparing(hop -> !text(hop, "toService").isEmpty()))
                .forEach(hop -> hops.putIfAbsent(text(hop, "id"), hop));
        // Drop the copies that a broadcast made, and attach their children to the original.
        Map<String, String> originals = new HashMap<>();
        hops.forEach((id, hop) -> {
            String parent = hop.path("parents").path(0).asString("");
            if (hops.containsKey(parent) && id.equals(KanbanId.derive(parent, text(hop, "device"), 0, 0))) {
                originals.put(id, parent);
            }
        });
        hops.keySet().removeAll(originals.keySet());
        for (ObjectNode hop : hops.values()) {
            List<String> parents = parents(hop).stream()
                    .map(parent -> originals.getOrDefault(parent, parent))
                    .toList();
            parents.forEach(hop.putArray("parents")::add);
        }
        return hops;
    }

    /** Sorts topologically, and otherwise by time. Time alone is unreliable, because the devices' clocks differ. */
    private static List<ObjectNode> parentsFirst(Map<String, ObjectNode> hops) {
        Map<String, List<ObjectNode>> children = new HashMap<>();
        Queue<ObjectNode> ready = new PriorityQueue<>(
                Comparator.comparing((ObjectNode hop) -> text(hop, "sent")).thenComparing(hop -> text(hop, "id")));
        for (ObjectNode hop : hops.values()) {
            parents(hop)
                    .forEach(parent -> children.computeIfAbsent(parent, _ -> new ArrayList<>())
                            .add(hop));
            if (parents(hop).stream().noneMatch(hops::containsKey)) {
                ready.add(hop);
            }
        }
        Map<String, ObjectNode> remaining = new LinkedHashMap<>(hops);
        List<ObjectNode> ordered = new ArrayList<>();
        while (!ready.isEmpty()) {
            ObjectNode hop = ready.remove();
            if (remaining.remove(text(hop, "id")) != null) {
                ordered.add(hop);
                children.getOrDefault(text(hop, "id"), List.of()).stream()
                        .filter(child -> parents(child).stream().noneMatch(remaining::containsKey))
                        .forEach(ready::add);
            }
        }
        // Hops remain only if they form a cycle, which is possible because clients choose IDs and parents. Append them.
        ordered.addAll(remaining.values());
        return ordered;
    }

    private static List<String> parents(JsonNode hop) {
        return hop.path("parents").valueStream().map(id -> id.asString("")).toList();
    }

    private static String text(JsonNode hop, String key) {
        return hop.path(key).asString("");
    }
}
