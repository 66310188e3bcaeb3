package io.aion.send.incoming;

import io.aion.send.incoming.QueuePublisher.Outcome;
import io.aion.send.protocol.DeviceRefused;
import io.aion.send.protocol.Frame;
import io.aion.send.protocol.FrameSocket;
import io.aion.send.protocol.ProtocolViolation;
import io.aion.send.protocol.ReverseConnections;
import io.aion.send.trust.SocketDeadline;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One connection on which another device sends: reads kanban and files, and writes the answers. */
final class IncomingConnection implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(IncomingConnection.class);
    private static final int KIB = 1024;
    /** While the budget is used up, a heartbeat checks this often that the device is still there. */
    private static final Duration HEARTBEAT_EVERY = Duration.ofSeconds(1);

    private final FrameSocket socket;
    private final String known;
    private final ReceiverContext context;
    private final FairBudget budget;
    private final long processId;
    /** Written by a thread of its own: RabbitMQ's thread must not wait for a slow connection. */
    private final BlockingQueue<Frame> answers = new LinkedBlockingQueue<>();
    /** Kanban without an answer. */
    private final AtomicInteger open = new AtomicInteger();

    private volatile boolean bringsKanban;
    private volatile boolean ending;

    /**
     * Over a connection that either device has opened.
     *
     * @param known name by which this device knows the other one; empty if only that one says it
     * @param budget for kanban that RabbitMQ has not confirmed, in KiB; shared by all
     * @param processId number of this process
     */
    IncomingConnection(FrameSocket socket, String known, ReceiverContext context, FairBudget budget, long processId) {
        this.socket = socket;
        this.known = known;
        this.context = context;
        this.budget = budget;
        this.processId = processId;
    }

    private interface ReadLoop {
        void run() throws IOException, InterruptedException;
    }

    /**
     * On a connection that the other device has opened: takes kanban until it ends.
     *
     * @param reverseConnections keep it if that device is not to send on it, but this one
     */
    void run(Duration greetWithin, ReverseConnections reverseConnections) throws InterruptedException {
        untilTheEnd(() -> {
            Frame.Hello peer = welcome(greeting(greetWithin));
            socket.keepAlive();
            if (peer.processId() == 0) {
                take(peer);
            } else {
                tellUnlisted(peer.from());
                reverseConnections.keep(peer.from(), peer.processId(), !known.isEmpty(), socket);
            }
        });
    }

    /** The silence that ends a connection is no limit for one that sends a byte now and then. */
    private Frame.Hello greeting(Duration within) throws IOException {
        try (SocketDeadline _ = new SocketDeadline(socket::close, within)) {
            if (socket.receive() instanceof Frame.Hello hello) {
                return hello;
            }
            throw new ProtocolViolation("a connection begins with a greeting");
        }
    }

    /** A device that was renamed, or that only sends. */
    private void tellUnlisted(String device) {
        if (context.local()
                .get()
                .filter(local -> local.file().devices().containsKey(device))
                .isEmpty()) {
            LOG.info("device {} gets no kanban from here: devices in services.yml does not have it", device);
        }
    }

    /** The same on one that this device has opened, when the other one has greeted. */
    void run(Frame.Hello hello) throws InterruptedException {
        untilTheEnd(() -> take(welcome(hello)));
    }

    private void untilTheEnd(ReadLoop task) throws InterruptedException {
        try {
            task.run();
        } catch (DeviceRefused e) {
            // The refusal is logged already.
            socket.close(String.valueOf(e.getMessage()));
        } catch (ProtocolViolation e) {
            String reason = String.valueOf(e.getMessage());
            if (context.refusedHosts().shouldLog(socket.remote(), reason)) {
                LOG.warn("the connection of {} is closed: {}", socket.remote(), reason);
            }
            socket.close(reason);
        } catch (IOException e) {
            LOG.info("the connection of {} has ended: {}", socket.remote(), e.getMessage());
        } finally {
            socket.close();
            context.publishers().dropGone();
        }
    }

    /** @return the greeting, with the name by which this device knows the other one */
    private Frame.Hello welcome(Frame.Hello hello) throws IOException {
        if (hello.version() > Frame.VERSION) {
            throw new ProtocolViolation("device '" + hello.from() + "' speaks version " + hello.version()
                    + " of the protocol and this one version " + Frame.VERSION + "; update the older AION");
        }
        String refusal = context.local()
                .get()
                .map(now -> {
                    String unproven = known.isEmpty() ? now.refusalUnproven(hello.from()) : "";
                    return unproven.isEmpty() ? now.refusal(hello.to()) : unproven;
                })
                .orElse("device '" + hello.to() + "' has no valid services.yml yet");
        if (!refusal.isEmpty()) {
            throw new ProtocolViolation(refusal);
        }
        int version = Math.min(hello.newest(), Frame.VERSION);
        socket.send(new Frame.Welcome(version, version < Frame.WITH_REVERSE_CONNECTIONS ? 0 : processId));
        context.refusedHosts().accepted(socket.remote());
        return known.isEmpty()
                ? hello
                : new Frame.Hello(hello.version(), known, hello.to(), hello.newest(), hello.processId());
    }

    private void take(Frame.Hello hello) throws IOException, InterruptedException {
        LOG.info("device {} sends kanban from {}", hello.from(), socket.remote());
        Thread answering = Thread.ofVirtual().name("answers").start(this::answer);
        try (IncomingTransfers files = new IncomingTransfers(hello.from(), context, answers::add)) {
            takeAll(hello, files);
        } finally {
            answering.interrupt();
        }
    }

    private void takeAll(Frame.Hello hello, IncomingTransfers files) throws IOException, InterruptedException {
        while (true) {
            int length = socket.awaitFrame(FrameSocket.LARGEST_FRAME);
            if (socket.isChunk()) {
                files.take(socket, length);
                continue;
            }
            // Small ones that are no kanban are gone at once.
            int kib = socket.isKanban() || length > FrameSocket.SMALL_FRAME ? length / KIB + 1 : 0;
            awaitBudget(hello.from(), kib);
            boolean kept = false;
            try {
                switch (socket.receive(length)) {
                    case Frame.KanbanMessage message -> kept = take(hello, message, kib);
                    case Frame.Offer offer -> files.begin(offer);
                    case Frame.Sent sent -> files.finish(sent);
                    case Frame.Withdrawn withdrawn -> files.withdrawn(withdrawn);
                    case Frame.Alive() -> {}
                    case Frame.Bye bye -> throw new IOException(bye.reason());
                    case Frame.Hello _,
                            Frame.Welcome _,
                            Frame.Taken _,
                            Frame.Refused _,
                            Frame.Resume _,
                            Frame.Stored _,
                            Frame.RetryLater _ ->
                        throw new ProtocolViolation("something came that is neither a kanban nor files");
                }
            } finally {
                if (!kept) {
                    budget.giveBack(hello.from(), kib);
                }
            }
        }
    }

    /** Before a frame is read: until then it stays with the device that sends it. */
    private void awaitBudget(String device, int kib) throws IOException, InterruptedException {
        while (kib > 0 && !budget.take(device, kib, HEARTBEAT_EVERY)) {
            // Fails if that device is gone. Nothing else would show that, since this thread does not read now.
            socket.send(new Frame.Alive());
        }
    }

    /** @return false if this device is about to stop; the other one sends it again */
    private boolean take(Frame.Hello hello, Frame.KanbanMessage message, int kib) throws ProtocolViolation {
        bringsKanban = true;
        context.transfers().with(hello.from()).taken(message.body().length);
        open.incrementAndGet();
        if (ending) {
            answered();
            return false;
        }
        context.publishers()
                .take(
                        hello,
                        message,
                        socket::isClosed,
                        outcome -> ended(hello.from(), message.sequence(), kib, outcome));
        return true;
    }

    private void answered() {
        // One for files goes on until the kanban are answered.
        if (open.decrementAndGet() == 0 && ending && bringsKanban) {
            answers.add(new Frame.Bye("its AION stops"));
        }
    }

    private void ended(String device, long sequence, int kib, Outcome outcome) {
        budget.giveBack(device, kib);
        switch (outcome) {
            case Outcome.Taken(boolean first) -> {
                if (first) {
                    context.taken().run();
                }
                answers.add(new Frame.Taken(sequence));
            }
            case Outcome.Refused(String reason) -> answers.add(new Frame.Refused(sequence, reason));
            // The device sends again what has no answer, on its next connection.
            case Outcome.Unknown() -> socket.close();
        }
        answered();
    }

    private void answer() {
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
     * Takes no more kanban, and says goodbye when those that it has are answered: what is answered is not sent again.
     *
     * @return whether there is a goodbye to wait for
     */
    boolean end() {
        open.incrementAndGet();
        ending = true;
        answered();
        return bringsKanban;
    }

    /** Kanban that it has taken and not answered yet. */
    int unanswered() {
        return open.get();
    }

    boolean isClosed() {
        return socket.isClosed();
    }

    /** Waits until the other device has closed the connection. */
    void awaitEnd(Duration atMost) throws InterruptedException {
        socket.awaitEnd(atMost);
    }

    /** Ends the connection at once. */
    @Override
    public void close() {
        socket.close();
    }
}
