package io.aion.send.outgoing;

import java.time.Duration;

/**
 * Settings for sending kanban to other devices. {@code SendAnythingProperties} explains the defaults.
 *
 * @param allowsPlainText whether kanban may be sent to other hosts without encryption
 * @param window maximum number of unanswered kanban per queue
 * @param windowBytes maximum total size of these kanban; a larger kanban is sent alone
 * @param connectTimeout the connection timeout
 * @param idleTimeout idle time after which a connection counts as lost
 * @param maxBackoff maximum delay between two attempts to connect
 */
public record DeviceSenderSettings(
        boolean allowsPlainText,
        int window,
        int windowBytes,
        Duration connectTimeout,
        Duration idleTimeout,
        Duration maxBackoff) {}
