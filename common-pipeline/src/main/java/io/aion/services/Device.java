package io.aion.services;

import java.util.List;

/**
 * Another device with an AION of its own.
 *
 * @param name its name in the file
 * @param addr host name or address; empty if only the device itself can open connections
 * @param sshPort port of its secure shell; 22 unless given
 * @param username user of its secure shell
 * @param password password of that user; never shown
 * @param aionHome folder of its AION; {@code /var/lib/aion} unless given
 * @param aionPort port on which its AION takes kanban; 11012 unless given
 * @param maxRate most bytes a second that are sent to it; 0 for no limit
 * @param allow microservices here that it may send to, beside those that {@code aionctl device allow} has named
 * @param publicKey by which it is trusted without having joined; empty for none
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

    /** Where AION takes kanban of other devices, unless it is told otherwise. */
    public static final int AION_PORT = 11_012;

    public Device {
        allow = List.copyOf(allow);
    }

    /** Shows everything but the password. */
    @Override
    public String toString() {
        return "Device[name=" + name + ", addr=" + addr + ", sshPort=" + sshPort + ", username=" + username
                + ", password=***, aionHome=" + aionHome + ", aionPort=" + aionPort
                + ", maxRate=" + maxRate + "]";
    }

    /** Whether a name stands for a group of workers, as {@code cell-*} does. */
    public static boolean isGroup(String target) {
        return target.contains("*");
    }
}
