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
 * <p>Entries are added from the kanban log, and removed according to the watermarks in {@link Queues}. A queue's
 * watermark is a time: all kanban that arrived before it have left that queue. A kanban that was parked (moved to the
 * queue {@code dead} or {@code unrouted}) still needs its files. Times are monotonic milliseconds.
 *
 * <p>Queues are identified by number. {@link Queues#ONE} stands for exactly one unknown queue, and
 * {@link Queues#ANYWHERE} for any number of them.
 *
 * <p>Kanban are <em>unseen</em> if the index was full or the kanban log had a gap. One additional entry, with the path
 * {@link #ANY}, stands for all of them.
 */
public final class WaitingKanbanIndex {

    /** The maximum number of entries, which take 18 MB. */
    static final int MAX_ENTRIES = 390_000;

    /** The path hash for unseen kanban, which may refer to any file. */
    static final long ANY = 0;

    private static final int MAX_HANDLED = 20_000;

    /** The value in {@link #byPath} that replaces the queue number for a parked kanban. */
    private static final short IN_PARKED = Short.MAX_VALUE;
    /**
     * An entry's state: its kanban is queued, was handled according to the log, or may be parked (dead or unrouted).
     */
    private static final byte WAITS = 0;

    private static final byte HANDLED = 1;
    private static final byte PARKED = 2;

    private final Queues queues;
    private final int capacity;
    private final LongConsumer released;
    /** The queue number of each kanban that was handled since the last {@link #prune}, by the hash of its ID. */
    private final Map<Long, Integer> handled = new HashMap<>();

    private int size;
    private long[] ids = new long[256];
    private long[] paths = new long[256];
    private long[] since = new long[256];
    /**
     * The end of each file's grace period, in seconds to save memory. An entry that is removed earlier is not reported
     * to {@link #released}.
     */
    private int[] graceUntil = new int[256];

    private short[] queueIds = new short[256];
    private byte[] states = new byte[256];
    private final WaitingPaths byPath = new WaitingPaths();
    /** The index of the {@link #ANY} entry, or -1. */
    private int anyIndex = -1;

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
     * @param released receives the hash of each path that a kanban no longer needs; see {@link LastUses#released}
     */
    public WaitingKanbanIndex(Queues queues, LongConsumer released) {
        this(queues, released, MAX_ENTRIES);
    }

    WaitingKanbanIndex(Queues queues, LongConsumer released, int capacity) {
        this.queues = queues;
        this.released = released;
        this.capacity = capacity;
    }

    /**
     * Records that a queued kanban refers to a path.
     *
     * @param id the kanban's ID
     * @param path see {@link PathHash}
     * @param queue see {@link Queues#number}
     * @param grace the rest of the file's grace period. If the use ends within it, {@link #released} is not called; see
     *     {@link LastUses#graceLeft}
     * @return false if the index is full, in which case the caller must call {@link #markMissed}
     */
    public boolean add(String id, long path, int queue, long now, long grace) {
        if (size >= capacity) {
            return false;
        }
        // The hash 0 is reserved for unseen kanban, so a real hash of 0 is stored as 1.
        add(PathHash.of(id), path == ANY ? 1 : path, queue, WAITS, now, now + grace);
        return true;
    }

    /** Records that some kanban were not seen. They may be in any queue, or parked. */
    public void markMissed(long now) {
        if (anyIndex < 0) {
            anyIndex = size;
            add(0, ANY, Queues.ANYWHERE, PARKED, now, now);
        } else {
            restartWait(anyIndex, Queues.ANYWHERE, PARKED, now);
        }
    }

    private void add(long id, long path, int queue, byte state, long now, long until) {
        if (size == ids.length) {
            // The extra slot is for the entry of unseen kanban.
            int length = Math.min(2 * size, capacity + 1);
            ids = Arrays.copyOf(ids, length);
            paths = Arrays.copyOf(paths, length);
            since = Arrays.copyOf(since, length);
            graceUntil = Arrays.copyOf(graceUntil, length);
            queueIds = Arrays.copyOf(queueIds, length);
            states = Arrays.copyOf(states, length);
        }
        ids[size] = id;
        paths[size] = path;
        since[size] = now;
        graceUntil[size] = seconds(until);
        queueIds[size] = (short) queue;
        states[size] = state;
        size++;
        if (byPath.isFull()) {
            rebuildPathIndex();
        } else {
            index(size - 1);
        }
    }

    private static int seconds(long millis) {
        return (int) (millis / 1_000);
    }

    /** Returns whether any known kanban refers to a file. */
    public boolean hasFiles() {
        return size > (anyIndex < 0 ? 0 : 1);
    }

    /** Records that the queue's consumer has handled a kanban, according to the log. */
    public void markHandled(String id, int queue, long now) {
        handled.put(PathHash.of(id), queue);
        if (handled.size() == MAX_HANDLED) {
            prune(now);
        }
    }

    /** Removes the kanban that have certainly left their queues. */
    public void prune(long now) {
        int kept = 0;
        long anywhere = queues.watermark(Queues.ANYWHERE);
        anyIndex = -1;
        for (int i = 0; i < size; i++) {
            if (stays(i, now, anywhere)) {
                anyIndex = paths[i] == ANY ? kept : anyIndex;
                ids[kept] = ids[i];
                paths[kept] = paths[i];
                since[kept] = since[i];
                graceUntil[kept] = graceUntil[i];
                queueIds[kept] = queueIds[i];
                states[kept] = states[i];
                kept++;
            } else if (graceUntil[i] - seconds(now) <= 0) {
                released.accept(paths[i]);
            }
        }
        size = kept;
        handled.clear();
        rebuildPathIndex();
    }

    /**
     * Updates the state of entry {@code i}, and returns whether its kanban may still need the file. A kanban has left
     * its queue once the queue's watermark has passed the start of the entry's wait.
     *
     * @param anywhere the earliest watermark of all queues
     */
    private boolean stays(int i, long now, long anywhere) {
        Integer handledQueue = handled.isEmpty() ? null : handled.get(ids[i]);
        if (handledQueue != null && paths[i] != ANY && (queueIds[i] == handledQueue || queueIds[i] == Queues.ONE)) {
            // Restart the wait: the kanban is redelivered if the consumer dies before acknowledging.
            restartWait(i, handledQueue, HANDLED, now);
        }
        if (states[i] == PARKED) {
            if (queues.noneParkedAt() > since[i]) {
                // Nothing is parked any more, so the kanban was either deleted or resent to its original queue.
                restartWait(i, queueIds[i], WAITS, now);
            }
            return true;
        }
        if ((Queues.isUnknown(queueIds[i]) ? anywhere : queues.watermark(queueIds[i])) <= since[i]) {
            return true;
        }
        if (states[i] == HANDLED) {
            return false;
        }
        // The kanban has left its queue, but the log does not show that it was handled. If any kanban may have been
        // parked meanwhile, it could be this one.
        if (queues.parkedAt() >= since[i]) {
            restartWait(i, queueIds[i], queues.hasParked() ? PARKED : WAITS, now);
            return true;
        }
        // services.yml no longer defines this queue, so the service broker may have moved the kanban to another one.
        if (!queues.left(queueIds[i])) {
            restartWait(i, Queues.ONE, WAITS, now);
            return true;
        }
        // The queues were empty at different times, so the kanban may have moved between them.
        if (Queues.isUnknown(queueIds[i]) && queues.movedAt() >= since[i]) {
            restartWait(i, queueIds[i], WAITS, now);
            return true;
        }
        return false;
    }

    private void restartWait(int i, int queueId, byte state, long now) {
        queueIds[i] = (short) queueId;
        states[i] = state;
        since[i] = now;
    }

    /** Returns the location of a kanban that refers to the path. */
    public KanbanLocation locate(long path) {
        int queueId = size == 0 ? WaitingPaths.NOWHERE : byPath.get(path == ANY ? 1 : path);
        return switch (queueId) {
            case WaitingPaths.NOWHERE -> NOWHERE;
            case IN_PARKED -> new KanbanLocation.Parked();
            default -> new KanbanLocation.Queue(queues.name(queueId));
        };
    }

    private void rebuildPathIndex() {
        byPath.clear(size);
        for (int i = 0; i < size; i++) {
            index(i);
        }
    }

    private void index(int i) {
        if (paths[i] != ANY) {
            byPath.put(paths[i], states[i] == PARKED ? IN_PARKED : queueIds[i]);
        }
    }

    /** Returns whether unseen kanban, which could refer to any file, may still be queued. */
    public boolean hasUnseen() {
        return anyIndex >= 0;
    }

    /** Returns the numbers of the queues that hold indexed kanban. */
    public BitSet queueIds() {
        BitSet all = new BitSet();
        for (int i = 0; i < size; i++) {
            all.set(queueIds[i]);
        }
        return all;
    }

    /** Returns the number of entries. */
    public int size() {
        return size;
    }

    /** Serializes the index. */
    public void write(DataOutput out) throws IOException {
        BitSet named = queueIds();
        out.writeInt(named.cardinality());
        for (int queueId = named.nextSetBit(0); queueId >= 0; queueId = named.nextSetBit(queueId + 1)) {
            out.writeShort(queueId);
            out.writeUTF(queues.name(queueId));
        }
        out.writeInt(size);
        for (int i = 0; i < size; i++) {
            out.writeLong(ids[i]);
            out.writeLong(paths[i]);
            out.writeShort(queueIds[i]);
            out.writeByte(states[i]);
        }
    }

    /** Adds serialized entries. Their waiting time is not stored, so it restarts now. */
    public void read(DataInput in, long now) throws IOException {
        Map<Integer, Integer> known = new HashMap<>();
        for (int names = in.readInt(); names > 0; names--) {
            known.put((int) in.readShort(), queues.number(in.readUTF()));
        }
        int count = in.readInt();
        if (count < 0 || size + count > capacity + 1) {
            throw new IOException(count + " paths are more than there can be");
        }
        for (int left = count; left > 0; left--) {
            long id = in.readLong();
            long path = in.readLong();
            int queueId = known.getOrDefault((int) in.readShort(), Queues.ANYWHERE);
            anyIndex = path == ANY ? size : anyIndex;
            add(id, path, queueId, in.readByte(), now, now);
        }
    }
}
