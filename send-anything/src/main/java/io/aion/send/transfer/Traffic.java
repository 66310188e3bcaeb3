package io.aion.send.transfer;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** The transfers, byte counters and rate limit for one other device. They outlive connections. */
public final class Traffic {

    private final Set<Transfer> transfers = ConcurrentHashMap.newKeySet();
    private final LongAdder sent = new LongAdder();
    private final LongAdder received = new LongAdder();
    private final TransferRate speed = new TransferRate();
    private final Throttle throttle = new Throttle();

    /**
     * Sets the limit for sending to the device.
     *
     * @param bytes bytes per second; 0 for no limit
     */
    public void limit(long bytes) {
        throttle.limit(bytes);
    }

    /** Returns the sending limit in bytes per second, or 0 if there is none. */
    public long limit() {
        return throttle.limit();
    }

    /** Adds a transfer that has started. */
    public void begin(Transfer transfer) {
        transfers.add(transfer);
    }

    /** Removes a transfer that has completed or failed. */
    public void end(Transfer transfer) {
        transfers.remove(transfer);
    }

    /**
     * Releases the threads that wait for the rate limit, and marks the outgoing transfers as interrupted. The transfers
     * stay listed until the next connection.
     */
    public void interrupt() {
        throttle.close();
        transfers.stream().filter(transfer -> transfer.identity().out()).forEach(Transfer::interrupt);
    }

    /**
     * Prepares for a new connection. Removes the interrupted outgoing transfers, which the sender adds again when it
     * resumes them.
     */
    public void connected() {
        clearOutgoing();
        throttle.open();
    }

    /** Removes all outgoing transfers. */
    public void clearOutgoing() {
        transfers.removeIf(transfer -> transfer.identity().out());
    }

    /** Waits until a kanban of this size may be sent, and counts it. */
    public void acquireKanban(int bytes) {
        throttle.acquireKanban(bytes);
        sent.add(bytes);
    }

    /**
     * Waits until the next slice of a file may be sent, and counts it.
     *
     * @return the size of the slice, at most {@code wanted}
     */
    public int acquireSlice(int wanted) {
        int slice = throttle.acquireSlice(wanted);
        sent.add(slice);
        return slice;
    }

    /** Adds to the count of received bytes. */
    public void received(long bytes) {
        received.add(bytes);
    }

    /** Returns the bytes sent since AION started. */
    public long sent() {
        return sent.sum();
    }

    /** Returns the bytes received since AION started. */
    public long received() {
        return received.sum();
    }

    /** Returns the bytes per second in both directions, over the last few seconds. */
    public long rate() {
        return speed.rate();
    }

    /** Returns the unfinished transfers, oldest first. */
    public List<Transfer> transfers() {
        return transfers.stream()
                .sorted(Comparator.comparing(
                                (Transfer transfer) -> transfer.identity().since())
                        .thenComparing(transfer -> transfer.identity().kanban()))
                .toList();
    }

    /** Returns the outgoing transfer of the given kanban. */
    public Optional<Transfer> findOutgoing(String kanban) {
        return transfers.stream()
                .filter(transfer -> transfer.identity().out())
                .filter(transfer -> transfer.identity().kanban().equals(kanban))
                .findFirst();
    }

    /** Records the byte counts at the given monotonic time. The rates are computed from these samples. */
    void sample(long nanos) {
        speed.sample(nanos, sent.sum() + received.sum());
        transfers.forEach(transfer -> transfer.sample(nanos));
    }
}
