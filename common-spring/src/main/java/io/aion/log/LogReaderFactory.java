package io.aion.log;

import io.aion.messaging.BrokerAddress;

/** Makes the reader of a service, so that the service need not know whether its process has a {@link SharedLog}. */
@FunctionalInterface
public interface LogReaderFactory {

    /** @param name how the connection is called in RabbitMQ's management, and the reader in messages */
    LogReader reader(String name, LogReaderSettings settings);

    /** Each reader consumes the stream itself. */
    static LogReaderFactory separate(BrokerAddress address) {
        return (name, settings) -> new LogReader(address, name, settings);
    }
}
