package io.aion.broker.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.topology.Binding;
import io.aion.broker.topology.DirectExchanges;
import io.aion.broker.topology.Exchange;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.Policy;
import io.aion.broker.topology.Queue;
import io.aion.broker.topology.QueueKind;
import io.aion.broker.topology.TopologyAction;
import io.aion.broker.topology.TopologyEffects.TopologyResult;
import io.aion.messaging.connection.QueueDepths;
import io.aion.messaging.connection.QueueDepths.Depth;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.springframework.amqp.AmqpException;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.amqp.rabbit.support.RabbitExceptionTranslator;
import org.springframework.core.NestedExceptionUtils;

/**
 * Applies planned changes to RabbitMQ's topology (exchanges, queues, bindings and policies) in order. After a failure,
 * it stops before the next removal, because the object to be removed may now lack its replacement.
 *
 * <p>Two actions have several steps. A <em>switch</em> changes the targets of a routing key in phases. A
 * <em>hand-over</em> moves waiting kanban to other queues and only then changes bindings, so that new kanban do not
 * overtake them.
 */
final class TopologyExecutor {

    /**
     * How long to wait for a delivery after a response. RabbitMQ may have sent the delivery first, yet it can arrive
     * this much later.
     */
    private static final Duration MAX_DELIVERY_LAG = Duration.ofMillis(20);

    /**
     * The pause that lets messages finish routing. RabbitMQ evaluates exchanges one by one, in microseconds unless it
     * is preempted.
     */
    private static final Duration ROUTING_DELAY = Duration.ofMillis(50);

    private final RabbitTemplate rabbit;
    private final ManagementApi api;
    private final KanbanMover mover;
    private final String encodedHost;
    private final LeaderlessQueues leaderlessQueues = new LeaderlessQueues();

    TopologyExecutor(RabbitTemplate rabbit, ManagementApi api, KanbanMover mover, String virtualHost) {
        this.rabbit = rabbit;
        this.api = api;
        this.mover = mover;
        this.encodedHost = ManagementApi.encodeSegment(virtualHost);
    }

    /**
     * Executes the actions.
     *
     * @param mayAct checked before each action; the rest are skipped once it returns false
     * @throws IOException if RabbitMQ is unreachable; the next plan then includes the remaining actions
     */
    TopologyResult execute(List<TopologyAction> actions, BooleanSupplier mayAct)
            throws IOException, InterruptedException {
        int changeCount = 0;
        List<String> faults = new ArrayList<>();
        List<String> waitReasons = new ArrayList<>();
        Map<String, String> waitsBySender = new HashMap<>();
        for (TopologyAction action : actions) {
            if (!mayAct.getAsBoolean() || (!faults.isEmpty() && isRemoval(action))) {
                break;
            }
            try {
                if (action instanceof TopologyAction.HandOver handOver) {
                    List<String> reasons = new ArrayList<>();
                    changeCount += handOver(handOver, reasons);
                    waitReasons.addAll(reasons);
                    waitsBySender.put(handOver.sender(), String.join("; ", reasons));
                } else if (execute(action)) {
                    changeCount++;
                }
            } catch (AmqpException e) {
                if (action instanceof TopologyAction.DeclareQueue(Queue queue)) {
                    leaderlessQueues.recordFailure(queue.name(), e);
                }
                // A lost connection ends the whole execution. Any other error is recorded as a fault.
                if (!rabbit.getConnectionFactory().createConnection().isOpen()) {
                    throw e;
                }
                faults.add(action + ": " + rootReason(e));
            }
        }
        return new TopologyResult(changeCount, faults, waitReasons, waitsBySender);
    }

    /** Deletes the broken queues left by failed declarations, and returns whether there were any. */
    boolean deleteLeaderlessQueues(ObservedTopology observed) throws IOException, InterruptedException {
        Set<String> queues = leaderlessQueues.findBroken(observed);
        for (String queue : queues) {
            api.delete("/queues/" + encodedHost + "/" + ManagementApi.encodeSegment(queue));
        }
        return !queues.isEmpty();
    }

    /**
     * Moves the kanban, and performs the follow-up actions as soon as the queues are empty apart from new arrivals.
     * If a backlog prevents that, performs the interim actions instead.
     * Returns the number of steps that changed something.
     */
    private int handOver(TopologyAction.HandOver handOver, List<String> waitReasons)
            throws IOException, InterruptedException {
        int changeCount = 0;
        boolean hasBacklog = false;
        for (TopologyAction.Move move : handOver.moves()) {
            KanbanMover.MoveResult result =
                    mover.move(move.from(), new KanbanMover.QueueDestination(move.to()), move.leaveToReader());
            changeCount += result.count() > 0 ? 1 : 0;
            if (!result.incompleteReason().isEmpty()) {
                waitReasons.add(result.incompleteReason());
                hasBacklog |= result.hasBacklog();
            }
        }
        if (waitReasons.isEmpty() || hasBacklog) {
            for (TopologyAction action : hasBacklog ? handOver.meanwhile() : handOver.then()) {
                changeCount += execute(action) ? 1 : 0;
            }
        }
        return changeCount;
    }

