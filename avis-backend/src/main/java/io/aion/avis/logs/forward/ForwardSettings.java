package io.aion.avis.logs.forward;

import java.util.Map;
import java.util.Optional;
import javax.net.ServerSocketFactory;

/**
 * The settings of the {@link ForwardServer}.
 *
 * @param address the address to listen on
 * @param port the port, or 0 for any free port
 * @param maxConnections the maximum number of concurrent senders
 * @param sharedKey the key that senders must know, or empty to disable authentication
 * @param passwordsByUser the permitted users; if there are any, a sender must log in as well as know the shared key
 * @param tlsSocketFactory the factory for TLS sockets, or empty for plain text
 */
public record ForwardSettings(
        String address,
        int port,
        int maxConnections,
        String sharedKey,
        Map<String, String> passwordsByUser,
        Optional<ServerSocketFactory> tlsSocketFactory) {

    public ForwardSettings {
        passwordsByUser = Map.copyOf(passwordsByUser);
    }

    /** Omits the key and the passwords. */
    @Override
    public String toString() {
        return "ForwardSettings[" + address + ":" + port + "]";
    }
}
