package io.aion.status.rules.plan;

import io.aion.catalog.Trait;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Tracks the queues in which kanban may be left over after changes to {@code services.yml}. There are two kinds.
 *
 * <p>The first is the input queue ({@link Names#beforeQueue}) of a removed rule, a built-in microservice that runs in
 * this process. The rule must keep running until it has drained that queue.
 *
 * <p>The second is a <em>detour</em>: a queue whose kanban the service broker still has to move to their receiver.
 * Renaming a microservice, changing its type of queue, or changing a route can cause one.
 *
 * <p>The caller {@linkplain #forget forgets} each queue once it no longer exists. Not thread-safe.
 */
public final class Leftovers {

    /** A placeholder name meaning that any microservice may receive the kanban. */
    public static final String ANY_SERVICE = "";

    private final Map<Instance, ServicesFile> removedRules = new LinkedHashMap<>();
    private final Map<String, String> detours = new HashMap<>();
    private ServicesFile file = ServicesFile.empty();

    /** Applies the next revision of {@code services.yml}. */
    public void apply(ServicesFile newFile) {
        ServicesFile previousFile = file;
        file = newFile.withRenamesOf(previousFile);
        MovedEdges.of(previousFile, file).ifPresent(_ -> expectHold());
        Map<String, Microservice> renamedServices = file.servicesByFormerName();
        for (Microservice previous : previousFile.microservices().values()) {
            // A change of 'fast' or 'multiple' needs another type of queue. While the queue is recreated, kanban wait
            // in a second queue.
            boolean hasQueueChanged = file.microservice(previous.name())
                    .filter(current -> current.fast() != previous.fast() || current.multiple() != previous.multiple())
                    .isPresent();
            for (int number = 1; number <= previous.scale(); number++) {
                if (renamedServices.containsKey(previous.name())) {
                    detours.put(Names.beforeQueue(previous.name(), number), previous.name());
                } else if (hasQueueChanged) {
                    detours.put(Names.secondQueue(previous.name(), number), previous.name());
                }
                // Mark every rule as removed at first. Those that remain or were renamed are taken out below.
                if (previous.isRule() && !previous.has(Trait.SOURCE)) {
                    removedRules.put(new Instance(previous.name(), number), previousFile);
                }
            }
        }
        removedRules.keySet().removeIf(instance -> renamedServices.containsKey(instance.service()));
        detours.replaceAll(
                (_, name) -> renamedServices.get(name) instanceof Microservice renamed ? renamed.name() : name);
        for (Microservice current : file.microservices().values()) {
            for (int number = 1; number <= current.scale(); number++) {
                removedRules.remove(new Instance(current.name(), number));
                detours.remove(Names.beforeQueue(current.name(), number));
            }
        }
    }

    /**
     * Records that new kanban may wait in {@link Names#HOLD_QUEUE} while the service broker changes a route between
     * microservices.
     */
    public void expectHold() {
        detours.put(Names.HOLD_QUEUE, ANY_SERVICE);
    }

    /** Returns the latest revision, including the renames of all earlier ones. */
    public ServicesFile file() {
        return file;
    }

    /** Returns the removed rule instances, each with the last revision that contained it. */
    public Map<Instance, ServicesFile> removedRules() {
        return new LinkedHashMap<>(removedRules);
    }

    /** Returns the queues from which the service broker moves kanban, each with the receiving microservice. */
    public Map<String, String> detours() {
        return Map.copyOf(detours);
    }

    /** Forgets a queue that does not exist. */
    public void forget(String queue) {
        detours.remove(queue);
        removedRules
                .keySet()
                .removeIf(instance ->
                        Names.beforeQueue(instance.service(), instance.number()).equals(queue));
    }
}
