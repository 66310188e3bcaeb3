package io.aion.messaging;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AddressResolver;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Opens connections that leave a silent node of a RabbitMQ cluster after a few seconds, because another node can take
 * over. A single node keeps the factory's longer timeouts, which tolerate a slow disk.
 */
final class ClusterAwareFactory extends ConnectionFactory {

    private static final int HEARTBEAT_SECONDS = 5;
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
    private static final int CLOSE_TIMEOUT_MILLIS = 1_000;

    /**
     * When to check again whether RabbitMQ is a cluster. At AION's first start, its services connect before the service
     * broker has found that out, and the heartbeat of an open connection can't change.
     */
    private static final int[] RECHECK_SECONDS = {2, 10, 60};

    private final BooleanSupplier isCluster;

    ClusterAwareFactory(BooleanSupplier isCluster) {
        this.isCluster = isCluster;
    }

    /** All other ways to connect lead to this method. */
    @Override
    public Connection newConnection(ExecutorService executor, AddressResolver resolver, String name)
            throws IOException, TimeoutException {
        if (isCluster.getAsBoolean()) {
            setRequestedHeartbeat(HEARTBEAT_SECONDS);
            setConnectionTimeout(CONNECT_TIMEOUT_MILLIS);
            // The library waits half of this time for each step of the handshake.
            setHandshakeTimeout(2 * CONNECT_TIMEOUT_MILLIS);
            return super.newConnection(executor, resolver, name);
        }
        Connection connection = super.newConnection(executor, resolver, name);
        for (int seconds : RECHECK_SECONDS) {
            CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS).execute(() -> {
                if (connection.isOpen() && isCluster.getAsBoolean()) {
                    connection.abort(
                            AMQP.REPLY_SUCCESS,
                            "RabbitMQ is a cluster; reconnecting with the heartbeat interval for clusters",
                            CLOSE_TIMEOUT_MILLIS);
                }
            });
        }
        return connection;
    }
}
