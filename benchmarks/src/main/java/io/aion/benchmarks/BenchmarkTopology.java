package io.aion.benchmarks;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import io.aion.messaging.BrokerAddress;
import java.util.Map;
import java.util.function.LongConsumer;

/** An exchange, a queue and a log stream declared for one benchmark, with a pair of AION clients connected to them. */
record BenchmarkTopology(Connection connection, String exchangeName, ClientPair pair) implements AutoCloseable {

    static BenchmarkTopology declare(ConnectionFactory factory, BrokerAddress broker, String name, int maxInFlight)
            throws Exception {
        Connection connection = factory.newConnection("benchmark");
        try (Channel channel = connection.createChannel()) {
            String exchange = "own." + name;
            channel.exchangeDeclare(exchange, "topic", true);
            channel.exchangeDeclare(exchange + ".done", "fanout", true);
            // All queues are durable, not exclusive, and not deleted automatically.
            channel.queueDeclare(
                    exchange + ".queue",
                    true,
                    false,
                    false,
                    Map.of("x-queue-type", "quorum", "x-single-active-consumer", true));
            channel.queueBind(exchange + ".queue", exchange, "default.1");
            // The receiver's outputs need a destination, or the receiver would block.
            channel.queueDeclare(
                    exchange + ".end", true, false, false, Map.of("x-max-length", 1, "x-overflow", "drop-head"));
            channel.queueBind(exchange + ".end", exchange + ".done", "");
            channel.queueDeclare(
                    exchange + ".log",
                    true,
                    false,
                    false,
                    Map.of("x-queue-type", "stream", "x-max-length-bytes", 100_000_000));
            channel.queueBind(exchange + ".log", exchange, "#");
            ClientPair pair =
                    AionPair.viaExchange(broker, exchange, exchange + ".queue", exchange + ".done", maxInFlight);
            return new BenchmarkTopology(connection, exchange, pair);
        }
    }

    /** Returns a pair whose {@code close} also deletes this topology. */
    ClientPair closingPair() {
        return new TopologyClosingPair(pair, pair.name(), this);
    }

    @Override
    public void close() throws Exception {
        pair.close();
        try (Channel channel = connection.createChannel()) {
            channel.queueDelete(exchangeName + ".queue");
            channel.queueDelete(exchangeName + ".end");
            channel.queueDelete(exchangeName + ".log");
            channel.exchangeDelete(exchangeName);
            channel.exchangeDelete(exchangeName + ".done");
        }
        connection.close();
    }

    private record TopologyClosingPair(ClientPair pair, String name, AutoCloseable topology) implements ClientPair {

        @Override
        public void receive(LongConsumer handler) throws Exception {
            pair.receive(handler);
        }

        @Override
        public void send(long tag, int bytes) throws Exception {
            pair.send(tag, bytes);
        }

        @Override
        public void awaitConfirms() throws Exception {
            pair.awaitConfirms();
        }

        @Override
        public void close() throws Exception {
            topology.close();
        }
    }
}
