package io.aion.status.rules.group;

import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.BrokerConnection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The connections to RabbitMQ that all rules (built-in processing steps) share. Each rule has its own channels, so a
 * full queue stops only the rules that send to it.
 */
public final class RuleConnections implements AutoCloseable {

    public final QueueProber queueProber;

    final PublishProbe publishProbe;
    final BrokerConnection receiveConnection;
    // The total size of all rules' messages that RabbitMQ has not confirmed yet.
    final AtomicLong unconfirmedBytes = new AtomicLong();
    private final Map<String, BrokerConnection> sendConnections = new HashMap<>();

    /** Starts connecting in the background. Does not block if RabbitMQ is unreachable. */
    public RuleConnections(BrokerAddress address) {
        receiveConnection = BrokerConnection.open(address, "rules receive");
        // Use the receiving connection, because RabbitMQ blocks publishing connections when it runs out of memory or
        // disk.
        queueProber = new QueueProber(receiveConnection);
        publishProbe = new PublishProbe(BrokerConnection.open(address, "rules probe"));
    }

    /**
     * Returns the connection on which a rule sends. RabbitMQ reads a connection in order, and throttles it as a whole,
     * so alarms have their own. They would otherwise wait behind a burst of the other rules' outputs.
     */
    BrokerConnection sendConnection(boolean isForAlarms) {
        return openOnce(isForAlarms ? "rules alarms" : "rules send");
    }

    /**
     * Returns the connection on which rules send batches of copies to the kanban log. The copies are needed for kanban
     * that are sent as transient messages, which bypass the log.
     */
    BrokerConnection logConnection() {
        return openOnce("rules log");
    }

    private synchronized BrokerConnection openOnce(String name) {
        return sendConnections.computeIfAbsent(name, _ -> BrokerConnection.open(receiveConnection.address(), name));
    }

    @Override
    public synchronized void close() {
        queueProber.close();
        publishProbe.close();
        receiveConnection.close();
        sendConnections.values().forEach(BrokerConnection::close);
    }
}
