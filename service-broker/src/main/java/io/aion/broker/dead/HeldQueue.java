package io.aion.broker.dead;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.GetResponse;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.messaging.connection.BrokerConnection;
import java.io.IOException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds the first messages of a dead-letter queue unacknowledged, so that they can be inspected repeatedly. Requeuing
 * them after each inspection would be harmful: on RabbitMQ 3.10, every way of requeuing (nack, close, recover,
 * management API) raises the delivery count.
 *
 * <p>A message is acknowledged when it is resent or dropped. Until then RabbitMQ counts it as queued, and requeues it
 * if the channel closes.
 */
final class HeldQueue {

    private final String name;
    private final DeadLetterSettings settings;
    private final LongPredicate hasCapacity;
    private final Predicate<String> isIdInUse;
    private final Map<String, HeldMessage> heldMessages = new LinkedHashMap<>();
    private @Nullable Channel channel;
    private long heldBytes;
    private int generatedIdCount;

    /**
     * Creates an empty holder.
     *
     * @param hasCapacity whether a queue that holds the given number of bytes may fetch another message
     * @param isIdInUse whether a message of another queue already has the given ID
     */
    HeldQueue(String name, DeadLetterSettings settings, LongPredicate hasCapacity, Predicate<String> isIdInUse) {
        this.name = name;
        this.settings = settings;
        this.hasCapacity = hasCapacity;
        this.isIdInUse = isIdInUse;
    }

    /** An unacknowledged message with its ID in the API. */
    record HeldMessage(String id, GetResponse message) {}

    /** Fetches new messages within the limits and returns all held messages. */
    Collection<HeldMessage> fetch(ChannelSource source) throws IOException {
        Channel openChannel = ensureChannel(source);
        try {
            fill(openChannel);
        } catch (ShutdownSignalException e) {
            throw new IOException("the channel for the queue " + name + " was closed: " + e.getMessage(), e);
        } catch (IOException e) {
            throw new IOException(
                    "could not read the queue " + name + " from RabbitMQ: " + BrokerConnection.describe(e)
                            + ". If the queue is missing, the service broker creates it when it next checks this virtual host",
                    e);
        }
        return heldMessages.values();
    }

    private void fill(Channel openChannel) throws IOException {
        // Always fetch the first message, however large it is.
        while (heldMessages.isEmpty() || !isFull()) {
            GetResponse message = openChannel.basicGet(name, false);
            if (message == null) {
                break;
            }
            String id = uniqueId(message);
            heldMessages.put(id, new HeldMessage(id, message));
            heldBytes += message.getBody().length;
        }
    }

    /** Returns whether a limit is reached, so that the queue may contain more messages than are held. */
    boolean isFull() {
        return heldMessages.size() >= settings.maxMessages() || !hasCapacity.test(heldBytes);
    }

    /** Returns the total size of the held bodies. */
    long heldBytes() {
        return heldBytes;
    }

    @Nullable
    HeldMessage find(String id) {
        return heldMessages.get(id);
    }

    /** Acknowledges a message, which removes it from the queue. */
    void acknowledge(HeldMessage message) throws IOException {
        Channel openChannel = channel;
        if (openChannel == null || !openChannel.isOpen()) {
            throw new IOException(
                    "could not remove the kanban from its queue, because the RabbitMQ channel was closed");
        }
        openChannel.basicAck(message.message().getEnvelope().getDeliveryTag(), false);
        heldMessages.remove(message.id());
        heldBytes -= message.message().getBody().length;
    }

    /** Deletes all messages of the queue, held or not, and returns their number. */
    int dropAll(ChannelSource source) throws IOException {
        Channel openChannel = ensureChannel(source);
        try {
            // A purge skips unacknowledged messages, so the held ones are counted and acknowledged separately.
            int count = openChannel.queuePurge(name).getMessageCount() + heldMessages.size();
            for (HeldMessage message : List.copyOf(heldMessages.values())) {
                acknowledge(message);
            }
            return count;
        } catch (ShutdownSignalException e) {
            throw new IOException("the channel for the queue " + name + " was closed: " + e.getMessage(), e);
        }
    }

    /**
     * Requeues all held messages at the head of the queue, in order. Since RabbitMQ 4.0, a nack does this without
     * counting a failed delivery. In earlier versions, a nack moves the messages to the tail, so this method only
     * closes the channel.
     */
    void release() {
        try {
            Channel openChannel = channel;
            if (openChannel != null && openChannel.isOpen()) {
                if (majorVersion(openChannel) >= 4) {
                    // Delivery tag 0 with `multiple` and `requeue` requeues all unacknowledged messages.
                    openChannel.basicNack(0, true, true);
                }
                openChannel.close();
            }
        } catch (IOException | TimeoutException | ShutdownSignalException e) {
            // The connection is closing anyway, which requeues the messages.
        }
        reset();
    }

    /**
     * Returns RabbitMQ's major version, such as 4 for "4.1.0". Returns 0 if the version is missing, or if the major
     * version has several digits.
     */
    private static int majorVersion(Channel channel) {
        Object version = channel.getConnection().getServerProperties().get("version");
        String text = version == null ? "" : version.toString();
        int dot = text.indexOf('.');
        return dot == 1 ? Character.digit(text.charAt(0), 10) : 0;
    }

    private Channel ensureChannel(ChannelSource source) throws IOException {
        Channel openChannel = channel;
        if (openChannel == null || !openChannel.isOpen()) {
            // The messages of a lost channel have been requeued and will get new delivery tags.
            reset();
            openChannel = source.open();
            channel = openChannel;
        }
        return openChannel;
    }

    private void reset() {
        channel = null;
        heldMessages.clear();
        heldBytes = 0;
        generatedIdCount = 0;
    }

    private String uniqueId(GetResponse message) {
        String messageId = message.getProps().getMessageId();
        // The ID must fit in one URL path segment, whatever a third-party sender has set.
        String baseId = messageId == null || messageId.isBlank()
                ? generateId()
                : messageId.replaceAll("[^A-Za-z0-9._:@+-]", "_");
        String id = baseId;
        for (int suffix = 2; heldMessages.containsKey(id) || isIdInUse.test(id); suffix++) {
            id = baseId + "~" + suffix;
        }
        return id;
    }

    /**
     * Returns a new ID for a message that has none. IDs are not reused while the channel stays open. Otherwise a client
     * that works through the queue would mistake a new message for one that it has handled.
     */
    private String generateId() {
        return ++generatedIdCount == 1 ? "unnamed" : "unnamed~" + generatedIdCount;
    }

    /** Opens channels. */
    interface ChannelSource {
        Channel open() throws IOException;
    }
}
