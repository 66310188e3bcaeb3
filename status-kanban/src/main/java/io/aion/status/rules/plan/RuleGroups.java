package io.aion.status.rules.plan;

import io.aion.catalog.Trait;
import io.aion.kanban.Kanban;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.rules.LimitTable;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Partitions the rules of {@code services.yml} into groups whose members pass kanban to each other without a queue.
 *
 * <p>A rule is a built-in microservice that runs inside status-kanban; all other microservices are programs. A window
 * is a rule that aggregates its input over a period. An entry is one key of {@code nextService} with its targets. A
 * source brings data into the pipeline, for example from a machine.
 */
public final class RuleGroups {

    private final ServicesFile file;
    private final Map<String, Microservice> renamed;
    /** The removed instances that still drain their queues, each with the last revision that contained it. */
    private final Map<Instance, ServicesFile> leaving;

    private final Function<Microservice, LimitTable> limits;
    private final Map<ServicesFile, InstanceRoutes> routesByFile = new IdentityHashMap<>();
    private final Map<Instance, Microservice> services = new LinkedHashMap<>();
    private final Map<Instance, Set<Instance>> senders = new HashMap<>();

    private RuleGroups(ServicesFile file, Map<Instance, ServicesFile> leaving, Function<Microservice, LimitTable> limits) {
        this.file = file;
        renamed = file.servicesByFormerName();
        this.limits = limits;
        this.leaving = leaving;
        for (Microservice service : file.microservices().values()) {
            for (int number = 1; number <= service.scale(); number++) {
                services.put(new Instance(service.name(), number), service);
            }
        }
        leaving.forEach((instance, last) ->
                services.put(instance, last.microservice(instance.service()).orElseThrow()));
        services.forEach((sender, service) -> service.nextService().keySet().stream()
                .flatMap(key -> localTargets(routes(sender).destinationsOfEntry(service, key, sender.number())).stream())
                .forEach(target ->
                        senders.computeIfAbsent(target, _ -> new HashSet<>()).add(sender)));
    }

    /**
     * Returns the groups, each in topological order with upstream rules first.
     *
     * @param leaving the removed instances, each with the last revision that contained it
     * @param ownName the device name to use if the file sets none
     */
    public static Set<List<RuleDefinition>> of(
            ServicesFile file,
            Map<Instance, ServicesFile> leaving,
            Function<Microservice, LimitTable> limits,
            String ownName) {
        return new RuleGroups(file, leaving, limits).groups(file.deviceName().isEmpty() ? ownName : file.deviceName());
    }

    /** Returns the given microservice and all local microservices whose kanban can reach it, directly or indirectly. */
    public static Set<String> upstreamOf(ServicesFile file, String service) {
        RuleGroups graph = new RuleGroups(file, Map.of(), _ -> LimitTable.NONE);
        return reachable(new Instance(service, 1), graph.senders, _ -> true).stream()
                .map(Instance::service)
                .collect(Collectors.toSet());
    }

    private Set<List<RuleDefinition>> groups(String device) {
        // This sorts topologically: outside a loop, a rule has more upstream rules than any of its senders.
        List<RuleDefinition> rules = services.keySet().stream()
                .filter(this::isRule)
                .sorted(Comparator.comparingInt(
                        rule -> reachable(rule, senders, this::isRule).size()))
                .map(rule -> define(rule, device))
                .toList();
        // A group is a connected component of the routes that need no queue.
        Map<Instance, Set<Instance>> neighbours = new HashMap<>();
        for (RuleDefinition rule : rules) {
            for (Instance next : rule.next()) {
                neighbours.computeIfAbsent(next, _ -> new HashSet<>()).add(rule.instance());
                neighbours
                        .computeIfAbsent(rule.instance(), _ -> new HashSet<>())
                        .add(next);
            }
        }
        return Set.copyOf(rules.stream()
                .collect(Collectors.groupingBy(rule -> reachable(rule.instance(), neighbours, _ -> true)))
                .values());
    }

    /** Derives a rule's definition from its position in the pipeline. {@link RuleDefinition} explains each set. */
    private RuleDefinition define(Instance rule, String device) {
        Set<Instance> upstream = reachable(rule, senders, this::forwards);
        upstream.remove(rule);
        // The rule's timers wait for the kanban that upstream programs are handling. An alarm waits only for built-in
        // programs. With a user's program, AION may learn only seconds later that a kanban is finished.
        Set<Instance> awaited = upstream.stream()
                .filter(one -> !isRule(one)
                        && (service(one).readyMade().isPresent()
                                || !service(rule).has(Trait.RAISES_ALARMS)))
                .collect(Collectors.toSet());
        Microservice service = service(rule);
        // Exclude the rules that are in a loop with this one.
        Set<Instance> rulesBefore = upstream.stream()
                .filter(one ->
                        isRule(one) && !reachable(one, senders, this::forwards).contains(rule))
                .collect(Collectors.toSet());
        // Where routes join, at this rule or upstream, kanban can arrive out of order.
        boolean merges = Stream.concat(Stream.of(rule), upstream.stream())
                .map(one -> senders.getOrDefault(one, Set.of()))
                .anyMatch(from -> from.size() > 1 && !Collections.disjoint(from, upstream));
        return new RuleDefinition(
                rule,
                service.readyMade().orElseThrow(),
                leaving.getOrDefault(rule, file).ruleContext(service, limits.apply(service)),
                role(rule),
                file.formerNames(rule.service()),
                device,
                service.order() == Microservice.Order.STRICT,
                service.inMemory(),
                routes(rule).inMemoryKeys(service),
                routes(rule).receiverCounts(service, rule.number()),
                // The sources, such as cameras, whose outage leaves the rule without input.
                reachable(rule, senders, one -> forwards(one) || service(one).has(Trait.SENDS_PAYLOADS)).stream()
                        .filter(one -> service(one).has(Trait.SOURCE) && !isRule(one))
                        .collect(Collectors.toSet()),
                pictureFolders(rule),
                internalRoutes(rule),
                upstream,
                awaited,
                rulesBefore,
                senders.getOrDefault(rule, Set.of()).stream()
                        .filter(this::isRule)
                        .collect(Collectors.toSet()),
                // Whether the rule is a window whose input can arrive out of order, so that only its timer may close
                // it.
                service.isWindow()
                        && (merges
                                || rulesBefore.stream()
                                        .anyMatch(one -> service(one).isWindow())));
    }

