package io.aion.send.outgoing;

import io.aion.fleet.workers.ConnectionFaults;
import io.aion.messaging.connection.Backoff;
import io.aion.messaging.receiving.Delivery;
import io.aion.send.plan.Peer;
import io.aion.send.protocol.DeviceConnection;
import io.aion.send.protocol.DeviceRefusedException;
import io.aion.send.protocol.FrameSocket;
import io.aion.threads.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends kanban (messages) to one other device, and reconnects after each failure until it is closed. The connection may
 * be a reverse one, which the other device has opened. If the other device runs aion-core, the original AION, the
 * sender uses aion-core's protocol.
 */
final class DeviceSender implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DeviceSender.class);
    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(100);
    private static final String NOT_CONNECTED_REASON = "not connected yet";
    private static final String PAUSED_REASON_FORMAT =
            "paused by an operator; 'aionctl transfer resume %s' resumes sending";

    private final Peer peer;
    private final DeviceDialer dialer;
    private final DeviceSenderContext context;
    private final Runnable onAccepted;
    private final Backoff backoff;
    private final PauseSwitch pauseSwitch;
    private final Thread thread;
    /** Held while a connection or a cancellation consumes the queues. */
    private final ReentrantLock queueLock = new ReentrantLock();

    private final TransferCancellation cancellation;

    /** Closes the current connection, even during its handshake. */
    private volatile Runnable disconnectAction = () -> {};
    /** Provides the reason why kanban are waiting although the device is connected. */
    private volatile Supplier<String> waitReason = () -> "";

    /** Provides the unanswered kanban of the current connection. */
    private volatile Supplier<Stream<Delivery>> inFlight = Stream::empty;
    /** Whether the device ran aion-core when it last answered. */
    private boolean isPeerOriginal;
    /** Whether the peer responded to the last attempt. If so, a new reverse connection does not shorten the backoff. */
    private boolean hasPeerResponded;

    /** The kanban whose file transfer resumed most recently, and the number of its chunks that had arrived by then. */
    private String resumedKanbanId = "";

    private long resumedChunkCount;
    /** The connection error, or an empty string while connected. */
    private volatile String connectionError = NOT_CONNECTED_REASON;

    /**
     * Creates a sender that is not started yet.
     *
     * @param paused whether to start paused
     * @param onAccepted runs for each kanban that the device has accepted
     */
    DeviceSender(DeviceSenderContext context, boolean paused, Runnable onAccepted) {
        peer = context.peer();
        dialer = new DeviceDialer(
                peer, context.ownName(), context.sockets(), context.reverseConnections(), context.settings());
        this.context = context;
        pauseSwitch = new PauseSwitch(paused);
        cancellation = new TransferCancellation(context, queueLock);
        this.onAccepted = onAccepted;
        backoff = new Backoff(INITIAL_BACKOFF, context.settings().maxBackoff(), 2);
        thread = Thread.ofVirtual()
                .name("send-to-" + peer.name())
                .unstarted(() -> Threads.runUntilInterrupted(this::run));
    }

    void start() {
        thread.start();
    }

    Peer peer() {
        return peer;
    }

    DeviceSenderStatus status() {
        boolean paused = pauseSwitch.isPaused();
        // Report the first reason that applies: a pause, a connection error, or a problem of the open connection.
        String reason = paused
                ? PAUSED_REASON_FORMAT.formatted(peer.name())
                : connectionError.isEmpty() ? waitReason.get() : connectionError;
        // A send time of 0 means unknown. Such a kanban makes the sender busy, but must not count as the oldest.
        OptionalLong oldestSentMicros = inFlight.get()
                .mapToLong(delivery -> delivery.trail().sent())
                .map(sent -> sent == 0 ? Long.MAX_VALUE : sent)
                .min();
        return new DeviceSenderStatus(
                paused, oldestSentMicros.isPresent(), oldestSentMicros.orElse(Long.MAX_VALUE), reason);
    }

    void setPaused(boolean paused) {
        if (pauseSwitch.setPaused(paused)) {
            LOG.info("an operator has {} sending to device {}", paused ? "paused" : "resumed", peer.name());
            if (paused) {
                context.reverseConnections().wakeWaiters();
                disconnectAction.run();
            }
        }
    }

    /**
     * Cancels a transfer, and moves its kanban to the dead-letter queue.
     *
     * @param kanbanId the kanban's ID
     */
    CancelResult cancel(String kanbanId) throws InterruptedException {
        return cancellation.cancel(kanbanId);
    }

    private void run() throws InterruptedException {
        do {
            try {
                if (pauseSwitch.awaitResume()) {
                    connectionError = NOT_CONNECTED_REASON;
                    backoff.reset();
                }
                if (!pauseSwitch.isStopped()) {
                    connectAndSend();
                }
            } catch (IOException | RuntimeException e) {
                hasPeerResponded |= e instanceof DeviceRefusedException;
                reportError(ConnectionFaults.describe(e));
            }
        } while (!awaitBackoff());
    }

    /** Waits for the backoff delay, and returns whether the sender was closed. */
    private boolean awaitBackoff() throws InterruptedException {
        Duration delay = backoff.next();
        if (hasPeerResponded) {
            return pauseSwitch.awaitClosed(delay);
        }
        // A new reverse connection ends the wait early.
        context.reverseConnections().awaitIdle(peer.name(), delay, pauseSwitch::isClosed);
        return pauseSwitch.isClosed();
    }

    /**
     * Connects and sends until the connection ends. If connecting fails, it tries aion-core's protocol, unless the
     * device has explicitly refused the connection.
     */
    private void connectAndSend() throws IOException, InterruptedException {
        hasPeerResponded = false;
        // Try aion-core's protocol first if it worked last time.
        if (isPeerOriginal && sendToOriginal()) {
            return;
        }
        DeviceConnection connection;
        try {
            connection = dialer.connect(socket -> setDisconnectAction(socket::close), pauseSwitch::isStopped);
        } catch (DeviceRefusedException e) {
            throw e;
        } catch (IOException e) {
            if (!peer.hasAddress() || !OriginalChannel.shouldProbe(peer, e) || !sendToOriginal()) {
                throw e;
            }
            return;
        }
        send(connection);
    }

    /** Sends over an open connection until it ends. */
    private void send(DeviceConnection connection) throws IOException {
        hasPeerResponded = true;
        try (FrameSocket socket = connection.socket();
                OutgoingTransfers transfers = new OutgoingTransfers(dialer, connection, context, this::onProgress)) {
            if (pauseSwitch.isStopped()) {
                return;
            }
            if (connection.isReverse()) {
                LOG.info(
                        "connected to device {}, over a connection that the device opened from {}",
                        peer.name(),
                        socket.remoteAddress());
            } else {
                LOG.info("connected to device {} at {}:{}", peer.name(), peer.host(), peer.port());
            }
            waitReason = transfers::waitReason;
            connectionError = "";
            context.traffic().onConnected();
            queueLock.lock();
            try (OutgoingConnection outgoing =
                    new OutgoingConnection(socket, transfers, context, this::onKanbanAccepted)) {
                inFlight = outgoing::inFlight;
                outgoing.startConsuming();
                outgoing.readAnswers();
            }
        } finally {
            onDisconnected();
        }
    }

    /**
     * Sends with aion-core's protocol until the connection ends. Returns false if the device has joined this one, or
     * does not respond as aion-core.
     */
    private boolean sendToOriginal() throws IOException, InterruptedException {
        boolean wasOriginal = isPeerOriginal;
        isPeerOriginal = false;
        if (dialer.sockets().hasJoined(peer.name())) {
            return false; // A joined device must use TLS, and this protocol is unencrypted.
        }
        try (OriginalChannel connection = new OriginalChannel(peer, context.settings())) {
            setDisconnectAction(connection::close);
            if (!connection.connect(wasOriginal)) {
                return false;
            }
            isPeerOriginal = true;
            hasPeerResponded = true;
            LOG.info(
                    "connected to device {} at {}:{}, which runs the original AION",
                    peer.name(),
                    peer.host(),
                    connection.port());
            context.traffic().onConnected();
            queueLock.lock();
            try (OriginalOutgoingConnection outgoing =
                    new OriginalOutgoingConnection(connection, context, this::onKanbanAccepted)) {
                waitReason = outgoing::waitReason;
                inFlight = outgoing::inFlight;
                connectionError = "";
                setDisconnectAction(() -> outgoing.closeGracefully(pauseSwitch.isClosed()));
                outgoing.startConsuming();
                outgoing.awaitEnd();
            }
            return true;
        } finally {
            onDisconnected();
        }
    }

    /** Resets the status after a connection, and releases {@link #queueLock} if the connection had taken it. */
    private void onDisconnected() {
        waitReason = () -> "";
        inFlight = Stream::empty;
        if (queueLock.isHeldByCurrentThread()) {
            context.traffic().onDisconnected();
            queueLock.unlock();
        }
    }

    /** Sets the action that closes the connection, and runs it at once if the sender is already paused or closed. */
    private void setDisconnectAction(Runnable action) {
        disconnectAction = action;
        if (pauseSwitch.isStopped()) {
            action.run();
        }
    }

    /**
     * Handles a kanban that the device has accepted. The backoff is reset here instead of after connecting, so that it
     * keeps growing for a connection that fails on every kanban.
     */
    private void onKanbanAccepted() {
        backoff.reset();
        onAccepted.run();
    }

    /** Resets the backoff when a transfer has made progress, because a large file may need many connections. */
    private synchronized void onProgress(String kanbanId, long chunkCount) {
        if (!kanbanId.equals(resumedKanbanId) || chunkCount > resumedChunkCount) {
            resumedKanbanId = kanbanId;
            resumedChunkCount = chunkCount;
            backoff.reset();
        }
    }

    /** Records a connection error, and logs it if it is new. Does nothing while paused. */
    private void reportError(String reason) {
        if (pauseSwitch.isPaused()) {
            return;
        }
        if (!pauseSwitch.isClosed() && !reason.equals(connectionError)) {
            if (peer.hasAddress()) {
                LOG.warn(
                        "kanban for device {} at {}:{} are waiting: {}; retrying until they are delivered",
                        peer.name(),
                        peer.host(),
                        peer.port(),
                        reason);
            } else {
                LOG.warn("kanban for device {} are waiting: {}", peer.name(), reason);
            }
        }
        connectionError = reason;
    }

    /** Closes the connection. Unanswered kanban return to their queues. */
    @Override
    public void close() {
        pauseSwitch.close();
        context.reverseConnections().wakeWaiters();
        disconnectAction.run();
        try {
            thread.join();
            context.traffic().clearOutgoing();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
