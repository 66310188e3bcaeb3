package io.aion.testing;

import io.aion.testing.Choice.NotOpen;
import java.util.Optional;

/** An existing RabbitMQ that environment variables point to. The tests do not own it, and never stop it. */
record NamedBroker(String amqp, String management) implements BrokerNode {

    static NamedBroker open() throws NotOpen {
        Optional<String> amqp = Settings.get(Settings.RABBITMQ);
        Optional<String> management = Settings.get(Settings.RABBITMQ_MANAGEMENT);
        if (amqp.isEmpty() && management.isEmpty()) {
            throw new NotOpen(Settings.RABBITMQ + " is not set");
        }
        if (amqp.isEmpty() || management.isEmpty()) {
            throw new NotOpen("both " + Settings.RABBITMQ + " and " + Settings.RABBITMQ_MANAGEMENT + " are needed");
        }
        return new NamedBroker(amqp.get(), management.get());
    }

    @Override
    public String evaluate(String expression) {
        throw sharedBrokerError();
    }

    @Override
    public void kill() {
        throw sharedBrokerError();
    }

    @Override
    public void restart() {
        throw sharedBrokerError();
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return "named by the environment";
    }

    private static UnsupportedOperationException sharedBrokerError() {
        return new UnsupportedOperationException(
                "the RabbitMQ of " + Settings.RABBITMQ + " is shared; a test that stops one opens TestBroker.own()");
    }
}
