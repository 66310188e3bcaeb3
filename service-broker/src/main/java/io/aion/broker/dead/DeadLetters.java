package io.aion.broker.dead;

import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.ManualAction;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists, resends and drops parked kanban: messages that failed (the queue {@code dead}) or had no route
 * ({@code unrouted}). This includes the {@code dead} queues of the other virtual hosts that services.yml names.
 *
 * <p>To show messages, this class fetches them and <em>holds</em> them unacknowledged. It connects on first use, and
 * handles one call at a time.
 */
public final class DeadLetters implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DeadLetters.class);

    private final ParkedConnections connections;
    private final DeadLetterSettings settings;
    private final Clock clock;
    private final String ownVirtualHost;
    private final ManualActionLog actionLog;
    private final ParkedResender resender;
    private final Supplier<Set<String>> otherVirtualHosts;
    private final UnaryOperator<String> masker;
    private final Supplier<ServicesFile> services;
    private final Map<ParkedQueue, HeldQueue> queues = new LinkedHashMap<>();

    /**
     * Creates the service without connecting.
     *
     * @param otherVirtualHosts supplies the other virtual hosts in which AION currently has a {@code dead} queue
     * @param masker masks the secrets in a reason
     * @param services supplies the services.yml in effect
     */
    public DeadLetters(
            BrokerAddress address,
            DeadLetterSettings settings,
            Supplier<Set<String>> otherVirtualHosts,
            UnaryOperator<String> masker,
            Supplier<ServicesFile> services,
            Clock clock) {
        this.connections = new ParkedConnections(address, settings.confirmTimeout());
        this.settings = settings;
        this.clock = clock;
        this.ownVirtualHost = address.virtualHost();
        this.otherVirtualHosts = otherVirtualHosts;
        this.masker = masker;
        this.services = services;
        this.resender = new ParkedResender(connections, settings.confirmTimeout(), ownVirtualHost);
        this.actionLog = new ManualActionLog(connections, ownVirtualHost, clock);
        add(new ParkedQueue(ownVirtualHost, Names.DEAD));
        add(new ParkedQueue(ownVirtualHost, Names.UNROUTED));
    }

    /** Returns whether the name is that of a queue for parked kanban. */
    public boolean isParkingQueue(String queue) {
        return queue.equals(Names.DEAD) || queue.equals(Names.UNROUTED);
    }

    /**
     * Returns the oldest kanban of the named queues in each virtual host, within the limits of
     * {@link DeadLetterSettings}. Newer kanban appear once the listed ones are removed.
     *
     * <p>The list decodes a kanban at each access. Do not copy it, because decoded kanban can take many times the
     * memory that the limits allow.
     *
     * @throws IOException if AION's own virtual host can't be read; other unreadable virtual hosts are logged and
     *     skipped
     */
    public List<ParkedKanban> list(String... queueNames) throws IOException {
        return listOfFlow("", queueNames);
    }

    /** Like {@link #list}, but returns only the kanban of one flow, unless {@code flow} is empty. */
    public synchronized List<ParkedKanban> listOfFlow(String flow, String... queueNames) throws IOException {
        List<LocatedMessage> messages = new ArrayList<>();
        for (String name : queueNames) {
            for (ParkedQueue source : refreshQueues()) {
                if (source.name().equals(name)) {
                    fetch(source).forEach(heldMessage -> messages.add(new LocatedMessage(source, heldMessage)));
                }
            }
        }
        messages.removeIf(
                message -> !flow.isEmpty() && !decode(message).trail().flow().equals(flow));
        return new AbstractList<>() {
            @Override
            public ParkedKanban get(int index) {
                return decode(messages.get(index));
            }

            @Override
            public int size() {
                return messages.size();
            }
        };
    }

    /** Returns whether more kanban may be parked than {@link #list} shows. */
    public synchronized boolean hasMore() {
        return queues.values().stream().anyMatch(HeldQueue::isFull);
    }

    /** Finds a parked kanban in any of the queues. */
    public synchronized Optional<ParkedKanban> get(String id) throws IOException {
        return find(id).map(this::decode);
    }

    /**
     * Resends a kanban with its original ID. A dead kanban goes to the queue that it came from, and an unrouted one is
     * routed again by the current services.yml. The parked kanban is removed only after RabbitMQ has confirmed the new
     * copy.
     *
     * @return the destination, or empty if there is no such kanban
     * @throws ResendException if the destination does not accept the kanban; it then stays parked
     */
    public synchronized Optional<String> resend(String id) throws IOException, ResendException {
        Optional<LocatedMessage> located = find(id);
        if (located.isEmpty()) {
            return Optional.empty();
        }
        HeldQueue.HeldMessage heldMessage = located.get().heldMessage();
        Instant now = clock.instant();
        String destination = resender.publish(located.get().queue(), heldMessage.message());
        actionLog.write(ManualAction.SENT_AGAIN, heldMessage.message().getProps(), now);
        heldQueue(located.get().queue()).acknowledge(heldMessage);
        KanbanLogLine.withIds(log.atInfo(), heldMessage.message().getProps())
                .log(
                        "resent kanban {} from {} to {}",
                        id,
                        describe(located.get().queue()),
                        destination);
        return Optional.of(destination);
    }

    /** Deletes a parked kanban permanently and returns whether it existed. */
    public boolean drop(String id) throws IOException {
        return drop(id, true);
    }

    /**
     * Deletes a parked kanban without recording the deletion in the kanban log. This serves an erasure request, which
     * deletes the kanban's flow from that log too.
     */
    public boolean erase(String id) throws IOException {
        return drop(id, false);
    }

    private synchronized boolean drop(String id, boolean shouldRecord) throws IOException {
        Optional<LocatedMessage> located = find(id);
        if (located.isEmpty()) {
            return false;
        }
        heldQueue(located.get().queue()).acknowledge(located.get().heldMessage());
        if (shouldRecord) {
            actionLog.write(
                    ManualAction.DROPPED, located.get().heldMessage().message().getProps(), clock.instant());
        }
        KanbanLogLine.withIds(
                        log.atInfo(), located.get().heldMessage().message().getProps())
                .log("dropped kanban {} of {}", id, describe(located.get().queue()));
        return true;
    }

    /** Deletes all kanban of a queue, including those beyond the limits of {@link #list}, and returns their number. */
    public synchronized int dropAll(String queue) throws IOException {
        int count = 0;
        for (ParkedQueue source : refreshQueues()) {
            count += source.name().equals(queue)
                    ? heldQueue(source).dropAll(() -> connections.openChannel(source.virtualHost()))
                    : 0;
        }
        log.info("dropped all {} kanban of {}", count, queue);
        return count;
    }

    /** Requeues all held messages, so that another service broker can list them. */
    public synchronized void release() {
        queues.values().forEach(HeldQueue::release);
    }

    @Override
    public void close() {
        release();
        connections.close();
    }

    private record LocatedMessage(ParkedQueue queue, HeldQueue.HeldMessage heldMessage) {}

    private ParkedKanban decode(LocatedMessage located) {
        return ParkedReader.read(
                located.queue().virtualHost(), located.queue().name(), located.heldMessage(), masker, services, clock);
    }

    private Optional<LocatedMessage> find(String id) throws IOException {
        for (ParkedQueue source : refreshQueues()) {
            fetch(source);
            HeldQueue.@Nullable HeldMessage heldMessage = heldQueue(source).find(id);
            if (heldMessage != null) {
                return Optional.of(new LocatedMessage(source, heldMessage));
            }
        }
        return Optional.empty();
    }

    /**
     * Updates the set of queues and returns it, with AION's own queues first. Releases the queues of virtual hosts that
     * AION no longer manages.
     */
    private List<ParkedQueue> refreshQueues() {
        Set<String> virtualHosts = otherVirtualHosts.get();
        for (ParkedQueue source : List.copyOf(queues.keySet())) {
            if (!source.virtualHost().equals(ownVirtualHost) && !virtualHosts.contains(source.virtualHost())) {
                heldQueue(source).release();
                queues.remove(source);
                connections.close(source.virtualHost());
            }
        }
        virtualHosts.stream()
                .sorted()
                .map(host -> new ParkedQueue(host, Names.DEAD))
                .forEach(this::add);
        return List.copyOf(queues.keySet());
    }

    private void add(ParkedQueue queue) {
        queues.computeIfAbsent(
                queue,
                added -> new HeldQueue(added.name(), settings, this::hasCapacity, id -> isHeldElsewhere(added, id)));
    }

    /**
     * Returns whether a queue that already holds this many bytes may fetch more. Each queue has a guaranteed share of
     * the total limit, so that one large queue can't keep the others from being listed.
     */
    private boolean hasCapacity(long bytes) {
        return bytes < settings.maxTotalBytes() / queues.size()
                || queues.values().stream().mapToLong(HeldQueue::heldBytes).sum() < settings.maxTotalBytes();
    }

    private Collection<HeldQueue.HeldMessage> fetch(ParkedQueue queue) throws IOException {
        try {
            return heldQueue(queue).fetch(() -> connections.openChannel(queue.virtualHost()));
        } catch (IOException e) {
            if (queue.virtualHost().equals(ownVirtualHost)) {
                throw e;
            }
            log.warn("{} is not shown: {}", describe(queue), e.getMessage());
            return List.of();
        }
    }

    private String describe(ParkedQueue queue) {
        return queue.virtualHost().equals(ownVirtualHost)
                ? queue.name()
                : queue.name() + " of the virtual host " + queue.virtualHost();
    }

    private boolean isHeldElsewhere(ParkedQueue queue, String id) {
        return queues.entrySet().stream()
                .anyMatch(other ->
                        !other.getKey().equals(queue) && other.getValue().find(id) != null);
    }

    private HeldQueue heldQueue(ParkedQueue queue) {
        return Objects.requireNonNull(queues.get(queue), () -> describe(queue));
    }
}
