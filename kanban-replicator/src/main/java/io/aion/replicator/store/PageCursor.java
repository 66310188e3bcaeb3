package io.aion.replicator.store;

import java.util.Comparator;

/**
 * A position in the log, which is ordered by time and then by ID. A page lists kanban that are older than its cursor,
 * newest first. The ID is needed because several kanban can share a timestamp, for example when a device's clock has
 * not been set.
 *
 * @param at a timestamp in epoch microseconds, as defined by {@link KanbanFields#AT}
 */
public record PageCursor(long at, String id) implements Comparable<PageCursor> {

    /** The cursor of the first page, which contains the newest kanban. */
    public static final PageCursor NEWEST = new PageCursor(Long.MAX_VALUE, "");

    private static final Comparator<PageCursor> ORDER =
            Comparator.comparingLong(PageCursor::at).thenComparing(PageCursor::id);

    /** Returns the cursor for the page that continues with the next older kanban. */
    public static PageCursor of(StoredKanban kanban) {
        return new PageCursor(kanban.at(), kanban.id());
    }

    @Override
    public int compareTo(PageCursor other) {
        return ORDER.compare(this, other);
    }
}
