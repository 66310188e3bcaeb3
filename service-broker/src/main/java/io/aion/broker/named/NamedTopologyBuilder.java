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
    private final OwnRabbit ownRabbit;

    private final SortedMap<QueueId, QueueUsers> queues = new TreeMap<>();
    private final SortedMap<String, String> passwords = new TreeMap<>();
    private final SortedSet<UserAccess> access = new TreeSet<>();
    /** The reason why a user can't be created, by user name. */
    private final SortedMap<String, String> userErrors = new TreeMap<>();
    /** The queues in AION's virtual host that microservices read as AION's default user. */
    private final SortedSet<String> defaultUserInputs = new TreeSet<>();

    private final SortedMap<QueueId, TracedRoute> bridges = new TreeMap<>();
    /** The input queue of each instance that runs a user's program, as opposed to a built-in connector. */
    private final Map<Instance, QueueId> inputQueues = new LinkedHashMap<>();

    private final Map<QueueId, SkippedQueue> skippedQueues = new LinkedHashMap<>();

    NamedTopologyBuilder(OwnRabbit ownRabbit) {
        this.ownRabbit = ownRabbit;
    }

    NamedTopology build() {
        return new NamedTopology(
                ownRabbit,
                queues,
                passwords,
                access,
                userErrors,
                defaultUserInputs,
                bridges,
                inputQueues,
                skippedQueues.values().stream().toList());
    }

    /**
     * Adds a microservice. Each instance may name different queues, as in {@code QUEUE_ORIGIN: camera-$(MS_NUMBER)}.
     */
    void addService(Microservice service, BiFunction<Microservice, Integer, InstanceEnv> environmentOf) {
        if (NamedQueues.of(service).isEmpty()) {
            return;
        }
        for (int number = 1; number <= service.scale(); number++) {
            switch (environmentOf.apply(service, number)) {
                case InstanceEnv.Resolved(Map<String, String> variables) -> {
                    Instance instance = new Instance(service.name(), number);
                    NamedQueues.of(Bridges.expandedEnv(service, variables)).ifPresent(namedQueues -> {
                        addService(service.name(), namedQueues);
                        inputQueueOf(namedQueues)
                                .filter(_ -> service.readyMade().isEmpty())
                                .ifPresent(id -> inputQueues.put(instance, id));
                    });
                    addBridges(service, Bridges.of(ownRabbit, service, number, variables));
                }
                case InstanceEnv.Unknown(String reason) -> {
                    // Without the environment, the virtual host is unknown.
                    NamedQueues.of(service)
                            .ifPresent(namedQueues -> skip(service.name(), namedQueues, "", false, reason));
                    return;
                }
            }
        }
    }

    /** Returns the instance's named input queue, unless it is on another RabbitMQ or its name is reserved for AION. */
    private Optional<QueueId> inputQueueOf(NamedQueues namedQueues) {
        return Bridges.virtualHost(ownRabbit, namedQueues)
                .flatMap(host -> namedQueues.workQueue().map(queue -> new QueueId(host, queue)))
                .filter(id -> !id.virtualHost().equals(ownRabbit.virtualHost()) || !Ownership.isReserved(id.name()));
    }

    /** Adds the bridges, the queues that log and forward the output of a microservice with {@code traced: yes}. */
    private void addBridges(Microservice service, Bridges instanceBridges) {
        bridges.putAll(instanceBridges.routes());
        instanceBridges
                .untracedOutputs()
                .forEach((id, reason) -> skippedQueues.put(
                        id, new SkippedQueue(id, QueueUsers.ofWriter(service.name(), ""), false, reason)));
    }

    /**
     * Adds the queues under the user and virtual host of {@code RABBITMQ_URL}, or under AION's own if it is not set.
     */
    private void addService(String service, NamedQueues namedQueues) {
        if (namedQueues.url().isEmpty()) {
            addQueues(service, namedQueues, ownRabbit.virtualHost(), ownRabbit.user());
            return;
        }
        Optional<RabbitUrl> parsed = RabbitUrl.parse(namedQueues.url());
        if (parsed.isEmpty()) {
            skip(service, namedQueues, "", false, "the RABBITMQ_URL of " + service + " is not a valid URL");
            return;
        }
        RabbitUrl url = parsed.get();
        if (!ownRabbit.matchesHost(url.host())) {
            String reason = "the queue is on the RabbitMQ at " + url.host()
                    + ", which does not belong to this device, so AION does not create it";
            skip(service, namedQueues, url.virtualHost(), true, reason);
            return;
        }
        addUser(service, url);
        addQueues(service, namedQueues, url.virtualHost(), url.user());
    }

    private void addUser(String service, RabbitUrl url) {
        String user = url.user();
        if (user.isEmpty()
                || (user.equals(ownRabbit.user()) && url.virtualHost().equals(ownRabbit.virtualHost()))) {
            return;
        }
        access.add(new UserAccess(user, url.virtualHost()));
        String previousPassword = passwords.putIfAbsent(user, url.password());
        if (url.password().isEmpty()) {
            userErrors.putIfAbsent(user, "the RABBITMQ_URL of " + service + " has no password for '" + user + "'");
        } else if (previousPassword != null && !previousPassword.equals(url.password())) {
            userErrors.putIfAbsent(user, "services.yml gives different passwords for the RabbitMQ user '" + user + "'");
        }
    }

    private void addQueues(String service, NamedQueues namedQueues, String virtualHost, String user) {
        boolean isDefaultUser = virtualHost.equals(ownRabbit.virtualHost()) && user.equals(ownRabbit.user());
        for (String queue : namedQueues.inputQueues()) {
            queues.merge(new QueueId(virtualHost, queue), QueueUsers.ofReader(service, user), QueueUsers::merge);
            if (isDefaultUser) {
                defaultUserInputs.add(queue);
            }
        }
        namedQueues
                .outputQueues()
                .forEach(queue -> queues.merge(
                        new QueueId(virtualHost, queue), QueueUsers.ofWriter(service, user), QueueUsers::merge));
    }

    /** Records that AION will not create a microservice's queues. */
    private void skip(
            String service, NamedQueues namedQueues, String virtualHost, boolean isOnOtherRabbit, String reason) {
        for (String queue : namedQueues.inputQueues()) {
            skip(new QueueId(virtualHost, queue), QueueUsers.ofReader(service, ""), isOnOtherRabbit, reason);
        }
        namedQueues
                .outputQueues()
                .forEach(queue -> skip(
                        new QueueId(virtualHost, queue), QueueUsers.ofWriter(service, ""), isOnOtherRabbit, reason));
    }

    private void skip(QueueId id, QueueUsers users, boolean isOnOtherRabbit, String reason) {
        skippedQueues.merge(
                id,
                new SkippedQueue(id, users, isOnOtherRabbit, reason),
                (old, added) -> new SkippedQueue(id, old.ends().merge(added.ends()), old.elsewhere(), old.reason()));
    }
}
