package io.aion.send.incoming;

import io.aion.fleet.workers.ConnectionFaults;
import io.aion.messaging.connection.Backoff;
import io.aion.send.protocol.DeviceConnection;
import io.aion.send.protocol.DeviceSockets;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.send.protocol.ProtocolViolation;
import io.aion.services.Device;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a reverse connection open to one other device, so that this device gets kanban even where the other one can't
 * connect. When the other device takes the connection, the dialer opens the next one.
 */
final class ReverseDialer implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReverseDialer.class);
    /** Short: files wait for the next connection. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
    /** An older AION, or the original, knows no reverse connections. It is asked again after so long: it may have been updated. */
    private static final Duration UPDATE = Duration.ofMinutes(5);
    /** The other device uses three at a time, and may lose some before this one notices. */
    private static final int MOST = 6;

    /** What becomes of a connection that the other device has taken. */
    interface ConnectionHandler {
        /**
         * Takes kanban on it until it ends.
         *
         * @param device the other one, as this one knows it
         * @param hello with which that has begun to send
         */
        void take(String device, FrameSocket socket, Frame.Hello hello) throws InterruptedException;
    }

    private final Device device;
    private final Frame.Hello hello;
    private final DeviceSockets sockets;
    private final DeviceReceiverSettings settings;
    private final ConnectionHandler handler;
    private final Semaphore freeSlots = new Semaphore(MOST);
    private final Backoff pauses;
    private final CountDownLatch closed = new CountDownLatch(1);
    /** Ends the connection that is not taken yet. */
    private volatile Runnable end = () -> {};

    private String reported = "";

    /**
     * To one device.
     *
     * @param device has an address
     * @param ownName of this device
     * @param processId number of this process
     */
    ReverseDialer(
            Device device,
            String ownName,
            long processId,
            DeviceSockets sockets,
            DeviceReceiverSettings settings,
            ConnectionHandler handler) {
        this.device = device;
        this.sockets = sockets;
        this.settings = settings;
        this.handler = handler;
        hello = new Frame.Hello(Frame.OLDEST, ownName, device.name(), Frame.VERSION, processId);
        pauses = new Backoff(FIRST_PAUSE, settings.longestPause(), 2);
        Thread.ofVirtual().name("reverse-dial-" + device.name()).start(this::run);
    }

    private void run() {
        try {
            Duration pause;
            do {
                freeSlots.acquire();
                pause = open();
            } while (!closed.await(pause.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** @return how long to wait before the next one */
    private Duration open() {
        boolean taken = false;
        try {
            DeviceConnection.DialTarget target = new DeviceConnection.DialTarget(
                    device.addr(), device.aionPort(), settings.greetWithin(), settings.silence());
            DeviceConnection connection = DeviceConnection.open(sockets, target, hello, this::opened);
            if (connection.version() < Frame.WITH_REVERSE_CONNECTIONS) {
                connection.socket().close("this device has opened it to be sent kanban, which needs a newer AION");
                return UPDATE;
            }
            reported = "";
            Frame.Hello answer = awaitGreeting(connection.socket());
            taken = true;
            // It goes on whatever becomes of the next one.
            end = () -> {};
            pauses.reset();
            Thread.ofVirtual().name("device-connection").start(() -> take(connection.socket(), answer));
        } catch (ProtocolViolation e) {
            report(ConnectionFaults.describe(e));
            return UPDATE;
        } catch (IOException | RuntimeException e) {
            report(ConnectionFaults.describe(e));
        } finally {
            if (!taken) {
                end.run();
                freeSlots.release();
            }
        }
        return pauses.next();
    }

    private void opened(FrameSocket socket) {
        end = socket::close;
        if (closed.getCount() == 0) {
            socket.close();
        }
    }

    private Frame.Hello awaitGreeting(FrameSocket socket) throws IOException {
        while (true) {
            switch (socket.receive()) {
                case Frame.Hello greeting -> {
                    return greeting;
                }
                // It lasts: the next one may follow soon.
                case Frame.Alive() -> pauses.reset();
                case Frame.Bye bye -> throw new IOException(bye.reason());
                default -> throw new IOException("it sent something else than a greeting");
            }
        }
    }

    private void take(FrameSocket socket, Frame.Hello greeting) {
        try (socket) {
            handler.take(device.name(), socket, greeting);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            freeSlots.release();
        }
    }

    /** No fault of its own: the other device may be able to connect, or have nothing to send. */
    private void report(String reason) {
        if (closed.getCount() > 0 && !reason.equals(reported)) {
            LOG.info("device {} can't send kanban over a connection that this one opens: {}", device.name(), reason);
        }
        reported = reason;
    }

    /** Ends the idle connection. Those that are taken go on. */
    @Override
    public void close() {
        closed.countDown();
        end.run();
    }
}
