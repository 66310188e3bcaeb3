package io.aion.services.change;

import io.aion.routes.InstanceRoutes;
import io.aion.services.ServicesFile;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The senders of each microservice and of each target on another device. */
record SenderGraph(Map<String, Set<String>> sendersByTarget) {

    static SenderGraph of(ServicesFile file, UnaryOperator<String> rename) {
        Map<String, Set<String>> senders = new HashMap<>();
        file.microservices().keySet().forEach(service -> senders.put(rename.apply(service), new HashSet<>()));
        for (InstanceRoutes.Edge edge : InstanceRoutes.of(file).edges()) {
            boolean isLocal = edge.device().isEmpty() || edge.device().equals(file.deviceName());
            String target = isLocal ? rename.apply(edge.target()) : edge.target() + " on " + edge.device();
            senders.computeIfAbsent(target, _ -> new HashSet<>()).add(rename.apply(edge.source()));
        }
        return new SenderGraph(senders);
    }

    /** Returns the senders in the new file, with renamed microservices under their names in the old file. */
    static SenderGraph withFormerNames(ServicesFile before, ServicesFile after) {
        Map<String, String> formerNames = new HashMap<>();
        after.withRenamesOf(before).servicesByFormerName().forEach((formerName, service) -> {
            if (before.microservices().containsKey(formerName)) {
                formerNames.putIfAbsent(service.name(), formerName);
            }
        });
        return of(after, name -> formerNames.getOrDefault(name, name));
    }

    Set<String> commonTargets(SenderGraph other) {
        return sendersByTarget.keySet().stream()
                .filter(other.sendersByTarget::containsKey)
                .collect(Collectors.toSet());
    }

    Set<String> directSenders(String target) {
        return sendersByTarget.getOrDefault(target, Set.of());
    }

    Set<String> directTargets(String sender) {
        return sendersByTarget.keySet().stream()
                .filter(target -> directSenders(target).contains(sender))
                .collect(Collectors.toSet());
    }

    /**
     * Returns the nearest senders that exist in both files. The search passes through added and removed
     * microservices, because inserting or removing a step does not move an edge.
     */
    Set<String> nearestSenders(String target, Set<String> keptNames) {
        Set<String> found = upstream(directSenders(target), keptNames::contains);
        found.retainAll(keptNames);
        return found;
    }

    /**
     * Returns the given microservices and everything upstream of them. A microservice that matches {@code isBoundary}
     * is included, but its senders are not searched.
     */
    Set<String> upstream(Set<String> start, Predicate<String> isBoundary) {
        Set<String> found = new HashSet<>(start);
        Deque<String> pending = new ArrayDeque<>(start);
        while (pending.poll() instanceof String service) {
            if (!isBoundary.test(service)) {
                directSenders(service).stream().filter(found::add).forEach(pending::add);
            }
        }
        return found;
    }
}
