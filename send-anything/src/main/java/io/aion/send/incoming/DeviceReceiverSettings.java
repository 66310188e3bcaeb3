package io.aion.send.incoming;

import java.time.Duration;

/**
 * Settings for receiving kanban from other devices. {@code SendAnythingProperties} explains the defaults.
 *
 * @param address address to listen on
 * @param port port to listen on; 0 chooses a free one
 * @param allowsPlainText whether other hosts may send without encryption
 * @param maxConnections maximum number of connections
 * @param maxQueues maximum number of source queues, across all senders
 * @param bufferBytes maximum size of the kanban that RabbitMQ has not confirmed
 * @param greetingTimeout timeout for the first frame of a connection
 * @param idleTimeout idle time after which a connection counts as lost
 * @param maxRecentIds number of kanban IDs to remember per queue, to detect duplicates
 * @param maxBackoff maximum delay between two attempts to listen or to open a reverse connection
 * @param minFreeBytes bytes that incoming files must leave free on the disk
 */
public record DeviceReceiverSettings(
        String address,
        int port,
        boolean allowsPlainText,
        int maxConnections,
        int maxQueues,
        int bufferBytes,
        Duration greetingTimeout,
        Duration idleTimeout,
        int maxRecentIds,
        Duration maxBackoff,
        long minFreeBytes) {}
