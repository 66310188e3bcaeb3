package io.aion.services;

/**
 * The recipients of AION's health alerts, from the key {@code trouble}.
 *
 * @param to the microservice that receives a kanban for each alert; empty for none
 * @param heartbeat the URL that AION calls regularly while the device is healthy; empty for none. It may contain
 *     {@code ${secret:name}}
 */
public record TroubleTargets(String to, String heartbeat) {

    /** The value for a file without this key. */
    public static final TroubleTargets NONE = new TroubleTargets("", "");
}
