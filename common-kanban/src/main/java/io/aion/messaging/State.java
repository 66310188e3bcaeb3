package io.aion.messaging;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance's durable JSON values, by name. They survive a crash, and are committed atomically with the handler's
 * outputs.
 *
 * <p>A name has 1 to 255 bytes, and a value has the same limits as a kanban's metadata. The state holds at most 10,000
 * entries and 16 MiB of JSON. Exceeding a limit moves the kanban to the dead-letter queue.
 */
public interface State {

    /** Returns the value, or null if it is absent. It has the same types as a kanban's metadata, and is immutable. */
    @Nullable
    Object get(String name);

    /**
     * Adds or replaces an entry with a copy of the value.
     *
     * @throws KanbanRefused if the name or the value exceeds a limit
     */
    void set(String name, @Nullable Object value);

    /**
     * Returns the value as the given type, or null if it is absent. The application's Jackson converts it.
     *
     * @throws GiveUp if the value does not fit the type
     * @throws UnsupportedOperationException outside a {@code @KanbanListener}
     */
    default <T> @Nullable T read(String name, Class<T> type) {
        throw new UnsupportedOperationException("State.read works only in a @KanbanListener; use State.get");
    }

    /** Like {@link #read(String, Class)}, but returns the fallback if the value is absent or null. */
    default <T> T read(String name, Class<T> type, T fallback) {
        T value = read(name, type);
        return value == null ? fallback : value;
    }

    /**
     * Like {@link #set}, but the application's Jackson converts the value, so that {@code read} restores it.
     *
     * @throws UnsupportedOperationException outside a {@code @KanbanListener}
     */
    default void write(String name, @Nullable Object value) {
        throw new UnsupportedOperationException("State.write works only in a @KanbanListener; use State.set");
    }

    /** Removes the entry, if there is one. */
    void delete(String name);

    /** Returns the names of all entries, sorted. */
    List<String> names();
}
