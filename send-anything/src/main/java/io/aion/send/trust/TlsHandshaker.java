package io.aion.send.trust;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Makes TLS connections. It does not ask whose key the other side has.
 *
 * @param closed told of each connection that ends
 */
record TlsHandshaker(DeviceTls tls, Consumer<TlsSocket> closed) {

    static Socket reach(String host, int port, Duration within) throws IOException {
        Socket socket = new Socket();
        try {
            // Looked up each time: a device may have moved.
            socket.connect(
                    new InetSocketAddress(InetAddress.getByName(host), port), Math.toIntExact(within.toMillis()));
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    TlsSocket dial(Socket lower, Duration within, String protocol) throws IOException {
        // The engine last: it holds memory that is freed only with the connection.
        TlsSocket socket =
                new TlsSocket(lower, lower.getInputStream(), lower.getOutputStream(), tls.client(protocol), closed);
        try (SocketDeadline deadline = new SocketDeadline(lower, within)) {
            try {
                return handshaken(socket);
            } catch (IOException e) {
                throw deadline.isOver() ? new SocketTimeoutException("no answer in time") : e;
            }
        }
    }

    /** @param in of the socket, with what was read of it put back */
    TlsSocket accept(Socket socket, InputStream in) throws IOException {
        return handshaken(new TlsSocket(socket, in, socket.getOutputStream(), tls.server(), closed));
    }

    private static TlsSocket handshaken(TlsSocket socket) throws IOException {
        try {
            socket.handshake();
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }
}
