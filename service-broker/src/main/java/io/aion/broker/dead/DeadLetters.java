package io.aion.broker.dead;

import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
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
    private final String ownHost;
    private final ManualActionLog actionLog;
    private final ParkedResender resender;
    private final Supplier<Set<String>> otherHosts;
    private final Map<ParkedQueue, HeldQueue> queues = new LinkedHashMap<>();

    /**
     * Creates the service without connecting.
     *
     * @param otherHosts supplies the other virtual hosts in which AION currently has a {@code dead} queue
     */
    public DeadLetters(
            BrokerAddress address, DeadLetterSettings settings, Supplier<Set<String>> otherHosts, Clock clock) {
        this.connections = new ParkedConnections(address, settings.timeout());
        this.settings = settings;
        this.clock = clock;
        this.ownHost = address.virtualHost();
        this.otherHosts = otherHosts;
        this.resender = new ParkedResender(connections, settings.timeout(), ownHost);
        this.actionLog = new ManualActionLog(connections, ownHost, clock);
        add(new ParkedQueue(ownHost, Names.DEAD));
        add(new ParkedQueue(ownHost, Names.UNROUTED));
    }

    /** Returns whether the name is that of a queue for parked kanban. */
    public boolean isParkingQueue(String queue) {
        return queue.equals(Names.DEAD) || queue.equals(Names.UNROUTED);
    }

    /**
     * Returns the oldest kanban of the named queue in each virtual host, within the limits of
     * {@link DeadLetterSettings}. Newer kanban appear once the listed ones are removed.
     *
     * @throws IOException if AION's own virtual host can't be read; other unreadable virtual hosts are logged and
     *     skipped
     */
    public synchronized List<Parked> list(String queue) throws IOException {
        List<Parked> parked = new ArrayList<>();
        for (ParkedQueue source : currentQueues()) {
            if (source.name().equals(queue)) {
                fetch(source).forEach(held -> parked.add(ParkedReader.read(source.virtualHost(), queue, held, clock)));
            }
        }
        return parked;
    }

    /** Returns whether more kanban may be parked than {@link #list} shows. */
    public synchronized boolean hasMore() {
        return queues.values().stream().anyMatch(HeldQueue::isFull);
    }

    /** Finds a parked kanban in any of the queues. */
    public synchronized Optional<Parked> get(String id) throws IOException {
        return find(id).map(found ->
                ParkedReader.read(found.queue().virtualHost(), found.queue().name(), found.held(), clock));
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
        Optional<LocatedMessage> found = find(id);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        HeldQueue.HeldMessage held = found.get().held();
        Instant now = clock.instant();
        String destination = resender.publish(found.get().queue(), held.message());
        actionLog.write(ManualAction.SENT_AGAIN, held.message().getProps(), now);
        held(found.get().queue()).acknowledge(held);
        KanbanLogLine.withIds(log.atInfo(), held.message().getProps())
                .log(
                        "sent kanban {} of {} again to {}",
                        id,
                        describe(found.get().queue()),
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

    private synchronized boolean drop(String id, boolean recorded) throws IOException {
        Optional<LocatedMessage> found = find(id);
        if (found.isEmpty()) {
            return false;
        }
        held(found.get().queue()).acknowledge(found.get().held());
        if (recorded) {
            actionLog.write(ManualAction.DROPPED, found.get().held().message().getProps(), clock.instant());
        }
        KanbanLogLine.withIds(log.atInfo(), found.get().held().message().getProps())
                .log("dropped kanban {} of {}", id, describe(found.get().queue()));
        return true;
    }

    /** Deletes all kanban of a queue, including those beyond the limits of {@link #list}, and returns their number. */
    public synchronized int dropAll(String queue) throws IOException {
        int count = 0;
        for (ParkedQueue source : currentQueues()) {
            count += source.name().equals(queue)
                    ? held(source).dropAll(() -> connections.channel(source.virtualHost()))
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

    private record LocatedMessage(ParkedQueue queue, HeldQueue.HeldMessage held) {}

    private Optional<LocatedMessage> find(String id) throws IOException {
        for (ParkedQueue source : currentQueues()) {
            fetch(source);
            HeldQueue.@Nullable HeldMessage held = held(source).find(id);
            if (held != null) {
                return Optional.of(new LocatedMessage(source, held));
            }
        }
        return Optional.empty();
    }

    /**
     * Updates the set of queues and returns it, with AION's own queues first. Releases the queues of virtual hosts that
     * AION no longer manages.
     */
    private List<ParkedQueue> currentQueues() {
        Set<String> hosts = otherHosts.get();
        for (ParkedQueue source : List.copyOf(queues.keySet())) {
            if (!source.virtualHost().equals(ownHost) && !hosts.contains(source.virtualHost())) {
                held(source).release();
                queues.remove(source);
                connections.close(source.virtualHost());
            }
        }
        hosts.stream().sorted().map(host -> new ParkedQueue(host, Names.DEAD)).forEach(this::add);
        return List.copyOf(queues.keySet());
    }

    private void add(ParkedQueue queue) {
        queues.computeIfAbsent(
                queue,
                added -> new HeldQueue(added.name(), settings, this::hasCapacity, id -> isHeldElsewhere(added, id)));
    }

    /**
     * Returns whether a queue that already holds this many bytes may fetch more. Each queue has a guaranteed share, so
     * that a full queue can't hide the others.
     */
    private boolean hasCapacity(long bytes) {
        return bytes < settings.heldBytes() / queues.size()
                || queues.values().stream().mapToLong(HeldQueue::bytes).sum() < settings.heldBytes();
    }

    private Collection<HeldQueue.HeldMessage> fetch(ParkedQueue queue) throws IOException {
        try {
            return held(queue).fetch(() -> connections.channel(queue.virtualHost()));
        } catch (IOException e) {
            if (queue.virtualHost().equals(ownHost)) {
                throw e;
            }
            log.warn("{} is not shown: {}", describe(queue), e.getMessage());
            return List.of();
        }
    }

    private String describe(ParkedQueue queue) {
        return queue.virtualHost().equals(ownHost)
                ? queue.name()
                : queue.name() + " of the virtual host " + queue.virtualHost();
    }

    private boolean isHeldElsewhere(ParkedQueue queue, String id) {
        return queues.entrySet().stream()
                .anyMatch(other ->
                        !other.getKey().equals(queue) && other.getValue().find(id) != null);
    }

    private HeldQueue held(ParkedQueue queue) {
        return Objects.requireNonNull(queues.get(queue), () -> describe(queue));
    }
}
