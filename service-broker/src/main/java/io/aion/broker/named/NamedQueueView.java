package io.aion.broker.named;

import io.aion.broker.named.ObservedNamedTopology.QueueInfo;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A queue that services.yml names or used to name, as the HTTP API shows it. A queue with a writer and a reader
 * connects two microservices.
 *
 * @param virtualHost its virtual host; empty if unknown
 * @param queue its name
 * @param readers the microservices that read it
 * @param writers the microservices that write it
 * @param messages the number of messages, including unacknowledged ones; absent if RabbitMQ has not counted them
 * @param consumers the number of consumers; absent if the queue does not exist
 * @param publishRate incoming messages per second, according to RabbitMQ
 * @param deliverRate delivered messages per second, according to RabbitMQ
 * @param state {@code ok}, {@code unread} (no microservice reads it), {@code unused} (services.yml no longer names it),
 *     {@code elsewhere} (on another RabbitMQ), {@code bridge} (forwards the output of a traced microservice),
 *     {@code full} or {@code fault} (does not exist yet, or can't be used as configured)
 * @param reason the explanation of {@code fault}, {@code full} or {@code elsewhere}; otherwise empty
 */
public record NamedQueueView(
        String virtualHost,
        String queue,
        Collection<String> readers,
        Collection<String> writers,
        @Nullable Long messages,
        @Nullable Integer consumers,
        @Nullable Double publishRate,
        @Nullable Double deliverRate,
        String state,
        String reason) {

    private static final String OK = "ok";
    /** No microservice in services.yml reads the queue. */
    private static final String UNREAD = "unread";
    /** services.yml no longer names the queue. */
    private static final String UNUSED = "unused";
    /** The queue is on another RabbitMQ. */
    private static final String ELSEWHERE = "elsewhere";

    /**
     * A microservice with {@code traced: yes} writes to this queue instead of its real output queue. The bridge
     * forwards each message to that queue and to the kanban log.
     */
    private static final String BRIDGE = "bridge";

    private static final String FAULT = "fault";

    public NamedQueueView {
        readers = List.copyOf(readers);
        writers = List.copyOf(writers);
    }

    /** Returns the same queue in the state {@code full}, in which it refuses messages. */
    public NamedQueueView asFull(String fullReason) {
        return new NamedQueueView(
                virtualHost,
                queue,
                readers,
                writers,
                messages,
                consumers,
                publishRate,
                deliverRate,
                "full",
                fullReason);
    }

    /**
     * Returns the queues that services.yml names, followed by those that it used to name.
     *
     * @param faults the reason for each queue that can't be created or used as configured
     */
    public static List<NamedQueueView> of(
            NamedTopology desired, ObservedNamedTopology observed, Map<QueueId, String> faults) {
        List<NamedQueueView> views = new ArrayList<>();
        desired.queues().forEach((id, users) -> {
            String fault = faults.getOrDefault(id, "");
            boolean exists = findQueue(observed, id) != null;
            String reason = !fault.isEmpty() || exists ? fault : "the queue does not exist yet";
            // A queue that has no fault but is missing is reported as a fault too.
            views.add(createView(
                    id,
                    users,
                    observed,
                    !reason.isEmpty() ? FAULT : users.readers().isEmpty() ? UNREAD : OK,
                    reason));
        });
        desired.bridges().forEach((id, route) -> {
            QueueUsers users = QueueUsers.ofWriter(route.service(), "");
            String fault =
                    faults.getOrDefault(id, findQueue(observed, id) == null ? "the queue does not exist yet" : "");
            views.add(createView(id, users, observed, fault.isEmpty() ? BRIDGE : FAULT, fault));
        });
        for (SkippedQueue skipped : desired.skippedQueues()) {
            views.add(createView(
                    skipped.id(), skipped.ends(), null, skipped.elsewhere() ? ELSEWHERE : FAULT, skipped.reason()));
        }
        faults.forEach((id, reason) -> {
            if (!desired.queues().containsKey(id) && !desired.bridges().containsKey(id)) {
                views.add(createView(id, QueueUsers.NONE, observed, FAULT, reason));
            }
        });
        for (String hostName : new TreeSet<>(observed.hostDetails().keySet())) {
            ObservedNamedTopology.ObservedHost host = observed.hostDetails().get(hostName);
            if (host == null) {
                continue;
            }
            Stream.concat(host.managedQueues().stream(), host.managedBridges().stream())
                    .map(queue -> new QueueId(hostName, queue))
                    .filter(id -> !desired.queues().containsKey(id)
                            && !desired.bridges().containsKey(id)
                            && !faults.containsKey(id))
                    .filter(id -> findQueue(observed, id) != null)
                    .forEach(id -> views.add(createView(id, QueueUsers.NONE, observed, UNUSED, "")));
        }
        return views;
    }

    /** Creates one view. Its statistics are null if {@code observed} is null or lacks the queue. */
    private static NamedQueueView createView(
            QueueId id, QueueUsers users, @Nullable ObservedNamedTopology observed, String state, String reason) {
        QueueInfo info = observed == null ? null : findQueue(observed, id);
        return new NamedQueueView(
                id.virtualHost(),
                id.name(),
                users.readers(),
                users.writers(),
                info == null ? null : info.messages().orElse(null),
                info == null ? null : info.consumers(),
                info == null ? null : info.publishRate().orElse(null),
                info == null ? null : info.deliverRate().orElse(null),
                state,
                reason);
    }

    private static @Nullable QueueInfo findQueue(ObservedNamedTopology observed, QueueId id) {
        ObservedNamedTopology.ObservedHost host = observed.hostDetails().get(id.virtualHost());
        return host == null ? null : host.queues().get(id.name());
    }
}
