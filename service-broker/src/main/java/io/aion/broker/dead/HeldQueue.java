package io.aion.broker.dead;

import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.dead.ParkedConsumer.Letter;
import io.aion.messaging.connection.BrokerConnection;
import java.io.IOException;
import java.time.Clock;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The index of one dead-letter queue, whose messages a {@link ParkedConsumer} holds unacknowledged. Requeuing them after
 * each inspection would be harmful: on RabbitMQ 3.10, every way of requeuing (nack, close, recover, management API)
 * raises the delivery count. Not thread-safe.
 */
final class HeldQueue {

    final ParkedQueue source;
    /** Each microservice's letters by ID, oldest first. A microservice without letters has no entry. */
    final Map<String, SequencedMap<String, Letter>> byService = new HashMap<>();
    /** The number of messages that wait behind the held ones, because a limit is reached. */
    int unreadCount;

    private final ParkedConnections connections;
    private final DeadLetterSettings settings;
    private final Clock clock;
    private @Nullable ParkedConsumer consumer;
    private int generatedIdCount;

    HeldQueue(ParkedQueue source, ParkedConnections connections, DeadLetterSettings settings, Clock clock) {
        this.source = source;
        this.connections = connections;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Adds the messages that have arrived since the last call.
     *
     * @param isIdInUse whether a message of any queue already has the given ID
     */
    void refresh(Predicate<String> isIdInUse) throws IOException {
        if (consumer != null && consumer.isSpent()) {
            release();
        }
        try {
            if (consumer == null) {
                var copies = new ParkedCopies(settings.folder());
                var channel = connections.openChannel(source.virtualHost());
                consumer = new ParkedConsumer(copies, channel, source.name(), settings, clock);
            }
            unreadCount = consumer.catchUp();
        } catch (IOException | ShutdownSignalException e) {
            throw new IOException(
                    "could not read the queue " + source.name() + ": " + BrokerConnection.describe(e)
                            + ". If the queue is missing, the service broker creates it when it next checks this virtual host",
                    e);
        }
        Map<String, Integer> suffixes = new HashMap<>();
        for (Letter letter = consumer.arrivals.poll(); letter != null; letter = consumer.arrivals.poll()) {
            // The ID must fit in one URL path segment, whatever a third-party sender has set.
            String baseId = letter.id().isBlank() ? generateId() : letter.id().replaceAll("[^A-Za-z0-9._:@+-]", "_");
            String id = baseId;
            while (isIdInUse.test(id)) {
                id = baseId + "~" + (suffixes.merge(baseId, 1, Integer::sum) + 1);
            }
            byService.computeIfAbsent(letter.service(), _ -> new LinkedHashMap<>()).put(id, letter.withId(id));
        }
    }

    Optional<Letter> find(String id) {
        return byService.values().stream()
                .map(letters -> letters.get(id))
                .filter(Objects::nonNull)
                .findAny();
    }

    /** Removes a message from the queue. */
    void remove(Letter letter) throws IOException {
        Objects.requireNonNull(consumer).remove(letter);
        byService.computeIfPresent(letter.service(), (_, letters) -> {
            letters.remove(letter.id());
            return letters.isEmpty() ? null : letters;
        });
    }

    /** Returns the file with the letters' copies. It can be read on any thread, until {@link #release}. */
    ParkedCopies copies() {
        return Objects.requireNonNull(consumer).copies;
    }

    /** Requeues all held messages. */
    void release() {
        if (consumer != null) {
            consumer.release();
        }
        consumer = null;
        byService.clear();
        unreadCount = 0;
    }

    /**
     * Returns a new ID for a message that has none. IDs are not reused. Otherwise a client that works through the queue
     * would mistake a new message for one that it has handled.
     */
    private String generateId() {
        return ++generatedIdCount == 1 ? "unnamed" : "unnamed~" + generatedIdCount;
    }
}
