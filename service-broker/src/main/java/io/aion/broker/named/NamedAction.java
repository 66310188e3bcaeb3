package io.aion.broker.named;

import io.aion.broker.topology.Policy;

/** One thing to be made; none of them changes or deletes what somebody else has made. */
public sealed interface NamedAction {

    /** Where it is made; empty for a user, who is in none. */
    String virtualHost();

    record MakeVirtualHost(String virtualHost) implements NamedAction {}

    /** Only where there is still none of that name. */
    record MakeUser(String user, String password) implements NamedAction {
        @Override
        public String virtualHost() {
            return "";
        }

        /** Without the password. */
        @Override
        public String toString() {
            return "MakeUser[user=" + user + "]";
        }
    }

    record Permit(UserAccess access, Rights rights) implements NamedAction {
        @Override
        public String virtualHost() {
            return access.virtualHost();
        }
    }

    record PutPolicy(String virtualHost, Policy policy) implements NamedAction {}

    /** The exchange {@code dead} or {@code traced}. */
    record MakeExchange(String virtualHost, String name, String type) implements NamedAction {}

    /** From one of these exchanges to a queue. */
    record Bind(String exchange, QueueId queue, String key) implements NamedAction {
        @Override
        public String virtualHost() {
            return queue.virtualHost();
        }
    }

    /** A quorum queue that instances may share. */
    record MakeQueue(QueueId id) implements NamedAction {
        @Override
        public String virtualHost() {
            return id.virtualHost();
        }
    }
}
