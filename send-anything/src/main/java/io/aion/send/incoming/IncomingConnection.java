package io.aion.send.incoming;

import io.aion.send.incoming.QueuePublisher.Outcome;
import io.aion.send.protocol.DeviceRefusedException;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.send.protocol.ProtocolViolationException;
import io.aion.send.protocol.ReverseConnections;
import io.aion.send.trust.SocketDeadline;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one connection on which another device sends kanban (messages) or files. After the greeting, this class queues
 * each kanban for publishing to RabbitMQ. The sender gets an answer once the kanban is confirmed or refused.
 *
 * <p>Normally the sending device opens the connection. A reverse connection is one that the receiving device opens.
 */
final class IncomingConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IncomingConnection.class);
    private static final int BYTES_PER_KIB = 1024;
    /**
     * While {@link #memoryBudget} is exhausted, a heartbeat checks at this interval that the sender is still connected.
     */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

    private final FrameSocket socket;
    private final String authenticatedName;
    private final ReceiverContext context;
    private final FairBudget memoryBudget;
    private final long processId;
    /**
     * The answers to send. A separate thread writes them, so that RabbitMQ's thread never waits for a slow connection.
     */
    private final BlockingQueue<Frame> answers = new LinkedBlockingQueue<>();

    private final AtomicInteger unansweredCount = new AtomicInteger();

    /** Whether a kanban has arrived. Senders use separate connections for files, on which this stays false. */
    private volatile boolean carriesKanban;

    private volatile boolean isDraining;

    /**
     * Wraps a connection that either device has opened.
     *
     * @param authenticatedName the authenticated name of the other device; empty if it is not authenticated
     * @param memoryBudget the shared limit for kanban that RabbitMQ has not confirmed, in KiB
     * @param processId the random ID of this process
     */
    IncomingConnection(
            FrameSocket socket,
            String authenticatedName,
            ReceiverContext context,
            FairBudget memoryBudget,
            long processId) {
        this.socket = socket;
        this.authenticatedName = authenticatedName;
        this.context = context;
        this.memoryBudget = memoryBudget;
        this.processId = processId;
    }

    private interface ReadLoop {
        void run() throws IOException, InterruptedException;
    }

    /**
     * Serves a connection that the other device has opened, until it ends.
     *
     * @param reverseConnections takes over the connection if the other device opened it in order to receive
     */
    void run(Duration greetingTimeout, ReverseConnections reverseConnections) throws InterruptedException {
        runAndClose(() -> {
            Frame.Hello greeting = acceptGreeting(readGreeting(greetingTimeout));
            socket.startHeartbeats();
            // A peer that wants to send gives no process ID. One that gives an ID offers a reverse connection.
            if (greeting.processId() == 0) {
                receive(greeting);
            } else {
                logIfUnlisted(greeting.from());
                reverseConnections.addAndAwaitClose(
                        greeting.from(), greeting.processId(), !authenticatedName.isEmpty(), socket);
            }
        });
    }

    /**
     * Reads the greeting within a deadline. The idle timeout alone would not stop a peer that sends its bytes very
     * slowly.
     */
    private Frame.Hello readGreeting(Duration timeout) throws IOException {
        try (SocketDeadline _ = new SocketDeadline(socket::close, timeout)) {
            if (socket.receive() instanceof Frame.Hello hello) {
                return hello;
            }
            throw new ProtocolViolationException("a connection must begin with a greeting (handshake) frame");
        }
    }

    /**
     * Logs a note if services.yml does not list the device. That need not be an error: the device may have been
     * renamed, or may only send.
     */
    private void logIfUnlisted(String device) {
        if (context.localDevice()
                .get()
                .filter(local -> local.servicesFile().devices().containsKey(device))
                .isEmpty()) {
            LOG.info(
                    "this device will not send kanban to device {}, because it is not listed under 'devices' in services.yml",
                    device);
        }
    }

    /** Serves a reverse connection that this device has opened, after the other device's greeting. */
    void runReverse(Frame.Hello hello) throws InterruptedException {
        runAndClose(() -> receive(acceptGreeting(hello)));
    }

    private void runAndClose(ReadLoop task) throws InterruptedException {
        try {
            task.run();
        } catch (DeviceRefusedException e) {
            // The refusal is logged already.
            socket.close(String.valueOf(e.getMessage()));
        } catch (ProtocolViolationException e) {
            String reason = String.valueOf(e.getMessage());
            if (context.refusedHosts().shouldLog(socket.remoteAddress(), reason)) {
                LOG.warn("closed the connection from {}: {}", socket.remoteAddress(), reason);
            }
            socket.close(reason);
        } catch (IOException e) {
            LOG.info("the connection from {} has ended: {}", socket.remoteAddress(), e.getMessage());
        } finally {
            socket.close();
            context.publishers().dropDisconnected();
        }
    }

    /**
     * Validates and answers the greeting.
     *
     * @return the greeting, with the sender's authenticated name if there is one
     */
    private Frame.Hello acceptGreeting(Frame.Hello hello) throws IOException {
        if (hello.minVersion() > Frame.MAX_VERSION) {
            throw new ProtocolViolationException("device '" + hello.from() + "' needs protocol version "
                    + hello.minVersion() + ", but the receiving device supports only up to version " + Frame.MAX_VERSION
                    + "; update the older AION");
        }
        String refusal = context.localDevice()
                .get()
                .map(local -> {
                    String authError = authenticatedName.isEmpty() ? local.checkImpersonation(hello.from()) : "";
                    return authError.isEmpty() ? local.checkOwnName(hello.to()) : authError;
                })
                .orElse("device '" + hello.to() + "' has no valid services.yml yet");
        if (!refusal.isEmpty()) {
            throw new ProtocolViolationException(refusal);
        }
        int version = Math.min(hello.maxVersion(), Frame.MAX_VERSION);
        // Protocol versions without reverse connections get no process ID (0).
        socket.send(new Frame.Welcome(version, version < Frame.REVERSE_SINCE_VERSION ? 0 : processId));
        context.refusedHosts().forget(socket.remoteAddress());
        return authenticatedName.isEmpty()
                ? hello
                : new Frame.Hello(
                        hello.minVersion(), authenticatedName, hello.to(), hello.maxVersion(), hello.processId());
    }

    private void receive(Frame.Hello hello) throws IOException, InterruptedException {
        LOG.info("device {} connected from {} to send kanban", hello.from(), socket.remoteAddress());
        Thread writer = Thread.ofVirtual().name("answers").start(this::writeAnswers);
        try (IncomingTransfers transfers = new IncomingTransfers(hello.from(), context, answers::add)) {
            readFrames(hello, transfers);
        } finally {
            writer.interrupt();
        }
    }

    private void readFrames(Frame.Hello hello, IncomingTransfers transfers) throws IOException, InterruptedException {
        while (true) {
            int length = socket.awaitFrame(FrameSocket.MAX_FRAME_BYTES);
            if (socket.isChunk()) {
                transfers.receiveChunk(socket, length);
                continue;
            }
            // Small control frames are processed immediately and need no budget. Other sizes are rounded up.
            int sizeKib =
                    socket.isKanban() || length > FrameSocket.MAX_CONTROL_FRAME_BYTES ? length / BYTES_PER_KIB + 1 : 0;
            awaitBudget(hello.from(), sizeKib);
            boolean isQueued = false;
            try {
                switch (socket.receive(length)) {
                    case Frame.KanbanMessage message -> isQueued = enqueue(hello, message, sizeKib);
                    case Frame.Offer offer -> transfers.begin(offer);
                    case Frame.Sent sent -> transfers.finish(sent);
                    case Frame.Withdrawn withdrawn -> transfers.onWithdrawn(withdrawn);
                    case Frame.Heartbeat() -> {}
                    case Frame.Bye bye -> throw new IOException(bye.reason());
                    case Frame.Hello _,
                            Frame.Welcome _,
                            Frame.Accepted _,
                            Frame.Refused _,
                            Frame.Resume _,
                            Frame.Stored _,
                            Frame.RetryLater _ ->
                        throw new ProtocolViolationException(
                                "received a frame that is neither a kanban nor part of a file transfer");
                }
            } finally {
                if (!isQueued) {
                    memoryBudget.release(hello.from(), sizeKib);
                }
            }
        }
    }

    /**
     * Waits until the memory budget has room for a frame. The frame stays unread meanwhile, which slows down the
     * sender.
     */
    private void awaitBudget(String device, int sizeKib) throws IOException, InterruptedException {
        while (sizeKib > 0 && !memoryBudget.acquire(device, sizeKib, HEARTBEAT_INTERVAL)) {
            // A failed write is the only sign of a lost peer, because this thread is not reading.
            socket.send(new Frame.Heartbeat());
        }
    }

    /**
     * Queues a kanban for publishing.
     *
     * @return false during shutdown, in which case the sender resends it
     */
    private boolean enqueue(Frame.Hello hello, Frame.KanbanMessage message, int sizeKib)
            throws ProtocolViolationException {
        carriesKanban = true;
        context.transfers().traffic(hello.from()).addReceivedBytes(message.body().length);
        unansweredCount.incrementAndGet();
        if (isDraining) {
            markAnswered();
            return false;
        }
        Consumer<Outcome> onOutcome = outcome -> onOutcome(hello.from(), message, sizeKib, outcome);
        context.publishers().enqueue(hello, message, socket::isClosed, onOutcome);
        return true;
    }

    private void markAnswered() {
        // At shutdown, the last answer is followed by a goodbye. A file connection gets no goodbye, because the sender
        // would then also close its kanban connection, and miss the answers on that connection.
        if (unansweredCount.decrementAndGet() == 0 && isDraining && carriesKanban) {
            answers.add(new Frame.Bye("its AION is stopping"));
        }
    }

    private void onOutcome(String device, Frame.KanbanMessage message, int sizeKib, Outcome outcome) {
        memoryBudget.release(device, sizeKib);
        switch (outcome) {
            case Outcome.Confirmed(boolean isNew) -> {
                if (isNew) {
                    context.onConfirmed().run();
                    context.transfers().countReceived(device, message.service());
                }
                answers.add(new Frame.Accepted(message.sequence()));
            }
            case Outcome.Refused(String reason) -> answers.add(new Frame.Refused(message.sequence(), reason));
            // The device resends unanswered kanban on its next connection.
            case Outcome.Unknown() -> socket.close();
        }
        markAnswered();
    }

    private void writeAnswers() {
        try {
            while (!socket.isClosed()) {
                socket.send(answers.take());
            }
        } catch (IOException e) {
            socket.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Stops accepting kanban, and sends a goodbye once the pending ones are answered.
     *
     * @return whether a goodbye will be sent
     */
    boolean startDraining() {
        // Count a dummy kanban and answer it, which sends the goodbye at once if nothing else is pending.
        unansweredCount.incrementAndGet();
        isDraining = true;
        markAnswered();
        return carriesKanban;
    }

    /** Returns the number of accepted kanban that are not answered yet. */
    int unansweredCount() {
        return unansweredCount.get();
    }

    boolean isClosed() {
        return socket.isClosed();
    }

    /** Waits until the connection is closed, up to the timeout. */
    void awaitClosed(Duration timeout) throws InterruptedException {
        socket.awaitClosed(timeout);
    }

    /** Closes the connection immediately. */
    @Override
    public void close() {
        socket.close();
    }
}
