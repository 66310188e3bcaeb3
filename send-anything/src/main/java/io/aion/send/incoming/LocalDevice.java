package io.aion.send.incoming;

import io.aion.send.plan.IncomingRoute;
import io.aion.send.plan.Permits;
import io.aion.services.ServicesFile;
import java.util.Set;

/**
 * The configuration by which this device accepts and routes incoming kanban.
 *
 * @param name this device's name
 * @param formerNames the names that this device had when other devices joined it, that is, paired with it. They differ
 *     from {@code name} after a rename
 * @param permits the microservices that each device may send to
 * @param servicesFile this device's services.yml
 * @param isWorker whether a master manages this device
 * @param refusalDelay postpones refusals while a change is being rolled out
 */
public record LocalDevice(
        String name,
        Set<String> formerNames,
        Permits permits,
        ServicesFile servicesFile,
        boolean isWorker,
        RefusalDelay refusalDelay) {

    /** Creates a configuration that accepts all senders. */
    public LocalDevice(String name, ServicesFile servicesFile) {
        this(name, Set.of(), Permits.ALLOW_ALL, servicesFile, false, RefusalDelay.NONE);
    }

    /**
     * Returns a copy for senders that cannot be authenticated. The copy checks no permissions, postpones no refusals,
     * and does not count as a worker.
     */
    LocalDevice unrestricted() {
        return new LocalDevice(name, formerNames, Permits.ALLOW_ALL, servicesFile, false, RefusalDelay.NONE);
    }

    /**
     * Returns an error message if a sender addresses this device by a wrong name, and otherwise an empty string. The
     * caller then refuses the whole connection, so the kanban stay queued on the sender. Refusing each kanban would
     * move them all to the dead-letter queue.
     */
    String checkOwnName(String addressedName) {
        return addressedName.equals(name) || formerNames.contains(addressedName)
                ? ""
                : "the sender tried to reach device '" + addressedName + "', but the device at that address is called '"
                        + name
                        + "'. Correct addr or aionPort of '" + addressedName
                        + "' under 'devices' on the sender, or deviceName on the receiver";
    }

    /**
     * Returns an error message if an unauthenticated peer claims the name of a joined device, and otherwise an empty
     * string. Without this check, anyone could receive the kanban of a device that is offline.
     */
    String checkImpersonation(String claimedName) {
        return permits.allowedByDevice().containsKey(claimedName)
                ? "device '" + claimedName + "' has joined (paired with) '" + name
                        + "', so its unencrypted connection was refused. If '" + claimedName + "' was"
                        + " reinstalled, run 'aionctl device remove " + claimedName + "' on '" + name
                        + "', then pair them again with 'aionctl device invite'"
                : "";
    }

    /**
     * Routes an incoming kanban.
     *
     * @param senderName the local name of the sending device
     */
    IncomingRoute route(String senderName, IncomingRoute.Address address) {
        return IncomingRoute.of(servicesFile, name, address, senderName, permits);
    }
}
