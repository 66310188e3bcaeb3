package io.aion.services.check;

import io.aion.catalog.Trait;
import io.aion.services.Faults;
import io.aion.services.Microservice;
import io.aion.services.NamedQueues;
import io.aion.services.SourceGraph;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds routing loops that no kanban can leave. A loop with a reachable exit is not reported, because the microservices
 * choose their connection keys at run time.
 *
 * <p>A microservice is an exit if, for example, its {@code nextService} has no {@code default} entry or has a key
 * without targets. So is a microservice that sends to another device or to a queue named in its {@code env}.
 */
public final class LoopCheck implements ServicesCheck {

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        Set<String> trapped = findTrapped(draft);
        Set<String> visited = new HashSet<>();
        for (String start : trapped) {
            // All targets of a trapped microservice are trapped too, so always following the first target must end in a
            // loop. The set 'visited' ensures that each loop is reported once.
            LinkedHashSet<String> path = new LinkedHashSet<>();
            String current = start;
            while (!visited.contains(current) && path.add(current)) {
                current = firstTarget(draft, current);
            }
            if (!visited.contains(current)) {
                reportLoop(draft, loopFrom(path, current), faults);
            }
            visited.addAll(path);
        }
    }

    private static void reportLoop(ServicesDraft draft, List<String> loop, Faults faults) {
        Microservice first = draft.file().microservices().get(loop.getFirst());
        if (first != null) {
            // The message lists at most 10 microservices, and ends with the first one again.
            List<String> listedNames = new ArrayList<>(loop.size() <= 10 ? loop : loop.subList(0, 10));
            listedNames.add(loop.size() <= 10 ? first.name() : "... -> " + first.name());
            faults.error(
                    draft.keyPositionOf(first, "nextService"),
                    "a loop without a way out: " + String.join(" -> ", listedNames)
                            + "; every connection key leads back into the loop, so kanban circulate forever",
                    "give one of these microservices a connection key that leaves the loop or has no receivers, as in 'done: []'");
        }
    }

    /** Returns the microservices from which no exit is reachable, in file order. */
    private static Set<String> findTrapped(ServicesDraft draft) {
        SourceGraph graph = new SourceGraph(draft.file());
        Set<String> trapped = new LinkedHashSet<>(draft.file().microservices().keySet());
        Deque<Microservice> pending = draft.file().microservices().values().stream()
                .filter(service -> isExit(draft, service))
                .collect(Collectors.toCollection(ArrayDeque::new));
        // Search backwards from the exits: the senders of a microservice that reaches an exit reach it too.
        while (pending.poll() instanceof Microservice service) {
            if (trapped.remove(service.name())) {
                pending.addAll(graph.senders(service));
            }
        }
        return trapped;
    }

    /**
     * Returns whether a kanban can leave the graph at this microservice. Invalid or unknown targets count as exits, to
     * avoid a second error.
     */
    private static boolean isExit(ServicesDraft draft, Microservice service) {
        Map<String, ?> services = draft.file().microservices();
        return service.withoutKanban()
                // Most connectors consume their input, and use nextService only for the flows that they start.
                || (service.readyMade().isPresent() && !forwardsAll(service))
                || !draft.isValid(service, "nextService")
                || !service.nextService().containsKey("default")
                || NamedQueues.of(service).map(queues -> !queues.to().isEmpty()).orElse(false)
                || service.nextService().values().stream()
                        .anyMatch(targets -> targets.isEmpty()
                                || targets.stream()
                                        .anyMatch(next ->
                                                !next.device().isEmpty() || !services.containsKey(next.name())));
    }

    /** Returns whether the microservice is built in, and passes on every kanban without a {@code where} filter. */
    private static boolean forwardsAll(Microservice service) {
        return service.has(Trait.HANDS_ON_EACH) && !service.hasSetting("where");
    }

    private static String firstTarget(ServicesDraft draft, String name) {
        Microservice service = draft.file().microservice(name).orElseThrow();
        return service.nextService().values().iterator().next().getFirst().name();
    }

    /** Returns the part of the path that forms the loop, which starts at {@code first}. */
    private static List<String> loopFrom(Set<String> path, String first) {
        List<String> names = List.copyOf(path);
        return names.subList(names.indexOf(first), names.size());
    }
}
