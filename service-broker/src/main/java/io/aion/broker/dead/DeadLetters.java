package io.aion.broker.dead;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.dead.HeldQueue.Letter;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.ManualAction;
import io.aion.services.ServicesFile;
import io.aion.spring.HealthFacts.ParkedCount;
import io.aion.spring.WorkerHealth.Sender;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Lists, resends and drops parked kanban: messages that failed (the queue {@code dead}) or had no route
 * ({@code unrouted}). This includes the {@code dead} queues of the other virtual hosts that services.yml names.
 *
 * <p>This class reads each message once and <em>holds</em> it unacknowledged, so that a later call reads only new
 * arrivals. It connects on first use, and handles one call at a time.
 */
public final class DeadLetters implements AutoCloseable {

    /** Stands for a microservice in {@link #countByService}. It is not a valid name of one. */
    public static final String UNREAD = "(not read yet)";

    /** The names of the queues for parked kanban. */
    public static final List<String> ALL_QUEUES = List.of(Names.DEAD, Names.UNROUTED);

    private static final Logger log = LoggerFactory.getLogger(DeadLetters.class);

    private final ParkedConnections connections;
    private final DeadLetterSettings settings;
    private final Clock clock;
    private final String ownVirtualHost;
    private final ManualActionLog actionLog;
    private final ParkedResender resender;
    private final Supplier<Set<String>> otherVirtualHosts;
    private final ParkedReader reader;
    private final Map<ParkedQueue, HeldQueue> queues = new LinkedHashMap<>();
    private final Map<ParkedQueue, String> lastProblems = new LinkedHashMap<>();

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
        this.reader = new ParkedReader(masker, services, clock);
        this.resender = new ParkedResender(connections, settings.confirmTimeout(), ownVirtualHost);
        this.actionLog =
                new ManualActionLog(new ParkedConnections(address, settings.confirmTimeout()), ownVirtualHost, clock);
    }

    /** Returns the oldest kanban of the named queues; see {@link #list(Selection)}. */
    public List<ParkedKanban> list(String... queueNames) throws IOException {
        return list(new Selection(List.of(queueNames), null, "", false));
    }

    /**
     * Which kanban to list.
     *
     * @param queues the names of the queues, which apply to each virtual host
     * @param service the microservice, as in {@link #countByService}; null for all
     * @param flow the flow ID; empty for all
     * @param isNewest whether a list that exceeds its limits keeps the newest kanban instead of the oldest
     */
    public record Selection(List<String> queues, @Nullable String service, String flow, boolean isNewest) {}

    /**
     * Returns the selected kanban within the limits of {@link DeadLetterSettings}, each queue's oldest first.
     *
     * <p>The list reads and decodes a kanban at each access. Do not copy it, because decoded kanban can take many times
     * the memory that the limits allow.
     *
     * @throws IOException if AION's own virtual host can't be read; other unreadable virtual hosts are logged and
     *     skipped
     */
    public synchronized List<ParkedKanban> list(Selection selection) throws IOException {
        List<HeldQueue> selected = refresh(selection.queues());
        List<Letter> listed = new ArrayList<>();
        long totalBytes = 0;
        for (HeldQueue queue : selected) {
            int start = listed.size();
            long bytes = 0;
            for (Letter letter : select(queue, selection, settings.maxMessages())) {
                listed.add(selection.isNewest() ? start : listed.size(), letter);
                bytes += letter.bytes();
                totalBytes += letter.bytes();
                // Each queue has a guaranteed share, so that a large one can't keep the others from being listed.
                if (bytes >= settings.maxTotalBytes() / selected.size() && totalBytes >= settings.maxTotalBytes()) {
                    break;
                }
            }
        }
        return new AbstractList<>() {
            @Override
            public ParkedKanban get(int index) {
                return reader.decode(listed.get(index));
            }

            @Override
            public int size() {
                return listed.size();
            }
        };
    }

    /**
     * Counts the kanban of the named queues by the microservice that failed on them, or else by their sender. The reason
     * is that of the newest kanban in the last queue that has any. Kanban beyond the limits count as {@link #UNREAD}.
     */
    public synchronized Map<String, ParkedCount> countByService(List<String> queueNames) throws IOException {
        Map<String, ParkedCount> counts = new TreeMap<>();
        BinaryOperator<ParkedCount> sum = (a, b) -> new ParkedCount(a.count() + b.count(), b.reason(), b.senders());
        for (HeldQueue queue : refresh(queueNames)) {
            queue.byService.forEach((service, letters) -> {
                String reason = reader.decode(letters.lastEntry().getValue()).reason();
                Map<String, Sender> senders = new TreeMap<>();
                for (Letter letter : letters.values()) {
                    long ageMs = clock.millis() - letter.route().sentMicros() / 1_000;
                    senders.merge(letter.route().device(), new Sender(0, 1, ageMs), Sender::plus);
                }
                senders.remove("");
                counts.merge(service, new ParkedCount(letters.size(), reason, senders), sum);
            });
            if (queue.unreadCount > 0) {
                String reason = "there are too many dead letters; AION reads these after you resend or drop others";
                counts.merge(UNREAD, new ParkedCount(queue.unreadCount, reason, Map.of()), sum);
            }
        }
        return counts;
    }

    /** Finds a parked kanban in any of the queues. */
    public synchronized Optional<ParkedKanban> get(String id) throws IOException {
        return find(id).map(reader::decode);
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
        if (!(find(id).orElse(null) instanceof Letter letter)) {
            return Optional.empty();
        }
        GetResponse message = letter.read();
        Instant now = clock.instant();
        String destination = resender.publish(letter.queue().source, message);
        actionLog.write(ManualAction.SENT_AGAIN, message.getProps(), now);
        letter.queue().remove(letter);
        KanbanLogLine.withIds(log.atInfo(), message.getProps())
                .log("resent kanban {} from {} to {}", id, describe(letter.queue().source), destination);
        return Optional.of(destination);
    }

    /** Deletes a parked kanban permanently and returns whether it existed. */
    public synchronized boolean drop(String id) throws IOException {
        if (!(find(id).orElse(null) instanceof Letter letter)) {
            return false;
        }
        KanbanLogLine.withIds(log.atInfo(), drop(letter))
                .log("dropped kanban {} of {}", id, describe(letter.queue().source));
        return true;
    }

    /**
     * Deletes a queue's oldest kanban, records that in each one's flow, and returns their number.
     *
     * @param service the microservice, as in {@link #countByService}; null for all
     * @param limit the maximum number to delete
     */
    public synchronized int dropAll(String queueName, @Nullable String service, int limit) throws IOException {
        int count = 0;
        int previousCount;
        do {
            previousCount = count;
            for (HeldQueue queue : refresh(List.of(queueName))) {
                for (Letter letter : select(queue, new Selection(List.of(), service, "", false), limit - count)) {
                    drop(letter);
                    count++;
                }
            }
        } while (count > previousCount && hasMore());
        log.info("dropped {} kanban of {} from {}", count, service == null ? "all microservices" : service, queueName);
        return count;
    }

    /**
     * Deletes the matching kanban of all queues without recording that in the kanban log, and returns their number.
     * This serves an erasure request, which deletes their flows from that log too. It also overwrites the copies
     * of all removed kanban. A dry run only counts.
     */
    public synchronized long erase(Predicate<ParkedKanban> filter, boolean isDryRun) throws IOException {
        long count = 0;
        for (HeldQueue queue : refresh(ALL_QUEUES)) {
            for (Letter letter : select(queue, new Selection(ALL_QUEUES, null, "", false), Integer.MAX_VALUE)) {
                if (filter.test(reader.decode(letter))) {
                    count++;
                    if (!isDryRun) {
                        queue.remove(letter);
                    }
                }
            }
            if (!isDryRun) {
                queue.copies.wipeRemoved();
            }
        }
        return count;
    }

    /** Returns whether the last call left kanban unread, because a limit is reached. */
    public synchronized boolean hasMore() {
        return queues.values().stream().anyMatch(queue -> queue.unreadCount > 0);
    }

    /** Requeues all held messages, so that another service broker can list them. */
    public synchronized void release() {
        queues.values().forEach(HeldQueue::release);
        queues.clear();
    }

    @Override
    public void close() {
        release();
        connections.retain(List.of());
        actionLog.close();
    }

    /** Returns at most {@code limit} of a queue's selected letters, starting with the oldest or the newest. */
    private List<Letter> select(HeldQueue queue, Selection selection, int limit) {
        String flow = selection.flow();
        return queue.byService.entrySet().stream()
                .filter(entry -> selection.service() == null || entry.getKey().equals(selection.service()))
                .map(entry -> selection.isNewest() ? entry.getValue().reversed() : entry.getValue())
                .flatMap(letters -> letters.values().stream()
                        .filter(letter -> flow.isEmpty() || letter.flowHash() == flow.hashCode())
                        .limit(limit))
                .sorted(Comparator.comparingLong(letter -> selection.isNewest() ? -letter.tag() : letter.tag()))
                .limit(limit)
                .filter(letter ->
                        flow.isEmpty() || reader.decode(letter).trail().flow().equals(flow))
                .toList();
    }

    private AMQP.BasicProperties drop(Letter letter) throws IOException {
        AMQP.BasicProperties properties = letter.read().getProps();
        letter.queue().remove(letter);
        actionLog.write(ManualAction.DROPPED, properties, clock.instant());
        return properties;
    }

    private Optional<Letter> find(String id) throws IOException {
        refresh(ALL_QUEUES);
        return findHeld(id);
    }

    private Optional<Letter> findHeld(String id) {
        return queues.values().stream()
                .flatMap(queue -> queue.byService.values().stream())
                .flatMap(letters -> Stream.ofNullable(letters.get(id)))
                .findAny();
    }

    /**
     * Reads the new messages of the named queues, and returns the queues that could be read, with AION's own first.
     * Releases the queues that are spent, and those of virtual hosts that AION no longer manages.
     */
    private List<HeldQueue> refresh(List<String> queueNames) throws IOException {
        List<ParkedQueue> sources = new ArrayList<>();
        ALL_QUEUES.forEach(name -> sources.add(new ParkedQueue(ownVirtualHost, name)));
        otherVirtualHosts.get().stream().sorted().forEach(host -> sources.add(new ParkedQueue(host, Names.DEAD)));
        for (HeldQueue queue : List.copyOf(queues.values())) {
            if (queue.isSpent() || !sources.contains(queue.source)) {
                queues.remove(queue.source);
                queue.release();
            }
        }
        connections.retain(sources.stream().map(ParkedQueue::virtualHost).toList());
        sources.removeIf(source -> !queueNames.contains(source.name()));
        sources.sort(Comparator.comparing(source -> queueNames.indexOf(source.name())));
        List<HeldQueue> readable = new ArrayList<>();
        for (ParkedQueue source : sources) {
            try {
                HeldQueue queue = queues.get(source);
                if (queue == null) {
                    ParkedCopies copies = new ParkedCopies(settings.folder());
                    queue = new HeldQueue(copies, connections.openChannel(source.virtualHost()), source, settings);
                    queues.put(source, queue);
                }
                queue.refresh(id -> findHeld(id).isPresent());
                readable.add(queue);
            } catch (IOException | ShutdownSignalException e) {
                String problem = "could not read the queue " + describe(source) + ": " + BrokerConnection.describe(e)
                        + ". If the queue is missing, the service broker creates it when it next checks this virtual host";
                if (source.virtualHost().equals(ownVirtualHost)) {
                    throw new IOException(problem, e);
                }
                // The health check repeats this call every few seconds.
                log.atLevel(problem.equals(lastProblems.put(source, problem)) ? Level.DEBUG : Level.WARN)
                        .log(problem);
            }
        }
        return readable;
    }

    private String describe(ParkedQueue queue) {
        return queue.virtualHost().equals(ownVirtualHost)
                ? queue.name()
                : queue.name() + " of the virtual host " + queue.virtualHost();
    }
}
