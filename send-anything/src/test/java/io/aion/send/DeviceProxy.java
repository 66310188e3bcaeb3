package io.aion.send;

import io.aion.testing.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** A TCP proxy between two devices: counts the bytes of the sender, and can cut or hold the connections. */
final class DeviceProxy implements AutoCloseable {

    private static final int SLICE = 32 * 1024;

    final int port = FreePorts.next();
    /** The number of bytes forwarded to the receiving device. */
    final AtomicLong passed = new AtomicLong();
    /** Closes all connections once, when this many bytes have been forwarded. */
    volatile long cutAt = Long.MAX_VALUE;
    /** A connection that exceeds this many bytes waits for {@link #released}. */
    volatile long holdAfter = Long.MAX_VALUE;

    /** If set, the proxy refuses new connections and counts them here. */
    volatile @Nullable AtomicInteger refused;

    final CountDownLatch released = new CountDownLatch(1);
    private final Queue<Long> laterCuts = new ConcurrentLinkedQueue<>();
    private final InetAddress host;
    private final int to;
    private final boolean back;
    private final ServerSocket server;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();

    DeviceProxy(int to) throws IOException {
        this(to, false);
    }

    /** @param back whether the device that sends is the one that listens at {@code to} */
    DeviceProxy(int to, boolean back) throws IOException {
        this(InetAddress.getLoopbackAddress(), to, back);
    }

    /**
     * Creates a proxy between a device and its RabbitMQ.
     *
     * @param back whether the proxy counts and holds the data that RabbitMQ sends
     */
    DeviceProxy(URI amqp, boolean back) throws IOException {
        this(InetAddress.getByName(amqp.getHost()), amqp.getPort(), back);
    }

    private DeviceProxy(InetAddress host, int to, boolean back) throws IOException {
        this.host = host;
        this.to = to;
        this.back = back;
        server = new ServerSocket(port, 50, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(this::accept);
    }

    /** Returns the URI that reaches this RabbitMQ through the proxy. */
    String through(URI amqp) {
        return amqp.toString().replace(amqp.getHost() + ":" + amqp.getPort(), "127.0.0.1:" + port);
    }

    private void accept() {
        try {
            while (true) {
                Socket in = server.accept();
                AtomicInteger refusing = refused;
                if (refusing != null) {
                    in.close();
                    refusing.incrementAndGet();
                    continue;
                }
                Socket out;
                try {
                    out = new Socket(host, to);
                } catch (IOException e) {
                    in.close();
                    continue;
                }
                open.add(in);
                open.add(out);
                Thread.ofVirtual().start(() -> copy(in, out, !back));
                Thread.ofVirtual().start(() -> copy(out, in, back));
            }
        } catch (IOException e) {
            // The proxy was closed.
        }
    }

    private void copy(Socket from, Socket into, boolean counted) {
        byte[] slice = new byte[SLICE];
        long connectionBytes = 0;
        try (from;
                into;
                InputStream in = from.getInputStream();
                OutputStream out = into.getOutputStream()) {
            for (int read = in.read(slice); read >= 0; read = in.read(slice)) {
                connectionBytes += read;
                if (counted && connectionBytes > holdAfter) {
                    released.await();
                }
                out.write(slice, 0, read);
                if (counted && passed.addAndGet(read) >= cutAt) {
                    cutAt = Objects.requireNonNullElse(laterCuts.poll(), Long.MAX_VALUE);
                    cut();
                }
            }
            // The receiver can still read the forwarded bytes, as after a real disconnect.
            into.shutdownOutput();
        } catch (IOException e) {
            // The connection was cut, or one side closed it.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open.remove(from);
            open.remove(into);
        }
    }

    /** Cuts the connections at each of these byte counts. Setting the next count only after a cut would be a race. */
    void cutAtEach(LongStream counts) {
        counts.forEach(laterCuts::add);
        cutAt = laterCuts.remove();
    }

    /** Stops holding data back. */
    void release() {
        holdAfter = Long.MAX_VALUE;
        released.countDown();
    }

    /** Closes all connections. */
    void cut() {
        for (Socket socket : open) {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public void close() throws IOException {
        released.countDown();
        server.close();
        cut();
    }
}
