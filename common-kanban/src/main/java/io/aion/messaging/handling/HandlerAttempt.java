package io.aion.messaging.handling;

import io.aion.cache.Attachment;
import io.aion.cache.Payload;
import io.aion.cache.PayloadReference;
import io.aion.cache.Payloads;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.State;
import io.aion.messaging.Work;
import io.aion.messaging.message.Target;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.receiving.Delivery;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.state.JournalRecord;
import io.aion.messaging.state.StateChanges;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One call of the handler. It keeps the outputs until the handler returns, so a failed attempt sends none. */
final class HandlerAttempt implements Work {

    /**
     * An output. It is encoded immediately, so that {@code finish} can reject it while the handler is running.
     *
     * @param brings the new payloads (binary attachments) to write before sending; null for none
     * @param handsOn the output's unparsed payload references. An input payload that they name is forwarded, and must
     *     not be freed. Null if the input or the output has no payloads
     */
    record Output(
            Target target,
            byte[] body,
            @Nullable Attachment brings,
            @Nullable Object handsOn) {}

    private final Delivery delivery;
    private final Kanban input;
    private final int attempt;
    private final KanbanOutputs outputs;
    private final KanbanSender sender;
    private final int maxOutputs;
    private final ProgressSender progress;
    private final Payloads payloads;
    private final Supplier<Map<String, String>> entries;
    private final boolean hasPayloads;

    private final List<Output> finished = new ArrayList<>(1);
    /** Whether the handler has returned, after which no output would be sent. */
    private volatile boolean returned;
    /** Null until the handler uses the state. */
    private @Nullable StateChanges changes;

    HandlerAttempt(
            Delivery delivery,
            int attempt,
            KanbanOutputs outputs,
            KanbanSender sender,
            int maxOutputs,
            ProgressSender progress,
            Payloads payloads,
            Supplier<Map<String, String>> entries) {
        this.delivery = delivery;
        this.attempt = attempt;
        this.outputs = outputs;
        this.sender = sender;
        this.maxOutputs = maxOutputs;
        this.progress = progress;
        this.payloads = payloads;
        this.entries = entries;
        input = delivery.kanban();
        hasPayloads = Payloads.handedOn(input) != null;
    }

    @Override
    public Kanban kanban() {
        return input;
    }

    @Override
    public Map<String, @Nullable Object> exactMetadata() {
        return KanbanCodec.decode(delivery.properties().getContentType(), delivery.body(), KanbanLimits.GRPC, true)
                .kanban()
                .metadata();
    }

    @Override
    public Trail trail() {
        return delivery.trail();
    }

    @Override
    public boolean foreign() {
        return delivery.foreign();
    }

    @Override
    public boolean repeated() {
        return delivery.repeated();
    }

    @Override
    public int attempt() {
        return attempt;
    }

    @Override
    public String timer() {
        return TrailHeaders.text(delivery.properties(), TrailHeaders.TIMER);
    }

    @Override
    public State state() {
        return usedState();
    }

    @Override
    public void setTimer(String name, Instant time) {
        usedState().setTimer(name, time);
    }

    @Override
    public void cancelTimer(String name) {
        usedState().cancelTimer(name);
    }

    private StateChanges usedState() {
        if (returned) {
            throw new IllegalStateException("the state was used after the handler of kanban " + trail().id()
                    + " had returned; wait for what uses it");
        }
        return changes();
    }

    private StateChanges changes() {
        if (changes == null) {
            changes = new StateChanges(entries.get(), timer(), time());
        }
        return changes;
    }

    /**
     * Returns the state changes to commit, or null if the handler has not used the state and this is not a timer call.
     *
     * @param timerCall whether a stored timer triggered this call. The changes then remove that timer, unless the
     *     handler has set it again
     */
    @Nullable
    JournalRecord changes(boolean timerCall) {
        return changes == null && !timerCall ? null : changes().record(timerCall);
    }

    @Override
    public void progress(double done, String text) throws InterruptedException {
        progress.report(delivery.trail(), done, text);
    }

    @Override
    public byte[] payload(String name) {
        return payloads.read(input, name);
    }

    @Override
    public Map<String, PayloadReference> payloads() {
        return Payloads.of(input);
    }

    @Override
    public void finish(Kanban output) {
        finish(output, Map.of());
    }

    @Override
    public void finish(Kanban output, Map<String, ? extends Payload> attached) {
        if (returned) {
            throw new IllegalStateException("finish(...) of kanban " + trail().id()
                    + " came after its handler had returned; wait for what calls it");
        }
        if (finished.size() >= maxOutputs) {
            throw new IllegalStateException(
                    "one kanban may have " + maxOutputs + " outputs at most; put more into one of them");
        }
        Kanban numbered = outputs.assignNumber(output);
        Target target = outputs.target(numbered);
        if (attached.isEmpty()) {
            finished.add(new Output(target, sender.encode(numbered), null, forwarded(numbered)));
            return;
        }
        Attachment attachment = attach(numbered, attached);
        Kanban complete = attachment.kanban();
        finished.add(new Output(
                target, sender.encode(complete), attachment.hasBytes() ? attachment : null, forwarded(complete)));
    }

    /** Returns an output's payload references, which matter only if the input has payloads to free. */
    private @Nullable Object forwarded(Kanban output) {
        return hasPayloads ? Payloads.handedOn(output) : null;
    }

    private Attachment attach(Kanban output, Map<String, ? extends Payload> attached) {
        try {
            return payloads.attach(output, attached);
        } catch (BadKanban e) {
            throw new KanbanRefused(e.reason());
        }
    }

    /**
     * Stops accepting outputs, and writes the new payloads.
     *
     * @throws RuntimeException if a payload cannot be written. The payloads written so far are then deleted
     */
    void writePayloads() {
        returned = true;
        List<Attachment> written = new ArrayList<>(0);
        try {
            for (ListIterator<Output> iterator = finished.listIterator(); iterator.hasNext(); ) {
                Output output = iterator.next();
                if (output.brings() != null) {
                    Attachment done = payloads.write(output.brings());
                    written.add(done);
                    // The reference changes if a payload was stored elsewhere than planned.
                    byte[] body = sender.encode(done.kanban());
                    iterator.set(new Output(output.target(), body, done, output.handsOn()));
                }
            }
        } catch (RuntimeException e) {
            written.forEach(payloads::discard);
            throw e;
        }
    }

    /** Returns the received payloads that no output forwards. */
    List<PayloadReference> unusedPayloads() {
        if (!hasPayloads) {
            return List.of();
        }
        List<@Nullable Object> forwarded = new ArrayList<>();
        finished.forEach(output -> forwarded.add(output.handsOn()));
        return Payloads.unused(input, forwarded);
    }

    /** Returns the outputs so far. */
    List<Output> finished() {
        return finished;
    }
}
