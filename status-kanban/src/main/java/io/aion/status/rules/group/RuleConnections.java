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

    public final QueueProber queueProber;

    final PublishProbe publishProbe;
    final BrokerConnection sendConnection;
    final BrokerConnection receiveConnection;
    // The total size of all rules' messages that RabbitMQ has not confirmed yet.
    final AtomicLong unconfirmedBytes = new AtomicLong();
    private @Nullable BrokerConnection logConnection;

    /** Starts connecting in the background. Does not block if RabbitMQ is unreachable. */
    public RuleConnections(BrokerAddress address) {
        sendConnection = BrokerConnection.open(address, "rules send");
        receiveConnection = BrokerConnection.open(address, "rules receive");
        // Use the receiving connection, because RabbitMQ blocks publishing connections when it runs out of memory or
        // disk.
        queueProber = new QueueProber(receiveConnection);
        publishProbe = new PublishProbe(BrokerConnection.open(address, "rules probe"));
    }

    /**
     * Returns the connection on which rules send batches of copies to the kanban log, and opens it on first use. The
     * copies are needed for kanban that are sent as transient messages, which bypass the log.
     */
    synchronized BrokerConnection logConnection() {
        if (logConnection == null) {
            logConnection = BrokerConnection.open(sendConnection.address(), "rules log");
        }
        return logConnection;
    }

    @Override
    public synchronized void close() {
        queueProber.close();
        publishProbe.close();
        receiveConnection.close();
        sendConnection.close();
        if (logConnection != null) {
            logConnection.close();
        }
    }
}
