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
import io.aion.messaging.message.PublishTarget;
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
     * An output of the handler. It is encoded immediately, so that {@code finish} can reject it while the handler is
     * running.
     *
     * @param newPayloads the new payloads (binary attachments) to write before sending; null for none
     * @param payloadReferences the output's unparsed payload references. If they name a payload of the input, that
     *     payload is forwarded, and must not be freed. Null if the input or the output has no payloads
     */
    record EncodedOutput(
            PublishTarget target,
            byte[] body,
            @Nullable Attachment newPayloads,
            @Nullable Object payloadReferences) {}

    private final Delivery delivery;
    private final Kanban input;
    private final int attemptNumber;
    private final KanbanOutputs outputRouter;
    private final KanbanSender sender;
    private final int maxOutputs;
    private final ProgressSender progressSender;
    private final Payloads payloads;
    private final Supplier<Map<String, String>> stateEntries;
    private final boolean inputHasPayloads;

    private final List<EncodedOutput> finishedOutputs = new ArrayList<>(1);
    /** Whether the handler has returned. Further outputs and state changes are then rejected. */
    private volatile boolean handlerReturned;
    /** Null until the handler uses the state. */
    private @Nullable StateChanges changes;

    HandlerAttempt(
            Delivery delivery,
            int attemptNumber,
            KanbanOutputs outputRouter,
            KanbanSender sender,
            int maxOutputs,
            ProgressSender progressSender,
            Payloads payloads,
            Supplier<Map<String, String>> stateEntries) {
        this.delivery = delivery;
        this.attemptNumber = attemptNumber;
        this.outputRouter = outputRouter;
        this.sender = sender;
        this.maxOutputs = maxOutputs;
        this.progressSender = progressSender;
        this.payloads = payloads;
        this.stateEntries = stateEntries;
        input = delivery.kanban();
        // handedOn returns a kanban's unparsed payload references, or null if it has none.
        inputHasPayloads = Payloads.handedOn(input) != null;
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
        return delivery.isForeign();
    }

    @Override
    public boolean repeated() {
        return delivery.isRedelivered();
    }

    @Override
    public int attempt() {
        return attemptNumber;
    }

    @Override
    public String timer() {
        return TrailHeaders.stringValue(delivery.properties(), TrailHeaders.TIMER);
    }

    @Override
    public State state() {
        return stateForHandler();
    }

    @Override
    public void setTimer(String name, Instant time) {
        stateForHandler().setTimer(name, time);
    }

    @Override
    public void cancelTimer(String name) {
        stateForHandler().cancelTimer(name);
    }

    private StateChanges stateForHandler() {
        if (handlerReturned) {
            throw new IllegalStateException("the microservice's stored state was accessed after the handler of kanban "
                    + trail().id() + " had returned. Access the state only while the handler runs");
        }
        return pendingChanges();
    }

    private StateChanges pendingChanges() {
        if (changes == null) {
            changes = new StateChanges(stateEntries.get(), timer(), time());
        }
        return changes;
    }

    /**
     * Returns the state changes to commit, or null if the handler has not used the state and this is not a timer call.
     *
     * @param isTimerCall whether a stored timer triggered this call. The changes then remove that timer, unless the
     *     handler has set it again
     */
    @Nullable
    JournalRecord pendingChanges(boolean isTimerCall) {
        return changes == null && !isTimerCall ? null : pendingChanges().toRecord(isTimerCall);
    }

    @Override
    public void progress(double done, String text) throws InterruptedException {
        progressSender.report(delivery.trail(), done, text);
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
    public void finish(Kanban output, Map<String, ? extends Payload> payloadsByName) {
        if (handlerReturned) {
            throw new IllegalStateException("finish(...) of kanban " + trail().id()
                    + " was called after its handler had returned; call it before the handler returns");
        }
        if (finishedOutputs.size() >= maxOutputs) {
            throw new IllegalStateException("a handler may send " + maxOutputs
                    + " outputs at most for one input kanban. Combine several outputs into one");
        }
        Kanban numbered = outputRouter.assignInstanceNumber(output);
        PublishTarget target = outputRouter.target(numbered);
        if (payloadsByName.isEmpty() && referencesToForward(numbered) == null) {
            finishedOutputs.add(new EncodedOutput(target, sender.encode(numbered), null, null));
            return;
        }
        Attachment attachment = attach(numbered, payloadsByName);
        Kanban withReferences = attachment.kanban();
        finishedOutputs.add(new EncodedOutput(
                target,
                sender.encode(withReferences),
                attachment.hasBytes() ? attachment : null,
                referencesToForward(withReferences)));
    }

    /** Returns an output's payload references, which matter only if the input has payloads to free. */
    private @Nullable Object referencesToForward(Kanban output) {
        return inputHasPayloads ? Payloads.handedOn(output) : null;
    }

    private Attachment attach(Kanban output, Map<String, ? extends Payload> payloadsByName) {
        try {
            return payloads.attach(output, payloadsByName);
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
        handlerReturned = true;
        List<Attachment> writtenAttachments = new ArrayList<>(0);
        try {
            for (ListIterator<EncodedOutput> iterator = finishedOutputs.listIterator(); iterator.hasNext(); ) {
                EncodedOutput output = iterator.next();
                if (output.newPayloads() != null) {
                    Attachment attachment = payloads.write(output.newPayloads());
                    writtenAttachments.add(attachment);
                    // The reference changes if a payload was stored elsewhere than planned.
                    byte[] body = sender.encode(attachment.kanban());
                    iterator.set(new EncodedOutput(output.target(), body, attachment, output.payloadReferences()));
                }
            }
        } catch (RuntimeException e) {
            writtenAttachments.forEach(payloads::discard);
            throw e;
        }
    }

    /** Returns the received payloads that no output forwards. */
    List<PayloadReference> unusedPayloads() {
        if (!inputHasPayloads) {
            return List.of();
        }
        List<@Nullable Object> forwardedReferences = new ArrayList<>();
        finishedOutputs.forEach(output -> forwardedReferences.add(output.payloadReferences()));
        return Payloads.unused(input, forwardedReferences);
    }

    List<EncodedOutput> finishedOutputs() {
        return finishedOutputs;
    }
}
