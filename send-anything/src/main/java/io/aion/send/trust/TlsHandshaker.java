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
 * Performs TLS handshakes. The caller decides whether to trust the peer's key.
 *
 * @param onClose is notified of each connection that closes
 */
record TlsHandshaker(DeviceTls tls, Consumer<TlsSocket> onClose) {

    static Socket connectTcp(String host, int port, Duration timeout) throws IOException {
        Socket socket = new Socket();
        try {
            // Resolve the name each time, because a device's address may change.
            socket.connect(
                    new InetSocketAddress(InetAddress.getByName(host), port), Math.toIntExact(timeout.toMillis()));
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /** Performs the client's handshake for an ALPN protocol, on a connected socket. */
    TlsSocket handshakeAsClient(Socket tcpSocket, Duration timeout, String protocol) throws IOException {
        // Get the streams before creating the engine. If getting them failed afterwards, nothing would free the
        // engine's native memory.
        TlsSocket socket = new TlsSocket(
                tcpSocket,
                tcpSocket.getInputStream(),
                tcpSocket.getOutputStream(),
                tls.newClientEngine(protocol),
                onClose);
        try (SocketDeadline deadline = new SocketDeadline(tcpSocket, timeout)) {
            try {
                return handshakeOrClose(socket);
            } catch (IOException e) {
                throw deadline.isExpired() ? new SocketTimeoutException("the connection timed out") : e;
            }
        }
    }

    /**
     * Performs the server's handshake.
     *
     * @param in the socket's input, including any bytes that were already read
     */
    TlsSocket handshakeAsServer(Socket socket, InputStream in) throws IOException {
        return handshakeOrClose(new TlsSocket(socket, in, socket.getOutputStream(), tls.newServerEngine(), onClose));
    }

    private static TlsSocket handshakeOrClose(TlsSocket socket) throws IOException {
        try {
            socket.handshake();
            return socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }
}
