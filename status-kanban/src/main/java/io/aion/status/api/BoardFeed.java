package io.aion.status.api;

import io.aion.spring.ProblemException;
import io.aion.status.watch.LiveBoard;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serializes the board (the live status of all instances) to JSON once for all subscribers. It also limits the number
 * of subscribers, and ends their subscriptions on shutdown.
 */
public final class BoardFeed implements AutoCloseable {

    private final LiveBoard board;
    private final Duration interval;
    private final int maxSubscribers;
    private final Semaphore subscriberPermits;
    private final CountDownLatch shutdownLatch = new CountDownLatch(1);
    private byte[] latestJson = new byte[0];
    private long serializedAtNanos;

    /**
     * Creates a feed.
     *
     * @param interval the interval between updates
     * @param maxSubscribers the maximum number of concurrent subscribers
     */
    public BoardFeed(LiveBoard board, Duration interval, int maxSubscribers) {
        this.board = board;
        this.interval = interval;
        this.maxSubscribers = maxSubscribers;
        subscriberPermits = new Semaphore(maxSubscribers);
        serializedAtNanos = System.nanoTime() - interval.toNanos();
    }

    /** Returns the board as JSON, at most half an update interval old. */
    synchronized byte[] latestJson() {
        long now = System.nanoTime();
        if (now - serializedAtNanos >= interval.toNanos() / 2) {
            latestJson = JsonMapper.shared().writeValueAsBytes(board.snapshotForViewer());
            serializedAtNanos = now;
        }
        return latestJson;
    }

    void subscribe() {
        if (!subscriberPermits.tryAcquire()) {
            throw ProblemException.unavailable(
                    "the live status has " + maxSubscribers
                            + " subscribers, which is the limit of aion.status-kanban.board.max-subscribers; close a page or client that shows the live status");
        }
    }

    void unsubscribe() {
        subscriberPermits.release();
    }

    /** Waits until the next update is due. Returns {@code false} if the service is stopping. */
    boolean awaitNext() throws InterruptedException {
        return !shutdownLatch.await(interval.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Ends all subscriptions. */
    @Override
    public void close() {
        shutdownLatch.countDown();
    }
}
