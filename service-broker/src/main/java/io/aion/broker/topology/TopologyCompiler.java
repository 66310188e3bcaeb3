package io.aion.broker.topology;

import io.aion.broker.topology.Topology.Successor;
import io.aion.kanban.Kanban;
import io.aion.routes.Destination;
import io.aion.routes.InstanceRoutes;
import io.aion.services.Fault;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compiles {@code services.yml} to a RabbitMQ topology. A microservice publishes to its {@code after} exchange, which
 * feeds the log and its {@code route} exchange. From there, bindings (edges) lead to the receivers' input queues, named
 * {@code before}.
 *
 * <p>An output's routing key consists of its connection key and the sender's instance number. The connection key
 * selects an entry of {@code nextService}, which lists the receivers. A key without a binding falls through alternate
 * exchanges, first to the entry {@code default} and then to the queue {@code unrouted}. The log is bound on several
 * paths, but RabbitMQ enqueues a kanban there only once.
 *
 * <p>A hint is an extra copy of a kanban that makes the service broker start the receiver. Hints go to the receiver's
 * activation queue. {@code docs/internals/topology.md} has the details.
 */
public final class TopologyCompiler {

    private static final String MATCH_ALL = "#";
    private static final String ANY_KEY = "*";

    private final ServicesFile file;
    private final Set<Names.Instance> runningInstances;
    private final boolean isCluster;
    private final InstanceRoutes routes;
    private final Map<String, Exchange> exchanges = new LinkedHashMap<>();
    private final Map<String, Queue> queues = new LinkedHashMap<>();
    private final Set<String> ruleQueues = new LinkedHashSet<>();
    private final Set<Binding> bindings = new LinkedHashSet<>();

    private TopologyCompiler(ServicesFile file, Set<Names.Instance> runningInstances, boolean isCluster) {
        this.file = file;
        this.isCluster = isCluster;
        this.runningInstances = runningInstances;
        this.routes = InstanceRoutes.of(file);
    }

    /** Returns the topology of a valid file on a single node, assuming that no instance is running. */
    public static Topology compile(ServicesFile file, TopologyLimits limits) {
        return compile(file, limits, Set.of(), false);
    }

    /**
     * Returns the topology of a valid file.
     *
     * @param runningInstances the running instances, which get no hint binding, because a hint would only be a useless
     *     copy of each kanban. With {@code multiple: yes} they keep the binding, because a kanban may start another
     *     process
     * @param isCluster whether RabbitMQ has several nodes. The topology then has no classic queues, and thus no hints,
     *     because RabbitMQ rejects or drops the kanban for a classic queue while its node is down
     */
    public static Topology compile(
            ServicesFile file, TopologyLimits limits, Set<Names.Instance> runningInstances, boolean isCluster) {
        TopologyCompiler compiler = new TopologyCompiler(file, runningInstances, isCluster);
        compiler.addSharedQueues();
        file.microservices().values().forEach(compiler::addInputs);
        file.microservices().values().stream().filter(InstanceRoutes::publishes).forEach(compiler::addOutputs);
        return new Topology(
                compiler.exchanges,
                compiler.queues,
                compiler.bindings,
                Policies.of(limits, file.microservices().values(), isCluster),
                successors(file),
                Set.copyOf(compiler.ruleQueues));
    }

    /** Returns a warning for each microservice that asks for a classic queue, which it does not get in a cluster. */
    public static List<Fault> clusterWarnings(ServicesFile file) {
        return file.microservices().values().stream()
                .filter(service -> service.fast() && service.hasQueue())
                .map(service -> Fault.warning(
                        service.line(),
                        service.name() + " gets a quorum queue despite '" + (service.inMemory() ? "inMemory" : "fast")
                                + "', because RabbitMQ has several nodes and a classic queue would lose kanban if its node failed",
                        "expect the latency and the disk writes of a quorum queue"))
                .toList();
    }

    private static Map<String, Successor> successors(ServicesFile file) {
        Map<String, Successor> successors = new LinkedHashMap<>();
        file.servicesByFormerName().forEach((oldName, service) -> {
            if (service.hasQueue()) {
                successors.put(oldName, new Successor(service.name(), service.scale()));
            }
        });
        return successors;
    }

    /** Adds the log and the queues for dead and unrouted kanban. */
    private void addSharedQueues() {
        addQueue(Names.LOG_STREAM, QueueKind.LOG);
        for (String name : new String[] {Names.DEAD, Names.UNROUTED}) {
            addExchange(name, Exchange.FANOUT, "");
            addQueue(name, QueueKind.SHARED);
            bindings.add(Binding.queue(name, "", name));
        }
    }

    /** Adds the input queues of a microservice and the exchange for sending directly to one of its instances. */
    private void addInputs(Microservice service) {
        if (!service.hasQueue()) {
            return;
        }
        String directExchange = Names.beforeExchange(service.name());
        addExchange(directExchange, Exchange.DIRECT, Names.UNROUTED);
        if (hasHintQueue(service)) {
            addQueue(Names.activationQueue(service.name()), QueueKind.HINT);
        }
        for (int instanceNumber = 1; instanceNumber <= service.scale(); instanceNumber++) {
            String queue = Names.beforeQueue(service.name(), instanceNumber);
            addQueue(queue, QueueKind.of(service, isCluster));
            if (service.isRule()) {
                ruleQueues.add(queue);
            }
            bindings.add(Binding.queue(directExchange, Names.directKey(instanceNumber), queue));
            if (needsHint(service, instanceNumber)) {
                bindings.add(Binding.queue(
                        directExchange, Names.directKey(instanceNumber), Names.activationQueue(service.name())));
            }
        }
    }

