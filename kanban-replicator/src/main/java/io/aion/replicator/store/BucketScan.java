package io.aion.replicator.store;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bson.RawBsonDocument;
import org.jspecify.annotations.Nullable;

/**
 * Passes the logged kanban to one {@link LogScan}, newest first. Kanban are stored in {@link Bucket}s, which each cover
 * up to a minute. Each kanban belongs to a {@linkplain LogSection section}, chosen by a hash of its machine's name.
 * Buckets are indexed by the sections of their kanban, so a scan for one machine can skip most buckets.
 *
 * <p>This class merges several lists of buckets by time. There is one list for each of the scan's sections, and one for
 * the buckets that older AION releases wrote without sections. A last list holds the buckets with <em>late</em> kanban.
 * A kanban is late if it was measured before the end of the time range, but its send time, {@code at()}, is after that
 * end.
 *
 * <p>If the scan accepts {@linkplain LogSummaries summaries}, they take the place of their periods' buckets in the
 * sections' lists.
 */
final class BucketScan {

    /** The maximum number of buckets per query. Batches start small and grow, because most scans are short. */
    private static final int MAX_BATCH_SIZE = 64;

    /**
     * A bucket to read.
     *
     * @param latestMicros an upper bound for the times of the relevant kanban in this bucket and in all following ones
     * @param isLate whether the bucket is read for its late kanban, instead of for the others
     * @param addSummary the action that passes a summary to the scan, if this is a summary instead of a bucket
     */
    private record Candidate(
            long latestMicros,
            String id,
            long bytes,
            boolean isLate,
            @Nullable Runnable addSummary) {

        static Candidate of(Bucket bucket) {
            return new Candidate(bucket.latestMicros(), bucket.id(), bucket.bytes(), false, null);
        }
    }

    private static final Comparator<Candidate> NEWEST_FIRST = Comparator.comparingLong(Candidate::latestMicros)
            .thenComparing(Candidate::id)
            .thenComparing(Candidate::isLate)
            .reversed();

    private final LogSelection timeRange;
    private final LogScan scan;
    private final LogScan.Scope scope;
    private final List<RawKanban> inMemory;
    /** The time before which {@link #periods} lists all periods with buckets. */
    private final long periodsEnd;

    private final List<LogPeriod> periods;
    private int batchSize;

    /** The lists that are being merged, each keyed by its next bucket. */
    private final TreeMap<Candidate, Iterator<Candidate>> listsByNextBucket = new TreeMap<>(NEWEST_FIRST);

    BucketScan(
            LogSelection timeRange, LogScan scan, List<RawKanban> inMemory, long periodsEnd, List<LogPeriod> periods) {
        this.timeRange = timeRange;
        this.scan = scan;
        scope = scan.scope();
        this.inMemory = inMemory;
        this.periodsEnd = periodsEnd;
        this.periods = periods.stream()
                .filter(period -> period.start() - Bucket.MAX_SPAN_MICROS <= timeRange.to())
                .toList();
    }

    /**
     * Passes the kanban to the scan. The kanban that are still in memory come first. If they have been written to a
     * bucket meanwhile, that second copy is skipped.
     */
    void run(BucketHeaders headers, BucketContents contents, LogSummaries summaries) {
        Set<String> inMemoryIds = inMemory.stream().map(RawKanban::id).collect(Collectors.toSet());
        // Skip kanban without metadata, whose section number is negative. Of the others, pass those that were sent
        // before the end of the time range, and those that are late.
        passToScan(
                inMemory,
                kanban -> kanban.section().number() >= 0
                        && (kanban.at() < timeRange.to() || kanban.section().lateMeasuredMillis() != null));
        List<String> sections = scope.sectionKeys();
        // A scan without sections reads all buckets. Any other scan reads the buckets of its sections, plus those that
        // older releases wrote without sections (key null).
        addBucketList(sections.isEmpty() ? headers.newestFirst(timeRange) : headers.findBySection(null, timeRange));
        if (scan.summaryKeys().isEmpty()) {
            sections.forEach(key -> addBucketList(headers.findBySection(key, timeRange)));
        } else {
            sections.forEach(key -> addBucketList(headers.findBySection(key, timeRange.since(periodsEnd))));
            queueNext(summariesOrBuckets(sections, headers, summaries));
        }
        // The key "" means all sections.
        for (String section : sections.isEmpty() ? List.of("") : sections) {
            queueNext(headers.findSentLate(section, timeRange.to())
                    .map(bucket -> new Candidate(
                            Objects.requireNonNull(bucket.lateTo()) * 1_000, bucket.id(), bucket.bytes(), true, null))
                    .sorted(NEWEST_FIRST)
                    .iterator());
        }
        ByteSearch prefilter = new ByteSearch(scope.searchTexts());
        for (var batch = nextBatch(contents); !batch.isEmpty(); ) {
            // The store reads the next batch while this thread inflates the current one.
            var prefetch = ForkJoinTask.adapt(() -> nextBatch(contents)).fork();
            for (Candidate bucket : batch.keySet()) {
                if (!scan.shouldContinue(bucket.latestMicros() / 1_000)) {
                    return;
                }
                if (bucket.addSummary() != null) {
                    bucket.addSummary().run();
                }
                // A bucket can come up twice: once for its late kanban, and once for the others.
                passToScan(
                        batch.get(bucket) instanceof RawBsonDocument stored
                                ? BucketContents.read(stored, prefilter)
                                : List.of(),
                        kanban -> bucket.isLate() == (kanban.at() >= timeRange.to())
                                && !inMemoryIds.contains(kanban.id()));
            }
            batch = prefetch.join();
        }
    }

