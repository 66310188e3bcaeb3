package io.aion.fleet.workers;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** The calls on one connection between a master and a worker, in both directions and several at once. */
final class LinkCalls implements AutoCloseable {

    /** Calls in each direction. A page makes up to six at once, and each may hold 4 MiB. */
    private static final int MOST = 16;

    private final JsonSocket socket;
    private final String other;
    private final Function<LinkCall, LinkAnswer> handler;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, CompletableFuture<LinkAnswer>> pending = new ConcurrentHashMap<>();
    private final Semaphore outgoing = new Semaphore(MOST, true);
    private final Semaphore incoming = new Semaphore(MOST);
    private volatile boolean closed;

    /**
     * @param other name of the device at the other end
     * @param handler answers its calls, each on a thread of its own
     */
    LinkCalls(JsonSocket socket, String other, Function<LinkCall, LinkAnswer> handler) {
        this.socket = socket;
        this.other = other;
        this.handler = handler;
    }

    static LinkAnswer notConnected(String device) {
        return LinkAnswer.failed(503, device + " is not connected");
    }

    /** Waits for the answer. A change that gets none in time may still be carried out. */
    LinkAnswer call(LinkCall call, Duration within) throws InterruptedException {
        if (call.body().length > LinkCall.LARGEST) {
            return LinkAnswer.failed(413, "a call to " + other + " may have at most " + LinkCall.LARGEST + " bytes");
        }
        long end = System.nanoTime() + within.toNanos();
        if (!outgoing.tryAcquire(within.toNanos(), TimeUnit.NANOSECONDS)) {
            return busy(other);
        }
        long id = ids.incrementAndGet();
        CompletableFuture<LinkAnswer> answer = new CompletableFuture<>();
        pending.put(id, answer);
        try {
            if (closed) {
                return notConnected(other);
            }
            // A write blocks while the line is cut, and interrupting it would close the socket.
            Thread.ofVirtual().name("link-call").start(() -> send(new LinkMessage(null, null, null, id, call, null)));
            return answer.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return LinkAnswer.failed(503, other + " has not answered within " + within.toSeconds() + " s");
        } finally {
            pending.remove(id);
            outgoing.release();
        }
    }

    /** The next message that is neither a call nor an answer. Only one thread receives. */
    LinkMessage receive() throws IOException {
        while (true) {
            LinkMessage message = socket.receive(LinkMessage.class, LinkMessage.LARGEST);
            if (message.call() instanceof LinkCall call) {
                Thread.ofVirtual().name("link-answer").start(() -> answer(message.id(), call));
            } else if (message.answer() instanceof LinkAnswer answer) {
                if (pending.get(message.id()) instanceof CompletableFuture<LinkAnswer> caller) {
                    caller.complete(answer);
                }
            } else {
                return message;
            }
        }
    }

    private void answer(long id, LinkCall call) {
        // Calls that the other side has given up may still run here.
        if (!incoming.tryAcquire()) {
            send(new LinkMessage(null, null, null, id, null, busy("the device")));
            return;
        }
        LinkAnswer answer;
        try {
            answer = handler.apply(call);
        } finally {
            // Before the answer, which lets the other side make its next call.
            incoming.release();
        }
        send(new LinkMessage(null, null, null, id, null, answer));
    }

    private static LinkAnswer busy(String device) {
        return LinkAnswer.failed(503, device + " is busy with " + MOST + " other calls; try again");
    }

    private void send(LinkMessage message) {
        try {
            socket.send(message);
        } catch (IOException e) {
            // The receiving thread notices, and ends the connection.
            socket.close();
        }
    }

    /** Ends the calls that wait for an answer. */
    @Override
    public void close() {
        closed = true;
        pending.values().forEach(caller -> caller.complete(notConnected(other)));
    }
}
