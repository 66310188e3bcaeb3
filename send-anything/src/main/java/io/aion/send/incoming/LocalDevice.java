package io.aion.send.incoming;

import io.aion.send.plan.IncomingRoute;
import io.aion.send.plan.Permits;
import io.aion.services.ServicesFile;
import java.util.Set;

/**
 * The configuration by which this device accepts and routes incoming kanban.
 *
 * @param name this device's name
 * @param formerNames the names that this device had when other devices joined it. They differ from {@code name} after a
 *     rename
 * @param permits the microservices that each device may send to
 * @param file this device's services.yml
 * @param worker whether a master manages this device
 * @param delay postpones refusals while a change is being rolled out
 */
public record LocalDevice(
        String name, Set<String> formerNames, Permits permits, ServicesFile file, boolean worker, RefusalDelay delay) {

    /** Creates a configuration that accepts all senders. */
    public LocalDevice(String name, ServicesFile file) {
        this(name, Set.of(), Permits.ANY, file, false, RefusalDelay.NONE);
    }

    /** Returns a copy without permission checks, for senders that cannot be authenticated. */
    LocalDevice unrestricted() {
        return new LocalDevice(name, formerNames, Permits.ANY, file, false, RefusalDelay.NONE);
    }

    /**
     * Returns an error message if a sender addresses this device by a wrong name, and otherwise an empty string. After
     * such an error, the kanban stay queued on the sender, because a wrong address must not move them all to the
     * dead-letter queue.
     */
    String nameError(String device) {
        return device.equals(name) || formerNames.contains(device)
                ? ""
                : "the device that answers for '" + device + "' is called '" + name + "'; correct addr or aionPort of '"
                        + device + "' in devices here, or deviceName there";
    }

    /**
     * Returns an error message if an unauthenticated peer claims the name of a joined device, and otherwise an empty
     * string. Without this check, anyone could receive the kanban of a device that is offline.
     */
    String impersonationError(String device) {
        return permits.devices().containsKey(device)
                ? "device '" + device + "' has joined '" + name
                        + "', so its connections have to be encrypted. If it was set up"
                        + " anew, run 'aionctl device remove " + device + "' there, and join it again"
                : "";
    }

    /**
     * Routes an incoming kanban.
     *
     * @param from the local name of the sending device
     */
    IncomingRoute route(String from, IncomingRoute.Address address) {
        return IncomingRoute.of(file, name, address, from, permits);
    }
}
