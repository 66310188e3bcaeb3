package io.aion.ctl.trial.engine;

import io.aion.catalog.Trait;
import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.lists.LimitsFile;
import io.aion.lists.LimitsReader;
import io.aion.lists.LimitsSource;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.routes.InstanceRoutes.Edge;
import io.aion.rules.LimitTable;
import io.aion.rules.Rule;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.InstanceNumbers;
import io.aion.topology.Names.Instance;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The wiring of a services.yml: a graph of which microservice sends to which. It uses the same {@link InstanceRoutes}
 * as the topology on RabbitMQ. A receiver on a device outside this file is named {@code DEVICE/NAME}.
 *
 * <p>Tests and dry runs use the graph to route kanban in memory. They run only selected rules and sandboxed programs. A
 * rule is a built-in microservice that only computes.
 */
public final class Wiring {

    private final ServicesFile file;
    private final Set<String> workers;
    private final Function<LimitsSource, LimitTable> limitsLoader;
    private final InstanceRoutes routes;
    private final Map<String, Set<String>> receiversBySender = new HashMap<>();
    private final Map<String, Set<String>> sendersByReceiver = new HashMap<>();
    private final Map<String, Rule> ruleCache = new HashMap<>();

    /**
     * Creates the graph.
     *
     * @param workers the other devices whose microservices the file also defines
     */
    public Wiring(ServicesFile file, Set<String> workers) {
        this(file, workers, _ -> LimitTable.NONE);
    }

    private Wiring(ServicesFile file, Set<String> workers, Function<LimitsSource, LimitTable> limitsLoader) {
        this.file = file;
        this.limitsLoader = limitsLoader;
        this.workers = Set.copyOf(workers);
        routes = InstanceRoutes.of(file);
        for (Edge edge : routes.edges()) {
            String target = qualifiedName(edge.device(), edge.target());
            receiversBySender
                    .computeIfAbsent(edge.source(), _ -> new LinkedHashSet<>())
                    .add(target);
            sendersByReceiver
                    .computeIfAbsent(target, _ -> new LinkedHashSet<>())
                    .add(edge.source());
        }
    }

    /**
     * Returns a copy whose rules read their limits files from this folder. {@link #rule} throws
     * {@link CommandFailedException} for an invalid file.
     */
    public Wiring withLimits(Supplier<Path> folder) {
        return new Wiring(file, workers, source -> {
            LimitsFile parsed = LimitsReader.read(folder.get(), source);
            if (!parsed.errors().isEmpty()) {
                throw new CommandFailedException(
                        ExitCode.WRONG_FILE, parsed.errors().getFirst());
            }
            return parsed.limits();
        });
    }

    /** Returns the microservices by name, in file order. */
    public Map<String, Microservice> services() {
        return file.microservices();
    }

    /** Returns the parsed services.yml. */
    public ServicesFile file() {
        return file;
    }

    /** Returns the names of all possible receivers, including those on other devices. */
    public Set<String> receiverNames() {
        Set<String> names = new LinkedHashSet<>(services().keySet());
        names.addAll(sendersByReceiver.keySet());
        return names;
    }

    /** Returns whether the microservice is a rule. */
    public boolean isRule(String name) {
        return file.hasMicroservice(name, Microservice::isRule);
    }

    /**
     * Returns whether the microservice is a program that can run in a sandbox: a user's program that receives kanban,
     * or a model that scores readings. Returns false for a user's copy of a connector that accesses external systems.
     */
    public boolean isProgram(String name) {
        return file.hasMicroservice(
                name,
                service -> !service.isRule()
                        && (service.builtInConnector().isEmpty() || isModelOnReadings(service))
                        && !service.has(Trait.REACHES_WORLD)
                        && service.hasQueue());
    }

    /**
     * Returns whether the microservice runs a model on metadata fields. A model on binary payloads, such as images,
     * can't run, because the log has no payloads. Tests stub such a model with {@code answers}.
     */
    private static boolean isModelOnReadings(Microservice service) {
        return service.has(Trait.LOADS_MODELS) && service.hasSetting("fields");
    }

    /** Returns whether a {@link Pipeline} can run the microservice. Connectors with side effects never run. */
    public boolean canRun(String name) {
        return isRule(name) || isProgram(name);
    }

