package io.aion.routes;

import io.aion.topology.Names;

/**
 * One destination of a kanban.
 *
 * @param device the target device, or empty for this one
 * @param service the next service
 * @param instanceNumber the instance number of that service, from 1
 * @param urgent whether the kanban overtakes others on the way to that device
 */
public record Destination(String device, String service, int instanceNumber, boolean urgent) {

    /** Creates a destination with normal priority. */
    public Destination(String device, String service, int instanceNumber) {
        this(device, service, instanceNumber, false);
    }

    /** Returns whether the destination is on this device. */
    public boolean isLocal() {
        return device.isEmpty();
    }

    /**
     * Returns a copy with normal priority. The normal-priority queue may still hold kanban from before the route became
     * urgent.
     */
    public Destination withNormalPriority() {
        return new Destination(device, service, instanceNumber);
    }

    /** Returns the queue for this destination. */
    public String queue() {
        return isLocal()
                ? Names.beforeQueue(service, instanceNumber)
                : Names.deviceQueue(device, service, instanceNumber, urgent);
    }
}
