package io.aion.services.split;

import io.aion.services.Device;
import io.aion.services.shape.TextRules;
import java.util.Optional;
import java.util.Set;

/**
 * A device that takes its {@code services.yml} from this one, its master.
 *
 * @param name by which the master knows it
 * @param publicKey by which other workers recognise it; empty if it runs the original AION
 * @param master how it reaches the master
 * @param secrets names of the files in its {@code AION_HOME/secrets}, when it last reported
 * @param removed whether the master no longer trusts it. It then counts only while the file can't do without it
 */
public record Worker(String name, String publicKey, MasterAddress master, Set<String> secrets, boolean removed) {

    public Worker {
        secrets = Set.copyOf(secrets);
    }

    /**
     * The master as one worker sees it.
     *
     * @param name by which the worker knows it
     * @param host name or address
     * @param port its port for devices
     */
    public record MasterAddress(String name, String host, int port) {

        /** Whether it may stand in {@code devices}. */
        public boolean isValid() {
            return name != null
                    && host != null
                    && TextRules.DEVICE_NAME.wrong(name).isEmpty()
                    && TextRules.ADDRESS.wrong(host).isEmpty()
                    && port >= 1
                    && port <= 65_535;
        }
    }

    /**
     * One that runs the original AION.
     *
     * @param master what it calls the master
     * @return empty if no node can have that name
     */
    public static Optional<Worker> ofOriginal(String name, String master) {
        // Such a worker dials this host, and no other.
        MasterAddress address =
                new MasterAddress(master, "aion-servicebroker.master.svc.cluster.local", Device.AION_PORT);
        return TextRules.DEVICE_NAME.wrong(name).isEmpty()
                ? Optional.of(new Worker(name, "", address, Set.of(), false))
                : Optional.empty();
    }

    /** Whether it runs the original AION. Such a worker is in no group. */
    public boolean runsOriginal() {
        return publicKey.isEmpty();
    }

    /** The same worker after {@code aionctl device remove}. */
    public Worker asRemoved() {
        return new Worker(name, publicKey, master, secrets, true);
    }
}
