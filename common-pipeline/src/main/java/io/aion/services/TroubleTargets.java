package io.aion.services;

/**
 * Whom AION tells of its own trouble: the key {@code trouble}.
 *
 * @param to the microservice that gets a kanban for each trouble; empty for none
 * @param heartbeat the URL to call while the device is well, possibly with {@code ${secret:name}}; empty for none
 */
public record TroubleTargets(String to, String heartbeat) {

    /** Of a file without the key. */
    public static final TroubleTargets NONE = new TroubleTargets("", "");
}
