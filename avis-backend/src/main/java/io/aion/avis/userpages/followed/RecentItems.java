package io.aion.avis.userpages.followed;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.ToIntFunction;

/** A buffer of the newest items, limited by count and size. Each item gets the next position. Not thread-safe. */
public final class RecentItems<T> {

    private final int maxItems;
    private final long maxBytes;
    private final ToIntFunction<T> sizeOf;
    private final Deque<T> items = new ArrayDeque<>();
    private long totalBytes;
    private long position;

    /** Creates an empty buffer whose first item will follow {@code position}. */
    public RecentItems(int maxItems, long maxBytes, ToIntFunction<T> sizeOf, long position) {
        this.maxItems = maxItems;
        this.maxBytes = maxBytes;
        this.sizeOf = sizeOf;
        this.position = position;
    }

    /**
     * The items after a given position.
     *
     * @param position the position of the last item
     * @param gap whether the reader may have missed items, because they were discarded or because the requested
     *     position is ahead of the buffer's
     */
    public record Slice<T>(List<T> items, long position, boolean gap) {}

    public void add(T item) {
        items.addLast(item);
        position++;
        totalBytes += sizeOf.applyAsInt(item);
        while (items.size() > maxItems || totalBytes > maxBytes) {
            totalBytes -= sizeOf.applyAsInt(items.removeFirst());
        }
    }

    /** Discards all items, so that every reader detects a gap. */
    public void markGap() {
        items.clear();
        totalBytes = 0;
        position++;
    }

    public long position() {
        return position;
    }

    /** Returns the items after a position. If there is a gap, returns all items in the buffer. */
    public Slice<T> since(long lastSeenPosition) {
        long unseenCount = position - lastSeenPosition;
        boolean hasGap = unseenCount < 0 || unseenCount > items.size();
        List<T> newer = items.reversed().stream()
                .limit(hasGap ? items.size() : unseenCount)
                .toList();
        return new Slice<>(newer.reversed(), position, hasGap);
    }
}
