package io.aion.status.rules.plan;

import io.aion.catalog.Trait;
import io.aion.kanban.Kanban;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.rules.LimitTable;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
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
public final class RuleGroupPlanner {

    private final ServicesFile file;
    private final Map<String, Microservice> renamedServices;
    /** The removed instances that still drain their queues, each with the last revision that contained it. */
    private final Map<Instance, ServicesFile> leavingRules;

    /** The instances that do not run on the newest revision, each with its revision. They are removed or held. */
    private final Map<Instance, ServicesFile> earlierFiles;

    private final RuleAdoption adoption;
    private final Function<Microservice, LimitTable> limitsLookup;
    private final Map<ServicesFile, InstanceRoutes> routesByFile = new IdentityHashMap<>();
    private final Map<ServicesFile, SourceGraph> graphByFile = new IdentityHashMap<>();
    private final Map<Instance, Microservice> serviceByInstance = new LinkedHashMap<>();
    private final Map<Instance, Set<Instance>> sendersByReceiver = new HashMap<>();
    private final Map<Instance, Set<Instance>> upstreamByRule = new HashMap<>();

    private RuleGroupPlanner(
            RuleAdoption adoption,
            Map<Instance, ServicesFile> leavingRules,
            Function<Microservice, LimitTable> limitsLookup) {
        this.adoption = adoption;
        file = adoption.file();
        renamedServices = file.servicesByFormerName();
        this.limitsLookup = limitsLookup;
        this.leavingRules = leavingRules;
        earlierFiles = new LinkedHashMap<>(leavingRules);
        for (Microservice service : file.microservices().values()) {
            for (int number = 1; number <= service.scale(); number++) {
                serviceByInstance.put(new Instance(service.name(), number), service);
                if (adoption.held().get(service.name()) instanceof ServicesFile earlier
                        && number
                                <= earlier.microservice(service.name())
                                        .orElseThrow()
                                        .scale()) {
                    earlierFiles.put(new Instance(service.name(), number), earlier);
                }
            }
        }
        earlierFiles.forEach((instance, lastFile) -> serviceByInstance.put(
                instance, lastFile.microservice(instance.service()).orElseThrow()));
        serviceByInstance.forEach((sender, service) -> service.nextService().keySet().stream()
                .flatMap(key ->
                        localTargets(routesOf(sender).destinationsOfEntry(service, key, sender.number())).stream())
                .forEach(target -> sendersByReceiver
                        .computeIfAbsent(target, _ -> new HashSet<>())
                        .add(sender)));
    }

    /**
     * Returns the groups, each in topological order with upstream rules first.
     *
     * @param leavingRules the removed instances, each with the last revision that contained it
     * @param defaultDeviceName the device name to use if the file sets none
     */
    public static Set<List<RuleDefinition>> plan(
            RuleAdoption adoption,
            Map<Instance, ServicesFile> leavingRules,
            Function<Microservice, LimitTable> limitsLookup,
            String defaultDeviceName) {
        String deviceName = adoption.file().deviceName();
        return new RuleGroupPlanner(adoption, leavingRules, limitsLookup)
                .buildGroups(deviceName.isEmpty() ? defaultDeviceName : deviceName);
    }

    /** Returns the given microservice and all local microservices whose kanban can reach it, directly or indirectly. */
    public static Set<String> upstreamOf(ServicesFile file, String service) {
        RuleGroupPlanner graph = new RuleGroupPlanner(RuleAdoption.complete(file), Map.of(), _ -> LimitTable.NONE);
        return findReachable(new Instance(service, 1), graph.sendersByReceiver, _ -> true).stream()
                .map(Instance::service)
                .collect(Collectors.toSet());
    }

    private Set<List<RuleDefinition>> buildGroups(String deviceName) {
        // This sorts topologically: outside a loop, a rule always has more upstream rules than any of its senders has.
        List<RuleDefinition> rules = serviceByInstance.keySet().stream()
                .filter(this::isRule)
                .sorted(Comparator.comparingInt(rule ->
                        findReachable(rule, sendersByReceiver, this::isRule).size()))
                .map(rule -> define(rule, deviceName))
                .toList();
        // A group is a connected component of the routes that need no queue.
        Map<Instance, Set<Instance>> neighbours = new HashMap<>();
        for (RuleDefinition rule : rules) {
            for (Instance next : rule.nextRules()) {
                neighbours.computeIfAbsent(next, _ -> new HashSet<>()).add(rule.instance());
                neighbours
                        .computeIfAbsent(rule.instance(), _ -> new HashSet<>())
                        .add(next);
            }
        }
        return Set.copyOf(rules.stream()
                .collect(Collectors.groupingBy(rule -> findReachable(rule.instance(), neighbours, _ -> true)))
                .values());
    }

