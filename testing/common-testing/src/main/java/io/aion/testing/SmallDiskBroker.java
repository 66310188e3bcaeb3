package io.aion.testing;

/** A RabbitMQ with its data on a disk that can be filled. */
record SmallDiskBroker(BrokerNode node, SmallDisk disk) implements BrokerNode {

    /** By default, RabbitMQ blocks publishers long before the disk is full. These tests need the disk to fill up. */
    static final String SETTINGS = "disk_free_limit.absolute = 1\n";

    @Override
    public String amqp() {
        return node.amqp();
    }

    @Override
    public String management() {
        return node.management();
    }

    @Override
    public void check() {
        node.check();
    }

    @Override
    public String evaluate(String expression) {
        return node.evaluate(expression);
    }

    @Override
    public void kill() {
        node.kill();
    }

    @Override
    public void restart() {
        node.restart();
    }

    @Override
    public void close() {
        node.close();
        disk.close();
    }

    @Override
    public String toString() {
        return node.toString();
    }
}
