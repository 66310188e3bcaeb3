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
 * @param parked the dead letters: the flow's failed messages from {@code GET /api/dead}, each with its {@code device}
 * @param missing the errors of the devices that did not respond
 */
public record FlowAcrossDevices(
        String flow, List<ObjectNode> hops, boolean complete, List<ObjectNode> parked, List<DeviceAnswer> missing) {

    /** Merges the devices' traces and dead letters. */
    public static FlowAcrossDevices of(String flow, List<DeviceAnswer> traces, List<DeviceAnswer> deadLetters) {
        Map<String, DeviceAnswer> missing = new LinkedHashMap<>();
        Stream.concat(traces.stream(), deadLetters.stream())
                .filter(answer -> !answer.hasDefiniteAnswer())
                .forEach(answer -> missing.putIfAbsent(answer.device(), answer));
        return new FlowAcrossDevices(
                flow,
                sortParentsFirst(deduplicate(traces.stream()
                        .flatMap(trace -> tagWithDevice(trace, trace.body().path("hops")))
                        .toList())),
                traces.stream().allMatch(trace -> trace.body().path("complete").asBoolean(true)),
                deadLetters.stream()
                        .flatMap(answer -> tagWithDevice(answer, answer.body()))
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
    private static Map<String, ObjectNode> deduplicate(List<ObjectNode> allHops) {
        // The first entry of each ID wins, so sort the sender's entry first. A sender's entry has the field toDevice,
        // and a receiver's entry has toService.
        Map<String, ObjectNode> hops = new LinkedHashMap<>();
        allHops.stream()
                .sorted(Comparator.comparing(
                                (ObjectNode hop) -> stringField(hop, "toDevice").isEmpty())
                        .thenComparing(hop -> !stringField(hop, "toService").isEmpty()))
                .forEach(hop -> hops.putIfAbsent(stringField(hop, "id"), hop));
        // Drop the copies that a broadcast made, and attach their children to the original.
        Map<String, String> originalIdsByCopy = new HashMap<>();
        hops.forEach((id, hop) -> {
            String parent = hop.path("parents").path(0).asString("");
            if (hops.containsKey(parent) && id.equals(KanbanId.derive(parent, stringField(hop, "device"), 0, 0))) {
                originalIdsByCopy.put(id, parent);
            }
        });
        hops.keySet().removeAll(originalIdsByCopy.keySet());
        for (ObjectNode hop : hops.values()) {
            List<String> parents = parentIds(hop).stream()
                    .map(parent -> originalIdsByCopy.getOrDefault(parent, parent))
                    .toList();
            parents.forEach(hop.putArray("parents")::add);
        }
        return hops;
    }

    /** Sorts topologically, and otherwise by time. Time alone is unreliable, because the devices' clocks differ. */
    private static List<ObjectNode> sortParentsFirst(Map<String, ObjectNode> hops) {
        Map<String, List<ObjectNode>> childrenByParent = new HashMap<>();
        Queue<ObjectNode> ready = new PriorityQueue<>(Comparator.comparing((ObjectNode hop) -> stringField(hop, "sent"))
                .thenComparing(hop -> stringField(hop, "id")));
        for (ObjectNode hop : hops.values()) {
            parentIds(hop)
                    .forEach(parent -> childrenByParent
                            .computeIfAbsent(parent, _ -> new ArrayList<>())
                            .add(hop));
            if (parentIds(hop).stream().noneMatch(hops::containsKey)) {
                ready.add(hop);
            }
        }
        Map<String, ObjectNode> remaining = new LinkedHashMap<>(hops);
        List<ObjectNode> ordered = new ArrayList<>();
        while (!ready.isEmpty()) {
            ObjectNode hop = ready.remove();
            if (remaining.remove(stringField(hop, "id")) != null) {
                ordered.add(hop);
                childrenByParent.getOrDefault(stringField(hop, "id"), List.of()).stream()
                        .filter(child -> parentIds(child).stream().noneMatch(remaining::containsKey))
                        .forEach(ready::add);
            }
        }
        // Hops remain only if they form a cycle, which is possible because clients choose IDs and parents. Append them.
        ordered.addAll(remaining.values());
        return ordered;
    }

    private static List<String> parentIds(JsonNode hop) {
        return hop.path("parents").valueStream().map(id -> id.asString("")).toList();
    }

    private static String stringField(JsonNode hop, String key) {
        return hop.path(key).asString("");
    }
}
