package io.aion.broker.named;

import io.aion.broker.topology.Policy;

/**
 * An action that sets up RabbitMQ for named queues. A program that uses AMQP directly names these queues under
 * {@code env} in services.yml. No action changes or deletes objects that others have created.
 */
public sealed interface NamedQueueAction {

    /** Returns the affected virtual host, or an empty string if the action creates a user. */
    String virtualHost();

    record MakeVirtualHost(String virtualHost) implements NamedQueueAction {}

    /** Creates a user unless it exists. */
    record MakeUser(String user, String password) implements NamedQueueAction {
        @Override
        public String virtualHost() {
            return "";
        }

        /** Omits the password. */
        @Override
        public String toString() {
            return "MakeUser[user=" + user + "]";
        }
    }

    record SetPermissions(UserAccess access, UserPermissions permissions) implements NamedQueueAction {
        @Override
        public String virtualHost() {
            return access.virtualHost();
        }
    }

    record PutPolicy(String virtualHost, Policy policy) implements NamedQueueAction {}

    /**
     * Creates one of two exchanges. {@code dead} receives dead letters. {@code traced} delivers a message to its queue,
     * and a copy to the kanban log.
     */
    record MakeExchange(String virtualHost, String name, String type) implements NamedQueueAction {}

    /** Binds a queue to the exchange {@code dead} or {@code traced}. */
    record Bind(String exchange, QueueId queue, String routingKey) implements NamedQueueAction {
        @Override
        public String virtualHost() {
            return queue.virtualHost();
        }
    }

    /** Creates a quorum queue that several instances may consume. */
    record MakeQueue(QueueId id) implements NamedQueueAction {
        @Override
        public String virtualHost() {
            return id.virtualHost();
        }
    }
}
