package io.aion.log;

import io.aion.messaging.BrokerAddress;

/**
 * Creates a service's reader for the RabbitMQ stream that logs all kanban. The service need not know whether it shares
 * one consumer with the other services in its process ({@link SharedLog}).
 */
@FunctionalInterface
public interface LogReaderFactory {

    /**
     * Creates a reader.
     *
     * @param name the name in log messages and in RabbitMQ's connection list
     */
    LogReader createReader(String name, LogReaderSettings settings);

    /** Returns a factory whose readers each have their own consumer. */
    static LogReaderFactory unshared(BrokerAddress address) {
        return (name, settings) -> new LogReader(address, name, settings);
    }
}
