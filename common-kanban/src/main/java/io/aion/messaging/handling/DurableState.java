package io.aion.messaging.handling;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.messaging.state.JournalRecord;
import io.aion.messaging.state.JournalRecord.StoredOutput;
import io.aion.messaging.state.JournalRecord.UnsentOutputs;
import io.aion.messaging.state.StateJournal;
import io.aion.messaging.state.StoredState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Connects a receiver to the handler's stored values and timers. The changes of a handler call are committed to a
 * journal together with the call's outputs, before the outputs are published. After a crash, the receiver therefore
 * resends the unconfirmed outputs instead of calling the handler again.
 */
final class DurableState {

    /**
     * Unconfirmed outputs that an earlier process has stored.
     *
     * @param parent a stand-in for the input kanban that produced the outputs
     * @param startMicros when the handler started, in epoch microseconds
     * @param endMicros when the handler returned, in epoch microseconds
     */
    record Resend(QueueDelivery parent, List<HandlerAttempt.EncodedOutput> outputs, long startMicros, long endMicros) {}

    private final ReceiverSettings settings;
    private final @Nullable StateJournal journal;
    private final StoredState storedState;
    private final Queue<UnsentOutputs> pendingResends;
    /** Whether this process runs under {@code aionctl test}, {@code try} or {@code replay}. */
    private final boolean dryRun =
            !Objects.requireNonNullElse(System.getenv("AION_TRIAL"), "").isBlank();
    /**
     * True until the first commit. Until then, a timer call is flagged as a redelivery, because that call may have
     * crashed the previous process.
     */
    private boolean isBeforeFirstCommit = true;

    DurableState(ReceiverSettings settings) {
        this.settings = settings;
        // The journal's folder is next to that of the crash marks. A receiver without that folder has no state.
        Path crashMarkFolder = settings.marks();
        journal = crashMarkFolder == null ? null : new StateJournal(crashMarkFolder.resolveSibling(".state"));
        storedState = new StoredState(journal);
        pendingResends = new ArrayDeque<>(storedState.unsent());
    }

    /** Returns the stored values as JSON. */
    Map<String, String> entries() {
        if (journal == null) {
            throw new IllegalStateException(
                    "this receiver has no folder to store its state in; set one with ReceiverSettings.withMarks");
        }
        return storedState.entries();
    }

    boolean wasHandled(QueueDelivery kanban) {
        return storedState.wasHandled(kanban.trail().id());
    }

    /** Returns whether there are unsent outputs or timers. */
    boolean hasPendingWork() {
        return !pendingResends.isEmpty() || storedState.hasTimers();
    }

    /**
     * Returns whether the receiver must poll for due timers and unsent outputs. A dry run uses simulated time instead.
     */
    boolean needsPolling() {
        return hasPendingWork() && !dryRun;
    }

    /** Returns whether the message only advances the simulated time of a dry run. */
    boolean isTick(QueueDelivery kanban) {
        return dryRun
                && !TrailHeaders.stringValue(kanban.properties(), TrailHeaders.TICK)
                        .isEmpty();
    }

    /** Removes and returns the next outputs that the previous process left unconfirmed. */
    Optional<Resend> pollResend(KanbanReader reader) {
        return Optional.ofNullable(pendingResends.poll()).map(unsentOutputs -> {
            QueueDelivery parent = localDelivery(
                    reader,
                    unsentOutputs.id(),
                    unsentOutputs.flow(),
                    TrailHeaders.TRACEPARENT,
                    unsentOutputs.traceparent());
            parent.setBeforeAck(() -> markSent(parent));
            return new Resend(
                    parent,
                    unsentOutputs.outputs().stream().map(this::toHandlerOutput).toList(),
                    // The handler's start and end times.
                    unsentOutputs.entered(),
                    unsentOutputs.left());
        });
    }

    /**
     * Returns a delivery for the earliest timer, if that timer is due by {@code untilMillis}, in epoch milliseconds.
     */
    Optional<QueueDelivery> dueTimerCall(KanbanReader reader, long untilMillis) {
        return storedState
                .nextDueTimer(untilMillis)
                .map(timer -> localDelivery(reader, timer.id(), timer.id(), TrailHeaders.TIMER, timer.name()));
    }

    /**
     * Stores the state changes together with the outputs. Does nothing if the handler has not used the state and this
     * is not a timer call.
     */
    void commit(QueueDelivery kanban, HandlerAttempt attempt, long startMicros, long endMicros) throws IOException {
        // A local delivery does not come from RabbitMQ. Here, it is always a timer call.
        JournalRecord changes = attempt.pendingChanges(kanban.isLocal());
        if (changes == null) {
            return;
        }
        Trail trail = kanban.trail();
        List<StoredOutput> outputs = attempt.finishedOutputs().stream()
                .map(output -> new StoredOutput(output.target().routingKey(), new String(output.body(), UTF_8)))
                .toList();
        // Store the input's ID to detect a redelivery. A timer call does not come from RabbitMQ, so it needs no ID.
        storedState.commit(changes.withHandled(
                kanban.isLocal() ? "" : trail.id(),
                new UnsentOutputs(trail.id(), trail.flow(), trail.traceparent(), startMicros, endMicros, outputs)));
        isBeforeFirstCommit = false;
        kanban.setBeforeAck(() -> markSent(kanban));
    }

    /** Records that a kanban's outputs need not be resent after a restart. Any thread may call this. */
    void markSent(QueueDelivery kanban) {
        storedState.markSent(kanban.trail().id());
    }

    /**
     * Moves a kanban to the dead-letter queue. If it is a timer call, also removes the timer, so that it does not fire
     * again.
     */
    void deadLetter(QueueDelivery kanban, String reason) {
        String timerName = kanban.isLocal() ? TrailHeaders.stringValue(kanban.properties(), TrailHeaders.TIMER) : "";
        if (!timerName.isEmpty()) {
            storedState.dropTimer(timerName, kanban.trail().id());
        }
        kanban.deadLetter(timerName.isEmpty() ? reason : "the timer '" + timerName + "': " + reason);
    }

    void sync() {
        if (journal != null) {
            journal.sync();
        }
    }

    private HandlerAttempt.EncodedOutput toHandlerOutput(StoredOutput output) {
        return new HandlerAttempt.EncodedOutput(
                new PublishTarget(settings.exchange(), output.key()),
                output.body().getBytes(UTF_8),
                null,
                null);
    }

    /** Creates a delivery that does not come from RabbitMQ, to serve as the input of a timer call or a resend. */
    private QueueDelivery localDelivery(KanbanReader reader, String id, String flow, String header, String value) {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType(KanbanCodec.JSON_CONTENT_TYPE)
                .messageId(id)
                .correlationId(flow)
                .appId(settings.service())
                .headers(Map.of(header, value))
                .build();
        return reader.createLocalDelivery(properties, isBeforeFirstCommit);
    }
}
