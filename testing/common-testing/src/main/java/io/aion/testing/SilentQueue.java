package io.aion.testing;

/**
 * Keeps a quorum queue from responding until this is closed, as if it had no leader. RabbitMQ then answers as for an empty queue.
 * Only on a RabbitMQ of the test's {@linkplain TestBroker#own() own}.
 */
public final class SilentQueue implements AutoCloseable {

    private final TestBroker.Changed silent;

    /** Silences a queue of this virtual host. */
    public SilentQueue(TestVirtualHost host, String queue) {
        String process = "'" + host.name() + "_" + queue + "'";
        silent = host.broker().changed("ok = sys:suspend(" + process + ")", "ok = sys:resume(" + process + ")");
    }

    /** Lets it respond again, also to earlier requests. */
    @Override
    public void close() {
        silent.close();
    }
}
