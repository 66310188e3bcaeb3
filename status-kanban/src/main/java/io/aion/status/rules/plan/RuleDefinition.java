package io.aion.status.rules.plan;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.catalog.Trait;
import io.aion.kanban.Kanban;
import io.aion.rules.Rule;
import io.aion.rules.RuleContext;
import io.aion.services.ReadyMade;
import io.aion.topology.InMemoryKeys;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The complete configuration of one rule instance, derived from services.yml. A rule is a processing step built into
 * AION, such as an alarm or a window, which aggregates kanban over a period. Connected rules form a <em>group</em>:
 * they run on one thread, and pass kanban to each other without RabbitMQ. If a definition changes, its whole group
 * restarts.
 *
 * @param readyMade the kind of rule and its settings
 * @param formerNames the rule's former names, most recent first
 * @param deviceName the name of this device
 * @param strictOrder whether the rule has the setting {@code order: strict}
 * @param receivesInMemory whether the rule has the setting {@code inMemory}, so that its input is sent as transient
 *     messages
 * @param inMemoryKeys the connection keys whose kanban are sent as transient messages
 * @param targetCountByKey the number of targets of each {@code nextService} entry
 * @param sources the sources, such as cameras, whose data reaches the rule. The rule can't evaluate its input while one
 *     of them reports an outage
 * @param pictureFolders the directories in {@code Data} that may hold the rule's alarm pictures, preferred first
 * @param internalRoutes the {@code nextService} entries whose kanban stay in the group, with their targets
 * @param upstream the instances whose queued kanban may still reach the rule
 * @param awaitedPrograms upstream microservices that are not rules. The rule's timers wait until these have finished
 *     the kanban that they are handling
 * @param upstreamRules the upstream instances that are rules and don't form a loop with this one
 * @param sendingRules the rules that have a direct route to this one
 * @param closesByTimerOnly whether the rule is a window that only its timer may close. That is the case if it is fed
 *     over several routes or by other windows, because a late kanban can then follow a newer one
 */
public record RuleDefinition(
        Instance instance,
        ReadyMade readyMade,
        RuleContext context,
        Role role,
        List<String> formerNames,
        String deviceName,
        boolean strictOrder,
        boolean receivesInMemory,
        InMemoryKeys inMemoryKeys,
        Map<String, Integer> targetCountByKey,
        Set<Instance> sources,
        List<String> pictureFolders,
        Map<String, List<Instance>> internalRoutes,
        Set<Instance> upstream,
        Set<Instance> awaitedPrograms,
        Set<Instance> upstreamRules,
        Set<Instance> sendingRules,
        boolean closesByTimerOnly) {

    /** The reason why an instance runs. */
    public enum Role {
        /** The instance is in services.yml. */
        WANTED,
        /** The instance is in services.yml, but handles no kanban until RabbitMQ has its routes. */
        WAITING,
        /** The instance was removed from services.yml. It drains its queue, and its timers don't run. */
        DRAINING,
        /**
         * A window instance that was removed by lowering {@code scale}. It drains its queue and still emits its open
         * windows on time.
         */
        CLOSING
    }

    /** Returns whether the instance has been removed from services.yml. */
    public boolean isLeaving() {
        return role == Role.DRAINING || role == Role.CLOSING;
    }

    /**
     * Returns a description of how the rule groups the values that it remembers with the setting {@code keep}. This
     * description is called the rule's form. For example, the form is {@code by line} if the rule remembers separate
     * values for each value of the field {@code line}. The form is empty without {@code keep}. Values that were stored
     * under another form can't be reused.
     */
    public String form() {
        return readyMade.settings().containsKey("keep")
                ? "by " + readyMade.settings().getOrDefault("by", "")
                : "";
    }

    /** Returns the kind of rule, which is the name given in {@code readyMade}. */
    public String kind() {
        return readyMade.name();
    }

    /** Returns whether this kind of rule declares the trait. */
    public boolean has(Trait trait) {
        return ReadyMadeCatalog.hasTrait(kind(), trait);
    }

    /** Creates the rule from its settings. */
    public Rule createRule() {
        Map<String, Object> settings = new HashMap<>(readyMade.settings());
        if (role == Role.CLOSING) {
            // The setting 'empty' makes a rule also emit empty windows, so the rule would never finish.
            settings.remove("empty");
        }
        return Rule.of(kind(), settings, context);
    }

    /** Returns the name of the instance's directory in {@code Data}. */
    public String folderName() {
        return instance.service() + "_" + instance.number();
    }

    /** Returns the name of the instance's input queue. */
    public String queueName() {
        return Names.beforeQueue(instance.service(), instance.number());
    }

    /**
     * Returns whether the kanban in the given microservice's queue may reach this rule. Always returns {@code true} for
     * an empty string, which stands for any microservice.
     */
    public boolean isReachableFrom(String service) {
        return service.isEmpty()
                || service.equals(instance.service())
                || upstream.stream().anyMatch(sender -> sender.service().equals(service));
    }

    /**
     * Returns the rules in the group that receive an output with this key. The list is empty if nothing receives the
     * output. The optional is empty if the output goes through RabbitMQ instead.
     */
    public Optional<List<Instance>> targetsInGroup(String key) {
        // A key without an entry of its own falls back to 'default'. Some kinds of rule have keys that never fall back.
        boolean hasEntry = targetCountByKey.containsKey(key)
                || Rule.optInKeys(readyMade.name()).contains(key);
        return Optional.ofNullable(internalRoutes.get(hasEntry ? key : Kanban.DEFAULT_KEY));
    }

    /** Returns the rules in the group that this one sends to directly. */
    public List<Instance> nextRules() {
        return internalRoutes.values().stream().flatMap(List::stream).distinct().toList();
    }

    /** Hashes only the instance, because the context may hold 100,000 limits. */
    @Override
    public int hashCode() {
        return instance.hashCode();
    }
}