    /** Adds the exchanges and bindings for the output of a microservice. */
    private void addOutputs(Microservice service) {
        String afterExchange = Names.afterExchange(service.name());
        addExchange(afterExchange, Exchange.TOPIC, "");
        for (int number = 1; InstanceRoutes.hasBridge(service) && number <= service.scale(); number++) {
            // This queue forwards to the 'after' exchange, for programs that can only publish to a queue.
            addQueue(Names.toQueue(service.name(), number), QueueKind.SHARED);
        }
        if (!service.nextService().isEmpty()) {
            addExchange(
                    Names.routeExchange(service.name()), Exchange.TOPIC, Names.defaultRouteExchange(service.name()));
            addExchange(Names.defaultRouteExchange(service.name()), Exchange.TOPIC, Names.UNROUTED);
            service.nextService().keySet().forEach(key -> addEdges(service, key));
            // Some outputs of built-in rules must be delivered only if nextService lists their key. Bind these keys
            // even if they are not listed, so that they never fall back to 'default'.
            service.optInKeys().stream().sorted().forEach(key -> addEdges(service, key));
            routes.otherDevices().forEach(device -> addDeviceRoute(service, device));
            if (!service.nextService().containsKey(Kanban.DEFAULT_KEY)) {
                // Without a default entry, a kanban with the default key ends its flow and must not count as unrouted.
                // Route it to the log. Bind each instance number instead of a wildcard, because a wildcard would also
                // match removed instances. Those may still be emptying their queues, and must keep the default route of
                // the earlier services.yml.
                for (int instanceNumber = 1; instanceNumber <= service.scale(); instanceNumber++) {
                    bindings.add(Binding.queue(
                            Names.routeExchange(service.name()),
                            Names.afterKey(Kanban.DEFAULT_KEY, instanceNumber),
                            Names.LOG_STREAM));
                }
            }
            // This binding keeps receipts and progress reports off the default route. They reach the log on two paths,
            // but are stored only once.
            bindings.add(
                    Binding.queue(Names.routeExchange(service.name()), Names.NOTICES_BINDING_KEY, Names.LOG_STREAM));
            bindings.add(Binding.exchange(afterExchange, MATCH_ALL, Names.routeExchange(service.name())));
        }
        bindings.add(Binding.queue(afterExchange, MATCH_ALL, Names.LOG_STREAM));
    }

    private void addEdges(Microservice service, String key) {
        boolean isDefault = key.equals(Kanban.DEFAULT_KEY);
        String source = isDefault ? Names.defaultRouteExchange(service.name()) : Names.routeExchange(service.name());
        for (int instanceNumber = 1; instanceNumber <= service.scale(); instanceNumber++) {
            String pattern = isDefault ? ANY_KEY + "." + instanceNumber : Names.afterKey(key, instanceNumber);
            if (routes.endsFlow(service.name(), key)) {
                // The key has an empty list of targets. Without a binding, its kanban would go to the alternate
                // exchange.
                bindings.add(Binding.queue(source, pattern, Names.LOG_STREAM));
            }
            for (Destination target : routes.destinationsOfEntry(service, key, instanceNumber)) {
                if (!target.isLocal()) {
                    addQueue(target.queue(), QueueKind.SHARED);
                    // The normal queue may still hold kanban from before the route became urgent.
                    addQueue(target.withNormalPriority().queue(), QueueKind.SHARED);
                }
                bindings.add(Binding.queue(source, pattern, target.queue()));
                Microservice receiver = file.microservices().get(target.service());
                if (target.isLocal() && receiver != null && needsHint(receiver, target.instanceNumber())) {
                    bindings.add(Binding.queue(source, pattern, Names.activationQueue(target.service())));
                }
            }
        }
    }

    /**
     * Routes kanban that name a target device to that device's queue, regardless of their key. The service
     * send-anything reads that queue, and derives the next services from the sender and the key.
     */
    private void addDeviceRoute(Microservice service, String device) {
        String queue = Names.deviceQueue(device);
        addQueue(queue, QueueKind.SHARED);
        bindings.add(Binding.queue(Names.routeExchange(service.name()), Names.deviceBindingKey(device), queue));
    }

    private boolean hasHintQueue(Microservice service) {
        return !isCluster && InstanceRoutes.isStartedByKanban(service);
    }

    /** Returns whether a kanban could start the instance or another copy of it. */
    private boolean needsHint(Microservice service, int instanceNumber) {
        return hasHintQueue(service)
                && (service.multiple()
                        || !runningInstances.contains(new Names.Instance(service.name(), instanceNumber)));
    }

    private void addExchange(String name, String type, String alternate) {
        exchanges.put(name, new Exchange(name, type, alternate));
    }

    private void addQueue(String name, QueueKind kind) {
        queues.put(name, new Queue(name, kind));
    }
}
