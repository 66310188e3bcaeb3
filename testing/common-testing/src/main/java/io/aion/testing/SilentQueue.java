package io.aion.testing;

/**
 * Keeps a quorum queue from responding until this object is closed, as if the queue had no leader. RabbitMQ then
 * reports the queue as empty. Works only on a RabbitMQ that the test {@linkplain TestBroker#own() owns}.
 */
public final class SilentQueue implements AutoCloseable {

    private final TestBroker.Changed silent;

    /** Silences a queue of this virtual host. */
    public SilentQueue(TestVirtualHost host, String queue) {
        String process = "'" + host.name() + "_" + queue + "'";
        silent = host.broker().changed("ok = sys:suspend(" + process + ")", "ok = sys:resume(" + process + ")");
    }

    /** Lets the queue respond again, also to earlier requests. */
    @Override
    public void close() {
        silent.close();
    }
}
