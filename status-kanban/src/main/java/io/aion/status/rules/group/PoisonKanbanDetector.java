package io.aion.status.rules.group;

import io.aion.messaging.receiving.QueueDelivery;
import io.aion.topology.Names.Instance;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Detects a poison kanban: one that repeatedly crashes the whole process or a {@link RuleGroup}. A group consists of
 * rules (built-in processing steps) that share a thread and restart together.
 *
 * <p>RabbitMQ's delivery count can't identify such a kanban, because a crash also raises the count of the hundreds of
 * kanban that were prefetched with it. So the delivery count only marks suspects, and this class counts each suspect's
 * unfinished attempts in Redis.
 */
final class PoisonKanbanDetector {

    /** The maximum number of attempts, the same as in AION's clients. */
    static final int MAX_ATTEMPTS = 5;

    static final String DEAD_LETTER_REASON = "the rules failed or were killed " + MAX_ATTEMPTS
            + " times while they processed this kanban. AION's log has the cause; if the cause is a lack of"
            + " memory, send smaller kanban";

    private static final Logger LOG = LoggerFactory.getLogger(PoisonKanbanDetector.class);

    private final RuleStore store;
    /** Cleared after a Redis failure, so that a stateless group does not wait for Redis repeatedly. */
    private boolean enabled = true;

    private boolean hasFoundPoison;

    PoisonKanbanDetector(RuleStore store) {
        this.store = store;
    }

    /**
     * Returns whether a delivery may be a poison kanban. A first redelivery is not suspicious, because every stop of a
     * group requeues kanban. If the queue keeps no count (0), every redelivery is suspicious.
     */
    boolean isSuspect(QueueDelivery delivery) {
        return enabled && delivery.isRedelivered() && earlierDeliveryCount(delivery) != 1;
    }

    /** Records the start of an attempt on a suspect. Returns {@code false} if the suspect has no attempts left. */
    boolean beginAttempt(Instance rule, QueueDelivery delivery) {
        // The deliveries before the kanban became a suspect: two, or one if the queue keeps no delivery count.
        long uncountedAttempts = earlierDeliveryCount(delivery) > 1 ? 2 : 1;
        try {
            boolean isAllowed = uncountedAttempts + store.incrementAttempts(rule, idOf(delivery)) <= MAX_ATTEMPTS;
            hasFoundPoison |= !isAllowed;
            return isAllowed;
        } catch (DataAccessException e) {
            stopCounting(rule, e);
            return true;
        }
    }

    /** Clears the count of a suspect whose attempt did not crash. */
    void endAttempt(Instance rule, QueueDelivery delivery) {
        try {
            if (enabled) {
                store.forgetAttempts(rule, idOf(delivery));
            }
        } catch (DataAccessException e) {
            stopCounting(rule, e);
        }
    }

    /** Returns whether a kanban has been identified as the cause of earlier failures. */
    boolean hasFoundPoison() {
        return hasFoundPoison;
    }

    private void stopCounting(Instance rule, DataAccessException cause) {
        LOG.debug(
                "could not update a kanban's retry count in Redis. Until the rule {} restarts, AION can't detect a kanban that keeps crashing it: {}",
                rule.service(),
                cause.toString());
        enabled = false;
    }

    /**
     * Returns the number of earlier deliveries. It is always 0 for a rule with the setting {@code fast}, which uses a
     * classic queue. Such a queue does not count deliveries.
     */
    private static long earlierDeliveryCount(QueueDelivery delivery) {
        Map<String, Object> headers =
                Objects.requireNonNullElse(delivery.properties().getHeaders(), Map.of());
        // Since RabbitMQ 4.3, only x-acquired-count includes every requeue.
        return headers.getOrDefault("x-acquired-count", headers.get("x-delivery-count")) instanceof Number count
                ? count.longValue()
                : 0;
    }

    /** Returns the kanban's ID, or a hash of its body if the sender set none. */
    private static String idOf(QueueDelivery delivery) {
        return delivery.hasMessageId()
                ? delivery.trail().id()
                : UUID.nameUUIDFromBytes(delivery.body()).toString();
    }
}
