package io.aion.fleet.workers;

import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Helpers for describing connection failures and for closing sockets quietly. */
public final class ConnectionFaults {

    /** The advice for two devices that have not joined (paired with) each other. The text applies on either device. */
    public static final String JOIN_ADVICE =
            "run 'aionctl device invite' on one of the two devices, and 'aionctl device join CODE' on the other";

    private static final Logger LOG = LoggerFactory.getLogger(ConnectionFaults.class);

    private ConnectionFaults() {}

    /** Describes a connection failure for the operator. */
    public static String describe(Exception failure) {
        return switch (failure) {
            case UnknownHostException _ -> "no such host";
            case ConnectException _ -> "no server answers at that address (" + failure.getMessage() + ")";
            case SocketTimeoutException _ -> "the connection timed out";
            default -> failure.getMessage() == null ? failure.toString() : failure.getMessage();
        };
    }

    /** Closes a socket, and only logs a failure. */
    public static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("closing a connection: {}", e.toString());
        }
    }
}
