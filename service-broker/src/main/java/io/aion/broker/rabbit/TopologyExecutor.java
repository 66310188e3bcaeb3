package io.aion.broker.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.topology.Binding;
import io.aion.broker.topology.Exchange;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.Policy;
import io.aion.broker.topology.Queue;
import io.aion.broker.topology.QueueKind;
import io.aion.broker.topology.TopologyAction;
import io.aion.messaging.connection.QueueDepths;
import io.aion.messaging.connection.QueueDepths.Depth;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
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

/** Carries out a plan's actions, in order. What is added and fails stops what would be removed. */
final class TopologyExecutor {

    /** A kanban that RabbitMQ sent before an answer arrives at most this long after the answer. */
    private static final Duration DELIVERY = Duration.ofMillis(20);

    /** RabbitMQ reads the bindings of one exchange after the other. That takes microseconds, unless its thread is preempted. */
    private static final Duration ROUTING = Duration.ofMillis(50);

    private final RabbitTemplate rabbit;
    private final ManagementApi api;
    private final KanbanMover mover;
    private final String host;
    private final HalfMadeQueues halfMade = new HalfMadeQueues();

    TopologyExecutor(RabbitTemplate rabbit, ManagementApi api, KanbanMover mover, String virtualHost) {
        this.rabbit = rabbit;
        this.api = api;
        this.mover = mover;
        this.host = ManagementApi.segment(virtualHost);
    }

    /**
     * What came of it.
     *
     * @param done how many actions changed something
     * @param faults those that failed, each with its reason
     * @param waiting kanban that could not be moved yet, each with its reason
     */
    record Outcome(int done, List<String> faults, List<String> waiting) {}

    /**
     * Carries them out.
     *
     * @param mayAct asked before each one; the rest is left where it says no
     * @throws IOException when RabbitMQ is away; the rest is planned again from what is then observed
     */
    Outcome execute(List<TopologyAction> actions, BooleanSupplier mayAct) throws IOException, InterruptedException {
        int done = 0;
        List<String> faults = new ArrayList<>();
        List<String> waiting = new ArrayList<>();
        for (TopologyAction action : actions) {
            if (!mayAct.getAsBoolean() || (!faults.isEmpty() && removes(action))) {
                break;
            }
            try {
                if (action instanceof TopologyAction.HandOver handOver) {
                    done += handOver(handOver, waiting);
                } else if (execute(action)) {
                    done++;
                }
            } catch (AmqpException e) {
                if (action instanceof TopologyAction.DeclareQueue(Queue queue)) {
                    halfMade.notDeclared(queue.name(), e);
                }
                if (!rabbit.getConnectionFactory().createConnection().isOpen()) {
                    throw e;
                }
                faults.add(action + ": " + rootReason(e));
            }
        }
        return new Outcome(done, faults, waiting);
    }

    /** Deletes what failed declarations have left, and returns whether there was any. */
    boolean deleteHalfMade(ObservedTopology observed) throws IOException, InterruptedException {
        Set<String> queues = halfMade.in(observed);
        for (String queue : queues) {
            api.delete("/queues/" + host + "/" + ManagementApi.segment(queue));
        }
        return !queues.isEmpty();
    }

    /** The changes are made in the moment in which nothing is left to be moved, but for a few that just came. */
    private int handOver(TopologyAction.HandOver handOver, List<String> waiting)
            throws IOException, InterruptedException {
        int done = 0;
        boolean empty = true;
        for (TopologyAction.Move move : handOver.moves()) {
            KanbanMover.Moved moved = mover.move(move.from(), new KanbanMover.ToQueue(move.to()), move.leaveToReader());
            done += moved.count() > 0 ? 1 : 0;
            if (!moved.trouble().isEmpty()) {
                waiting.add(moved.trouble());
                empty = false;
            }
        }
        if (empty) {
            for (TopologyAction action : handOver.then()) {
                done += execute(action) ? 1 : 0;
            }
        }
        return done;
    }

