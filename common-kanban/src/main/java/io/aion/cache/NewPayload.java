package io.aion.cache;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of a new payload (binary attachment) for an outgoing kanban. A handler's payloads are written after the
 * handler returns.
 */
public final class NewPayload implements Payload {

    private final byte[] bytes;
    private final @Nullable Place place;
    private final int readers;

    NewPayload(byte[] bytes, @Nullable Place place, int readers) {
        this.bytes = bytes;
        this.place = place;
        this.readers = readers;
    }

    /**
     * Returns a copy that is stored in the given place, regardless of size. If the place is the cache, there is no
     * fallback to a file when the cache fails.
     */
    public NewPayload in(Place newPlace) {
        return new NewPayload(bytes, newPlace, readers);
    }

    /**
     * Returns a copy for 1 to {@value #MAX_READERS} readers. The payload is deleted when all readers have handled its
     * kanban.
     */
    public NewPayload forReaders(int count) {
        return new NewPayload(bytes, place, count);
    }

    /** Returns the content. The array is not a copy, and must not be modified. */
    public byte[] bytes() {
        return bytes;
    }

    /** Returns the requested place, or null if the size decides. */
    public @Nullable Place place() {
        return place;
    }

    /** Returns the number of microservices that will handle the payload. */
    public int readers() {
        return readers;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NewPayload that
                && Arrays.equals(bytes, that.bytes)
                && place == that.place
                && readers == that.readers;
    }

    @Override
    public int hashCode() {
        return Objects.hash(Arrays.hashCode(bytes), place, readers);
    }

    /** Describes the size, place and readers, but never the content. */
    @Override
    public String toString() {
        return "payload of " + bytes.length + " bytes, "
                + (place == null ? "in cache or file" : "in " + place.wireName()) + ", for " + readers;
    }
}
