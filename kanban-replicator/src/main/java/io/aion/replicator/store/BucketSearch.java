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
    void newest(Selection selection, PageCursor before, PageCollector page) {
        Selection upTo = before.at() == Long.MAX_VALUE ? selection : selection.before(before.at() + 1);
        headers.newestFirst(upTo, withDeadline(bucket -> {
            if (!page.wants(bucket.latest())) {
                return false;
            }
            page.addAll(contents.get(bucket.id()), selection, before);
            return true;
        }));
    }

    /** Adds the matching kanban of the given flows. */
    void ofFlows(Set<String> flows, Predicate<RawKanban> wanted, MatchCollector matches) {
        headers.ofFlows(
                flows, bucket -> add(bucket, kanban -> flows.contains(kanban.flow()) && wanted.test(kanban), matches));
    }

    /** Adds the kanban with the given IDs. Reads the selected headers newest first, until all IDs are found. */
    void byId(Set<String> ids, Selection within, MatchCollector matches) {
        int[] hashes = Bucket.hashes(ids);
        if (!ids.stream().allMatch(matches::has)) {
            // Continue if the bucket has none of the IDs, or if the collector has room and some IDs are still missing.
            headers.newestFirst(
                    within,
                    withDeadline(bucket -> !bucket.mayHaveAny(hashes)
                            || (add(bucket, kanban -> ids.contains(kanban.id()), matches)
                                    && !ids.stream().allMatch(matches::has))));
        }
    }

    /** Adds the kanban with these ids, which belong to these flows. */
    void byId(Set<String> ids, Collection<String> flows, MatchCollector matches) {
        int[] hashes = Bucket.hashes(ids);
        headers.ofFlows(
                flows,
                bucket -> !bucket.mayHaveAny(hashes) || add(bucket, kanban -> ids.contains(kanban.id()), matches));
    }

    /** Returns those of the given IDs that are stored in a bucket of the given flows. */
    Set<String> storedIds(Set<String> ids, Collection<String> flows) {
        int[] hashes = Bucket.hashes(ids);
        Set<String> known = new HashSet<>();
        headers.ofFlows(flows, bucket -> {
            if (bucket.mayHaveAny(hashes)) {
                contents.get(bucket.id()).stream()
                        .map(RawKanban::id)
                        .filter(ids::contains)
                        .forEach(known::add);
            }
            return true;
        });
        return known;
    }

    /** Adds the kanban that have one of these IDs as a second or later parent. They may belong to other flows. */
    void linkedTo(Set<String> ids, MatchCollector matches) {
        headers.linkedTo(
                ids, bucket -> add(bucket, kanban -> kanban.links().stream().anyMatch(ids::contains), matches));
    }

    /**
     * Returns the time of the oldest kanban, in epoch microseconds. Buckets may overlap, so the result can be up to a
     * minute too late.
     */
    Optional<Long> oldestTime() {
        List<Long> first = new ArrayList<>();
        headers.oldestFirst(
                Selection.ALL, bucket -> first.add(bucket.from()) && first.size() < BucketHeaders.FIRST_PAGE);
        return first.stream().min(Long::compare);
    }

    /** Adds a bucket's matching kanban. Returns false if the collector has hit its limit, which ends the search. */
    private boolean add(Bucket bucket, Predicate<RawKanban> wanted, MatchCollector matches) {
        return matches.complete() && matches.addAll(contents.get(bucket.id()), wanted);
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
