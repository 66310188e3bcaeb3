package io.aion.broker.dead;

import io.aion.topology.Names;

/**
 * Identifies a queue of kanban that wait for an operator, because they failed or had no route.
 *
 * @param virtualHost the virtual host
 * @param name {@code dead} or {@code unrouted}
 */
record ParkedQueue(String virtualHost, String name) {

    boolean isUnrouted() {
        return name.equals(Names.UNROUTED);
    }
}
