package io.aion.replicator.store;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds kanban (messages) to the stored history and removes them. Not thread-safe.
 *
 * <p>Kanban are stored in buckets, each with the kanban of at most one minute. A bucket consists of two documents: the
 * compressed content, and an indexed header ({@link Bucket}). Headers are looked up by time or by flow, the chain of
 * related kanban.
 *
 * <p>Content can only be found through its header. The header is therefore created first and removed last, so that a
 * crash never leaves content that can't be found and erased. A header that no longer matches its content is repaired by
 * the next change that touches it.
 */
final class BucketWriter {

    /**
     * A write is small if it is below both of these limits. Small writes are appended to the open bucket, because a
     * quiet device would otherwise have one bucket per kanban.
     */
    private static final int SMALL_KANBAN = 64;

    private static final int SMALL_BYTES = 32 << 10;

    private final BucketHeaders headers;
    private final BucketContents contents;

    /** The totals include the headers up to this ID. */
    private String countedUpTo = "";

    /** The totals of kanban and bytes. They are maintained incrementally, because reading all headers takes seconds. */
    private long kanban;

    private long bytes;

    /**
     * The number of headers that the store should report while the totals are valid, or -1 if they must be recounted.
     */
    private long buckets = -1;

    /** The bucket to which small writes are appended. */
    private @Nullable Bucket openBucket;

    BucketWriter(BucketHeaders headers, BucketContents contents) {
        this.headers = headers;
        this.contents = contents;
    }

    /** Adds the kanban that no bucket has yet, and returns their number. */
    int add(List<RawKanban> all) {
        Map<String, RawKanban> fresh = new LinkedHashMap<>();
        all.forEach(one -> fresh.putIfAbsent(one.id(), one));
        fresh.keySet().removeAll(storedIds(all));
        // A section is a hash of a machine's name. Grouping by it lets a query for one machine read fewer buckets.
        Collection<List<RawKanban>> groups = Bucket.groupBySection(fresh.values());
        groups.stream().map(Bucket::partition).flatMap(List::stream).forEach(content -> {
            // Do not append readings that were just grouped by section, because that would mix them again.
            boolean separated =
                    groups.size() > 1 && content.getFirst().section().reading();
            if (!separated
                    && content.size() < SMALL_KANBAN
                    && content.stream().mapToInt(RawKanban::size).sum() < SMALL_BYTES) {
                append(content);
            } else {
                put(Bucket.newId(content.getLast().at()), content);
            }
        });
        return fresh.size();
    }

    /** Adds sorted kanban to the open bucket, or opens a new one if they do not fit its size or time range. */
    private void append(List<RawKanban> more) {
        Bucket before = openBucket;
        openBucket = null;
        if (before == null
                || before.count() + more.size() > Bucket.MAX_KANBAN
                || before.bytes() > SMALL_BYTES
                || more.getFirst().at() < before.from()
                || more.getLast().at() > before.latest()) {
            openBucket = put(Bucket.newId(more.getFirst().at() + Bucket.SPAN), more);
            return;
        }
        List<RawKanban> all = new ArrayList<>(contents.get(before.id()));
        all.addAll(more);
        all.sort(Comparator.comparingLong(RawKanban::at));
        count(before, -1);
        openBucket = put(before.id(), all);
    }

    private Bucket put(String id, List<RawKanban> content) {
        byte[] compressed = BucketContents.compress(content);
        Bucket header = Bucket.of(id, content, compressed.length);
        headers.put(header);
        count(header, 1);
        contents.put(id, content, compressed);
        return header;
    }

    /** Invalidates the totals after a failed write, which may have been partly applied. */
    void invalidateTotals() {
        buckets = -1;
        openBucket = null;
    }

    /** Returns the IDs in all buckets that may contain any of the given kanban, repairing inconsistent headers. */
    Set<String> storedIds(List<RawKanban> all) {
        Set<String> known = new HashSet<>();
        if (all.isEmpty()) {
            return known;
        }
        int[] hashes = Bucket.hashes(all.stream().map(RawKanban::id).toList());
        for (Bucket bucket :
                headers.someOfFlows(all.stream().map(RawKanban::flow).toList())) {
            if (bucket.mayHaveAny(hashes)) {
                List<RawKanban> content = contents.get(bucket.id());
                content.forEach(one -> known.add(one.id()));
                // Does nothing unless a crash has left the header's count different from the content.
                rewrite(bucket, content, content);
            }
        }
        return known;
    }