    private void addBucketList(Stream<Bucket> buckets) {
        queueNext(buckets.map(Candidate::of).iterator());
    }

    /** Lazily lists each period's summary, or its buckets if the summary is missing or the scan can't use it. */
    private Iterator<Candidate> summariesOrBuckets(
            List<String> sections, BucketHeaders headers, LogSummaries summaries) {
        Map<LogPeriod, Optional<List<byte[]>>> fetched = new HashMap<>();
        return IntStream.range(0, periods.size())
                .boxed()
                .flatMap(index -> {
                    LogPeriod period = periods.get(index);
                    if (fetched.isEmpty()) {
                        var batch = periods.subList(index, Math.min(periods.size(), index + summaries.batchSize()));
                        var found = summaries.fetch(batch, scan.summaryKeys());
                        batch.forEach(next -> fetched.put(next, Optional.ofNullable(found.get(next))));
                    }
                    // The list of late buckets has the kanban that were sent after the time range.
                    return Objects.requireNonNull(fetched.remove(period))
                            .filter(_ -> period.end() <= timeRange.to())
                            .flatMap(this::readAll)
                            .map(action -> Stream.of(new Candidate(period.end() - 1, "", 0, false, action)))
                            .orElseGet(() -> sections.stream()
                                    .flatMap(section -> headers.findInPeriod(section, period, timeRange))
                                    .map(Candidate::of)
                                    .distinct()
                                    .sorted(NEWEST_FIRST));
                })
                .iterator();
    }

    /** Returns the action that adds a period's summaries, or empty unless the scan can use all of them. */
    private Optional<Runnable> readAll(List<byte[]> summaries) {
        List<Runnable> actions = summaries.stream()
                .flatMap(summary -> scan.readSummary(summary).stream())
                .toList();
        return actions.size() < summaries.size() ? Optional.empty() : Optional.of(() -> actions.forEach(Runnable::run));
    }

    /** Queues a list's next bucket. Skips a bucket that is already queued from another list. */
    private void queueNext(Iterator<Candidate> list) {
        while (list.hasNext()) {
            if (listsByNextBucket.putIfAbsent(list.next(), list) == null) {
                return;
            }
        }
    }

    /**
     * Fetches the next buckets, newest first. A deleted bucket maps to null. If the store returns buckets uncompressed,
     * each may take 1 MB, so a batch has at most 8 buckets.
     */
    private Map<Candidate, @Nullable RawBsonDocument> nextBatch(BucketContents contents) {
        Map<Candidate, @Nullable RawBsonDocument> batch = new LinkedHashMap<>();
        batchSize = Math.clamp(2L * batchSize, 8, contents.isUncompressed() ? 8 : MAX_BATCH_SIZE);
        for (long bytes = 0; batch.size() < batchSize && bytes < Bucket.MAX_BYTES && !listsByNextBucket.isEmpty(); ) {
            var newest = listsByNextBucket.pollFirstEntry();
            batch.put(newest.getKey(), null);
            bytes += newest.getKey().bytes();
            queueNext(newest.getValue());
        }
        var stored = contents.fetch(batch.keySet().stream()
                .filter(bucket -> bucket.addSummary() == null)
                .map(Candidate::id)
                .toList());
        batch.replaceAll((bucket, _) -> stored.get(bucket.id()));
        return batch;
    }

    private void passToScan(List<RawKanban> batch, Predicate<RawKanban> filter) {
        for (RawKanban kanban : batch.reversed()) {
            if (scope.services().contains(kanban.service()) && filter.test(kanban)) {
                scan.add(StoredKanban.of(kanban));
            }
        }
    }
}
