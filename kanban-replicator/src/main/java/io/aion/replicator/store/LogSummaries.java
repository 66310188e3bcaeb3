package io.aion.replicator.store;

import com.mongodb.client.model.Filters;
import com.mongodb.client.model.ReplaceOneModel;
import com.mongodb.client.model.ReplaceOptions;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.bson.Document;
import org.bson.conversions.Bson;
import org.bson.types.Binary;
import org.jspecify.annotations.Nullable;
import org.springframework.data.mongodb.core.MongoOperations;

/**
 * The collection {@code summaries}, an index that can be rebuilt from the buckets. For a {@link LogPeriod}, it has one
 * summary for each key, such as a machine, and a manifest that is written last.
 *
 * <p>A period's summaries are deleted before any of its buckets changes, so they never outlive an erased kanban. An
 * earlier release changes buckets without doing so. Summaries are therefore used only while the digest in their
 * manifest equals that of the buckets. Only {@link #fetch} and {@link #batchSize} are thread-safe.
 */
final class LogSummaries {

    /** Is part of each digest. Raise it when the format or the meaning of summaries changes, so that they are rebuilt. */
    private static final long VERSION = 2;

    private static final String COLLECTION = "summaries";
    private static final String MANIFEST_PREFIX = "manifest ";
    private static final int OVERHEAD_BYTES = 100;
    /** Limits a query's result to a quarter of what the embedded store allows. */
    private static final int MAX_BATCH_BYTES = 4 << 20;

    private static final int MAX_BATCH_SIZE = 32;

    private final MongoOperations mongo;
    /** The digests of the buckets that {@link BucketWriter} has counted, by the start of their period. */
    private final NavigableMap<Long, Long> digests = new TreeMap<>();
    /** The stored manifests by the start of their period, or null until they are needed. */
    private @Nullable Map<Long, Document> manifests;

    private volatile int largestSummaryBytes = 1;

    LogSummaries(MongoOperations mongo) {
        this.mongo = mongo;
    }

    /** Forgets all state, because the buckets are counted again. */
    void reset() {
        digests.clear();
        manifests = null;
    }

    /** Adds a bucket to its period's digest (sign 1), or subtracts it (sign -1). */
    void count(Bucket bucket, int sign) {
        CRC32 checksum = new CRC32();
        checksum.update(bucket.ids());
        long share = sign * (checksum.getValue() + (VERSION << 40));
        digests.merge(LogPeriod.startOf(bucket.id()), share, (sum, added) -> sum + added == 0 ? null : sum + added);
    }

    /** Returns the periods with buckets that start before the given time, newest first. */
    List<LogPeriod> periodsBefore(long micros) {
        return digests.headMap(micros, false).descendingMap().entrySet().stream()
                .map(entry -> new LogPeriod(entry.getKey(), entry.getValue()))
                .toList();
    }

    boolean isSummarized(LogPeriod period) {
        return manifests().containsKey(period.start());
    }

    /** Deletes the summaries that do not match their buckets. All buckets must have been counted. */
    void dropOutdated() {
        Map.copyOf(manifests()).forEach((start, manifest) -> {
            if (!manifest.getLong("digest").equals(digests.get(start))) {
                drop(start);
            }
        });
    }

    /** Deletes a period's summaries, if it has any. */
    void drop(long start) {
        if (manifests().containsKey(start)) {
            // The manifest stays until the end, so that the rest is found after a crash.
            putManifest(start, 0, false, 0, 0);
            delete(idStartsWith(Bucket.lowerIdBound(start)));
            delete(Filters.eq(manifestId(start)));
            manifests().remove(start);
        }
    }

