package io.aion.replicator.store;

import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects one page of the newest kanban from several sources, up to a maximum count and total size. When the page is
 * over a limit, its oldest kanban are evicted immediately, which bounds memory use.
 */
final class PageCollector {

    private final int limit;
    private final long maxBytes;
    private final TreeMap<PageCursor, StoredKanban> page = new TreeMap<>();
    private long bytes;

    /** The position of the oldest kanban that remained after an eviction; {@code null} if nothing has been evicted. */
    private @Nullable PageCursor lowerBound;

    PageCollector(int limit, long maxBytes) {
        this.limit = limit;
        this.maxBytes = maxBytes;
    }

    /**
     * Adds the matching kanban that are older than the cursor. A batch that is sorted oldest first needs the least
     * decoding.
     */
    void addAll(List<RawKanban> batch, LogSelection selection, PageCursor before) {
        for (RawKanban kanban : batch.reversed()) {
            if (mayInclude(kanban.at()) && kanban.cursor().compareTo(before) < 0 && selection.matches(kanban)) {
                add(kanban);
            }
        }
    }

    private void add(RawKanban kanban) {
        PageCursor cursor = kanban.cursor();
        if ((lowerBound != null && cursor.compareTo(lowerBound) < 0) || page.containsKey(cursor)) {
            return;
        }
        StoredKanban added = StoredKanban.of(kanban);
        page.put(cursor, added);
        bytes += added.storedSize();
        while (page.size() > limit || (bytes > maxBytes && page.size() > 1)) {
            bytes -= page.pollFirstEntry().getValue().storedSize();
            lowerBound = page.firstKey();
        }
    }

    /** Returns whether a kanban with this timestamp could still belong to the page. */
    boolean mayInclude(long timeMicros) {
        return lowerBound == null || timeMicros >= lowerBound.at();
    }

    KanbanResult result() {
        return new KanbanResult(List.copyOf(page.descendingMap().values()), lowerBound == null);
    }
}
