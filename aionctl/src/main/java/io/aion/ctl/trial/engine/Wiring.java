package io.aion.ctl.trial.engine;

import io.aion.catalog.Trait;
import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.lists.LimitsFile;
import io.aion.lists.LimitsReader;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.routes.InstanceRoutes.Edge;
import io.aion.rules.Limits;
import io.aion.rules.Rule;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import io.aion.topology.Numbers;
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
 * <p>Tests and dry runs use the graph to route kanban in memory. They run only selected microservices: rules (built-in
 * microservices that only compute), and programs in a sandbox.
 */
public final class Wiring {

    private final ServicesFile file;
    private final Set<String> workers;
    private final Function<String, Limits> limits;
    private final InstanceRoutes routes;
    private final Map<String, Set<String>> next = new HashMap<>();
    private final Map<String, Set<String>> previous = new HashMap<>();
    private final Map<String, Rule> rules = new HashMap<>();

    /**
     * Creates the graph.
     *
     * @param workers the other devices whose microservices the file also defines
     */
    public Wiring(ServicesFile file, Set<String> workers) {
        this(file, workers, _ -> Limits.NONE);
    }

    private Wiring(ServicesFile file, Set<String> workers, Function<String, Limits> limits) {
        this.file = file;
        this.limits = limits;
        this.workers = Set.copyOf(workers);
        routes = InstanceRoutes.of(file);
        for (Edge edge : routes.edges()) {
            String target = name(edge.device(), edge.target());
            next.computeIfAbsent(edge.source(), _ -> new LinkedHashSet<>()).add(target);
            previous.computeIfAbsent(target, _ -> new LinkedHashSet<>()).add(edge.source());
        }
    }

    /**
     * Returns a copy whose rules read their limits files from this folder. {@link #rule} throws
     * {@link CommandFailedException} for an invalid file.
     */
    public Wiring withLimits(Supplier<Path> folder) {
        return new Wiring(file, workers, name -> {
            LimitsFile parsed = LimitsReader.read(folder.get(), name);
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
    public Set<String> names() {
        Set<String> names = new LinkedHashSet<>(services().keySet());
        names.addAll(previous.keySet());
        return names;
    }

    /** Returns whether the microservice is a rule. */
    public boolean isRule(String name) {
        return file.microservice(name).filter(Microservice::isRule).isPresent();
    }

    /**
     * Returns whether the microservice is a program that can run in a sandbox: a user's program that receives kanban,
     * or a model that scores readings. Returns false for a user's copy of a connector that accesses external systems.
     */
    public boolean isProgram(String name) {
        return file.microservice(name)
                .filter(service -> !service.isRule()
                        && (service.readyMadeProgram().isEmpty() || isModelOnReadings(service))
                        && !service.has(Trait.REACHES_WORLD)
                        && service.hasQueue())
                .isPresent();
    }

    /**
     * Returns whether the microservice runs a model on metadata fields. A model on binary payloads, such as images,
     * can't run, because the log has no payloads. Tests stub such a model with {@code answers}.
     */
    private static boolean isModelOnReadings(Microservice service) {
        return service.has(Trait.LOADS_MODELS)
                && service.readyMade().orElseThrow().settings().containsKey("fields");
    }

    /** Returns whether a {@link Pipeline} can run the microservice. Connectors with side effects never run. */
    public boolean canRun(String name) {
        return isRule(name) || isProgram(name);
    }

    /**
     * Returns how long an input can influence a microservice's outputs: the sum of the rules' {@link Rule#maxDelay} on
     * the longest path to it. Upstream, only the microservices in {@code runs} count.
     */
    public Duration lookback(String name, Set<String> runs) {
        Map<String, Long> millis = new HashMap<>();
        for (String each : sendersFirst()) {
            if (runs.contains(each) || each.equals(name)) {
                long before = senders(each).stream()
                        .mapToLong(sender -> millis.getOrDefault(sender, 0L))
                        .max()
                        .orElse(0);
                millis.put(each, before + (isRule(each) ? rule(each).maxDelay() : 0));
            }
        }
        return Duration.ofMillis(millis.getOrDefault(name, 0L));
    }

    /** Returns the rule with this name. The microservice must be a rule. */
    public Rule rule(String name) {
        Microservice service = file.microservice(name).orElseThrow();
        return rules.computeIfAbsent(
                name,
                _ -> file.rule(service, LimitsFile.namedBy(service).map(limits).orElse(Limits.NONE)));
    }

    /** Returns whether the microservice is a rule whose outputs depend on earlier kanban. */
    public boolean keepsState(String name) {
        return isRule(name) && rule(name).keepsState();
    }

    /** Returns the instances that receive this kanban. */
    public List<Instance> receivers(OutputKanban kanban) {
        if (!kanban.receiver().isEmpty()) {
            return List.of(new Instance(kanban.receiver(), 1));
        }
        List<Instance> receivers = new ArrayList<>();
        Instance sender = kanban.sender();
        for (Destination target : routes.targets(sender.service(), kanban.key(), sender.number())) {
            String name = name(target.device(), target.service());
            int scale = file.microservice(name).map(Microservice::scale).orElse(target.number());
            // Wrap the instance number around if the receiver has fewer instances.
            receivers.add(new Instance(name, Numbers.same(target.number(), scale)));
        }
        return receivers;
    }

    /** Returns whether a kanban without a receiver is the intended end of its flow, rather than a routing error. */
    public boolean endsFlow(OutputKanban kanban) {
        return routes.endsFlow(kanban.sender().service(), kanban.key());
    }

    /** Returns the microservices that send directly to this one. */
    public Set<String> senders(String name) {
        return previous.getOrDefault(name, Set.of());
    }

    /**
     * Returns the microservices downstream of {@code names}. The search includes each microservice that it reaches, but
     * continues past it only if {@code through} accepts it.
     */
    public Set<String> downstream(Collection<String> names, Predicate<String> through) {
        return reachable(names, next, through);
    }

    /**
     * Returns the microservices upstream of {@code names}. The search includes each microservice that it reaches, but
     * continues past it only if {@code through} accepts it.
     */
    public Set<String> upstream(Collection<String> names, Predicate<String> through) {
        return reachable(names, previous, through);
    }

    /** Returns the microservices with each sender before its receivers, as far as loops allow. */
    public List<String> sendersFirst() {
        List<String> order = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        services().keySet().forEach(name -> add(name, seen, order));
        return order;
    }

    private void add(String name, Set<String> seen, List<String> order) {
        if (seen.add(name)) {
            senders(name).forEach(sender -> add(sender, seen, order));
            order.add(name);
        }
    }

    private static Set<String> reachable(
            Collection<String> from, Map<String, Set<String>> edges, Predicate<String> through) {
        Set<String> reached = new LinkedHashSet<>();
        Deque<String> open = new ArrayDeque<>(from);
        while (!open.isEmpty()) {
            for (String name : edges.getOrDefault(open.remove(), Set.of())) {
                if (reached.add(name) && through.test(name)) {
                    open.add(name);
                }
            }
        }
        return reached;
    }

    private String name(String device, String service) {
        return device.isEmpty() || device.equals(file.deviceName()) || workers.contains(device)
                ? service
                : device + "/" + service;
    }
}
