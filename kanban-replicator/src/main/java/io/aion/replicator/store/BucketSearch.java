package io.aion.replicator.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.springframework.dao.QueryTimeoutException;

/**
 * Searches the stored kanban (messages). They are kept in compressed batches, the buckets. Each bucket has a small
 * indexed header, {@link Bucket}, with its time range, hashes of its IDs, and its flows. A flow is a kanban and all
 * kanban derived from it.
 *
 * <p>A search passes each header that may match to a callback, the visitor. The visitor loads the bucket's kanban if
 * needed, and returns false to end the search. A bucket that is rewritten or removed concurrently is read in its
 * current state.
 */
final class BucketSearch {

    private final BucketHeaders headers;
    private final BucketContents contents;
    private final Duration timeout;

    BucketSearch(BucketHeaders headers, BucketContents contents, Duration timeout) {
        this.headers = headers;
        this.contents = contents;
        this.timeout = timeout;
    }

    /** Adds the newest matches before a cursor to the page. */
    void findNewest(LogSelection selection, PageCursor before, PageCollector page) {
        LogSelection upToCursor = before.at() == Long.MAX_VALUE ? selection : selection.before(before.at() + 1);
        headers.visitNewestFirst(upToCursor, withDeadline(bucket -> {
            if (!page.mayInclude(bucket.latestMicros())) {
                return false;
            }
            page.addAll(contents.get(bucket.id()), selection, before);
            return true;
        }));
    }

    /** Adds the matching kanban of the given flows. */
    void findByFlows(Set<String> flows, Predicate<RawKanban> filter, MatchCollector matches) {
        headers.visitByFlows(
                flows,
                bucket -> collectMatches(
                        bucket, kanban -> flows.contains(kanban.flow()) && filter.test(kanban), matches));
    }

    /** Adds the kanban with the given IDs. Reads the selected headers newest first, until all IDs are found. */
    void findByIds(Set<String> ids, LogSelection selection, MatchCollector matches) {
        int[] hashes = Bucket.sortedHashes(ids);
        if (!ids.stream().allMatch(matches::contains)) {
            // Continue if the bucket has none of the IDs, or if the collector has room and some IDs are still missing.
            headers.visitNewestFirst(
                    selection,
                    withDeadline(bucket -> !bucket.mayContainAny(hashes)
                            || (collectMatches(bucket, kanban -> ids.contains(kanban.id()), matches)
                                    && !ids.stream().allMatch(matches::contains))));
        }
    }

    /** Adds the kanban with the given IDs. Searches only the buckets of the given flows. */
    void findByIds(Set<String> ids, Collection<String> flows, MatchCollector matches) {
        int[] hashes = Bucket.sortedHashes(ids);
        headers.visitByFlows(
                flows,
                bucket -> !bucket.mayContainAny(hashes)
                        || collectMatches(bucket, kanban -> ids.contains(kanban.id()), matches));
    }

    /** Returns the subset of the IDs that are stored in a bucket of the given flows. */
    Set<String> storedIds(Set<String> ids, Collection<String> flows) {
        int[] hashes = Bucket.sortedHashes(ids);
        Set<String> foundIds = new HashSet<>();
        headers.visitByFlows(flows, bucket -> {
            if (bucket.mayContainAny(hashes)) {
                contents.get(bucket.id()).stream()
                        .map(RawKanban::id)
                        .filter(ids::contains)
                        .forEach(foundIds::add);
            }
            return true;
        });
        return foundIds;
    }

    /** Adds the kanban that have one of these IDs as a second or later parent. They may belong to other flows. */
    void findLinkedTo(Set<String> ids, MatchCollector matches) {
        headers.visitLinkedTo(
                ids,
                bucket ->
                        collectMatches(bucket, kanban -> kanban.links().stream().anyMatch(ids::contains), matches));
    }

    /**
     * Returns the time of the oldest kanban, in epoch microseconds. Buckets may overlap, so the result can be up to a
     * minute too late.
     */
    Optional<Long> oldestTime() {
        List<Long> startTimes = new ArrayList<>();
        // Read only the first page of headers. The visitor returns false after that.
        headers.visitOldestFirst(
                LogSelection.ALL,
                bucket -> startTimes.add(bucket.from()) && startTimes.size() < BucketHeaders.FIRST_PAGE_SIZE);
        return startTimes.stream().min(Long::compare);
    }

    /** Adds a bucket's matching kanban. Returns false if the collector has hit its limit, which ends the search. */
    private boolean collectMatches(Bucket bucket, Predicate<RawKanban> filter, MatchCollector matches) {
        return matches.isComplete() && matches.addAll(contents.get(bucket.id()), filter);
    }

    /** Wraps a visitor, so that a long search fails like a database query that times out. */
    private Predicate<Bucket> withDeadline(Predicate<Bucket> visitor) {
        long deadline = System.nanoTime() + timeout.toNanos();
        return bucket -> {
            if (System.nanoTime() - deadline > 0) {
                throw new QueryTimeoutException("the search took more than " + timeout);
            }
            return visitor.test(bucket);
        };
    }
}
