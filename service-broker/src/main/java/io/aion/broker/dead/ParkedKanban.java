package io.aion.broker.dead;

import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A parked kanban: a message that failed (the queue {@code dead}) or had no route ({@code unrouted}).
 *
 * @param id its ID in this API: the kanban ID, with a suffix such as {@code ~2} if the same kanban is parked more than
 *     once
 * @param virtualHost the virtual host in which it is parked
 * @param queue {@code dead} or {@code unrouted}
 * @param reason why it was parked
 * @param cause the code that a rule or connector has recorded for the failure, such as {@code late}; usually empty
 * @param from the queue that it came from, or the exchange and routing key that had no route
 * @param service the microservice that failed on it; empty if none did
 * @param number the instance that failed on it; 0 if none did
 * @param at the time at which it was parked; null if unknown
 * @param bytes the size of its body
 * @param trail its origin and flow
 * @param kanban the decoded kanban; null if the body is not a kanban
 * @param text the start of a body that is not a kanban; empty otherwise
 */
public record ParkedKanban(
        String id,
        String virtualHost,
        String queue,
        String reason,
        String cause,
        String from,
        String service,
        int number,
        @Nullable Instant at,
        int bytes,
        Trail trail,
        @Nullable Kanban kanban,
        String text) {}
