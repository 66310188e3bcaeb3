package io.aion.status.rules.group;

import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The connections to RabbitMQ that all rules share. Each rule has its own channels, so a full queue stops only its senders. */
public final class RuleConnections implements AutoCloseable {

    /** Says what queues hold. */
    public final EmptyQueues queues;

    final BrokerConnection sending;
    final BrokerConnection receiving;
    final AtomicLong unconfirmedBytes = new AtomicLong();
    private @Nullable BrokerConnection logging;

    /** Returns at once, also while RabbitMQ is unreachable. */
    public RuleConnections(BrokerAddress address) {
        sending = BrokerConnection.open(address, "rules send");
        receiving = BrokerConnection.open(address, "rules receive");
        // RabbitMQ stops reading a connection that publishes when it is full.
        queues = new EmptyQueues(receiving);
    }

    /** For the log's copies of kanban that go in memory. */
    synchronized BrokerConnection logging() {
        if (logging == null) {
            logging = BrokerConnection.open(sending.address(), "rules log");
        }
        return logging;
    }

    @Override
    public synchronized void close() {
        queues.close();
        receiving.close();
        sending.close();
        if (logging != null) {
            logging.close();
        }
    }
}