    /**
     * Returns the directories for a rule's pictures, normally just the rule's own. An alarm without
     * {@code personalData} instead uses those of the upstream microservices that declare it, if there are any. Their
     * retention period and erasure then cover the pictures.
     */
    private List<String> pictureFolders(Instance rule) {
        boolean inherits = service(rule).has(Trait.RAISES_ALARMS)
                && service(rule).personalData().isEmpty();
        List<Instance> personal = reachable(rule, senders, _ -> inherits).stream()
                .filter(one -> service(one).personalData().isPresent())
                .toList();
        return (personal.isEmpty() ? List.of(rule) : personal)
                .stream()
                        .map(one -> one.service() + "_" + one.number())
                        .sorted()
                        .toList();
    }

    /**
     * Returns why an instance runs. A removed instance only drains its queue. If it is a window that was removed by
     * lowering {@code scale}, it is {@code CLOSING} and also emits its open windows.
     */
    private RuleDefinition.Role role(Instance rule) {
        if (!leaving.containsKey(rule)) {
            return RuleDefinition.Role.WANTED;
        }
        return service(rule).isWindow()
                        && file.microservice(rule.service())
                                .filter(Microservice::isWindow)
                                .isPresent()
                ? RuleDefinition.Role.CLOSING
                : RuleDefinition.Role.DRAINING;
    }

    /**
     * Returns whether an instance forwards the kanban in its queue. A source does not count: its queue holds writes to
     * a machine, and those must not delay the alarm that the machine is unreachable.
     */
    private boolean forwards(Instance instance) {
        return service(instance).hasQueue() && !service(instance).has(Trait.SOURCE);
    }

    private InstanceRoutes routes(Instance instance) {
        return routesByFile.computeIfAbsent(leaving.getOrDefault(instance, file), InstanceRoutes::of);
    }

    /**
     * Returns the {@code nextService} entries that stay inside the group. An entry can't be split, because RabbitMQ
     * would route the kanban to all its targets.
     */
    private Map<String, List<Instance>> internalRoutes(Instance rule) {
        Microservice service = service(rule);
        InstanceRoutes routes = routes(rule);
        // A target must be reached through its queue in two cases. One is a rule in a loop with this one. The other is
        // a target that another entry already reaches through RabbitMQ, because kanban passed in memory would overtake
        // the queued ones.
        Set<Instance> queued = reachable(rule, senders, this::isRule);
        Map<String, List<Instance>> inside = new TreeMap<>();
        // An entry that needs queues adds to the queued targets, which may affect other entries. Repeat until nothing
        // changes.
        int known;
        do {
            known = queued.size();
            inside.clear();
            for (String key : service.nextService().keySet()) {
                List<Destination> entry = routes.destinationsOfEntry(service, key, rule.number());
                List<Instance> targets = localTargets(entry);
                // An entry is internal if all its targets are local rules that need no queue. An entry without targets
                // is internal if it ends the flow, and the rule passes on each input.
                boolean stays = entry.isEmpty()
                        ? service(rule).has(Trait.HANDS_ON_EACH) && routes.endsFlow(rule.service(), key)
                        : targets.size() == entry.size()
                                && targets.stream().allMatch(one -> isRule(one) && !queued.contains(one));
                if (stays) {
                    inside.put(key, targets);
                } else {
                    queued.addAll(targets);
                }
            }
        } while (queued.size() > known);
        if (service.nextService().isEmpty() && service(rule).has(Trait.HANDS_ON_EACH)) {
            inside.put(Kanban.DEFAULT_KEY, List.of());
        }
        return inside;
    }

    /** Returns the start and all instances that are reachable from it through instances that pass the test. */
    private static Set<Instance> reachable(
            Instance start, Map<Instance, Set<Instance>> edges, Predicate<Instance> test) {
        Set<Instance> found = new HashSet<>(Set.of(start));
        Deque<Instance> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            for (Instance next : edges.getOrDefault(open.remove(), Set.of())) {
                if (test.test(next) && found.add(next)) {
                    open.add(next);
                }
            }
        }
        return found;
    }

    /**
     * Returns an entry's local targets under their current names. The routes of a removed rule may still use former
     * names.
     */
    private List<Instance> localTargets(List<Destination> entry) {
        return entry.stream()
                .filter(Destination::isLocal)
                .map(target -> new Instance(
                        renamed.get(target.service()) instanceof Microservice current
                                ? current.name()
                                : target.service(),
                        target.instanceNumber()))
                .toList();
    }

    private boolean isRule(Instance instance) {
        return services.get(instance) instanceof Microservice service && service.isRule();
    }

    private Microservice service(Instance instance) {
        return Objects.requireNonNull(services.get(instance));
    }
}
