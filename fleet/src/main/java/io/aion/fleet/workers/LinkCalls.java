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

/** Multiplexes concurrent requests in both directions over one connection between a master and a worker. */
final class LinkCalls implements AutoCloseable {

    /** The maximum number of concurrent requests per direction. A browser makes up to six, and each may hold 4 MiB. */
    private static final int MAX_CONCURRENT_CALLS = 16;

    private final JsonSocket socket;
    private final String peerName;
    private final Function<LinkCall, LinkAnswer> handler;
    private final AtomicLong lastRequestId = new AtomicLong();
    private final Map<Long, CompletableFuture<LinkAnswer>> pendingResponses = new ConcurrentHashMap<>();
    private final Semaphore outgoingPermits = new Semaphore(MAX_CONCURRENT_CALLS, true);
    private final Semaphore incomingPermits = new Semaphore(MAX_CONCURRENT_CALLS);
    private volatile boolean closed;

    /**
     * Creates a multiplexer.
     *
     * @param peerName the peer's device name
     * @param handler answers the peer's requests, each on its own thread
     */
    LinkCalls(JsonSocket socket, String peerName, Function<LinkCall, LinkAnswer> handler) {
        this.socket = socket;
        this.peerName = peerName;
        this.handler = handler;
    }

    static LinkAnswer notConnected(String device) {
        return LinkAnswer.failed(503, device + " is not connected");
    }

    /** Sends a request and waits for the response. A request that times out may still be executed. */
    LinkAnswer call(LinkCall call, Duration timeout) throws InterruptedException {
        if (call.body().length > LinkCall.MAX_BODY_BYTES) {
            return LinkAnswer.failed(
                    413,
                    "the body of a request to " + peerName + " must not exceed " + LinkCall.MAX_BODY_BYTES + " bytes");
        }
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        if (!outgoingPermits.tryAcquire(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
            return busyResponse(peerName);
        }
        long id = lastRequestId.incrementAndGet();
        CompletableFuture<LinkAnswer> response = new CompletableFuture<>();
        pendingResponses.put(id, response);
        try {
            if (closed) {
                return notConnected(peerName);
            }
            // Write on another thread: a write blocks on a dead link, and an interrupt would close the socket.
            Thread.ofVirtual()
                    .name("link-call")
                    .start(() -> send(new LinkMessage(null, null, null, id, call, null, null)));
            return response.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return LinkAnswer.failed(503, peerName + " did not respond within " + timeout.toSeconds() + " s");
        } finally {
            pendingResponses.remove(id);
            outgoingPermits.release();
        }
    }

    /**
     * Reads messages until one is neither a request nor a response, and returns that message. Dispatches the requests
     * and responses on the way. Only one thread may call this method.
     */
    LinkMessage receive() throws IOException {
        while (true) {
            LinkMessage message = socket.receive(LinkMessage.class, LinkMessage.MAX_BYTES);
            if (message.call() instanceof LinkCall call) {
                Thread.ofVirtual().name("link-answer").start(() -> handleRequest(message.id(), call));
            } else if (message.answer() instanceof LinkAnswer answer) {
                if (pendingResponses.get(message.id()) instanceof CompletableFuture<LinkAnswer> response) {
                    response.complete(answer);
                }
            } else {
                return message;
            }
        }
    }

    private void handleRequest(long id, LinkCall call) {
        // The peer applies the same limit, but requests that have timed out there may still be running here.
        if (!incomingPermits.tryAcquire()) {
            send(new LinkMessage(null, null, null, id, null, busyResponse("the device"), null));
            return;
        }
        LinkAnswer response;
        try {
            response = handler.apply(call);
        } finally {
            // Release before responding, because the response lets the peer send its next request.
            incomingPermits.release();
        }
        send(new LinkMessage(null, null, null, id, null, response, null));
    }

    private static LinkAnswer busyResponse(String device) {
        return LinkAnswer.failed(503, device + " is busy with " + MAX_CONCURRENT_CALLS + " other calls; try again");
    }

    private void send(LinkMessage message) {
        try {
            socket.send(message);
        } catch (IOException e) {
            // The receiving thread notices, and ends the connection.
            socket.close();
        }
    }

    /** Fails all pending requests. */
    @Override
    public void close() {
        closed = true;
        pendingResponses.values().forEach(response -> response.complete(notConnected(peerName)));
    }
}
