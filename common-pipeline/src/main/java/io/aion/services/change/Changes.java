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
public final class Changes {

    private static final int SHORT_ID = 12;

    private final List<Change> changes = new ArrayList<>();

    private Changes() {}

    /** Returns the differences in file order, or an empty list if the files are equivalent. */
    public static List<Change> between(ServicesFile before, ServicesFile after) {
        Changes changes = new Changes();
        changes.diffValues("file", "", fileValues(before), fileValues(after));
        changes.diffNamed("device", before.devices(), after.devices(), ServiceFacts::of);
        // Carry the old file's renames over to the new file, so that a return to a former name counts as a rename.
        changes.diffServices(before.microservices(), after.following(before));
        changes.diffPrograms(before, after);
        changes.diffNamed("page", before.pages(), after.pages(), ServiceFacts::of);
        return List.copyOf(changes.changes);
    }

    private static Map<String, Value> fileValues(ServicesFile file) {
        Map<String, Value> facts = new LinkedHashMap<>();
        facts.put("deviceName", Value.of(file.deviceName()));
        facts.put("debug", Value.of(file.debug() ? "yes" : "no"));
        facts.put(
                "aionArchives",
                Value.of(file.aionArchives()
                        + file.aionId()
                                .map(id -> " " + id.substring(0, SHORT_ID))
                                .orElse("")));
        facts.put("timeZone", Value.of(file.timeZone().map(ZoneId::getId).orElse("")));
        facts.put("trouble.to", Value.of(file.trouble().to()));
        facts.put("trouble.heartbeat", Value.of("heartbeat", file.trouble().heartbeat()));
        return facts;
    }

    private <V> void diffNamed(
            String subject, Map<String, V> before, Map<String, V> after, Function<V, Map<String, Value>> facts) {
        forEachKey(before, after, (name, old, now) -> {
            if (old == null || now == null) {
                changes.add(new Change(old == null ? Kind.ADDED : Kind.REMOVED, subject, name, "", "", ""));
            } else {
                diffValues(subject, name, facts.apply(old), facts.apply(now));
            }
        });
    }

    private void diffServices(Map<String, Microservice> before, ServicesFile next) {
        Map<String, Microservice> after = next.microservices();
        // Maps the new name of each renamed microservice to its former name.
        Map<String, String> renamed = new LinkedHashMap<>();
        next.renamed().forEach((from, service) -> {
            if (before.containsKey(from) && !before.containsKey(service.name())) {
                renamed.putIfAbsent(service.name(), from);
            }
        });
        forEachKey(before, after, (name, old, now) -> {
            if (now == null) {
                if (!renamed.containsValue(name)) {
                    changes.add(new Change(Kind.REMOVED, "microservice", name, "", "", ""));
                    diffEdges(name, old, null);
                }
                return;
            }
            // The same microservice in the old file, where it may have had another name.
            Microservice earlier = before.get(renamed.getOrDefault(name, name));
            if (earlier == null) {
                changes.add(new Change(Kind.ADDED, "microservice", name, "", "", ""));
            } else {
                if (old == null) {
                    changes.add(new Change(Kind.RENAMED, "microservice", name, "", earlier.name(), name));
                }
                diffValues("microservice", name, ServiceFacts.of(earlier), ServiceFacts.of(now));
            }
            diffEdges(name, earlier, now);
        });
    }

    /** Reports each program folder of a microservice that the new file pins to another version. */
    private void diffPrograms(ServicesFile before, ServicesFile after) {
        after.microservices().forEach((name, service) -> {
            Map<String, Value> old = before.microservice(name)
                    .map(earlier -> programs(before, earlier))
                    .orElse(Map.of());
            diffValues("microservice", name, old, programs(after, service));
        });
    }

    private static Map<String, Value> programs(ServicesFile file, Microservice service) {
        Map<String, Value> facts = new LinkedHashMap<>();
        ProgramFolders.pinned(service, file.programs())
                .forEach((folder, id) -> facts.put("program " + folder, new Value(id, id.substring(0, SHORT_ID))));
        return facts;
    }

    private void diffEdges(String name, @Nullable Microservice before, @Nullable Microservice after) {
        Map<String, Edge> old = edgesOf(before);
        Map<String, Edge> now = edgesOf(after);
        forEachKey(old, now, (id, b, a) -> {
            if (b != null && a == null) {
                changes.add(new Change(Kind.REMOVED, "edge", name, b.key, b.target, ""));
            } else if (a != null && b == null) {
                changes.add(new Change(Kind.ADDED, "edge", name, a.key, "", a.target));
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
                targets.forEach(next -> edges.put(key + '\n' + shown(next), new Edge(key, shown(next))));
            });
        }
        return edges;
    }

    private static String shown(Next next) {
        return next.name()
                + (next.pattern() == Pattern.FIRST ? " (number 1)" : "")
                + (next.device().isEmpty() ? "" : " on " + next.device())
                + (next.urgent() ? " with high priority" : "");
    }

    private void diffValues(String subject, String name, Map<String, Value> before, Map<String, Value> after) {
        forEachKey(before, after, (key, old, now) -> {
            if (old == null && now != null) {
                changes.add(new Change(Kind.ADDED, subject, name, key, "", now.shown()));
            } else if (old != null && now == null) {
                changes.add(new Change(Kind.REMOVED, subject, name, key, old.shown(), ""));
            } else if (old != null && now != null && !old.real().equals(now.real())) {
                changes.add(new Change(Kind.CHANGED, subject, name, key, old.shown(), now.shown()));
            }
        });
    }

    /** Visits each key of either map. The value from a map that lacks the key is null. */
    private static <V> void forEachKey(Map<String, V> before, Map<String, V> after, Pair<V> pair) {
        Set<String> keys = new LinkedHashSet<>(before.keySet());
        keys.addAll(after.keySet());
        keys.forEach(key -> pair.accept(key, before.get(key), after.get(key)));
    }

    /** A value for comparison, together with its masked form for display. */
    record Value(String real, String shown) {

        static Value of(String real) {
            return new Value(real, real.isEmpty() ? "''" : Secrets.mask(real));
        }

        static Value of(String key, String real) {
            return new Value(real, real.isEmpty() ? "''" : Secrets.mask(key, real));
        }
    }

    private record Edge(String key, String target) {}

    private interface Pair<V> {
        void accept(String key, @Nullable V before, @Nullable V after);
    }
}
