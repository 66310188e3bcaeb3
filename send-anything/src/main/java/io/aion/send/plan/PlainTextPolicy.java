package io.aion.send.plan;

import java.net.InetAddress;

/** The policy for unencrypted connections: loopback is always allowed, and other addresses need an explicit setting. */
public final class PlainTextPolicy {

    /** The property that allows unencrypted connections with other hosts. */
    public static final String PROPERTY_NAME = "aion.send-anything.plain-text";

    private PlainTextPolicy() {}

    /** Returns why sending to the address is forbidden, or an empty string if it is allowed. */
    public static String refusalToSend(InetAddress address, boolean plainTextAllowed) {
        return plainTextAllowed || address.isLoopbackAddress()
                ? ""
                : "AION refuses to send kanban unencrypted to " + address.getHostAddress() + ", which is another host. "
                        + hint();
    }

    /** Returns why listening on the address is forbidden, or an empty string if it is allowed. */
    public static String refusalToListen(InetAddress address, boolean plainTextAllowed) {
        return plainTextAllowed || address.isLoopbackAddress()
                ? ""
                : "AION refuses to open its port for other devices, because it would accept unencrypted kanban from anybody who can connect to "
                        + address.getHostAddress() + ". " + hint();
    }

    private static String hint() {
        return "To allow this, set " + PROPERTY_NAME + "=true, but only if you trust every machine in the network";
    }
}
