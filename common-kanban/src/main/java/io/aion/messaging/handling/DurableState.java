package io.aion.messaging.handling;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.messaging.ReceiverSettings;
import io.aion.messaging.message.Target;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.receiving.KanbanReader;
import io.aion.messaging.receiving.QueueDelivery;
import io.aion.messaging.state.Journal;
import io.aion.messaging.state.JournalRecord;
import io.aion.messaging.state.JournalRecord.StoredOutput;
import io.aion.messaging.state.JournalRecord.Unsent;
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
     * @param entered when the handler started, in epoch microseconds
     * @param left when the handler returned, in epoch microseconds
     */
    record Resend(QueueDelivery parent, List<HandlerAttempt.Output> outputs, long entered, long left) {}

    private final ReceiverSettings settings;
    private final @Nullable Journal journal;
    private final StoredState stored;
    private final Queue<Unsent> unsent;
    /** Whether this process runs under {@code aionctl test}, {@code try} or {@code replay}. */
    private final boolean dryRun =
            !Objects.requireNonNullElse(System.getenv("AION_TRIAL"), "").isBlank();
    /**
     * True until the first commit. Until then, a timer call is flagged as a redelivery, because that call may have
     * crashed the previous process.
     */
    private boolean restarted = true;

    DurableState(ReceiverSettings settings) {
        this.settings = settings;
        // The journal's folder is next to that of the crash markers. A receiver without that folder has no state.
        Path marks = settings.marks();
        journal = marks == null ? null : new Journal(marks.resolveSibling(".state"));
        stored = new StoredState(journal);
        unsent = new ArrayDeque<>(stored.unsent());
    }

    /** Returns the stored values as JSON. */
    Map<String, String> entries() {
        if (journal == null) {
            throw new IllegalStateException("this receiver has no folder for a state; use ReceiverSettings.withMarks");
        }
        return stored.entries();
    }

    boolean wasHandled(QueueDelivery kanban) {
        return stored.knows(kanban.trail().id());
    }

    /** Returns whether there are unsent outputs or timers. */
    boolean isPending() {
        return !unsent.isEmpty() || stored.hasTimers();
    }

    /**
     * Returns whether the receiver must poll for due timers and unsent outputs. A dry run uses simulated time instead.
     */
    boolean needsClock() {
        return isPending() && !dryRun;
    }

    /** Returns whether the message only advances the simulated time of a dry run. */
    boolean isTick(QueueDelivery kanban) {
        return dryRun
                && !TrailHeaders.text(kanban.properties(), TrailHeaders.TICK).isEmpty();
    }

    /** Removes and returns the next outputs that the previous process left unconfirmed. */
    Optional<Resend> nextResend(KanbanReader reader) {
        return Optional.ofNullable(unsent.poll()).map(first -> {
            QueueDelivery parent =
                    localDelivery(reader, first.id(), first.flow(), TrailHeaders.TRACEPARENT, first.traceparent());
            parent.whenHandled(() -> markSent(parent));
            return new Resend(
                    parent, first.outputs().stream().map(this::output).toList(), first.entered(), first.left());
        });
    }

    /** Returns a delivery for the earliest timer, if it is due by the given epoch milliseconds. */
    Optional<QueueDelivery> dueTimer(KanbanReader reader, long until) {
        return stored.due(until)
                .map(timer -> localDelivery(reader, timer.id(), timer.id(), TrailHeaders.TIMER, timer.name()));
    }

    /** Stores the changes with the outputs, if the handler has used the state. */
    void commit(QueueDelivery kanban, HandlerAttempt work, long entered, long left) throws IOException {
        JournalRecord changes = work.changes(kanban.isLocal());
        if (changes == null) {
            return;
        }
        Trail trail = kanban.trail();
        List<StoredOutput> outputs = work.finished().stream()
                .map(output -> new StoredOutput(output.target().routingKey(), new String(output.body(), UTF_8)))
                .toList();
        // Store the input's ID to detect a redelivery. A timer call is never redelivered, so it stores none.
        stored.commit(changes.with(
                kanban.isLocal() ? "" : trail.id(),
                new Unsent(trail.id(), trail.flow(), trail.traceparent(), entered, left, outputs)));
        restarted = false;
        kanban.whenHandled(() -> markSent(kanban));
    }

    /** Records that a kanban's outputs need not be resent after a restart. Any thread may call this. */
    void markSent(QueueDelivery kanban) {
        stored.sent(kanban.trail().id());
    }

    /** Moves a kanban to the dead-letter queue. A failed timer is also removed, so that it does not fire again. */
    void giveUp(QueueDelivery kanban, String reason) {
        String timer = kanban.isLocal() ? TrailHeaders.text(kanban.properties(), TrailHeaders.TIMER) : "";
        if (!timer.isEmpty()) {
            stored.dropTimer(timer, kanban.trail().id());
        }
        kanban.park(timer.isEmpty() ? reason : "the timer '" + timer + "': " + reason);
    }

    void sync() {
        if (journal != null) {
            journal.sync();
        }
    }

    private HandlerAttempt.Output output(StoredOutput output) {
        return new HandlerAttempt.Output(
                new Target(settings.exchange(), output.key()), output.body().getBytes(UTF_8), null, null);
    }

    /** Creates a delivery that does not come from RabbitMQ, to serve as the input of a timer call or a resend. */
    private QueueDelivery localDelivery(KanbanReader reader, String id, String flow, String header, String value) {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType(KanbanCodec.JSON)
                .messageId(id)
                .correlationId(flow)
                .appId(settings.service())
                .headers(Map.of(header, value))
                .build();
        return reader.local(properties, restarted);
    }
}
