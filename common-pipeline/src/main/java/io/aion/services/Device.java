package io.aion.services;

import java.util.List;

/**
 * Another device that runs AION.
 *
 * @param name its name in services.yml
 * @param addr its host name or address; empty if this device can't connect to it, and waits for it to connect
 * @param sshPort its SSH port, 22 by default
 * @param username its SSH user
 * @param password the SSH password, which is never shown
 * @param aionHome its AION home, {@code /var/lib/aion} by default
 * @param aionPort the port on which it accepts kanban, 11012 by default
 * @param maxRate the maximum bytes per second sent to it, or 0 for no limit
 * @param allow the local microservices that it may send to, in addition to those permitted with {@code aionctl device
 *     allow}
 * @param publicKey its public key, which makes this device trust it without the usual joining procedure; empty if not
 *     set
 */
public record Device(
        String name,
        String addr,
        int sshPort,
        String username,
        String password,
        String aionHome,
        int aionPort,
        long maxRate,
        List<String> allow,
        String publicKey) {

    /** The default port on which AION accepts kanban from other devices. */
    public static final int DEFAULT_AION_PORT = 11_012;

    public Device {
        allow = List.copyOf(allow);
    }

    /** Masks the password. */
    @Override
    public String toString() {
        return "Device[name=" + name + ", addr=" + addr + ", sshPort=" + sshPort + ", username=" + username
                + ", password=***, aionHome=" + aionHome + ", aionPort=" + aionPort
                + ", maxRate=" + maxRate + "]";
    }

    /**
     * Returns whether a name is a pattern for a group of workers (devices that this one manages), such as
     * {@code cell-*}.
     */
    public static boolean isGroup(String name) {
        return name.contains("*");
    }
}