    /** Derives a rule's definition from its position in the pipeline. {@link RuleDefinition} explains each set. */
    private RuleDefinition define(Instance rule, String deviceName) {
        Set<Instance> upstream = queuedUpstream(rule);
        // The rule's timers wait for the kanban that upstream programs are handling. An alarm waits only for built-in
        // programs, because with a user's program, AION may learn only seconds later that a kanban is finished.
        Set<Instance> awaitedPrograms = upstream.stream()
                .filter(other -> !isRule(other)
                        && (serviceOf(other).readyMade().isPresent()
                                || !serviceOf(rule).has(Trait.RAISES_ALARMS)))
                .collect(Collectors.toSet());
        Microservice service = serviceOf(rule);
        // Exclude the rules that are in a loop with this one.
        Set<Instance> upstreamRules = upstream.stream()
                .filter(other -> isRule(other) && !queuedUpstream(other).contains(rule))
                .collect(Collectors.toSet());
        // Where routes join, at this rule or upstream, kanban can arrive out of order.
        boolean hasMergingRoutes = Stream.concat(Stream.of(rule), upstream.stream())
                .map(other -> sendersByReceiver.getOrDefault(other, Set.of()))
                .anyMatch(senders -> senders.size() > 1 && !Collections.disjoint(senders, upstream));
        SourceGraph graph = graphByFile.computeIfAbsent(earlierFiles.getOrDefault(rule, file), SourceGraph::new);
        return new RuleDefinition(
                rule,
                service.readyMade().orElseThrow(),
                graph.file().ruleContext(service, limitsLookup.apply(service), graph),
                roleOf(rule),
                file.formerNames(rule.service()),
                deviceName,
                service.order() == Microservice.Order.STRICT,
                service.inMemory(),
                routesOf(rule).inMemoryKeys(service),
                routesOf(rule).receiverCounts(service, rule.number()),
                // The sources, such as cameras, whose outage leaves the rule without input.
                findReachable(
                                rule,
                                sendersByReceiver,
                                other -> forwardsQueuedKanban(other)
                                        || serviceOf(other).has(Trait.SENDS_PAYLOADS))
                        .stream()
                        .filter(other -> serviceOf(other).has(Trait.SOURCE) && !isRule(other))
                        .collect(Collectors.toSet()),
                pictureFolders(rule),
                internalRoutes(rule),
                upstream,
                awaitedPrograms,
                upstreamRules,
                sendersByReceiver.getOrDefault(rule, Set.of()).stream()
                        .filter(this::isRule)
                        .collect(Collectors.toSet()),
                // Whether the rule is a window whose input can arrive out of order, so that only its timer may close
                // it.
                service.isWindow()
                        && (hasMergingRoutes
                                || upstreamRules.stream()
                                        .anyMatch(other -> serviceOf(other).isWindow())));
    }

    /** Returns the other instances whose queued kanban may still reach a rule. */
    private Set<Instance> queuedUpstream(Instance rule) {
        return upstreamByRule.computeIfAbsent(rule, _ -> {
            Set<Instance> upstream = findReachable(rule, sendersByReceiver, this::forwardsQueuedKanban);
            upstream.remove(rule);
            return upstream;
        });
    }

    /**
     * Returns the directories for a rule's pictures, normally just the rule's own. An alarm without
     * {@code personalData} instead uses those of the upstream microservices that declare it, if there are any. The
     * pictures are then expired and erased together with the data of those microservices.
     */
    private List<String> pictureFolders(Instance rule) {
        boolean usesUpstreamFolders = serviceOf(rule).has(Trait.RAISES_ALARMS)
                && serviceOf(rule).personalData().isEmpty();
        List<Instance> personalDataOwners = findReachable(rule, sendersByReceiver, _ -> usesUpstreamFolders).stream()
                .filter(other -> serviceOf(other).personalData().isPresent())
                .toList();
        return (personalDataOwners.isEmpty() ? List.of(rule) : personalDataOwners)
                .stream()
                        .map(other -> other.service() + "_" + other.number())
                        .sorted()
                        .toList();
    }

