package io.aion.messaging;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An instance's JSON values by name. They survive a kill, and change together with the outputs or not at all.
 *
 * <p>A name has 1 to 255 bytes, and a value the limits of a kanban's metadata. There are at most 10,000 entries, with 16 MiB of JSON.
 * Beyond a limit the kanban is given up.
 */
public interface State {

    /** The value, with the types of a kanban's metadata; null without such an entry. Its lists and maps can't be changed. */
    @Nullable
    Object get(String name);

    /**
     * Adds or replaces an entry with a copy of the value.
     *
     * @throws KanbanRefused if name or value break a limit
     */
    void set(String name, @Nullable Object value);

    /** Removes the entry, if there is one. */
    void delete(String name);

    /** The names of all entries, sorted. */
    List<String> names();
}
