package io.aion.status.gateway;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A TCP proxy that simulates a pulled cable. Once frozen, it drops all data and keeps both ends open, without a FIN or
 * a reset.
 */
final class Hose implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile boolean requestsFrozen;
    private volatile boolean responsesFrozen;

    Hose(int to) throws IOException {
        Thread.ofVirtual().start(() -> accept(to));
    }

    int port() {
        return server.getLocalPort();
    }

    void freeze() {
        requestsFrozen = true;
        responsesFrozen = true;
    }

    /** Drops the server's responses, but still forwards the clients' requests. */
    void freezeAnswers() {
        responsesFrozen = true;
    }

    private void accept(int to) {
        try {
            while (true) {
                Socket from = server.accept();
                Socket target = new Socket("127.0.0.1", to);
                sockets.add(from);
                sockets.add(target);
                Thread.ofVirtual().start(() -> forward(from, target, true));
                Thread.ofVirtual().start(() -> forward(target, from, false));
            }
        } catch (IOException e) {
            // Closed.
        }
    }

    private void forward(Socket from, Socket to, boolean isRequest) {
        byte[] buffer = new byte[8192];
        try {
            InputStream in = from.getInputStream();
            OutputStream out = to.getOutputStream();
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                if (!(isRequest ? requestsFrozen : responsesFrozen)) {
                    out.write(buffer, 0, read);
                    out.flush();
                }
            }
        } catch (IOException e) {
            // Closed.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
