package io.aion.services.split;

import io.aion.services.Device;
import io.aion.services.shape.TextRules;
import java.util.Optional;
import java.util.Set;

/**
 * A device that receives its {@code services.yml} from this device, its master.
 *
 * @param name the name by which the master knows it
 * @param publicKey the key by which other workers authenticate it; empty if it runs aion-core, the original AION
 * @param master how it reaches the master
 * @param secrets the names of the files in its {@code AION_HOME/secrets} at its last report
 * @param removed whether the master no longer trusts it. The master then generates a file for it only while the
 *     master's own services.yml still names it
 */
public record Worker(String name, String publicKey, MasterAddress master, Set<String> secrets, boolean removed) {

    public Worker {
        secrets = Set.copyOf(secrets);
    }

    /**
     * The master's address as one worker knows it.
     *
     * @param name the name by which the worker knows the master
     * @param host the host name or IP address
     * @param port the master's port for devices
     */
    public record MasterAddress(String name, String host, int port) {

        /** Returns whether the address would be valid in the section {@code devices} of services.yml. */
        public boolean isValid() {
            return name != null
                    && host != null
                    && TextRules.DEVICE_NAME.problem(name).isEmpty()
                    && TextRules.ADDRESS.problem(host).isEmpty()
                    && port >= 1
                    && port <= 65_535;
        }
    }

    /**
     * Creates a worker that runs aion-core.
     *
     * @param masterName the name by which it knows the master
     * @return the worker, or empty if the name is invalid
     */
    public static Optional<Worker> ofOriginal(String name, String masterName) {
        // aion-core workers always connect to this host.
        MasterAddress address =
                new MasterAddress(masterName, "aion-servicebroker.master.svc.cluster.local", Device.DEFAULT_AION_PORT);
        return TextRules.DEVICE_NAME.problem(name).isEmpty()
                ? Optional.of(new Worker(name, "", address, Set.of(), false))
                : Optional.empty();
    }

    /**
     * Returns whether the worker runs aion-core, the original AION. A name pattern in services.yml, such as
     * {@code cell-*}, never matches such a worker.
     */
    public boolean runsOriginal() {
        return publicKey.isEmpty();
    }

    /** Returns a copy that is marked as removed by {@code aionctl device remove}. */
    public Worker asRemoved() {
        return new Worker(name, publicKey, master, secrets, true);
    }
}
