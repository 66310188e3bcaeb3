package io.aion.routes;

import io.aion.topology.Names;

/**
 * Where one kanban is to go.
 *
 * @param device the other device, or empty for this one
 * @param service the next service
 * @param number its instance, from 1
 * @param urgent whether it overtakes others on the way to that device
 */
public record Destination(String device, String service, int number, boolean urgent) {

    /** One without haste. */
    public Destination(String device, String service, int number) {
        this(device, service, number, false);
    }

    /** Whether it is on this device. */
    public boolean local() {
        return device.isEmpty();
    }

    /** The same way without overtaking. Its queue stays, for what waited before the file gave the entry its priority. */
    public Destination withoutHaste() {
        return new Destination(device, service, number);
    }

    /** The queue that leads there. */
    public String queue() {
        return local() ? Names.beforeQueue(service, number) : Names.deviceQueue(device, service, number, urgent);
    }
}
