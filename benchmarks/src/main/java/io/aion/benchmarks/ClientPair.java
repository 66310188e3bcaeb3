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
     * Starts receiving, and passes the tag of each arriving message to the handler. The tag is the serial number that
     * was given to {@link #send}.
     */
    void receive(LongConsumer handler) throws Exception;

    /** Publishes a message of about {@code bytes} bytes. Blocks while too many messages are unconfirmed. */
    void send(long tag, int bytes) throws Exception;

    /**
     * Waits for the confirms of the sent messages. {@code AionPair} waits only for the last message's confirm, so
     * callers must also check the receiver's count.
     */
    void awaitConfirms() throws Exception;
}