    /** Removes the kanban with these ids, which belong to these flows. Returns how many were there. */
    long remove(Set<String> ids, Collection<String> flows) {
        int[] hashes = Bucket.hashes(ids);
        long[] removed = {0};
        headers.ofFlows(flows, bucket -> {
            removed[0] +=
                    bucket.mayHaveAny(hashes) ? remove(bucket, one -> ids.contains(one.id()), Integer.MAX_VALUE) : 0;
            return true;
        });
        return removed[0];
    }

    /**
     * Removes up to {@code limit} of the oldest selected kanban, and returns their number. A bucket that is removed
     * entirely is not read.
     *
     * @param except the IDs of the kanban to keep
     * @param enough the number of removed kanban after which the method stops at the end of a bucket. Up to
     *     {@code limit} may be removed to reach that end, because splitting a bucket is expensive
     */
    int removeOldest(Selection selection, Set<String> except, int enough, int limit) {
        int[] spared = Bucket.hashes(except);
        int[] removed = {0};
        if (limit > 0) {
            headers.oldestFirst(selection, bucket -> {
                int left = limit - removed[0];
                if (bucket.count() <= left && selection.covers(bucket) && !bucket.mayHaveAny(spared)) {
                    drop(bucket);
                    removed[0] += bucket.count();
                } else {
                    removed[0] += remove(bucket, one -> selection.matches(one) && !except.contains(one.id()), left);
                }
                return removed[0] < enough;
            });
        }
        return removed[0];
    }

    /**
     * Adds one page of headers to the totals. Returns the totals once they include all headers, and otherwise empty.
     *
     * @param verify whether to restart the count if the number of headers is unexpected, as after a crash of the store
     * @param buffered the number of kanban that are not in a bucket yet
     */
    Optional<LogSize> countMore(boolean verify, int buffered) {
        long reported = verify ? headers.estimatedCount() : buckets;
        if (reported != buckets) {
            countedUpTo = "";
            kanban = 0;
            bytes = 0;
            buckets = reported;
        }
        List<Bucket> uncounted = headers.pageAfter(countedUpTo);
        for (Bucket bucket : uncounted) {
            countedUpTo = bucket.id();
            kanban += bucket.count();
            bytes += bucket.bytes();
        }
        return uncounted.isEmpty() ? Optional.of(new LogSize(kanban + buffered, bytes)) : Optional.empty();
    }

    private int remove(Bucket bucket, Predicate<RawKanban> filter, int limit) {
        List<RawKanban> content = contents.get(bucket.id());
        Set<String> removed = new HashSet<>(
                content.stream().filter(filter).limit(limit).map(RawKanban::id).toList());
        rewrite(
                bucket,
                content,
                content.stream().filter(one -> !removed.contains(one.id())).toList());
        return removed.size();
    }

    /**
     * Rewrites a bucket with only the remaining kanban. Does nothing if the content and its header already match them.
     */
    private void rewrite(Bucket bucket, List<RawKanban> content, List<RawKanban> kept) {
        if (kept.size() == content.size() && kept.size() == bucket.count()) {
            return;
        }
        if (kept.isEmpty()) {
            drop(bucket);
        } else {
            openBucket = null;
            byte[] compressed = BucketContents.compress(kept);
            contents.put(bucket.id(), kept, compressed);
            Bucket header = Bucket.of(bucket.id(), kept, compressed.length);
            headers.put(header);
            count(bucket, -1);
            count(header, 1);
        }
    }

    private void drop(Bucket bucket) {
        openBucket = null;
        contents.remove(bucket.id());
        headers.remove(bucket.id());
        count(bucket, -1);
    }

    /**
     * Adds a bucket to the totals (sign 1) or subtracts it (sign -1). A bucket after {@link #countedUpTo} changes only
     * the header count, because {@link #countMore} will add its kanban and bytes later.
     */
    private void count(Bucket bucket, int sign) {
        if (bucket.id().compareTo(countedUpTo) <= 0) {
            kanban += (long) sign * bucket.count();
            bytes += sign * bucket.bytes();
        }
        buckets += buckets < 0 ? 0 : sign;
    }
}
