package io.aion.sweeper.waiting;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Indexes the kanban that refer to files and may still be queued, so that the sweeper keeps those files. There is one
 * entry for each kanban, path and queue, stored in parallel arrays of limited size. IDs and paths are hashed.
 *
 * <p>Entries are added from the kanban log, and removed according to the watermarks in {@link QueueTracker}. A queue's
 * watermark is a time: all kanban that arrived before it have left that queue. A kanban that was parked (moved to the
 * queue {@code dead} or {@code unrouted}) still needs its files. Times are monotonic milliseconds.
 *
 * <p>Queues are identified by number. {@link QueueTracker#ONE_UNKNOWN_QUEUE} stands for exactly one unknown queue, and
 * {@link QueueTracker#ANY_QUEUES} for any number of them.
 *
 * <p>Kanban are <em>unseen</em> if the index was full or the kanban log had a gap. One additional entry, with the path
 * {@link #ANY_PATH}, stands for all of them.
 */
public final class WaitingKanbanIndex {

    /** The maximum number of entries, which take 18 MB. */
    static final int MAX_ENTRIES = 390_000;

    /** The path hash for unseen kanban, which may refer to any file. */
    static final long ANY_PATH = 0;

    private static final int MAX_HANDLED_BEFORE_PRUNE = 20_000;

    /** The value in {@link #queueByPath} that replaces the queue number for a parked kanban. */
    private static final short PARKED_QUEUE_ID = Short.MAX_VALUE;
    /**
     * The states of an entry. Its kanban is queued, was handled according to the log, or may be parked (dead or
     * unrouted).
     */
    private static final byte QUEUED = 0;

    private static final byte HANDLED = 1;
    private static final byte PARKED = 2;

    private final QueueTracker queues;
    private final int capacity;
    private final LongConsumer onReleased;
    /** The queue number of each kanban that was handled since the last {@link #prune}, by the hash of its ID. */
    private final Map<Long, Integer> handledQueueById = new HashMap<>();

    private int size;
    private long[] idHashes = new long[256];
    private long[] pathHashes = new long[256];
    private long[] waitingSince = new long[256];
    /**
     * The end of each file's grace period, in seconds to save memory. An entry that is removed earlier is not reported
     * to {@link #onReleased}.
     */
    private int[] graceEndSeconds = new int[256];

    private short[] queueIds = new short[256];
    private byte[] states = new byte[256];
    private final WaitingPaths queueByPath = new WaitingPaths();
    /** The index of the {@link #ANY_PATH} entry, or -1. */
    private int unseenEntryIndex = -1;

    /** The location of a kanban that refers to a file. */
    public sealed interface KanbanLocation {

        /** No queued kanban refers to the file. */
        record Nowhere() implements KanbanLocation {}

        /** The kanban is in the named queue. The name is empty if the queue is unknown. */
        record Queue(String name) implements KanbanLocation {}

        /** The kanban is in {@code dead} or {@code unrouted}. */
        record Parked() implements KanbanLocation {}
    }

    private static final KanbanLocation NOWHERE = new KanbanLocation.Nowhere();

    /**
     * Creates an empty index.
     *
     * @param onReleased receives the hash of each path that a kanban no longer needs, unless the use ends within the
     *     grace period after the file's write; see {@link LastUses#recordUse}
     */
    public WaitingKanbanIndex(QueueTracker queues, LongConsumer onReleased) {
        this(queues, onReleased, MAX_ENTRIES);
    }

    WaitingKanbanIndex(QueueTracker queues, LongConsumer onReleased, int capacity) {
        this.queues = queues;
        this.onReleased = onReleased;
        this.capacity = capacity;
    }

    /**
     * Records that a queued kanban refers to a path.
     *
     * @param id the kanban's ID
     * @param pathHash see {@link PathHash}
     * @param queueId see {@link QueueTracker#numberOf}
     * @param graceMillis the rest of the file's grace period. If the use ends within it, {@link #onReleased} is not called; see
     *     {@link LastUses#remainingGraceMillis}
     * @return false if the index is full, in which case the caller must call {@link #markUnseen}
     */
    public boolean add(String id, long pathHash, int queueId, long now, long graceMillis) {
        if (size >= capacity) {
            return false;
        }
        // The hash 0 is reserved for unseen kanban, so a real hash of 0 is stored as 1.
        add(PathHash.of(id), pathHash == ANY_PATH ? 1 : pathHash, queueId, QUEUED, now, now + graceMillis);
        return true;
    }

    /** Records that some kanban were not seen. They may be in any queue, or parked. */
    public void markUnseen(long now) {
        if (unseenEntryIndex < 0) {
            unseenEntryIndex = size;
            add(0, ANY_PATH, QueueTracker.ANY_QUEUES, PARKED, now, now);
        } else {
            restartWait(unseenEntryIndex, QueueTracker.ANY_QUEUES, PARKED, now);
        }
    }

    private void add(long idHash, long pathHash, int queueId, byte state, long now, long graceEnd) {
        if (size == idHashes.length) {
            // The extra slot is for the entry of unseen kanban.
            int length = Math.min(2 * size, capacity + 1);
            idHashes = Arrays.copyOf(idHashes, length);
            pathHashes = Arrays.copyOf(pathHashes, length);
            waitingSince = Arrays.copyOf(waitingSince, length);
            graceEndSeconds = Arrays.copyOf(graceEndSeconds, length);
            queueIds = Arrays.copyOf(queueIds, length);
            states = Arrays.copyOf(states, length);
        }
        idHashes[size] = idHash;
        pathHashes[size] = pathHash;
        waitingSince[size] = now;
        graceEndSeconds[size] = toSeconds(graceEnd);
        queueIds[size] = (short) queueId;
        states[size] = state;
        size++;
        if (queueByPath.isFull()) {
            rebuildPathIndex();
        } else {
            addToPathIndex(size - 1);
        }
    }

    private static int toSeconds(long millis) {
        return (int) (millis / 1_000);
    }

    /** Returns whether any known kanban refers to a file. */
    public boolean hasFiles() {
        return size > (unseenEntryIndex < 0 ? 0 : 1);
    }

    /** Records that the queue's consumer has handled a kanban, according to the log. */
    public void markHandled(String id, int queueId, long now) {
        handledQueueById.put(PathHash.of(id), queueId);
        if (handledQueueById.size() == MAX_HANDLED_BEFORE_PRUNE) {
            prune(now);
        }
    }

    /** Removes the kanban that have certainly left their queues. */
    public void prune(long now) {
        int keptCount = 0;
        long minWatermark = queues.watermark(QueueTracker.ANY_QUEUES);
        unseenEntryIndex = -1;
        for (int i = 0; i < size; i++) {
            if (updateAndRetain(i, now, minWatermark)) {
                unseenEntryIndex = pathHashes[i] == ANY_PATH ? keptCount : unseenEntryIndex;
                idHashes[keptCount] = idHashes[i];
                pathHashes[keptCount] = pathHashes[i];
                waitingSince[keptCount] = waitingSince[i];
                graceEndSeconds[keptCount] = graceEndSeconds[i];
                queueIds[keptCount] = queueIds[i];
                states[keptCount] = states[i];
                keptCount++;
            } else if (graceEndSeconds[i] - toSeconds(now) <= 0) {
                onReleased.accept(pathHashes[i]);
            }
        }
        size = keptCount;
        handledQueueById.clear();
        rebuildPathIndex();
    }

    /**
     * Updates the state of entry {@code i}, and returns whether its kanban may still need the file. A kanban has left
     * its queue once the queue's watermark has passed the start of the entry's wait.
     *
     * @param minWatermark the earliest watermark of all queues
     */
    private boolean updateAndRetain(int i, long now, long minWatermark) {
        Integer handledQueue = handledQueueById.isEmpty() ? null : handledQueueById.get(idHashes[i]);
        if (handledQueue != null
                && pathHashes[i] != ANY_PATH
                && (queueIds[i] == handledQueue || queueIds[i] == QueueTracker.ONE_UNKNOWN_QUEUE)) {
            // Restart the wait: the kanban is redelivered if the consumer dies before acknowledging.
            restartWait(i, handledQueue, HANDLED, now);
        }
        if (states[i] == PARKED) {
            if (queues.noneParkedAt() > waitingSince[i]) {
                // Nothing is parked any more, so the kanban was either deleted or resent to its original queue.
                restartWait(i, queueIds[i], QUEUED, now);
            }
            return true;
        }
        if ((QueueTracker.isUnknown(queueIds[i]) ? minWatermark : queues.watermark(queueIds[i])) <= waitingSince[i]) {
            return true;
        }
        if (states[i] == HANDLED) {
            return false;
        }
        // The kanban has left its queue, but the log does not show that it was handled. If any kanban may have been
        // parked meanwhile, it could be this one.
        if (queues.parkedAt() >= waitingSince[i]) {
            restartWait(i, queueIds[i], queues.hasParked() ? PARKED : QUEUED, now);
            return true;
        }
        // services.yml no longer defines this queue, so the service broker may have moved the kanban to another one.
        if (!queues.deliversToConsumer(queueIds[i])) {
            restartWait(i, QueueTracker.ONE_UNKNOWN_QUEUE, QUEUED, now);
            return true;
        }
        // The queues were empty at different times, so the kanban may have moved between them.
        if (QueueTracker.isUnknown(queueIds[i]) && queues.movedAt() >= waitingSince[i]) {
            restartWait(i, queueIds[i], QUEUED, now);
            return true;
        }
        return false;
    }

    private void restartWait(int i, int queueId, byte state, long now) {
        queueIds[i] = (short) queueId;
        states[i] = state;
        waitingSince[i] = now;
    }

    /** Returns the location of a kanban that refers to the path. */
    public KanbanLocation locate(long pathHash) {
        // As in add(), a real hash of 0 is stored as 1.
        int queueId = size == 0 ? WaitingPaths.ABSENT : queueByPath.get(pathHash == ANY_PATH ? 1 : pathHash);
        return switch (queueId) {
            case WaitingPaths.ABSENT -> NOWHERE;
            case PARKED_QUEUE_ID -> new KanbanLocation.Parked();
            default -> new KanbanLocation.Queue(queues.nameOf(queueId));
        };
    }

    private void rebuildPathIndex() {
        queueByPath.clear(size);
        for (int i = 0; i < size; i++) {
            addToPathIndex(i);
        }
    }

    private void addToPathIndex(int i) {
        if (pathHashes[i] != ANY_PATH) {
            queueByPath.put(pathHashes[i], states[i] == PARKED ? PARKED_QUEUE_ID : queueIds[i]);
        }
    }

    /** Returns whether unseen kanban, which could refer to any file, may still be queued. */
    public boolean hasUnseen() {
        return unseenEntryIndex >= 0;
    }

    /** Returns the numbers of the queues that hold indexed kanban. */
    public BitSet queueIds() {
        BitSet result = new BitSet();
        for (int i = 0; i < size; i++) {
            result.set(queueIds[i]);
        }
        return result;
    }

    /** Returns the number of entries. */
    public int size() {
        return size;
    }

    /** Serializes the index. */
    public void write(DataOutput out) throws IOException {
        BitSet usedQueueIds = queueIds();
        out.writeInt(usedQueueIds.cardinality());
        for (int queueId = usedQueueIds.nextSetBit(0); queueId >= 0; queueId = usedQueueIds.nextSetBit(queueId + 1)) {
            out.writeShort(queueId);
            out.writeUTF(queues.nameOf(queueId));
        }
        out.writeInt(size);
        for (int i = 0; i < size; i++) {
            out.writeLong(idHashes[i]);
            out.writeLong(pathHashes[i]);
            out.writeShort(queueIds[i]);
            out.writeByte(states[i]);
        }
    }

    /** Adds serialized entries. Their waiting time is not stored, so it restarts now. */
    public void read(DataInput in, long now) throws IOException {
        Map<Integer, Integer> queueIdByStoredId = new HashMap<>();
        for (int remaining = in.readInt(); remaining > 0; remaining--) {
            queueIdByStoredId.put((int) in.readShort(), queues.numberOf(in.readUTF()));
        }
        int count = in.readInt();
        if (count < 0 || size + count > capacity + 1) {
            throw new IOException("the saved index has an invalid number of paths: " + count);
        }
        for (int remaining = count; remaining > 0; remaining--) {
            long idHash = in.readLong();
            long pathHash = in.readLong();
            int queueId = queueIdByStoredId.getOrDefault((int) in.readShort(), QueueTracker.ANY_QUEUES);
            unseenEntryIndex = pathHash == ANY_PATH ? size : unseenEntryIndex;
            add(idHash, pathHash, queueId, in.readByte(), now, now);
        }
    }
}
