package io.aion.broker.rabbit;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.ShutdownSignalException;
import io.aion.broker.topology.ObservedTopology;
import io.aion.broker.topology.ObservedTopology.ObservedQueue;
import java.util.HashSet;
import java.util.Set;
import org.springframework.core.NestedExceptionUtils;

/**
 * RabbitMQ 3.10 that stalls while it declares a quorum queue answers with an internal error, and keeps a queue that never elects a
 * leader. Nobody can read it or send to it, and declaring it again changes nothing. For one thread.
 */
final class HalfMadeQueues {

    private final Set<String> failed = new HashSet<>();

    /** A queue was missing, and its declaration has failed with this. */
    void notDeclared(String queue, Exception failure) {
        if (NestedExceptionUtils.getMostSpecificCause(failure) instanceof ShutdownSignalException signal
                && signal.getReason() instanceof AMQP.Connection.Close close
                && close.getReplyCode() == AMQP.INTERNAL_ERROR) {
            failed.add(queue);
        }
    }

    /** Those to delete. They hold no kanban, because nothing has led to them. */
    Set<String> in(ObservedTopology observed) {
        failed.removeIf(name -> !(observed.queues().get(name) instanceof ObservedQueue queue)
                || queue.messages() >= 0
                || observed.bindings().stream()
                        .anyMatch(one -> one.toQueue() && one.destination().equals(name)));
        return Set.copyOf(failed);
    }
}
