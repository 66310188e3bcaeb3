package io.aion.services.change;

import io.aion.services.Microservice;
import io.aion.services.Microservice.Next;
import io.aion.services.Microservice.Pattern;
import io.aion.services.ProgramFolders;
import io.aion.services.Secrets;
import io.aion.services.ServicesFile;
import io.aion.services.change.Change.Kind;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Computes the differences between two versions of {@code services.yml} by device, microservice, page and edge (a
 * target in {@code nextService}). Secrets are masked.
 */
public final class ServicesDiff {

    private static final int SHORT_ID_LENGTH = 12;

    private final List<Change> changes = new ArrayList<>();

    private ServicesDiff() {}

    /**
     * Returns the differences, or an empty list if the files are equivalent. Changes to top-level keys come first, then
     * those to devices, microservices, pinned programs and pages.
     */
    public static List<Change> between(ServicesFile before, ServicesFile after) {
        ServicesDiff diff = new ServicesDiff();
        diff.diffValues("file", "", fileValues(before), fileValues(after));
        diff.diffNamed("device", before.devices(), after.devices(), SettingsFlattener::of);
        // Carry the old file's renames over to the new file, so that a return to a former name counts as a rename.
        diff.diffServices(before.microservices(), after.withRenamesOf(before));
        diff.diffPrograms(before, after);
        diff.diffNamed("page", before.pages(), after.pages(), SettingsFlattener::of);
        return List.copyOf(diff.changes);
    }

    private static Map<String, Value> fileValues(ServicesFile file) {
        Map<String, Value> values = new LinkedHashMap<>();
        values.put("deviceName", Value.of(file.deviceName()));
        values.put("debug", Value.of(file.debug() ? "yes" : "no"));
        values.put(
                "aionArchives",
                Value.of(file.aionArchives()
                        + file.releaseId()
                                .map(id -> " " + id.substring(0, SHORT_ID_LENGTH))
                                .orElse("")));
        values.put("timeZone", Value.of(file.timeZone().map(ZoneId::getId).orElse("")));
        values.put("trouble.to", Value.of(file.trouble().to()));
        values.put("trouble.heartbeat", Value.of("heartbeat", file.trouble().heartbeat()));
        return values;
    }

    private <V> void diffNamed(
            String subject, Map<String, V> before, Map<String, V> after, Function<V, Map<String, Value>> flatten) {
        forEachKey(before, after, (name, oldEntry, newEntry) -> {
            if (oldEntry == null || newEntry == null) {
                changes.add(new Change(oldEntry == null ? Kind.ADDED : Kind.REMOVED, subject, name, "", "", ""));
            } else {
                diffValues(subject, name, flatten.apply(oldEntry), flatten.apply(newEntry));
            }
        });
    }

    private void diffServices(Map<String, Microservice> before, ServicesFile newFile) {
        Map<String, Microservice> after = newFile.microservices();
        // Maps the new name of each renamed microservice to its former name.
        Map<String, String> formerNames = new LinkedHashMap<>();
        newFile.servicesByFormerName().forEach((formerName, service) -> {
            if (before.containsKey(formerName) && !before.containsKey(service.name())) {
                formerNames.putIfAbsent(service.name(), formerName);
            }
        });
        forEachKey(before, after, (name, oldService, newService) -> {
            if (newService == null) {
                if (!formerNames.containsValue(name)) {
                    changes.add(new Change(Kind.REMOVED, "microservice", name, "", "", ""));
                    diffEdges(name, oldService, null);
                }
                return;
            }
            // The same microservice in the old file, where it may have had another name.
            Microservice predecessor = before.get(formerNames.getOrDefault(name, name));
            if (predecessor == null) {
                changes.add(new Change(Kind.ADDED, "microservice", name, "", "", ""));
            } else {
                if (oldService == null) {
                    changes.add(new Change(Kind.RENAMED, "microservice", name, "", predecessor.name(), name));
                }
                diffValues("microservice", name, SettingsFlattener.of(predecessor), SettingsFlattener.of(newService));
            }
            diffEdges(name, predecessor, newService);
        });
    }

