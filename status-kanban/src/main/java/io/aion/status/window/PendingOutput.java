package io.aion.status.window;

import io.aion.kanban.Trail;
import org.jspecify.annotations.Nullable;

/**
 * An output of a microservice that RabbitMQ has not confirmed yet.
 *
 * @param trail the output's ID, flow, parent and timestamps
 * @param parent the outstanding kanban that it responds to, or {@code null} if there is none
 * @param contentHash the hash of the message, used to recognize retries
 * @param firstSentAt when it was first sent, in microseconds on the caller's clock
 */
public record PendingOutput<T>(
        Trail trail, @Nullable OutstandingKanban<T> parent, String contentHash, long firstSentAt) {}
