package io.aion.replicator.store;

import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.Nullable;

/**
 * Passes the logged kanban to one {@link LogScan}, newest first. Kanban are stored in {@link Bucket}s, which each cover
 * up to a minute. Each kanban belongs to a {@linkplain LogSection section}, chosen by a hash of its machine's name.
 * Buckets are indexed by the sections of their kanban, so a scan for one machine can skip most buckets.
 *
 * <p>This class merges several lists of buckets by time: one for each of the scan's sections, one for buckets that
 * older AION releases wrote without sections, and one for <em>late</em> kanban, which were measured before the end of
 * the time range but sent after it.
 */
final class BucketScan {

    /** The maximum number of buckets per query. Batches start small and grow, because most scans are short. */
    private static final int MOST_AT_ONCE = 64;

    /**
     * A bucket to read.
     *
     * @param latest an upper bound for the times of the relevant kanban in this bucket and in all following ones
     * @param late whether the bucket is read for its late kanban, instead of for the others
     */
    private record Candidate(long latest, String id, long bytes, boolean late) {}

    private static final Comparator<Candidate> NEWEST_FIRST = Comparator.comparingLong(Candidate::latest)
            .thenComparing(Candidate::id)
            .thenComparing(Candidate::late)
            .reversed();

    private final Selection times;
    private final LogScan scan;
    private int batchSize;

    /** The next bucket of each list, with the rest of that list. */
    private final TreeMap<Candidate, Iterator<Candidate>> heads = new TreeMap<>(NEWEST_FIRST);

    BucketScan(Selection times, LogScan scan) {
        this.times = times;
        this.scan = scan;
    }

    /**
     * Passes the kanban to the scan. The kanban that are still in memory come first. If they have been written to a
     * bucket meanwhile, that second copy is skipped.
     */
    void run(List<RawKanban> inMemory, BucketHeaders headers, BucketContents contents) {
        Set<String> offered = inMemory.stream().map(RawKanban::id).collect(Collectors.toSet());
        // A negative section number means that the kanban has no metadata. The measurement time is set only for late
        // kanban.
        offer(
                inMemory,
                one -> one.section().number() >= 0
                        && (one.at() < times.to() || one.section().measured() != null));
        List<String> sections = scan.sections();
        // A scan without sections reads all buckets. The key null selects the buckets of older releases.
        merge(sections.isEmpty() ? headers.newestFirst(times) : headers.ofSection(null, times));
        sections.forEach(key -> merge(headers.ofSection(key, times)));
        // As LogScan specifies, late kanban are read only for the first section. The key "" means all sections.
        advance(headers.sentLate(sections.isEmpty() ? "" : sections.getFirst(), times.to())
                .map(bucket -> new Candidate(
                        Objects.requireNonNull(bucket.lateTo()) * 1_000, bucket.id(), bucket.bytes(), true))
                .sorted(NEWEST_FIRST)
                .iterator());
        ByteSearch texts = new ByteSearch(scan.texts());
        for (var batch = nextBatch(contents); !batch.isEmpty(); ) {
            // The store reads the next batch while this thread inflates the current one.
            var next = ForkJoinTask.adapt(() -> nextBatch(contents)).fork();
            for (Candidate bucket : batch.keySet()) {
                if (!scan.continuesAt(bucket.latest() / 1_000)) {
                    return;
                }
                // A bucket can come up twice: once for its late kanban, and once for the others.
                offer(
                        batch.get(bucket) instanceof RawBsonDocument stored
                                ? BucketContents.read(stored, texts)
                                : List.of(),
                        one -> bucket.late() == (one.at() >= times.to()) && !offered.contains(one.id()));
            }
            batch = next.join();
        }
    }

    private void merge(Stream<Bucket> buckets) {
        advance(buckets.map(one -> new Candidate(one.latest(), one.id(), one.bytes(), false))
                .iterator());
    }

    /** Queues a list's next bucket. Skips a bucket that is already queued from another list. */
    private void advance(Iterator<Candidate> list) {
        while (list.hasNext()) {
            if (heads.putIfAbsent(list.next(), list) == null) {
                return;
            }
        }
    }

    /**
     * Fetches the next buckets, newest first. A deleted bucket maps to null. If the store returns buckets uncompressed,
     * each may be 1 MB large, so a batch has at most 8 buckets.
     */
    private Map<Candidate, @Nullable RawBsonDocument> nextBatch(BucketContents contents) {
        Map<Candidate, @Nullable RawBsonDocument> batch = new LinkedHashMap<>();
        batchSize = Math.clamp(2L * batchSize, 8, contents.isReadable() ? 8 : MOST_AT_ONCE);
        for (long bytes = 0; batch.size() < batchSize && bytes < Bucket.MAX_BYTES && !heads.isEmpty(); ) {
            var newest = heads.pollFirstEntry();
            batch.put(newest.getKey(), null);
            bytes += newest.getKey().bytes();
            advance(newest.getValue());
        }
        var stored = contents.fetch(batch.keySet().stream().map(Candidate::id).toList());
        batch.replaceAll((bucket, _) -> stored.get(bucket.id()));
        return batch;
    }

    private void offer(List<RawKanban> kanban, Predicate<RawKanban> wanted) {
        for (RawKanban one : kanban.reversed()) {
            if (scan.wants(one.service()) && wanted.test(one)) {
                scan.add(StoredKanban.of(one));
            }
        }
    }
}
