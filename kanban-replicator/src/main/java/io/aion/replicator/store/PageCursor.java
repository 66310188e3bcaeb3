package io.aion.replicator.store;

import java.util.Comparator;

/**
 * A place in the log, which is ordered by time and id. Several kanban may have the same time: a device whose clock is not set gives
 * it to all that it reads at once. A page has the kanban before the place.
 *
 * @param at a time, as {@link Fields#AT}
 */
public record PageCursor(long at, String id) implements Comparable<PageCursor> {

    /** The beginning of the newest page. */
    public static final PageCursor NEWEST = new PageCursor(Long.MAX_VALUE, "");

    private static final Comparator<PageCursor> ORDER =
            Comparator.comparingLong(PageCursor::at).thenComparing(PageCursor::id);

    /** The place of a kanban, at which the page after it begins. */
    public static PageCursor of(StoredKanban kanban) {
        return new PageCursor(kanban.at(), kanban.id());
    }

    @Override
    public int compareTo(PageCursor other) {
        return ORDER.compare(this, other);
    }
}
