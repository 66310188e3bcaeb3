package io.aion.benchmarks;

import java.util.function.LongConsumer;

/**
 * A sender and a receiver connected through RabbitMQ. They use AION's client, its gRPC API, or the bare RabbitMQ
 * client.
 */
interface ClientPair extends AutoCloseable {

    /** Returns the name used in the result tables. */
    String name();

    /**
     * Starts receiving. Passes each message's tag, the serial number given to {@link #send}, to the handler on arrival.
     */
    void receive(LongConsumer handler) throws Exception;

    /** Publishes a message of about {@code bytes} bytes. Blocks while too many messages are unconfirmed. */
    void send(long tag, int bytes) throws Exception;

    /** Waits until all sent messages are confirmed. */
    void awaitConfirms() throws Exception;
}