    /** Executes one action. Returns false only if a queue was not deleted because it may still be in use. */
    private boolean execute(TopologyAction action) throws IOException, InterruptedException {
        switch (action) {
            case TopologyAction.DeclareExchange(Exchange exchange) ->
                // Exchanges and queues are durable, and are not deleted automatically.
                runOnChannel(channel -> channel.exchangeDeclare(
                        exchange.name(),
                        exchange.type(),
                        true,
                        false,
                        exchange.alternate().isEmpty()
                                ? Map.of()
                                : Map.of("alternate-exchange", exchange.alternate())));
            case TopologyAction.DeclareQueue(Queue queue) ->
                runOnChannel(channel -> channel.queueDeclare(
                        queue.name(), true, false, false, queue.kind().arguments()));
            case TopologyAction.PutPolicy(Policy policy) -> api.put(policyPath(policy.name()), toRequestBody(policy));
            case TopologyAction.Bind(Binding binding) ->
                runOnChannel(channel -> binding.toQueue()
                        ? channel.queueBind(binding.destination(), binding.source(), binding.key())
                        : channel.exchangeBind(binding.destination(), binding.source(), binding.key()));
            case TopologyAction.Unbind(Binding binding) ->
                runOnChannel(channel -> binding.toQueue()
                        ? channel.queueUnbind(binding.destination(), binding.source(), binding.key())
                        : channel.exchangeUnbind(binding.destination(), binding.source(), binding.key()));
            case TopologyAction.DeleteQueue(Queue queue, boolean allowConsumers) -> {
                return deleteIfEmpty(queue, allowConsumers);
            }
            case TopologyAction.Switch(List<List<TopologyAction>> phases) -> {
                for (int i = 0; i < phases.size(); i++) {
                    Thread.sleep(i == 0 ? Duration.ZERO : ROUTING_DELAY);
                    for (TopologyAction step : phases.get(i)) {
                        execute(step);
                    }
                }
            }
            case TopologyAction.HandOver _ ->
                throw new IllegalStateException("a hand-over action must not contain another hand-over");
            // RabbitMQ deletes the exchange only if it is unused.
            case TopologyAction.DeleteExchange(String name) ->
                runOnChannel(channel -> channel.exchangeDelete(name, true));
            case TopologyAction.DeletePolicy(String name) -> api.delete(policyPath(name));
        }
        return true;
    }

    private void runOnChannel(ChannelCommand command) {
        rabbit.execute(command::run);
    }

    private interface ChannelCommand {
        Object run(Channel channel) throws IOException;
    }

    /**
     * Checks that a queue is empty and then deletes it. RabbitMQ's "if-empty" option is not used, because with a quorum
     * queue it closes the connection. The queue has no bindings, so only a sender that addresses it by name could add a
     * message between the check and the deletion.
     */
    private boolean deleteIfEmpty(Queue queue, boolean allowConsumers) throws IOException, InterruptedException {
        Channel channel = mover.openChannel();
        try {
            // A hint queue holds only wake-up signals, which may be lost.
            boolean mayDelete = queue.kind() == QueueKind.HINT || isEmpty(channel, queue.name(), allowConsumers);
            if (mayDelete) {
                channel.queueDelete(queue.name());
            }
            return mayDelete;
        } catch (IOException | ShutdownSignalException e) {
            throw RabbitExceptionTranslator.convertRabbitAccessException(e);
        } finally {
            // Requeues any kanban that the check received.
            channel.abort();
        }
    }

    /**
     * Returns whether a queue is empty and, unless {@code allowConsumers} is set, has no consumer. RabbitMQ also reports 0
     * messages and 0 consumers for an unresponsive queue, so only a response that counts a consumer is reliable. If
     * there is no consumer, this method therefore subscribes and asks again.
     */
    private static boolean isEmpty(Channel channel, String queue, boolean allowConsumers)
            throws IOException, InterruptedException {
        Optional<Depth> depth = QueueDepths.readBeforeConsuming(channel, queue);
        if (depth.isEmpty() || depth.get().ready() > 0) {
            return false;
        }
        if (depth.get().consumers() > 0) {
            return allowConsumers;
        }
        CountDownLatch delivered = new CountDownLatch(1);
        channel.basicQos(1);
        channel.basicConsume(queue, false, (tag, delivery) -> delivered.countDown(), tag -> {});
        return QueueDepths.readWhileConsuming(channel, queue).equals(OptionalInt.of(0))
                && !delivered.await(MAX_DELIVERY_LAG.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Converts a policy to the format of the management API. */
    static Map<String, Object> toRequestBody(Policy policy) {
        return Map.of(
                "pattern",
                policy.pattern(),
                "definition",
                policy.definition(),
                "apply-to",
                "queues",
                "priority",
                Policy.priority(policy.name()));
    }

    private String policyPath(String name) {
        return "/policies/" + encodedHost + "/" + ManagementApi.encodeSegment(name);
    }

    private static boolean isRemoval(TopologyAction action) {
        return switch (action) {
            case TopologyAction.Switch _ -> !DirectExchanges.changesFilter(action);
            case TopologyAction.Unbind _,
                    TopologyAction.DeleteQueue _,
                    TopologyAction.DeleteExchange _,
                    TopologyAction.DeletePolicy _ -> true;
            case TopologyAction.DeclareExchange _,
                    TopologyAction.DeclareQueue _,
                    TopologyAction.PutPolicy _,
                    TopologyAction.Bind _,
                    TopologyAction.HandOver _ -> false;
        };
    }

    private static String rootReason(Throwable e) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(e);
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}
