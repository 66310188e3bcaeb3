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
 * The kanban that point at files and may still wait, as numbers only. Its memory has a limit; beyond that, and where a part of the log was
 * missed, it knows only that some kanban point at files that nobody knows.
 */
public final class WaitingKanbanIndex {

    /** Of paths. 390,000: 18 MB with all that belongs to them. */
    static final int MOST = 390_000;

    /** The path of a kanban that nobody has seen: it may point at any file. */
    static final long ANY = 0;

    private static final int MOST_HANDLED = 20_000;

    private static final short IN_PARKED = Short.MAX_VALUE;
    private static final byte WAITS = 0;
    private static final byte HANDLED = 1;
    private static final byte PARKED = 2;

    private final Queues queues;
    private final int most;
    private final LongConsumer released;
    private final Map<Long, Integer> handled = new HashMap<>();
    private int size;
    private long[] ids = new long[256];
    private long[] paths = new long[256];
    private long[] since = new long[256];
    /** In seconds, to save memory. */
    private int[] covered = new int[256];

    private short[] places = new short[256];
    private byte[] states = new byte[256];
    private final WaitingPaths found = new WaitingPaths();
    /** Where {@link #ANY} is; -1 without one. */
    private int any = -1;

    /** Where a kanban waits that points at a file. */
    public sealed interface Where {

        /** In none of the queues. */
        record Nowhere() implements Where {}

        /** In this queue; empty if it is not known in which. */
        record Queue(String name) implements Where {}

        /** In {@code dead} or {@code unrouted}. */
        record Parked() implements Where {}
    }

    private static final Where NOWHERE = new Where.Nowhere();

    /**
     * Knows of none.
     *
     * @param released is told each path that a kanban needs no more, see {@link LastUses#released}
     */
    public WaitingKanbanIndex(Queues queues, LongConsumer released) {
        this(queues, released, MOST);
    }

    WaitingKanbanIndex(Queues queues, LongConsumer released, int most) {
        this.queues = queues;
        this.released = released;
        this.most = most;
    }

    /**
     * A kanban waits.
     *
     * @param id of the kanban
     * @param path see {@link PathHash}
     * @param queue see {@link Queues#number}
     * @param covers for how long from now on nobody has to be told that it needs the path no more, see {@link LastUses#covered}
     * @return whether there was room; if not, call {@link #missed}
     */
    public boolean add(String id, long path, int queue, long now, long covers) {
        if (size >= most) {
            return false;
        }
        add(PathHash.of(id), path == ANY ? 1 : path, queue, WAITS, now, now + covers);
        return true;
    }

    /** Some kanban were not seen. They may wait anywhere, and be parked. */
    public void missed(long now) {
        if (any < 0) {
            any = size;
            add(0, ANY, Queues.ANYWHERE, PARKED, now, now);
        } else {
            wait(any, Queues.ANYWHERE, PARKED, now);
        }
    }

    private void add(long id, long path, int queue, byte state, long now, long until) {
        if (size == ids.length) {
            int length = Math.min(2 * size, most + 1);
            ids = Arrays.copyOf(ids, length);
            paths = Arrays.copyOf(paths, length);
            since = Arrays.copyOf(since, length);
            covered = Arrays.copyOf(covered, length);
            places = Arrays.copyOf(places, length);
            states = Arrays.copyOf(states, length);
        }
        ids[size] = id;
        paths[size] = path;
        since[size] = now;
        covered[size] = seconds(until);
        places[size] = (short) queue;
        states[size] = state;
        size++;
        if (found.full()) {
            find();
        } else {
            find(size - 1);
        }
    }

    private static int seconds(long millis) {
        return (int) (millis / 1_000);
    }

    /** Whether it knows a kanban that points at a file. */
    public boolean hasFiles() {
        return size > (any < 0 ? 0 : 1);
    }

    /** The log says that the reader of this queue has handled a kanban. */
    public void handled(String id, int queue, long now) {
        handled.put(PathHash.of(id), queue);
        if (handled.size() == MOST_HANDLED) {
            settle(now);
        }
    }

