package io.aion.client;

import io.aion.cache.Attachment;
import io.aion.cache.Payload;
import io.aion.cache.Payloads;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanId;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.sending.OutputSender;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Sends kanban that are not a handler's output. Each starts a new flow: a first kanban and all kanban derived from it.
 * A {@link SendHook} may convert the kanban and defer publishing, for example until a transaction commits.
 */
final class FlowStarter {

    private final InstanceEnvironment environment;
    private final OutputSender sender;
    private final Payloads payloads;
    private final Clock clock;
    private final SendHook hook;

    FlowStarter(InstanceEnvironment environment, OutputSender sender, Payloads payloads, Clock clock, SendHook hook) {
        this.environment = environment;
        this.sender = sender;
        this.payloads = payloads;
        this.clock = clock;
        this.hook = hook;
    }

    /** Implements {@link MicroserviceClient#send(Kanban)}. */
    CompletableFuture<Void> send(Kanban kanban) throws InterruptedException {
        Kanban numbered = assignInstanceNumber(hook.convert(kanban));
        return hook.dispatch(numbered, preparePublication(numbered, hook.traceparent()));
    }

    /** Implements {@link MicroserviceClient#send(Kanban, Map)}. */
    CompletableFuture<Void> send(Kanban kanban, Map<String, ? extends Payload> payloadsByName)
            throws InterruptedException {
        Attachment planned = attach(assignInstanceNumber(hook.convert(kanban)), payloadsByName);
        String traceparent = hook.traceparent();
        return hook.dispatch(planned.kanban(), () -> writeAndSend(planned, traceparent));
    }

    private CompletableFuture<Void> writeAndSend(Attachment planned, String traceparent) throws InterruptedException {
        Attachment written = payloads.write(planned);
        try {
            return preparePublication(written.kanban(), traceparent).publish();
        } catch (InterruptedException | RuntimeException e) {
            payloads.discard(written);
            throw e;
        }
    }

    /** Attaches the payloads without writing them, and encodes the kanban once to check its size limits. */
    private Attachment attach(Kanban kanban, Map<String, ? extends Payload> payloadsByName) {
        try {
            Attachment planned = payloads.attach(kanban, payloadsByName);
            preparePublication(planned.kanban(), "");
            return planned;
        } catch (BadKanban e) {
            throw new KanbanRefused(e.reason());
        }
    }

    /** Validates and encodes a kanban, gives it a new flow ID, and returns the action that publishes it. */
    private SendHook.Publication preparePublication(Kanban kanban, String traceparent) {
        PublishTarget target = PublishTarget.forOutput(environment.exchange(), kanban, environment.deviceName());
        String id = KanbanId.newFlowId(clock);
        // A first kanban has no parents, and its ID is also the flow ID. The three zeros are the send time, which is
        // set later, and the start and end times of a handler, which do not apply.
        Trail trail = new Trail(id, id, List.of(), environment.service(), environment.number(), 0, 0, 0, traceparent);
        byte[] body = sender.sender().encode(kanban);
        return () -> sender.send(target, body, trail).confirmed();
    }

    /** Replaces an unset process number (0) with this instance's number. Rejects a number that no instance has. */
    private Kanban assignInstanceNumber(Kanban kanban) {
        Kanban numbered = kanban.processNumber() == 0 ? kanban.withProcessNumber(environment.number()) : kanban;
        int number = numbered.processNumber();
        boolean isValidNumber = number == environment.number() || (number >= 1 && number <= environment.scale());
        if (!isValidNumber) {
            throw new KanbanRefused("the kanban has processNumber " + number + ", but " + environment.service()
                    + " runs as instance " + environment.number()
                    + " in this process. Leave processNumber at 0, so that AION fills in the instance number");
        }
        return numbered;
    }
}
