package io.aion.status.window;

import io.aion.kanban.Trail;

/**
 * One kanban that was written to a receive stream and is not handled yet.
 *
 * @param <T> what the owner keeps with it, for instance the delivery to acknowledge
 */
public final class Handed<T> {

    /** What the owner keeps with it. */
    public final T item;
    /** Where it came from. */
    public final Trail trail;
    /** When it was written, microseconds since the epoch. */
    public final long written;

    /** The stream it was written to. */
    final long stream;
    /** How large it is as a message of gRPC. */
    final int bytes;
    /** Whether its microservice has already gone away over it several times: then it is not handed out among others. */
    final boolean suspect;
    /** Whether it is the kanban that a microservice was started with, made here: what comes after it is new. */
    final boolean own;

    /** Whether the transport has taken it: it left this process. */
    boolean taken;

    int sending;
    int outputs;

    Handed(long stream, T item, int bytes, Trail trail, boolean suspect, boolean own, long written) {
        this.stream = stream;
        this.item = item;
        this.bytes = bytes;
        this.trail = trail;
        this.suspect = suspect;
        this.own = own;
        this.written = written;
    }

    /** Whether an output of it is on its way and not confirmed yet. */
    boolean answering() {
        return sending > 0;
    }
}