    /** Forgets the kanban that surely wait no more. */
    public void settle(long now) {
        int left = 0;
        long anywhere = queues.gone(Queues.ANYWHERE);
        any = -1;
        for (int i = 0; i < size; i++) {
            if (stays(i, now, anywhere)) {
                any = paths[i] == ANY ? left : any;
                ids[left] = ids[i];
                paths[left] = paths[i];
                since[left] = since[i];
                covered[left] = covered[i];
                places[left] = places[i];
                states[left] = states[i];
                left++;
            } else if (covered[i] - seconds(now) <= 0) {
                released.accept(paths[i]);
            }
        }
        size = left;
        handled.clear();
        find();
    }

    private boolean stays(int i, long now, long anywhere) {
        Integer reader = handled.isEmpty() ? null : handled.get(ids[i]);
        if (reader != null && paths[i] != ANY && (places[i] == reader || places[i] == Queues.ONE)) {
            // From now on: its reader may be killed before the acknowledgement, and then it comes again.
            wait(i, reader, HANDLED, now);
        }
        if (states[i] == PARKED) {
            if (queues.noneParkedAt() > since[i]) {
                // Somebody has dropped it, or sent it again: then it waits where it was before.
                wait(i, places[i], WAITS, now);
            }
            return true;
        }
        if ((Queues.isUnknown(places[i]) ? anywhere : queues.gone(places[i])) <= since[i]) {
            return true;
        }
        if (states[i] == HANDLED) {
            return false;
        }
        // It has left its queue, and the log does not say why.
        if (queues.parkedAt() >= since[i]) {
            wait(i, places[i], queues.parked() ? PARKED : WAITS, now);
            return true;
        }
        if (!queues.left(places[i])) {
            wait(i, Queues.ONE, WAITS, now);
            return true;
        }
        // Each queue was empty once, but not all at the same time: it may have gone from one to another.
        if (Queues.isUnknown(places[i]) && queues.movedAt() >= since[i]) {
            wait(i, places[i], WAITS, now);
            return true;
        }
        return false;
    }

    private void wait(int i, int place, byte state, long now) {
        places[i] = (short) place;
        states[i] = state;
        since[i] = now;
    }

    /** Where a kanban waits that points at this path. */
    public Where where(long path) {
        int place = size == 0 ? WaitingPaths.NOWHERE : found.get(path == ANY ? 1 : path);
        return switch (place) {
            case WaitingPaths.NOWHERE -> NOWHERE;
            case IN_PARKED -> new Where.Parked();
            default -> new Where.Queue(queues.name(place));
        };
    }

    private void find() {
        found.clear(size);
        for (int i = 0; i < size; i++) {
            find(i);
        }
    }

    private void find(int i) {
        if (paths[i] != ANY) {
            found.put(paths[i], states[i] == PARKED ? IN_PARKED : places[i]);
        }
    }

    /** Whether kanban may wait that nobody has seen, and that may point at any file. */
    public boolean unseen() {
        return any >= 0;
    }

    /** The queues in which they wait. */
    public BitSet places() {
        BitSet all = new BitSet();
        for (int i = 0; i < size; i++) {
            all.set(places[i]);
        }
        return all;
    }

    /** Paths with the kanban that point at them. */
    public int size() {
        return size;
    }

    /** Writes all of them. */
    public void write(DataOutput out) throws IOException {
        BitSet named = places();
        out.writeInt(named.cardinality());
        for (int place = named.nextSetBit(0); place >= 0; place = named.nextSetBit(place + 1)) {
            out.writeShort(place);
            out.writeUTF(queues.name(place));
        }
        out.writeInt(size);
        for (int i = 0; i < size; i++) {
            out.writeLong(ids[i]);
            out.writeLong(paths[i]);
            out.writeShort(places[i]);
            out.writeByte(states[i]);
        }
    }

    /** Adds what was written. How long they have waited is not known: all of them wait anew. */
    public void read(DataInput in, long now) throws IOException {
        Map<Integer, Integer> known = new HashMap<>();
        for (int names = in.readInt(); names > 0; names--) {
            known.put((int) in.readShort(), queues.number(in.readUTF()));
        }
        int count = in.readInt();
        if (count < 0 || size + count > most + 1) {
            throw new IOException(count + " paths are more than there can be");
        }
        for (int left = count; left > 0; left--) {
            long id = in.readLong();
            long path = in.readLong();
            int place = known.getOrDefault((int) in.readShort(), Queues.ANYWHERE);
            any = path == ANY ? size : any;
            add(id, path, place, in.readByte(), now, now);
        }
    }
}
