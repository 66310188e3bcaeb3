package io.aion.send.trust;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.send.protocol.DeviceSockets;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Runs only the connection layer of a device, and collects the accepted connections for the test. */
final class SocketDevice implements AutoCloseable {

    static final Duration WITHIN = Duration.ofSeconds(20);

    final String name;
    final Path folder = Files.createTempDirectory("device-");
    final BlockingQueue<DeviceSockets.AcceptedSocket> acceptedSockets = new LinkedBlockingQueue<>();
    final TrustedSockets sockets;
    final int port;
    private final ServerSocket server;
    private final Duration greetWithin;

    SocketDevice(String name) throws IOException {
        this(name, false, Clock.systemUTC(), Duration.ofDays(30), WITHIN);
    }

    SocketDevice(String name, boolean plainText, Clock clock, Duration renewal, Duration greetWithin)
            throws IOException {
        this.name = name;
        this.greetWithin = greetWithin;
        sockets = new TrustedSockets(folder, () -> name, plainText, renewal, clock);
        server = new ServerSocket(0, 500, InetAddress.getLoopbackAddress());
        port = server.getLocalPort();
        assertThat(sockets.refusalToListen(server.getInetAddress())).isEmpty();
        Thread.ofVirtual().start(this::accept);
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                Thread.ofVirtual().start(() -> receive(socket));
            }
        } catch (IOException e) {
            // The test has ended.
        }
    }

    private void receive(Socket socket) {
        try {
            sockets.accept(socket, greetWithin).ifPresentOrElse(acceptedSockets::add, () -> close(socket));
        } catch (IOException e) {
            close(socket);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    static void join(SocketDevice inviting, SocketDevice joining) throws IOException {
        joining.sockets.joiner().join(inviting.invite(), Set.of());
    }

    /** Checks that two messages pass in each direction. */
    static void talk(Socket socket, DeviceSockets.AcceptedSocket accepted) throws IOException {
        for (String text : List.of("one", "two")) {
            new DataOutputStream(socket.getOutputStream()).writeUTF(text);
            assertThat(new DataInputStream(accepted.socket().getInputStream()).readUTF())
                    .isEqualTo(text);
            new DataOutputStream(accepted.socket().getOutputStream()).writeUTF(text + " back");
            assertThat(new DataInputStream(socket.getInputStream()).readUTF()).isEqualTo(text + " back");
        }
    }

    String invite(String... allowed) {
        return sockets.joiner().invite("127.0.0.1", port, Set.of(allowed));
    }

    Socket connect(SocketDevice other) throws IOException {
        return sockets.connect(other.name, "127.0.0.1", other.port, WITHIN);
    }

    DeviceSockets.AcceptedSocket accepted() throws InterruptedException {
        DeviceSockets.AcceptedSocket accepted = acceptedSockets.poll(WITHIN.toSeconds(), TimeUnit.SECONDS);
        if (accepted == null) {
            throw new AssertionError("nobody has come");
        }
        return accepted;
    }

    /** Returns the next connection from this device, skipping any other clients. */
    DeviceSockets.AcceptedSocket accepted(String device) throws InterruptedException {
        DeviceSockets.AcceptedSocket accepted = accepted();
        while (!accepted.device().equals(device)) {
            accepted = accepted();
        }
        return accepted;
    }

    @Override
    public void close() throws IOException {
        sockets.close();
        server.close();
    }
}
