package io.aion.send.transfer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** The transfers, byte counters and rate limit for one other device. They outlive connections. */
public final class DeviceTraffic {

    private final Set<Transfer> transfers = ConcurrentHashMap.newKeySet();
    private final LongAdder sentBytes = new LongAdder();
    private final LongAdder receivedBytes = new LongAdder();
    private final TransferRate transferRate = new TransferRate();
    private final Throttle throttle = new Throttle();

    /** Sets the limit for sending to the device, in bytes per second. A value of 0 means no limit. */
    public void setRateLimit(long bytesPerSecond) {
        throttle.setRateLimit(bytesPerSecond);
    }

    /** Returns the sending limit in bytes per second, or 0 if there is none. */
    public long rateLimit() {
        return throttle.rateLimit();
    }

    /** Adds a transfer that has started. */
    public void add(Transfer transfer) {
        transfers.add(transfer);
    }

    /** Removes a transfer that has completed or failed. */
    public void remove(Transfer transfer) {
        transfers.remove(transfer);
    }

    /**
     * Releases the threads that wait for the rate limit, and marks the outgoing transfers as interrupted. The transfers
     * stay listed until the next connection.
     */
    public void onDisconnected() {
        throttle.close();
        transfers.stream().filter(transfer -> transfer.identity().isOutgoing()).forEach(Transfer::markInterrupted);
    }

    /**
     * Prepares for a new connection. Removes the interrupted outgoing transfers, which the sender adds again when it
     * resumes them.
     */
    public void onConnected() {
        clearOutgoing();
        throttle.open();
    }

    /** Removes all outgoing transfers. */
    public void clearOutgoing() {
        transfers.removeIf(transfer -> transfer.identity().isOutgoing());
    }

    /** Waits until a kanban of this size may be sent, and counts it. */
    public void acquireKanban(int bytes) {
        throttle.acquireKanban(bytes);
        sentBytes.add(bytes);
    }

    /**
     * Waits until the next slice of a file may be sent, and counts it.
     *
     * @return the size of the slice, at most {@code maxBytes}
     */
    public int acquireSlice(int maxBytes) {
        int sliceBytes = throttle.acquireSlice(maxBytes);
        sentBytes.add(sliceBytes);
        return sliceBytes;
    }

    public void addReceivedBytes(long bytes) {
        receivedBytes.add(bytes);
    }

    /** Returns the bytes sent since AION started. */
    public long sentBytes() {
        return sentBytes.sum();
    }

    /** Returns the bytes received since AION started. */
    public long receivedBytes() {
        return receivedBytes.sum();
    }

    /** Returns the bytes per second in both directions, over the last few seconds. */
    public long bytesPerSecond() {
        return transferRate.bytesPerSecond();
    }

    /** Returns the unfinished transfers, oldest first. */
    public List<Transfer> transfers() {
        return transfers.stream()
                .sorted(Comparator.comparing(
                                (Transfer transfer) -> transfer.identity().startedAt())
                        .thenComparing(transfer -> transfer.identity().kanbanId()))
                .toList();
    }

    /** Returns the outgoing transfer of the given kanban. */
    public Optional<Transfer> findOutgoing(String kanbanId) {
        return transfers.stream()
                .filter(transfer -> transfer.identity().isOutgoing())
                .filter(transfer -> transfer.identity().kanbanId().equals(kanbanId))
                .findFirst();
    }

    /** Records the byte counts at the given monotonic time. The rates are computed from these samples. */
    void sample(long nowNanos) {
        transferRate.addSample(nowNanos, sentBytes.sum() + receivedBytes.sum());
        transfers.forEach(transfer -> transfer.sample(nowNanos));
    }
}
