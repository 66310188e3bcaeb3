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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one connection on which another device sends kanban (messages) or files. After the greeting, it passes each
 * kanban on for publishing, and answers once RabbitMQ has confirmed it or it is refused.
 *
 * <p>Normally the sending device opens the connection. A reverse connection is one that the receiving device opens.
 */
final class IncomingConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IncomingConnection.class);
    private static final int KIB = 1024;
    /** While the budget is used up, a heartbeat checks this often that the device is still there. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(1);

    private final FrameSocket socket;
    private final String trustedName;
    private final ReceiverContext context;
    private final FairBudget budget;
    private final long processId;
    /**
     * The answers to send. A separate thread writes them, so that RabbitMQ's thread never waits for a slow connection.
     */
    private final BlockingQueue<Frame> answers = new LinkedBlockingQueue<>();
    /** The number of unanswered kanban. */
    private final AtomicInteger pending = new AtomicInteger();

    /** Whether a kanban has arrived. Senders use separate connections for files, on which this stays false. */
    private volatile boolean carriesKanban;

    private volatile boolean draining;

    /**
     * Wraps a connection that either device has opened.
     *
     * @param trustedName the authenticated name of the other device; empty if it is not authenticated
     * @param budget the shared limit for kanban that RabbitMQ has not confirmed, in KiB
     * @param processId the random ID of this process
     */
    IncomingConnection(
            FrameSocket socket, String trustedName, ReceiverContext context, FairBudget budget, long processId) {
        this.socket = socket;
        this.trustedName = trustedName;
        this.context = context;
        this.budget = budget;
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
    void run(Duration greetWithin, ReverseConnections reverseConnections) throws InterruptedException {
        runAndClose(() -> {
            Frame.Hello peer = welcome(readGreeting(greetWithin));
            socket.keepAlive();
            // A peer that wants to send gives no process ID. One that gives an ID offers a reverse connection.
            if (peer.processId() == 0) {
                receive(peer);
            } else {
                logIfUnlisted(peer.from());
                reverseConnections.hold(peer.from(), peer.processId(), !trustedName.isEmpty(), socket);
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
            throw new ProtocolViolationException("a connection begins with a greeting");
        }
    }

    /**
     * Logs a note if services.yml does not list the device. That need not be an error: the device may have been
     * renamed, or may only send.
     */
    private void logIfUnlisted(String device) {
        if (context.local()
                .get()
                .filter(local -> local.file().devices().containsKey(device))
                .isEmpty()) {
            LOG.info("device {} gets no kanban from here: devices in services.yml does not have it", device);
        }
    }

    /** Serves a reverse connection that this device has opened, after the other device's greeting. */
    void run(Frame.Hello hello) throws InterruptedException {
        runAndClose(() -> receive(welcome(hello)));
    }

    private void runAndClose(ReadLoop task) throws InterruptedException {
        try {
            task.run();
        } catch (DeviceRefusedException e) {
            // The refusal is logged already.
            socket.close(String.valueOf(e.getMessage()));
        } catch (ProtocolViolationException e) {
            String reason = String.valueOf(e.getMessage());
            if (context.refusedHosts().shouldLog(socket.remote(), reason)) {
                LOG.warn("the connection of {} is closed: {}", socket.remote(), reason);
            }
            socket.close(reason);
        } catch (IOException e) {
            LOG.info("the connection of {} has ended: {}", socket.remote(), e.getMessage());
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
    private Frame.Hello welcome(Frame.Hello hello) throws IOException {
        if (hello.version() > Frame.VERSION) {
            throw new ProtocolViolationException("device '" + hello.from() + "' speaks version " + hello.version()
                    + " of the protocol and this one version " + Frame.VERSION + "; update the older AION");
        }
        String refusal = context.local()
                .get()
                .map(local -> {
                    String authError = trustedName.isEmpty() ? local.impersonationError(hello.from()) : "";
                    return authError.isEmpty() ? local.nameError(hello.to()) : authError;
                })
                .orElse("device '" + hello.to() + "' has no valid services.yml yet");
        if (!refusal.isEmpty()) {
            throw new ProtocolViolationException(refusal);
        }
        int version = Math.min(hello.newest(), Frame.VERSION);
        socket.send(new Frame.Welcome(version, version < Frame.WITH_REVERSE_CONNECTIONS ? 0 : processId));
        context.refusedHosts().accepted(socket.remote());
        return trustedName.isEmpty()
                ? hello
                : new Frame.Hello(hello.version(), trustedName, hello.to(), hello.newest(), hello.processId());
    }

    private void receive(Frame.Hello hello) throws IOException, InterruptedException {
        LOG.info("device {} sends kanban from {}", hello.from(), socket.remote());
        Thread writer = Thread.ofVirtual().name("answers").start(this::writeAnswers);
        try (IncomingTransfers files = new IncomingTransfers(hello.from(), context, answers::add)) {
            readFrames(hello, files);
        } finally {
            writer.interrupt();
        }
    }

    private void readFrames(Frame.Hello hello, IncomingTransfers files) throws IOException, InterruptedException {
        while (true) {
            int length = socket.awaitFrame(FrameSocket.MAX_FRAME);
            if (socket.isChunk()) {
                files.receiveChunk(socket, length);
                continue;
            }
            // Small control frames are processed immediately and need no budget.
            int kib = socket.isKanban() || length > FrameSocket.SMALL_FRAME ? length / KIB + 1 : 0;
            awaitBudget(hello.from(), kib);
            boolean queued = false;
            try {
                switch (socket.receive(length)) {
                    case Frame.KanbanMessage message -> queued = receive(hello, message, kib);
                    case Frame.Offer offer -> files.begin(offer);
                    case Frame.Sent sent -> files.finish(sent);
                    case Frame.Withdrawn withdrawn -> files.onWithdrawn(withdrawn);
                    case Frame.Heartbeat() -> {}
                    case Frame.Bye bye -> throw new IOException(bye.reason());
                    case Frame.Hello _,
                            Frame.Welcome _,
                            Frame.Accepted _,
                            Frame.Refused _,
                            Frame.Resume _,
                            Frame.Stored _,
                            Frame.RetryLater _ ->
                        throw new ProtocolViolationException("something came that is neither a kanban nor files");
                }
            } finally {
                if (!queued) {
                    budget.release(hello.from(), kib);
                }
            }
        }
    }

    /** Waits for budget before a frame is read, which applies backpressure to the sender. */
    private void awaitBudget(String device, int kib) throws IOException, InterruptedException {
        while (kib > 0 && !budget.acquire(device, kib, HEARTBEAT_INTERVAL)) {
            // A failed write is the only sign of a lost peer, because this thread is not reading.
            socket.send(new Frame.Heartbeat());
        }
    }

    /**
     * Queues a kanban for publishing.
     *
     * @return false during shutdown, in which case the sender resends it
     */
    private boolean receive(Frame.Hello hello, Frame.KanbanMessage message, int kib) throws ProtocolViolationException {
        carriesKanban = true;
        context.transfers().traffic(hello.from()).received(message.body().length);
        pending.incrementAndGet();
        if (draining) {
            countAnswered();
            return false;
        }
        context.publishers()
                .enqueue(
                        hello,
                        message,
                        socket::isClosed,
                        outcome -> onOutcome(hello.from(), message.sequence(), kib, outcome));
        return true;
    }

    private void countAnswered() {
        // At shutdown, the last answer is followed by a goodbye. A file connection gets no goodbye, because the sender
        // would then also close its kanban connection, and miss the answers on that connection.
        if (pending.decrementAndGet() == 0 && draining && carriesKanban) {
            answers.add(new Frame.Bye("its AION stops"));
        }
    }

    private void onOutcome(String device, long sequence, int kib, Outcome outcome) {
        budget.release(device, kib);
        switch (outcome) {
            case Outcome.Taken(boolean first) -> {
                if (first) {
                    context.taken().run();
                }
                answers.add(new Frame.Accepted(sequence));
            }
            case Outcome.Refused(String reason) -> answers.add(new Frame.Refused(sequence, reason));
            // The device resends unanswered kanban on its next connection.
            case Outcome.Unknown() -> socket.close();
        }
        countAnswered();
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
        pending.incrementAndGet();
        draining = true;
        countAnswered();
        return carriesKanban;
    }

    /** Returns the number of accepted kanban that are not answered yet. */
    int unanswered() {
        return pending.get();
    }

    boolean isClosed() {
        return socket.isClosed();
    }

    /** Waits until the other device has closed the connection. */
    void awaitEnd(Duration timeout) throws InterruptedException {
        socket.awaitClosed(timeout);
    }

    /** Closes the connection immediately. */
    @Override
    public void close() {
        socket.close();
    }
}
