package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import java.util.HashSet;
import java.util.Set;
import org.springframework.core.NestedExceptionUtils;

/**
 * Detects quorum queues whose declaration was left incomplete. If RabbitMQ 3.10 stalls during a declaration, it reports
 * an internal error and keeps a queue that never elects a leader. That queue is unusable, and declaring it again does
 * not help. Not thread-safe.
 */
final class LeaderlessQueues {

    private final Set<String> failedQueues = new HashSet<>();

    /** Records the failed declaration of a missing queue, if the failure is an internal error of RabbitMQ. */
    void recordFailure(String queue, Exception failure) {
        if (NestedExceptionUtils.getMostSpecificCause(failure) instanceof ShutdownSignalException signal
                && signal.getReason() instanceof AMQP.Connection.Close close
                && close.getReplyCode() == AMQP.INTERNAL_ERROR) {
            failedQueues.add(queue);
        }
    }

    /** Returns the broken queues, which should be deleted. They hold no kanban, because they have no bindings. */
    Set<String> findBroken(ObservedTopology observed) {
        // Forget a queue that is gone, has a binding, or works. A queue works once RabbitMQ has counted its messages;
        // until then the count is -1.
        failedQueues.removeIf(name -> !(observed.queues().get(name) instanceof ObservedQueue queue)
                || queue.messages() >= 0
                || observed.bindings().stream()
                        .anyMatch(binding ->
                                binding.toQueue() && binding.destination().equals(name)));
        return Set.copyOf(failedQueues);
    }
}