    /**
     * Returns why an instance runs. A removed instance only drains its queue. If it is a window that was removed by
     * lowering {@code scale}, it is {@code CLOSING} and also emits its open windows.
     */
    private RuleDefinition.Role roleOf(Instance rule) {
        if (!leavingRules.containsKey(rule)) {
            // A held rule's further instances, which a higher scale adds, have no earlier revision either.
            boolean isWaiting = adoption.waiting().contains(rule.service())
                    || (adoption.held().containsKey(rule.service()) && !earlierFiles.containsKey(rule));
            return isWaiting ? RuleDefinition.Role.WAITING : RuleDefinition.Role.WANTED;
        }
        return serviceOf(rule).isWindow()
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
    private boolean forwardsQueuedKanban(Instance instance) {
        return serviceOf(instance).hasQueue() && !serviceOf(instance).has(Trait.SOURCE);
    }

    private InstanceRoutes routesOf(Instance instance) {
        return routesByFile.computeIfAbsent(earlierFiles.getOrDefault(instance, file), InstanceRoutes::of);
    }

    /**
     * Returns the {@code nextService} entries that stay inside the group. An entry can't be split, because RabbitMQ
     * would route the kanban to all its targets.
     */
    private Map<String, List<Instance>> internalRoutes(Instance rule) {
        Microservice service = serviceOf(rule);
        InstanceRoutes routes = routesOf(rule);
        // A target must be reached through its queue in two cases. One is a rule in a loop with this one. The other is
        // a target that another entry already reaches through RabbitMQ, because kanban passed in memory would overtake
        // the queued ones.
        Set<Instance> queuedTargets = findReachable(rule, sendersByReceiver, this::isRule);
        Map<String, List<Instance>> targetsByKey = new TreeMap<>();
        // An entry that needs queues adds to the queued targets, which may affect other entries. Repeat until nothing
        // changes.
        int previousCount;
        do {
            previousCount = queuedTargets.size();
            targetsByKey.clear();
            for (String key : service.nextService().keySet()) {
                List<Destination> destinations = routes.destinationsOfEntry(service, key, rule.number());
                List<Instance> targets = localTargets(destinations);
                // An entry is internal if all its targets are local rules that need no queue. An entry without targets
                // is internal only if it ends the flow and the rule passes on each input.
                boolean isInternal = destinations.isEmpty()
                        ? serviceOf(rule).has(Trait.HANDS_ON_EACH) && routes.endsFlow(rule.service(), key)
                        : targets.size() == destinations.size()
                                && targets.stream().allMatch(other -> isRule(other) && !queuedTargets.contains(other));
                if (isInternal) {
                    targetsByKey.put(key, targets);
                } else {
                    queuedTargets.addAll(targets);
                }
            }
        } while (queuedTargets.size() > previousCount);
        if (service.nextService().isEmpty() && serviceOf(rule).has(Trait.HANDS_ON_EACH)) {
            targetsByKey.put(Kanban.DEFAULT_KEY, List.of());
        }
        return targetsByKey;
    }

    /**
     * Returns whether a group only has windows on which no rule depends. At AION's start, such a group lets the limits
     * load first, because its state can be large enough to keep a small processor busy.
     */
    public static boolean canStartLate(List<RuleDefinition> group, List<RuleDefinition> allRules) {
        return group.stream()
                .allMatch(rule -> rule.kind().equals("window")
                        && allRules.stream().noneMatch(other -> other.upstream().contains(rule.instance())));
    }

    /**
     * Returns the start, and all instances that pass the filter and are reachable from the start through instances that
     * also pass it.
     */
    private static Set<Instance> findReachable(
            Instance start, Map<Instance, Set<Instance>> edges, Predicate<Instance> filter) {
        Set<Instance> visited = new HashSet<>(Set.of(start));
        Deque<Instance> toVisit = new ArrayDeque<>(visited);
        while (!toVisit.isEmpty()) {
            for (Instance next : edges.getOrDefault(toVisit.remove(), Set.of())) {
                if (filter.test(next) && visited.add(next)) {
                    toVisit.add(next);
                }
            }
        }
        return visited;
    }

    /**
     * Returns an entry's local targets under their current names. The routes of a removed rule may still use former
     * names.
     */
    private List<Instance> localTargets(List<Destination> entry) {
        return entry.stream()
                .filter(Destination::isLocal)
                .map(target -> new Instance(
                        renamedServices.get(target.service()) instanceof Microservice current
                                ? current.name()
                                : target.service(),
                        target.instanceNumber()))
                .toList();
    }

    private boolean isRule(Instance instance) {
        return serviceByInstance.get(instance) instanceof Microservice service && service.isRule();
    }

    private Microservice serviceOf(Instance instance) {
        return Objects.requireNonNull(serviceByInstance.get(instance));
    }
}
