package io.aion.spring.mongo;

import java.time.Duration;

/**
 * How long a service waits for the log store. Each service that uses the store has one such bean.
 *
 * @param connect the longest wait for a connection
 * @param read the longest wait for an answer
 */
public record StoreTimeouts(Duration connect, Duration read) {

    /** Returns the longer of each timeout, because the services in one process share a client. */
    StoreTimeouts max(StoreTimeouts other) {
        return new StoreTimeouts(
                connect.compareTo(other.connect) > 0 ? connect : other.connect,
                read.compareTo(other.read) > 0 ? read : other.read);
    }
}