    /**
     * Returns how long an input can influence a microservice's outputs: the sum of the rules' {@link Rule#maxDelayMillis} on
     * the longest path to it. Upstream, only the microservices in {@code runningServices} count.
     */
    public Duration lookback(String name, Set<String> runningServices) {
        Map<String, Long> lookbackMillis = new HashMap<>();
        for (String service : topologicalOrder()) {
            if (runningServices.contains(service) || service.equals(name)) {
                long upstreamMillis = senders(service).stream()
                        .mapToLong(sender -> lookbackMillis.getOrDefault(sender, 0L))
                        .max()
                        .orElse(0);
                lookbackMillis.put(
                        service,
                        upstreamMillis + (isRule(service) ? rule(service).maxDelayMillis() : 0));
            }
        }
        return Duration.ofMillis(lookbackMillis.getOrDefault(name, 0L));
    }

    /** Returns the rule with this name. The microservice must be a rule. */
    public Rule rule(String name) {
        Microservice service = file.microservice(name).orElseThrow();
        return ruleCache.computeIfAbsent(
                name,
                _ -> file.createRule(
                        service, LimitsSource.of(service).map(limitsLoader).orElse(LimitTable.NONE)));
    }

    /** Returns whether the microservice is a rule whose outputs depend on earlier kanban. */
    public boolean keepsState(String name) {
        return isRule(name) && rule(name).keepsState();
    }

    /** Returns the instances that receive this kanban. */
    public List<Instance> receivers(OutputKanban kanban) {
        if (!kanban.receiverOverride().isEmpty()) {
            return List.of(new Instance(kanban.receiverOverride(), 1));
        }
        List<Instance> receivers = new ArrayList<>();
        Instance sender = kanban.sender();
        for (Destination target : routes.destinations(sender.service(), kanban.connectionKey(), sender.number())) {
            String name = qualifiedName(target.device(), target.service());
            int scale = file.microservice(name).map(Microservice::scale).orElse(target.instanceNumber());
            // Wrap the instance number around if the receiver has fewer instances.
            receivers.add(new Instance(name, InstanceNumbers.sameOrWrapped(target.instanceNumber(), scale)));
        }
        return receivers;
    }

    /** Returns whether a kanban without a receiver is the intended end of its flow, rather than a routing error. */
    public boolean endsFlow(OutputKanban kanban) {
        return routes.endsFlow(kanban.sender().service(), kanban.connectionKey());
    }

    /** Returns the microservices that send directly to this one. */
    public Set<String> senders(String name) {
        return sendersByReceiver.getOrDefault(name, Set.of());
    }

    /**
     * Returns the microservices downstream of {@code names}. The search includes each microservice that it reaches, but
     * continues past it only if {@code canTraverse} accepts it.
     */
    public Set<String> downstream(Collection<String> names, Predicate<String> canTraverse) {
        return reachable(names, receiversBySender, canTraverse);
    }

    /**
     * Returns the microservices upstream of {@code names}. The search includes each microservice that it reaches, but
     * continues past it only if {@code canTraverse} accepts it.
     */
    public Set<String> upstream(Collection<String> names, Predicate<String> canTraverse) {
        return reachable(names, sendersByReceiver, canTraverse);
    }

    /** Returns the microservices with each sender before its receivers, as far as loops allow. */
    public List<String> topologicalOrder() {
        List<String> order = new ArrayList<>();
        Set<String> visited = new HashSet<>();
        services().keySet().forEach(name -> addAfterSenders(name, visited, order));
        return order;
    }

    private void addAfterSenders(String name, Set<String> visited, List<String> order) {
        if (visited.add(name)) {
            senders(name).forEach(sender -> addAfterSenders(sender, visited, order));
            order.add(name);
        }
    }

    private static Set<String> reachable(
            Collection<String> from, Map<String, Set<String>> edges, Predicate<String> canTraverse) {
        Set<String> reached = new LinkedHashSet<>();
        Deque<String> toVisit = new ArrayDeque<>(from);
        while (!toVisit.isEmpty()) {
            for (String name : edges.getOrDefault(toVisit.remove(), Set.of())) {
                if (reached.add(name) && canTraverse.test(name)) {
                    toVisit.add(name);
                }
            }
        }
        return reached;
    }

    private String qualifiedName(String device, String service) {
        return device.isEmpty() || device.equals(file.deviceName()) || workers.contains(device)
                ? service
                : device + "/" + service;
    }
}