    private boolean execute(TopologyAction action) throws IOException, InterruptedException {
        switch (action) {
            case TopologyAction.DeclareExchange(Exchange exchange) ->
                amqp(channel -> channel.exchangeDeclare(
                        exchange.name(),
                        exchange.type(),
                        true,
                        false,
                        exchange.alternate().isEmpty()
                                ? Map.of()
                                : Map.of("alternate-exchange", exchange.alternate())));
            case TopologyAction.DeclareQueue(Queue queue) ->
                amqp(channel -> channel.queueDeclare(
                        queue.name(), true, false, false, queue.kind().arguments()));
            case TopologyAction.PutPolicy(Policy policy) -> api.put(policyPath(policy.name()), policy(policy));
            case TopologyAction.Bind(Binding binding) ->
                amqp(channel -> binding.toQueue()
                        ? channel.queueBind(binding.destination(), binding.source(), binding.key())
                        : channel.exchangeBind(binding.destination(), binding.source(), binding.key()));
            case TopologyAction.Unbind(Binding binding) ->
                amqp(channel -> binding.toQueue()
                        ? channel.queueUnbind(binding.destination(), binding.source(), binding.key())
                        : channel.exchangeUnbind(binding.destination(), binding.source(), binding.key()));
            case TopologyAction.DeleteQueue(Queue queue, boolean evenIfRead) -> {
                return deleteIfEmpty(queue, evenIfRead);
            }
            case TopologyAction.Switch(List<List<TopologyAction>> phases) -> {
                for (int i = 0; i < phases.size(); i++) {
                    Thread.sleep(i == 0 ? Duration.ZERO : ROUTING);
                    for (TopologyAction step : phases.get(i)) {
                        execute(step);
                    }
                }
            }
            case TopologyAction.HandOver _ -> throw new IllegalStateException("a hand-over is not made of hand-overs");
            case TopologyAction.DeleteExchange(String name) -> amqp(channel -> channel.exchangeDelete(name, true));
            case TopologyAction.DeletePolicy(String name) -> api.delete(policyPath(name));
        }
        return true;
    }

    private void amqp(Command command) {
        rabbit.execute(command::on);
    }

    private interface Command {
        Object on(Channel channel) throws IOException;
    }

    /**
     * RabbitMQ knows no "if empty" for quorum queues (asking for it closes the connection), so this looks at the queue just before
     * it deletes it. Nothing leads to it any more; only a sender that publishes to it by name could come between.
     */
    private boolean deleteIfEmpty(Queue queue, boolean evenIfRead) throws IOException, InterruptedException {
        Channel channel = mover.channel();
        try {
            boolean empty = queue.kind() == QueueKind.HINT || isEmpty(channel, queue.name(), evenIfRead);
            if (empty) {
                channel.queueDelete(queue.name());
            }
            return empty;
        } catch (IOException | ShutdownSignalException e) {
            throw RabbitExceptionTranslator.convertRabbitAccessException(e);
        } finally {
            // Returns a kanban that it was given.
            channel.abort();
        }
    }

    /**
     * RabbitMQ also answers "no kanban, no consumer" for a queue that does not respond. So if nobody consumes the queue, this does
     * for a moment: an answer that counts this consumer is reliable.
     */
    private static boolean isEmpty(Channel channel, String queue, boolean evenIfRead)
            throws IOException, InterruptedException {
        Optional<Depth> depth = QueueDepths.ask(channel, queue);
        if (depth.isEmpty() || depth.get().ready() > 0) {
            return false;
        }
        if (depth.get().consumers() > 0) {
            return evenIfRead;
        }
        CountDownLatch taken = new CountDownLatch(1);
        channel.basicQos(1);
        channel.basicConsume(queue, false, (tag, delivery) -> taken.countDown(), tag -> {});
        return QueueDepths.left(channel, queue).equals(OptionalInt.of(0))
                && !taken.await(DELIVERY.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** A policy as the management API takes it. */
    static Map<String, Object> policy(Policy policy) {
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
        return "/policies/" + host + "/" + ManagementApi.segment(name);
    }

    private static boolean removes(TopologyAction action) {
        return switch (action) {
            case TopologyAction.Unbind _,
                    TopologyAction.Switch _,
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
