package io.aion.status.rules.group;

import com.rabbitmq.client.AMQP;
import io.aion.catalog.Trait;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanLimits;
import io.aion.kanban.Trail;
import io.aion.messaging.KanbanRefused;
import io.aion.messaging.message.DeadHeaders;
import io.aion.messaging.message.KanbanLogLine;
import io.aion.messaging.message.PublishTarget;
import io.aion.messaging.message.TrailHeaders;
import io.aion.messaging.sending.KanbanSender;
import io.aion.messaging.sending.OutputSender;
import io.aion.status.rules.journal.Rejection;
import io.aion.status.rules.journal.RuleJournal;
import io.aion.status.rules.journal.UnsentOutput;
import io.aion.status.rules.plan.RuleDefinition;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a rule instance's kanban to RabbitMQ. There are three destinations: the next services, the instance's own
 * queue, and the dead-letter queue. Each has its own buffer, so that a full dead-letter queue can't delay an alarm.
 *
 * <p>Connected rules pass kanban to each other in memory. If a rule can't take a kanban at the moment, the kanban goes
 * to that rule's own queue instead. A <em>stored</em> output was committed to Redis with the rule's state, and is
 * resent after a crash.
 */
final class RuleOutbox implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RuleOutbox.class);

    final SendBuffer toNext;
    final SendBuffer toOwnQueue;
    final SendBuffer toDeadLetters;
    private final Instance instance;
    private final String queue;
    private final Clock clock;

    RuleOutbox(RuleDefinition definition, GroupContext context) {
        instance = definition.instance();
        queue = definition.queueName();
        clock = context.clock();
        AtomicLong totalBytes = context.connections().unconfirmedBytes;
        boolean strictOrder = definition.strictOrder();
        boolean isAlarm = definition.has(Trait.RAISES_ALARMS);
        // Only a rule that passes on each input may send in memory, that is, as transient messages. The outputs of
        // other rules, such as alarms, are always persistent.
        boolean inMemory =
                definition.inMemoryKeys().entries().containsValue(true) && definition.has(Trait.HANDS_ON_EACH);
        toNext = new SendBuffer(
                totalBytes,
                () -> inMemory
                        ? OutputSender.inMemory(
                                context.openSender(strictOrder, false),
                                context.openBatchSender(),
                                definition.inMemoryKeys(),
                                instance)
                        : OutputSender.persistent(context.openSender(strictOrder, isAlarm)));
        // The first argument selects strict order.
        toOwnQueue = new SendBuffer(totalBytes, () -> OutputSender.persistent(context.openSender(true, false)));
        toDeadLetters = new SendBuffer(totalBytes, () -> OutputSender.persistent(context.openSender(false, false)));
    }

    /** Sends an output that is not stored in Redis. Returns the future of its confirm without blocking. */
    CompletableFuture<Void> send(UnsentOutput output, RuleJournal journal) {
        byte[] body = KanbanSender.encode(output.kanban(), KanbanLimits.GRPC);
        journal.keepEncoded(output, body);
        return send(output, body);
    }

    /**
     * Sends a stored output. If RabbitMQ refuses the output, it is dead-lettered through the inbox, which can also
     * handle an oversized body.
     */
    CompletableFuture<Void> sendOrDeadLetter(UnsentOutput output, RuleInbox inbox) {
        byte[] body = KanbanSender.encode(output.kanban(), KanbanLimits.GRPC);
        Trail trail = output.trail();
        String reasonPrefix = switch (output.destination()) {
            case NEXT -> "this output of the rule was refused: ";
            case OWN_QUEUE -> "the rule's queue refused this kanban: ";
            case DEAD -> output.rejection().reason() + "; ";
        };
        return send(output, body)
                .exceptionallyCompose(failure -> failure.getCause() instanceof KanbanRefused refused
                        ? toDeadLetters.add(
                                body.length, _ -> inbox.deadLetter(trail, body, reasonPrefix + refused.getMessage()))
                        : CompletableFuture.failedFuture(failure));
    }

    /**
     * Adds an output to its buffer. Only the encoded body is retained, because a decoded kanban takes up to ten times
     * as much memory.
     */
    private CompletableFuture<Void> send(UnsentOutput output, byte[] body) {
        Trail trail = output.trail();
        String key = output.kanban().routingConnectionKey();
        return switch (output.destination()) {
            case NEXT ->
                toNext.add(
                        body.length,
                        outputSender -> outputSender
                                .send(
                                        PublishTarget.onAfterExchange(instance.service(), key, instance.number()),
                                        body,
                                        trail)
                                .logged());
            case OWN_QUEUE ->
                toOwnQueue.add(
                        body.length,
                        outputSender -> outputSender
                                .sender()
                                .send(PublishTarget.forInstance(instance.service(), instance.number()), body, trail));
            case DEAD ->
                deadLetter(TrailHeaders.toProperties(trail, KanbanCodec.JSON_CONTENT_TYPE), body, output.rejection());
        };
    }

    /** Sends a message to the dead-letter queue, from where an operator can resend it to this instance's queue. */
    CompletableFuture<Void> deadLetter(AMQP.BasicProperties properties, byte[] body, Rejection rejection) {
        String reason = rejection.reason();
        KanbanLogLine.withIds(LOG.atWarn(), properties)
                .log(
                        "moved kanban {} of flow {} from {} to the dead-letter queue: {}",
                        properties.getMessageId(),
                        properties.getCorrelationId(),
                        queue,
                        reason);
        DeadHeaders.FailureInfo failureInfo =
                new DeadHeaders.FailureInfo(reason, queue, instance.service(), instance.number(), clock.instant());
        return toDeadLetters.add(
                body.length,
                outputSender -> outputSender
                        .sender()
                        .forward(
                                PublishTarget.forDeadLetters(queue),
                                DeadHeaders.toDeadLetterProperties(
                                        DeadHeaders.withCause(properties, rejection.cause()), failureInfo),
                                body));
    }

    int unconfirmedCount() {
        return toNext.size() + toOwnQueue.size() + toDeadLetters.size();
    }

    @Override
    public void close() {
        toNext.close();
        toOwnQueue.close();
        toDeadLetters.close();
    }
}
