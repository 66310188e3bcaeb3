package io.aion.broker.topology;

/**
 * A binding without arguments.
 *
 * @param source the source exchange
 * @param destination the destination queue or exchange
 * @param toQueue whether the destination is a queue
 * @param key the routing key or pattern
 */
public record Binding(String source, String destination, boolean toQueue, String key) {

    /** Returns a binding whose destination is a queue. */
    static Binding queue(String source, String key, String queue) {
        return new Binding(source, queue, true, key);
    }

    /** Returns a binding whose destination is an exchange. */
    static Binding exchange(String source, String key, String exchange) {
        return new Binding(source, exchange, false, key);
    }
}
