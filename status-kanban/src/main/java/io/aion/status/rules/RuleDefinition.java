package io.aion.status.rules;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.catalog.Trait;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.rules.Rule;
import io.aion.rules.RuleContext;
import io.aion.services.Microservice;
import io.aion.services.ReadyMade;
import io.aion.services.ServicesFile;
import io.aion.topology.InMemoryKeys;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * All that services.yml says about one instance of a rule. The host starts the instance anew if it changes.
 *
 * @param device this device's name
 * @param upstream the queues in which kanban wait that may still reach it
 */
record RuleDefinition(
        Instance instance,
        ReadyMade readyMade,
        RuleContext context,
        String renamedFrom,
        String device,
        boolean strictOrder,
        InMemoryKeys inMemory,
        Set<String> upstream) {

    /** Of each instance of each rule in the file. */
    static Map<Instance, RuleDefinition> of(ServicesFile file, String ownName) {
        Map<Instance, RuleDefinition> all = new HashMap<>();
        if (file.microservices().values().stream().noneMatch(Microservice::isRule)) {
            return all;
        }
        Map<Instance, Set<Instance>> senders = senders(file);
        for (Microservice service : file.microservices().values()) {
            for (int number = 1; service.isRule() && number <= service.scale(); number++) {
                Instance instance = new Instance(service.name(), number);
                all.put(
                        instance,
                        new RuleDefinition(
                                instance,
                                service.readyMade().orElseThrow(),
                                file.ruleContext(service),
                                service.renamedFrom(),
                                file.deviceName().isEmpty() ? ownName : file.deviceName(),
                                service.order() == Microservice.Order.STRICT,
                                InstanceRoutes.of(file).inMemoryKeys(service),
                                upstream(instance, senders)));
            }
        }
        return all;
    }

    String kind() {
        return readyMade.name();
    }

    boolean hasState() {
        return rule().keepsState();
    }

    boolean has(Trait trait) {
        return ReadyMadeCatalog.has(kind(), trait);
    }

    Rule rule() {
        return Rule.of(kind(), readyMade.settings(), context);
    }

    String queue() {
        return Names.beforeQueue(instance.service(), instance.number());
    }

    /** Leaves out ready-made programs: writes that wait for a machine that is away must not hide its silence. */
    private static Map<Instance, Set<Instance>> senders(ServicesFile file) {
        InstanceRoutes routes = InstanceRoutes.of(file);
        Map<Instance, Set<Instance>> senders = new HashMap<>();
        for (Microservice service : file.microservices().values()) {
            boolean passesOn = service.hasQueue() && (service.readyMade().isEmpty() || service.isRule());
            for (int number = 1; passesOn && number <= service.scale(); number++) {
                for (String key : service.nextService().keySet()) {
                    for (Destination target : routes.targets(service.name(), key, number)) {
                        if (target.local()) {
                            senders.computeIfAbsent(
                                            new Instance(target.service(), target.number()), _ -> new HashSet<>())
                                    .add(new Instance(service.name(), number));
                        }
                    }
                }
            }
        }
        return senders;
    }

    private static Set<String> upstream(Instance instance, Map<Instance, Set<Instance>> senders) {
        Set<String> queues = new HashSet<>();
        Deque<Instance> next = new ArrayDeque<>(senders.getOrDefault(instance, Set.of()));
        while (!next.isEmpty()) {
            Instance sender = next.remove();
            if (queues.add(Names.beforeQueue(sender.service(), sender.number()))) {
                next.addAll(senders.getOrDefault(sender, Set.of()));
            }
        }
        return Set.copyOf(queues);
    }
}
