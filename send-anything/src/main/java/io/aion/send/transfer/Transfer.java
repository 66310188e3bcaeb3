package io.aion.send.transfer;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The progress and cancellation state of one kanban's file transfer. Updating the progress is cheap for the
 * transferring thread: it takes no lock and reads no clock.
 */
public final class Transfer {

    /**
     * The immutable facts of a transfer.
     *
     * @param flowId the flow ID; empty if the sender's AION version does not transmit it
     * @param service the target microservice, or the producing one if the receiver derives the target from the
     *     connection key
     * @param isOutgoing whether this device is the sender
     */
    public record Identity(
            String kanbanId,
            String flowId,
            String service,
            int instanceNumber,
            boolean isOutgoing,
            Instant startedAt) {}

    private final Identity identity;
    private final TransferRate transferRate = new TransferRate();
    /** Ends the wait for the next attempt. */
    private final CountDownLatch retryWakeUp = new CountDownLatch(1);

    private volatile int fileCount;
    private volatile long totalBytes;
    private volatile long transferredBytes;
    private volatile String waitReason = "";
    private volatile boolean interrupted;
    private String cancelReason = "";
    /** Aborts the current attempt; null between attempts. See {@link #startAttempt}. */
    private @Nullable Predicate<String> abortAttempt;

    /** Creates a transfer without progress. */
    public Transfer(Identity identity) {
        this.identity = identity;
    }

    /** Returns the immutable facts of this transfer. */
    public Identity identity() {
        return identity;
    }

    /** Sets the number and total size of the files, as far as they are known. */
    public void setSize(int newFileCount, long newTotalBytes) {
        fileCount = newFileCount;
        totalBytes = newTotalBytes;
    }

    public int fileCount() {
        return fileCount;
    }

    /** Returns the total size of the files. */
    public long totalBytes() {
        return totalBytes;
    }

    /** Sets the bytes transferred so far, including those of earlier connections. */
    public void setTransferredBytes(long byteCount) {
        transferredBytes = byteCount;
    }

    /** Returns the bytes transferred so far. */
    public long transferredBytes() {
        return transferredBytes;
    }

    /** Sets the reason why the transfer is waiting. An empty string clears it. */
    public void setWaitReason(String reason) {
        waitReason = reason;
    }

    /** Returns why the transfer is waiting, or an empty string. */
    public String waitReason() {
        return waitReason;
    }

    /** Returns the bytes per second over the last few seconds. */
    public long bytesPerSecond() {
        return interrupted ? 0 : transferRate.bytesPerSecond();
    }

    void sample(long nowNanos) {
        transferRate.addSample(nowNanos, transferredBytes);
    }

    /** Marks the transfer as interrupted by a lost connection. */
    void markInterrupted() {
        interrupted = true;
        retryWakeUp.countDown();
    }

    /** Returns whether a lost connection has interrupted the transfer. */
    public boolean isInterrupted() {
        return interrupted;
    }

    /**
     * Registers a new attempt.
     *
     * @param abort aborts the attempt with a reason, and returns false if the attempt has already succeeded
     */
    public synchronized void startAttempt(Predicate<String> abort) {
        abortAttempt = abort;
    }

    /**
     * Cancels the transfer at an operator's request.
     *
     * @return false if the other device already has all files
     */
    public boolean cancel(String reason) {
        Predicate<String> abort;
        synchronized (this) {
            abort = abortAttempt;
            cancelReason = reason;
        }
        retryWakeUp.countDown();
        return abort == null || abort.test(reason);
    }

    /** Returns the reason for the cancellation, or an empty string if the transfer is not cancelled. */
    public synchronized String cancelReason() {
        return cancelReason;
    }

    /** Waits before the next attempt. A cancellation or a lost connection ends the wait. */
    public void awaitRetry(Duration delay) throws InterruptedException {
        synchronized (this) {
            abortAttempt = null;
        }
        retryWakeUp.await(delay.toMillis(), TimeUnit.MILLISECONDS);
    }
}