    /** Reports each program folder of a microservice that the new file pins to another version. */
    private void diffPrograms(ServicesFile before, ServicesFile after) {
        after.microservices().forEach((name, service) -> {
            Map<String, Value> oldVersions = before.microservice(name)
                    .map(oldService -> programVersions(before, oldService))
                    .orElse(Map.of());
            diffValues("microservice", name, oldVersions, programVersions(after, service));
        });
    }

    private static Map<String, Value> programVersions(ServicesFile file, Microservice service) {
        Map<String, Value> values = new LinkedHashMap<>();
        ProgramFolders.pinsOf(service, file.programs())
                .forEach((folder, id) ->
                        values.put("program " + folder, new Value(id, id.substring(0, SHORT_ID_LENGTH))));
        return values;
    }

    private void diffEdges(String name, @Nullable Microservice before, @Nullable Microservice after) {
        Map<String, Edge> oldEdges = edgesOf(before);
        Map<String, Edge> newEdges = edgesOf(after);
        forEachKey(oldEdges, newEdges, (id, oldEdge, newEdge) -> {
            if (oldEdge != null && newEdge == null) {
                changes.add(new Change(Kind.REMOVED, "edge", name, oldEdge.key, oldEdge.target, ""));
            } else if (newEdge != null && oldEdge == null) {
                changes.add(new Change(Kind.ADDED, "edge", name, newEdge.key, "", newEdge.target));
            }
        });
    }

    /** Returns the edges of a microservice, each under an ID made of its connection key and its target. */
    private static Map<String, Edge> edgesOf(@Nullable Microservice service) {
        Map<String, Edge> edges = new LinkedHashMap<>();
        if (service != null) {
            service.nextService().forEach((key, targets) -> {
                if (targets.isEmpty()) {
                    edges.put(key + '\n', new Edge(key, "nothing"));
                }
                targets.forEach(next -> edges.put(key + '\n' + describe(next), new Edge(key, describe(next))));
            });
        }
        return edges;
    }

    private static String describe(Next next) {
        return next.name()
                + (next.pattern() == Pattern.FIRST ? " (number 1)" : "")
                + (next.device().isEmpty() ? "" : " on " + next.device())
                + (next.urgent() ? " with high priority" : "");
    }

    private void diffValues(String subject, String name, Map<String, Value> before, Map<String, Value> after) {
        forEachKey(before, after, (key, oldValue, newValue) -> {
            if (oldValue == null && newValue != null) {
                changes.add(new Change(Kind.ADDED, subject, name, key, "", newValue.masked()));
            } else if (oldValue != null && newValue == null) {
                changes.add(new Change(Kind.REMOVED, subject, name, key, oldValue.masked(), ""));
            } else if (oldValue != null && newValue != null && !oldValue.raw().equals(newValue.raw())) {
                changes.add(new Change(Kind.CHANGED, subject, name, key, oldValue.masked(), newValue.masked()));
            }
        });
    }

    /** Visits each key of either map. The value from a map that lacks the key is null. */
    private static <V> void forEachKey(Map<String, V> before, Map<String, V> after, KeyVisitor<V> visitor) {
        Set<String> keys = new LinkedHashSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.forEach(key -> visitor.accept(key, before.get(key), after.get(key)));
    }

    /** A value for comparison, together with its masked form for display. */
    record Value(String raw, String masked) {

        static Value of(String raw) {
            return new Value(raw, raw.isEmpty() ? "''" : Secrets.mask(raw));
        }

        static Value of(String key, String raw) {
            return new Value(raw, raw.isEmpty() ? "''" : Secrets.mask(key, raw));
        }
    }

    private record Edge(String key, String target) {}

    private interface KeyVisitor<V> {
        void accept(String key, @Nullable V before, @Nullable V after);
    }
}