    /** Stores a period's summaries, unless its buckets have changed. Null marks a period that can't be summarized. */
    void put(LogPeriod period, @Nullable Map<String, byte[]> summaries) {
        long start = period.start();
        if (digests.getOrDefault(start, 0L) != period.digest()) {
            return;
        }
        Map<String, byte[]> content = summaries == null ? Map.of() : summaries;
        putManifest(start, 0, false, 0, 0);
        save(content.entrySet().stream()
                .map(entry -> new Document(KanbanFields.ID, summaryId(start, entry.getKey()))
                        .append("data", entry.getValue()))
                .toList());
        var sizes = content.values().stream()
                .mapToInt(data -> data.length + OVERHEAD_BYTES)
                .summaryStatistics();
        putManifest(start, period.digest(), summaries != null, sizes.getSum(), sizes.getMax());
    }

    long totalBytes() {
        return manifests().values().stream()
                .mapToLong(manifest -> manifest.getLong("bytes"))
                .sum();
    }

    /** Returns the number of periods to pass to {@link #fetch} at once. */
    int batchSize() {
        return Math.clamp(MAX_BATCH_BYTES / largestSummaryBytes, 1, MAX_BATCH_SIZE);
    }

    /** Returns the summaries of the keys that have kanban in each period. The result lacks the periods without valid summaries. */
    Map<LogPeriod, List<byte[]>> fetch(List<LogPeriod> periods, List<String> keys) {
        List<String> ids = periods.stream()
                .flatMap(period -> Stream.concat(
                        keys.stream().map(key -> summaryId(period.start(), key)),
                        Stream.of(manifestId(period.start()))))
                .toList();
        Map<Object, Document> found = new HashMap<>();
        find(Filters.in(KanbanFields.ID, ids)).forEach(document -> found.put(document.get(KanbanFields.ID), document));
        Map<LogPeriod, List<byte[]>> summaries = new HashMap<>();
        for (LogPeriod period : periods) {
            Document manifest = found.get(manifestId(period.start()));
            if (manifest != null && manifest.getLong("digest") == period.digest() && manifest.getBoolean("usable")) {
                summaries.put(
                        period,
                        keys.stream()
                                .flatMap(key -> Stream.ofNullable(found.get(summaryId(period.start(), key))))
                                .map(summary ->
                                        summary.get("data", Binary.class).getData())
                                .toList());
            }
        }
        return summaries;
    }

    private Map<Long, Document> manifests() {
        if (manifests == null) {
            List<Document> stored = find(idStartsWith(MANIFEST_PREFIX));
            manifests = new HashMap<>();
            stored.forEach(this::remember);
        }
        return manifests;
    }

    private void remember(Document manifest) {
        manifests().put(manifest.getLong("start"), manifest);
        largestSummaryBytes = Math.max(largestSummaryBytes, manifest.getInteger("largest"));
    }

    private void putManifest(long start, long digest, boolean isUsable, long bytes, int largestBytes) {
        Document manifest = new Document(KanbanFields.ID, manifestId(start))
                .append("start", start)
                .append("digest", digest)
                .append("usable", isUsable)
                .append("bytes", bytes)
                .append("largest", largestBytes);
        save(List.of(manifest));
        remember(manifest);
    }

    private void save(List<Document> documents) {
        var writes = documents.stream()
                .map(document -> new ReplaceOneModel<>(
                        Filters.eq(document.get(KanbanFields.ID)), document, new ReplaceOptions().upsert(true)))
                .toList();
        if (!writes.isEmpty()) {
            mongo.execute(COLLECTION, collection -> collection.bulkWrite(writes));
        }
    }

    private List<Document> find(Bson filter) {
        List<Document> found = new ArrayList<>();
        mongo.execute(COLLECTION, collection -> collection.find(filter).into(found));
        return found;
    }

    private void delete(Bson filter) {
        mongo.execute(COLLECTION, collection -> collection.deleteMany(filter));
    }

    private static Bson idStartsWith(String prefix) {
        return new Document(KanbanFields.ID, new Document("$gt", prefix).append("$lt", prefix + "~"));
    }

    private static String manifestId(long start) {
        return MANIFEST_PREFIX + Bucket.lowerIdBound(start);
    }

    /** Hashes the key, because a machine's name may have any length and any character. */
    private static String summaryId(long start, String key) {
        return Bucket.lowerIdBound(start) + " " + UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
    }
}
