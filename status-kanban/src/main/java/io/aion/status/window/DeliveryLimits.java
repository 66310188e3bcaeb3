package io.aion.status.window;

import java.time.Duration;

/**
 * The limits that determine when a kanban that was delivered over a gRPC stream counts as handled. That API has no
 * acknowledgements, so {@link DeliveryLedger} infers them from the kanban that the microservice sends (its outputs), or
 * from timeouts.
 *
 * @param maxKanban the maximum number of delivered but unhandled kanban per stream
 * @param maxBytes their maximum total size as gRPC messages; a larger kanban is delivered alone
 * @param outputTimeout how long AION waits for an output once a stream has reached either of those limits. AION then assumes
 *     that the microservice does not send an output for every kanban. Without this wait, a slow microservice's whole
 *     backlog would be delivered and acknowledged
 * @param handledTimeout the time after which a kanban counts as handled without an output
 * @param maxOutputsPerKanban the maximum number of outputs attributed to one kanban; further outputs have no parent kanban
 * @param retryWindow how long a retry of an unconfirmed output is recognized by its content
 */
public record DeliveryLimits(
        int maxKanban,
        long maxBytes,
        Duration outputTimeout,
        Duration handledTimeout,
        int maxOutputsPerKanban,
        Duration retryWindow) {}
