package io.aion.broker.named;

import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import io.aion.topology.TracedRoute;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * The RabbitMQ queues, users and virtual hosts that services.yml names in the {@code env} of microservices.
 *
 * @param own this device's RabbitMQ
 * @param queues the queues on that RabbitMQ, with their readers and writers
 * @param passwords the passwords from each {@code RABBITMQ_URL}, by user
 * @param access the virtual hosts that each user needs access to
 * @param faults the users that can't be created, with the reason
 * @param ownReads the queues in AION's virtual host that microservices read as AION's default user
 * @param bridges the helper queues to which microservices with {@code traced: yes} publish. RabbitMQ forwards each
 *     message from there to its target queue and to AION's kanban log
 * @param origins each instance's input queue ({@code QUEUE_ORIGIN}), in file order
 * @param unmade the queues that AION does not create
 */
public record NamedTopology(
        OwnRabbit own,
        SortedMap<QueueId, QueueUsers> queues,
        SortedMap<String, String> passwords,
        SortedSet<UserAccess> access,
        SortedMap<String, String> faults,
        SortedSet<String> ownReads,
        SortedMap<QueueId, TracedRoute> bridges,
        Map<Instance, QueueId> origins,
        List<SkippedQueue> unmade) {

    public NamedTopology {
        queues = Collections.unmodifiableSortedMap(new TreeMap<>(queues));
        passwords = Collections.unmodifiableSortedMap(new TreeMap<>(passwords));
        access = Collections.unmodifiableSortedSet(new TreeSet<>(access));
        faults = Collections.unmodifiableSortedMap(new TreeMap<>(faults));
        ownReads = Collections.unmodifiableSortedSet(new TreeSet<>(ownReads));
        bridges = Collections.unmodifiableSortedMap(new TreeMap<>(bridges));
        origins = Collections.unmodifiableMap(new LinkedHashMap<>(origins));
        unmade = List.copyOf(unmade);
    }

    /**
     * Derives the topology from services.yml.
     *
     * @param environment returns the environment of an instance; called only for microservices that name queues
     */
    public static NamedTopology of(
            ServicesFile file, OwnRabbit own, BiFunction<Microservice, Integer, InstanceEnv> environment) {
        NamedTopologyBuilder builder = new NamedTopologyBuilder(own);
        file.microservices().values().forEach(service -> builder.read(service, environment));
        return builder.build();
    }

    /**
     * Returns the virtual hosts with named queues. If anything is traced, this includes AION's own, which contains the
     * kanban log.
     */
    public Set<String> virtualHosts() {
        SortedSet<String> hosts = new TreeSet<>();
        queues.keySet().forEach(id -> hosts.add(id.virtualHost()));
        if (!bridges.isEmpty()) {
            hosts.add(own.virtualHost());
        }
        return hosts;
    }

    /**
     * Returns the name of the first microservice that reads a queue. For a bridge, the readers of its target count.
     * Without a reader, returns the text {@code queue NAME}.
     */
    public String receiver(QueueId id) {
        String name = bridges.get(id) instanceof TracedRoute bridge ? bridge.target() : id.name();
        SortedSet<String> readers = queues.getOrDefault(new QueueId(id.virtualHost(), name), QueueUsers.NOBODY)
                .readers();
        return readers.isEmpty() ? "queue " + name : readers.getFirst();
    }

    /** Returns the queues that a microservice writes, each with the microservices that read it. */
    public Map<String, List<String>> outputsOf(String service) {
        Map<String, List<String>> next = new TreeMap<>();
        queues.forEach((id, users) -> {
            if (users.writers().contains(service)) {
                next.put(id.name(), List.copyOf(users.readers()));
            }
        });
        return next;
    }

    /** Returns whether the virtual host is AION's own. */
    boolean isOwn(String virtualHost) {
        return virtualHost.equals(own.virtualHost());
    }

    /** Returns the name of the queue that collects copies of traced messages in other virtual hosts. */
    public String copyQueue() {
        return TracedRoute.logCopyQueue(own.virtualHost());
    }

    /** Returns why one of a queue's users can't be created, or empty if all can. */
    Optional<String> faultOf(QueueUsers users) {
        return users.users().stream()
                .filter(faults::containsKey)
                .map(faults::get)
                .findFirst();
    }

    /** Returns whether the user reads or writes the queue. */
    public boolean uses(String user, QueueId queue) {
        QueueUsers users = queues.get(queue);
        return users != null && users.users().contains(user);
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "NamedTopology[queues=" + queues + ", users=" + passwords.keySet() + ", access=" + access + ", unmade="
                + unmade + "]";
    }
}
