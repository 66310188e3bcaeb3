package io.aion.messaging.handling;

import io.aion.kanban.Trail;
import io.aion.messaging.GiveUp;
import io.aion.messaging.OutageException;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.threads.Threads;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells AION that the handler waits for its remote system. A thread repeats the report, because a single attempt may
 * block for longer than a report stays valid.
 */
final class OutageReporter {

    private static final Logger LOG = LoggerFactory.getLogger(OutageReporter.class);
    private static final long REPEAT_SECONDS = 5;

    private final ProgressSender sender;
    private @Nullable ScheduledExecutorService repeater;
    private String reason = "";

    OutageReporter(ProgressSender sender) {
        this.sender = sender;
    }

    /** Returns the reason for the outage, or empty if the failure is not an outage. */
    static Optional<String> reasonOf(Throwable failure) {
        return HandlerFailures.findCause(failure, Set.of(OutageException.class.getName(), GiveUp.class.getName()))
                .filter(OutageException.class::isInstance)
                .map(outage ->
                        outage.getMessage() == null || outage.getMessage().isBlank()
                                ? "the remote system is unreachable"
                                : outage.getMessage());
    }

    /** Starts an outage, or updates its reason. Only the start is logged. */
    synchronized void report(Trail trail, String newReason, Throwable failure) {
        reason = newReason;
        if (repeater == null) {
            KanbanLogLine.withIds(LOG.atWarn(), trail)
                    .setCause(failure)
                    .log("kanban {} of flow {} waits for a remote system", trail.id(), trail.flow());
            repeater = Executors.newSingleThreadScheduledExecutor(Threads.daemonFactory("outage-"));
            var unused = repeater.scheduleWithFixedDelay(this::send, 0, REPEAT_SECONDS, TimeUnit.SECONDS);
        }
    }

    /** Runs the action only during an outage, which cannot end meanwhile. */
    synchronized void ifActive(Runnable action) {
        if (repeater != null) {
            action.run();
        }
    }

    /** Ends the outage, if there is one. */
    synchronized void end() {
        if (repeater != null) {
            repeater.shutdown();
            repeater = null;
            reason = "";
            send();
            LOG.info("the wait for the remote system has ended");
        }
    }

    private synchronized void send() {
        Threads.runUntilInterrupted(() -> sender.reportOutage(reason));
    }
}
