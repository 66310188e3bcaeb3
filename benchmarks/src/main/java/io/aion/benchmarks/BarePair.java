package io.aion.benchmarks;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;

/**
 * The baseline against which AION is measured. It publishes, confirms, consumes and acknowledges with only RabbitMQ's
 * Java client, using an exchange, a queue with a single active consumer and optionally a log stream.
 */
final class BarePair implements ClientPair {

    private static final AMQP.BasicProperties PERSISTENT = new AMQP.BasicProperties.Builder()
            .contentType("application/json")
            .deliveryMode(2)
            .build();

    private final Connection senderConnection;
    private final Connection receiverConnection;
    private final Channel senderChannel;
    private final Channel receiverChannel;
    private final String exchange;
    private final String queue;
    private final int maxInFlight;
    private final Semaphore inFlightPermits;
    private final int prefetch;
    private final ConcurrentSkipListSet<Long> unconfirmedSeqNos = new ConcurrentSkipListSet<>();

    /**
     * Connects and declares the topology.
     *
     * @param maxInFlight the maximum number of unconfirmed messages
     * @param withLogStream whether a stream gets a copy of each message, as AION's kanban log does
     * @param queueType the queue type, {@code quorum} or {@code classic}
     */
    BarePair(
            ConnectionFactory factory,
            String name,
            int maxInFlight,
            int prefetch,
            boolean withLogStream,
            String queueType)
            throws Exception {
        exchange = "bare." + name;
        queue = "bare." + name + ".queue";
        this.maxInFlight = maxInFlight;
        this.prefetch = prefetch;
        inFlightPermits = new Semaphore(maxInFlight);
        senderConnection = factory.newConnection("bare sender");
        receiverConnection = factory.newConnection("bare receiver");
        senderChannel = senderConnection.createChannel();
        receiverChannel = receiverConnection.createChannel();
        senderChannel.exchangeDeclare(exchange, "topic", true);
        // Durable, not exclusive, and not deleted automatically.
        senderChannel.queueDeclare(
                queue, true, false, false, Map.of("x-queue-type", queueType, "x-single-active-consumer", true));
        senderChannel.queueBind(queue, exchange, "default.1");
        if (withLogStream) {
            String stream = exchange + ".log";
            senderChannel.queueDeclare(
                    stream, true, false, false, Map.of("x-queue-type", "stream", "x-max-length-bytes", 100_000_000));
            senderChannel.queueBind(stream, exchange, "#");
        }
        senderChannel.confirmSelect();
        // A negative confirm frees its permit just like a positive one.
        senderChannel.addConfirmListener(this::onConfirm, this::onConfirm);
    }

    private void onConfirm(long seqNo, boolean multiple) {
        if (multiple) {
            var confirmedSeqNos = unconfirmedSeqNos.headSet(seqNo, true);
            int count = confirmedSeqNos.size();
            confirmedSeqNos.clear();
            inFlightPermits.release(count);
        } else if (unconfirmedSeqNos.remove(seqNo)) {
            inFlightPermits.release();
        }
    }

    @Override
    public String name() {
        return "bare";
    }

    @Override
    public void receive(LongConsumer handler) throws Exception {
        receiverChannel.basicQos(prefetch);
        receiverChannel.basicConsume(
                queue,
                false,
                (consumerTag, message) -> {
                    handler.accept(ByteBuffer.wrap(message.getBody()).getLong());
                    receiverChannel.basicAck(message.getEnvelope().getDeliveryTag(), false);
                },
                consumerTag -> {});
    }

    @Override
    public void send(long tag, int bytes) throws Exception {
        // The first 8 bytes hold the tag, which is the message's serial number.
        byte[] body = new byte[Math.max(8, bytes)];
        Arrays.fill(body, (byte) 'x');
        ByteBuffer.wrap(body).putLong(tag);
        inFlightPermits.acquire();
        unconfirmedSeqNos.add(senderChannel.getNextPublishSeqNo());
        // `true` publishes the message as mandatory.
        senderChannel.basicPublish(exchange, "default.1", true, PERSISTENT, body);
    }

    @Override
    public void awaitConfirms() throws Exception {
        // Each unconfirmed message holds a permit, so this waits for all confirms.
        inFlightPermits.acquire(maxInFlight);
        inFlightPermits.release(maxInFlight);
    }

    @Override
    public void close() throws Exception {
        senderChannel.queueDelete(queue);
        senderChannel.queueDelete(exchange + ".log");
        senderChannel.exchangeDelete(exchange);
        senderConnection.close();
        receiverConnection.close();
    }
}
