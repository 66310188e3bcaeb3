package io.aion.status.rules.plan;

import io.aion.catalog.Trait;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the removed rules, whose input queues ({@link Names#beforeQueue}) may have kanban left over. A rule is a
 * built-in microservice that runs in this process. A removed rule must keep running until it has drained its queue.
 *
 * <p>The caller {@linkplain #forget forgets} each rule once its queue no longer exists. Not thread-safe.
 */
public final class Leftovers {

    private final Map<Instance, ServicesFile> removedRules = new LinkedHashMap<>();
    private ServicesFile file = ServicesFile.empty();

    /** Applies the next revision of {@code services.yml}. */
    public void apply(ServicesFile newFile) {
        ServicesFile previousFile = file;
        file = newFile.withRenamesOf(previousFile);
        // Mark every rule as removed at first, and then take out those that remain or were renamed.
        for (Microservice previous : previousFile.microservices().values()) {
            for (int number = 1; previous.isRule() && !previous.has(Trait.SOURCE) && number <= previous.scale(); number++) {
                removedRules.put(new Instance(previous.name(), number), previousFile);
            }
        }
        Set<String> formerNames = file.servicesByFormerName().keySet();
        removedRules.keySet().removeIf(rule -> formerNames.contains(rule.service())
                || rule.number() <= file.microservice(rule.service()).map(Microservice::scale).orElse(0));
    }

    /** Returns the latest revision, including the renames of all earlier ones. */
    public ServicesFile file() {
        return file;
    }

    /** Returns the removed rule instances, each with the last revision that contained it. */
    public Map<Instance, ServicesFile> removedRules() {
        return new LinkedHashMap<>(removedRules);
    }

    /** Forgets a removed rule whose queue does not exist. */
    public void forget(Instance rule) {
        removedRules.remove(rule);
    }
}
