package io.aion.avis.userpages.followed;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.ToIntFunction;

/** A buffer of the newest items, limited by count and size. Each item gets the next position. Not thread-safe. */
public final class RecentItems<T> {

    private final int maxItems;
    private final long maxBytes;
    private final ToIntFunction<T> size;
    private final Deque<T> items = new ArrayDeque<>();
    private long bytes;
    private long position;

    /** Creates an empty buffer whose first item will follow {@code position}. */
    public RecentItems(int maxItems, long maxBytes, ToIntFunction<T> size, long position) {
        this.maxItems = maxItems;
        this.maxBytes = maxBytes;
        this.size = size;
        this.position = position;
    }

    /**
     * The items after a given position.
     *
     * @param position the position of the last item
     * @param gap whether some of the requested items were already evicted
     */
    public record Since<T>(List<T> items, long position, boolean gap) {}

    public void add(T item) {
        items.addLast(item);
        position++;
        bytes += size.applyAsInt(item);
        while (items.size() > maxItems || bytes > maxBytes) {
            bytes -= size.applyAsInt(items.removeFirst());
        }
    }

    /** Discards all items, so that every reader detects a gap. */
    public void markGap() {
        items.clear();
        bytes = 0;
        position++;
    }

    public long position() {
        return position;
    }

    /** Returns the items after a position. If there is a gap, returns all items in the buffer. */
    public Since<T> since(long last) {
        long behind = position - last;
        boolean gap = behind < 0 || behind > items.size();
        List<T> newer =
                items.reversed().stream().limit(gap ? items.size() : behind).toList();
        return new Since<>(newer.reversed(), position, gap);
    }
}
