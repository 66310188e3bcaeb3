package io.aion.messaging.handling;

import io.aion.cache.PayloadGone;
import io.aion.messaging.GiveUp;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.topology.Names;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether to retry a handler that has thrown.
 *
 * @param stopSignal counted down at shutdown, which ends the backoff between attempts early
 * @param caller the class that calls the handler. Error messages omit its stack frame and those of its callers
 */
record HandlerRetries(ReceiverSettings settings, DurableState state, CountDownLatch stopSignal, Class<?> caller) {

    private static final Logger LOG = LoggerFactory.getLogger(HandlerRetries.class);

    /**
     * Waits for the backoff and returns true if the handler gets another attempt. Otherwise moves the kanban to the
     * dead-letter queue and returns false.
     */
    boolean retryOrDeadLetter(QueueDelivery kanban, int attempt, Throwable failure, Duration backoff) {
        if (failure instanceof GiveUp || failure instanceof PayloadGone) {
            if (failure.getCause() != null) {
                logStackTrace(kanban, failure);
            }
            state.deadLetter(kanban, String.valueOf(failure.getMessage()));
            return false;
        }
        String reason = HandlerFailures.describe(failure, caller);
        if (failure instanceof KanbanRefused) {
            logStackTrace(kanban, failure);
            state.deadLetter(kanban, "an output of its handler was refused: " + reason);
            return false;
        }
        if (attempt >= settings.attempts()) {
            logStackTrace(kanban, failure);
            state.deadLetter(
                    kanban,
                    "its handler failed " + attempt + " times; last error: " + reason + HandlerFailures.hint(failure));
            return false;
        }
        KanbanLogLine.withIds(LOG.atWarn(), kanban.trail())
                .log(
                        "the handler of {} failed on kanban {} of flow {}, attempt {} of {}; retrying in {} ms: {}",
                        Names.instanceName(settings.service(), settings.number()),
                        kanban.trail().id(),
                        kanban.trail().flow(),
                        attempt,
                        settings.attempts(),
                        backoff.toMillis(),
                        reason);
        pause(backoff);
        return true;
    }

    /** Waits for the given time, or until the shutdown starts. */
    void pause(Duration backoff) {
        try {
            boolean stopped = stopSignal.await(backoff.toNanos(), TimeUnit.NANOSECONDS);
            LOG.debug("stopped during the retry delay: {}", stopped);
        } catch (InterruptedException e) {
            LOG.debug("the retry delay was interrupted");
        }
    }

    private static void logStackTrace(QueueDelivery kanban, Throwable failure) {
        KanbanLogLine.withIds(LOG.atError(), kanban.trail())
                .setCause(failure)
                .log(
                        HandlerFailures.STACK_TRACE_PREFIX + "{} of flow {}",
                        kanban.trail().id(),
                        kanban.trail().flow());
    }
}
