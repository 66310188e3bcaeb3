package io.aion.broker.named;

import io.aion.broker.topology.Ownership;
import io.aion.services.Microservice;
import io.aion.services.NamedQueues;
import io.aion.topology.Names.Instance;
import io.aion.topology.TracedRoute;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/** Collects the queues, users and virtual hosts that microservices name in {@code env} into a {@link NamedTopology}. */
final class NamedTopologyBuilder {

    /** This device's RabbitMQ, with AION's virtual host and default user. */
    private final OwnRabbit own;

    private final SortedMap<QueueId, QueueUsers> queues = new TreeMap<>();
    private final SortedMap<String, String> passwords = new TreeMap<>();
    private final SortedSet<UserAccess> access = new TreeSet<>();
    /** The reason why a user can't be created, by user name. */
    private final SortedMap<String, String> faults = new TreeMap<>();
    /** The queues in AION's virtual host that microservices read as AION's default user. */
    private final SortedSet<String> ownReads = new TreeSet<>();

    private final SortedMap<QueueId, TracedRoute> bridges = new TreeMap<>();
    /** The input queue of each instance that runs a user's program, as opposed to a built-in connector. */
    private final Map<Instance, QueueId> origins = new LinkedHashMap<>();

    private final Map<QueueId, SkippedQueue> skipped = new LinkedHashMap<>();

    NamedTopologyBuilder(OwnRabbit own) {
        this.own = own;
    }

    NamedTopology build() {
        return new NamedTopology(
                own,
                queues,
                passwords,
                access,
                faults,
                ownReads,
                bridges,
                origins,
                skipped.values().stream().toList());
    }

    /**
     * Adds a microservice. Each instance may name different queues, as in {@code QUEUE_ORIGIN: camera-$(MS_NUMBER)}.
     */
    void read(Microservice service, BiFunction<Microservice, Integer, InstanceEnv> environment) {
        if (NamedQueues.of(service).isEmpty()) {
            return;
        }
        for (int number = 1; number <= service.scale(); number++) {
            switch (environment.apply(service, number)) {
                case InstanceEnv.Variables(Map<String, String> all) -> {
                    Instance instance = new Instance(service.name(), number);
                    NamedQueues.of(Bridges.expandedEnv(service, all)).ifPresent(named -> {
                        read(service.name(), named);
                        origin(named)
                                .filter(_ -> service.readyMade().isEmpty())
                                .ifPresent(id -> origins.put(instance, id));
                    });
                    addBridges(service, Bridges.of(own, service, number, all));
                }
                case InstanceEnv.Unknown(String reason) -> {
                    // Without the environment, the virtual host is unknown.
                    NamedQueues.of(service).ifPresent(named -> skip(service.name(), named, "", false, reason));
                    return;
                }
            }
        }
    }

    /** Returns the instance's named input queue, unless it is on another RabbitMQ or its name is reserved for AION. */
    private Optional<QueueId> origin(NamedQueues named) {
        return Bridges.virtualHost(own, named)
                .flatMap(host -> named.workQueue().map(queue -> new QueueId(host, queue)))
                .filter(id -> !id.virtualHost().equals(own.virtualHost()) || !Ownership.isReserved(id.name()));
    }

    /** Adds the bridges, the queues that log and forward the output of a microservice with {@code traced: yes}. */
    private void addBridges(Microservice service, Bridges resolved) {
        bridges.putAll(resolved.bridges());
        resolved.untraced()
                .forEach((id, reason) ->
                        skipped.put(id, new SkippedQueue(id, QueueUsers.writer(service.name(), ""), false, reason)));
    }

    /**
     * Adds the queues under the user and virtual host of {@code RABBITMQ_URL}, or under AION's own if it is not set.
     */
    private void read(String service, NamedQueues named) {
        if (named.url().isEmpty()) {
            add(service, named, own.virtualHost(), own.user());
            return;
        }
        Optional<NamedUrl> parsed = NamedUrl.parse(named.url());
        if (parsed.isEmpty()) {
            skip(service, named, "", false, "the RABBITMQ_URL of " + service + " is not a valid URL");
            return;
        }
        NamedUrl url = parsed.get();
        if (!own.matches(url.host())) {
            String reason = "on the RabbitMQ of " + url.host()
                    + ", which does not belong to this device: AION creates nothing there";
            skip(service, named, url.virtualHost(), true, reason);
            return;
        }
        addUser(service, url);
        add(service, named, url.virtualHost(), url.user());
    }

    private void addUser(String service, NamedUrl url) {
        String user = url.user();
        if (user.isEmpty() || (user.equals(own.user()) && url.virtualHost().equals(own.virtualHost()))) {
            return;
        }
        access.add(new UserAccess(user, url.virtualHost()));
        String before = passwords.putIfAbsent(user, url.password());
        if (url.password().isEmpty()) {
            faults.putIfAbsent(user, "the RABBITMQ_URL of " + service + " has no password for '" + user + "'");
        } else if (before != null && !before.equals(url.password())) {
            faults.putIfAbsent(user, "the file names the user '" + user + "' with different passwords");
        }
    }

    private void add(String service, NamedQueues named, String virtualHost, String user) {
        boolean isOwnUser = virtualHost.equals(own.virtualHost()) && user.equals(own.user());
        for (String queue : named.inputQueues()) {
            queues.merge(new QueueId(virtualHost, queue), QueueUsers.reader(service, user), QueueUsers::merge);
            if (isOwnUser) {
                ownReads.add(queue);
            }
        }
        named.outputQueues()
                .forEach(queue -> queues.merge(
                        new QueueId(virtualHost, queue), QueueUsers.writer(service, user), QueueUsers::merge));
    }

    /** Records that AION will not create a microservice's queues. */
    private void skip(String service, NamedQueues named, String virtualHost, boolean elsewhere, String reason) {
        for (String queue : named.inputQueues()) {
            skip(new QueueId(virtualHost, queue), QueueUsers.reader(service, ""), elsewhere, reason);
        }
        named.outputQueues()
                .forEach(queue ->
                        skip(new QueueId(virtualHost, queue), QueueUsers.writer(service, ""), elsewhere, reason));
    }

    private void skip(QueueId id, QueueUsers users, boolean elsewhere, String reason) {
        skipped.merge(
                id,
                new SkippedQueue(id, users, elsewhere, reason),
                (old, added) -> new SkippedQueue(id, old.ends().merge(added.ends()), old.elsewhere(), old.reason()));
    }
}
