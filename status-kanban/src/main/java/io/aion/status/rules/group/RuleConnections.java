package io.aion.status.rules.group;

import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The connections to RabbitMQ that all rules (built-in processing steps) share. Each rule has its own channels, so a
 * full queue stops only the rules that send to it.
 */
public final class RuleConnections implements AutoCloseable {

    public final QueueProber queues;

    final BrokerConnection sending;
    final BrokerConnection receiving;
    // The total size of the messages that all rules have buffered until RabbitMQ confirms them.
    final AtomicLong unconfirmedBytes = new AtomicLong();
    private @Nullable BrokerConnection logging;

    /** Starts connecting in the background. Does not block if RabbitMQ is unreachable. */
    public RuleConnections(BrokerAddress address) {
        sending = BrokerConnection.open(address, "rules send");
        receiving = BrokerConnection.open(address, "rules receive");
        // Use the receiving connection, because RabbitMQ blocks publishing connections when it runs out of memory or
        // disk.
        queues = new QueueProber(receiving);
    }

    /**
     * Returns the connection on which rules send batches of copies to the kanban log, and opens it on first use. The
     * copies are needed for kanban that are sent as transient messages, which bypass the log.
     */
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
