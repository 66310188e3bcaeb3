package io.aion.replicator.store;

import io.aion.log.LogPosition;
import io.aion.messaging.message.Micros;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.mongo.StoreDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataAccessResourceFailureException;

/**
 * Stores and searches the kanban log. Kanban are kept in {@link Bucket}s in MongoDB, except for the newest, which stay
 * in memory until {@link #flush}. The RabbitMQ stream serves as their write-ahead log: after a crash, it is read again
 * from the stored position. Stored kanban are immutable, and duplicates are ignored.
 *
 * <p>A bucket holds the kanban of at most one minute. It consists of an indexed header and the compressed contents. A
 * flow is all kanban that derive from one first kanban.
 *
 * <p>Every search reads the memory buffer before the buckets, so that it can't miss a kanban that is flushed
 * concurrently. Methods throw {@link DataAccessException} while the database is unreachable.
 */
public final class KanbanStore implements AutoCloseable {

    private final StoreDatabase database;
    private final Duration queryTimeout;
    private final long maxResultBytes;
    private final BucketHeaders headers;
    private final BucketContents contents;
    private final BucketSearch bucketSearch;
    private final LogSummaries summaries;
    private final ErasedKanban erasedKanban;
    private final LegacyKanbanCollection legacy;
    private volatile boolean isMigrated;

    /**
     * Guards the fields below. The lock is fair, so that new kanban can be written between the steps of a long
     * migration or cleanup.
     */
    private final ReentrantLock lock = new ReentrantLock(true);

    private final BucketWriter writer;
    private final PendingKanban pending = new PendingKanban();
    private @Nullable StoredPosition pendingPosition;
    private int receivedSinceFlush;
    private int addedSinceFlush;

    /**
     * Creates a store.
     *
     * @param database the database, which is closed together with the store
     * @param queryTimeout the time limit of a search
     * @param maxResultBytes the maximum total size of the kanban in a result
     */
    public KanbanStore(StoreDatabase database, Duration queryTimeout, long maxResultBytes) {
        this.database = database;
        this.queryTimeout = queryTimeout;
        this.maxResultBytes = maxResultBytes;
        legacy = new LegacyKanbanCollection(database.template());
        headers = new BucketHeaders(database.template(), queryTimeout);
        contents = new BucketContents(database.template());
        bucketSearch = new BucketSearch(headers, contents, queryTimeout);
        summaries = new LogSummaries(database.template());
        writer = new BucketWriter(headers, contents, summaries);
        erasedKanban = new ErasedKanban(database);
    }

    /** Returns the collection that records which kanban have been erased. */
    public ErasedKanban erasedKanban() {
        return erasedKanban;
    }

    /** Creates any missing collections and indexes. */
    public void prepare() {
        headers.prepare();
        contents.prepare();
    }

    /** Returns the position up to which a stream has been persisted, or {@code null} if there is none yet. */
    public @Nullable LogPosition position(String stream) {
        StoredPosition stored = database.template().findById(stream, StoredPosition.class);
        return stored == null ? null : new LogPosition(stored.offset(), stored.entry());
    }

    /**
     * Records the position up to which a stream has been copied to the buffer. The next flush persists the position
     * after it has stored the kanban.
     */
    public void setPosition(String stream, LogPosition position) {
        withLock(() -> pendingPosition = new StoredPosition(stream, position.offset(), position.id()));
    }

    /**
     * Adds kanban to the memory buffer, where searches find them immediately. Returns {@code true} if the buffer is
     * full and the caller must flush.
     */
    public boolean write(List<KanbanDocument> documents) {
        return withLock(() -> {
            documents.forEach(document -> pending.add(document.raw()));
            receivedSinceFlush += documents.size();
            return pending.isFull();
        });
    }

    /**
     * Moves the buffered kanban into buckets, then stores the stream position durably. If this fails, the kanban remain
     * in the buffer.
     *
     * @return the numbers of new and duplicate kanban since the last call
     */
    public WriteCounts flush() {
        return withLock(() -> {
            storePending();
            WriteCounts counts = new WriteCounts(addedSinceFlush, receivedSinceFlush - addedSinceFlush);
            addedSinceFlush = 0;
            receivedSinceFlush = 0;
            return counts;
        });
    }

    private void storePending() {
        int newCount = writer.add(pending.snapshot());
        if (pendingPosition != null) {
            database.durableTemplate().save(pendingPosition);
        }
        addedSinceFlush += newCount;
        pendingPosition = null;
        pending.clear();
    }

    /**
     * Migrates up to one bucket of kanban from the legacy format, which has one document per kanban. Returns
     * {@code false} if none were left.
     */
    public boolean migrateBatch() {
        return !isMigrated
                && withLock(() -> {
                    List<RawKanban> oldest = legacy.readOldestBatch();
                    isMigrated = oldest.isEmpty();
                    if (!isMigrated) {
                        prepare();
                        writer.add(oldest);
                        legacy.remove(oldest);
                    }
                    return !isMigrated;
                });
    }

    /** Returns the newest matching kanban, newest first. */
    public KanbanResult find(LogSelection selection, int limit) {
        return find(selection, PageCursor.NEWEST, limit);
    }

    /**
     * Returns the matching kanban before the cursor, newest first. Paging skips no kanban, even while others are being
     * deleted.
     */
    public KanbanResult find(LogSelection selection, PageCursor before, int limit) {
        PageCollector page = new PageCollector(limit, maxResultBytes);
        page.addAll(readBuffer(), selection, before);
        bucketSearch.findNewest(selection, before, page);
        return page.result();
    }

    /**
     * Passes to a scan the kanban that were sent or measured before the end of the time range. The scan runs without
     * the lock.
     */
    public void scan(LogSelection timeRange, LogScan scan) {
        afterMigration(() -> {
                    long periodsEnd = writer.countedBefore();
                    return new BucketScan(
                            timeRange, scan, readBuffer(), periodsEnd, summaries.periodsBefore(periodsEnd));
                })
                .run(headers, contents, summaries);
    }

    /** Deletes outdated summaries, and returns the completed periods that have none, newest first. */
    public List<LogPeriod> unsummarizedPeriods() {
        size();
        return withLock(writer::unsummarizedPeriods);
    }

    /** Lazily reads a period's buckets with the given {@link LogSection} key, oldest first and without receipts. */
    public Stream<List<StoredKanban>> readPeriod(LogPeriod period, String sectionKey) {
        return headers.findInPeriod(sectionKey, period, LogSelection.ALL).map(Bucket::id).toList().reversed().stream()
                .map(id -> contents.getWithoutReceipts(id).stream()
                        .map(StoredKanban::of)
                        .toList());
    }

    /** Stores a period's summaries by key, unless the period has changed. Null marks a period that gets none. */
    public void putSummaries(LogPeriod period, @Nullable Map<String, byte[]> content) {
        withLock(() -> {
            summaries.put(period, content);
            return period;
        });
    }

    /** Returns the kanban of the given flows, in no particular order. */
    public KanbanResult findByFlows(Collection<String> flows, int limit) {
        return findByFlows(Set.copyOf(flows), _ -> true, limit);
    }

    /** Returns the kanban of the given flows that have one of {@code parentIds} as a parent. */
    public KanbanResult findChildren(Collection<String> parentIds, Collection<String> flows, int limit) {
        Set<String> parents = Set.copyOf(parentIds);
        return findByFlows(
                Set.copyOf(flows), kanban -> kanban.parents().stream().anyMatch(parents::contains), limit);
    }

    private KanbanResult findByFlows(Set<String> flows, Predicate<RawKanban> filter, int limit) {
        MatchCollector matches =
                collectFromBuffer(kanban -> flows.contains(kanban.flow()) && filter.test(kanban), limit);
        bucketSearch.findByFlows(flows, filter, matches);
        return matches.result();
    }

    /**
     * Returns the kanban with the given IDs, in no particular order. For an old or unknown ID, the search reads all
     * bucket headers that match {@code searchRange}.
     */
    public KanbanResult findByIds(Collection<String> ids, LogSelection searchRange) {
        Set<String> idSet = Set.copyOf(ids);
        MatchCollector matches = collectFromBuffer(kanban -> idSet.contains(kanban.id()), ids.size());
        bucketSearch.findByIds(idSet, searchRange, matches);
        return matches.result();
    }

    /** Returns the kanban with the given IDs and flows, in no particular order. */
    public KanbanResult findByRefs(Collection<Ref> refs) {
        Set<String> ids = ids(refs);
        MatchCollector matches = collectFromBuffer(kanban -> ids.contains(kanban.id()), refs.size());
        bucketSearch.findByIds(ids, flows(refs), matches);
        return matches.result();
    }

    /** Returns the IDs of the referenced kanban that exist in the log. */
    public Set<String> storedIds(Collection<Ref> refs) {
        Set<String> ids = ids(refs);
        return Stream.concat(
                        readBuffer().stream().map(RawKanban::id).filter(ids::contains),
                        bucketSearch.storedIds(ids, flows(refs)).stream())
                .collect(Collectors.toSet());
    }

    /** Returns the kanban of any flow that have one of {@code parentIds} as a second or later parent. */
    public KanbanResult findLinkedTo(Collection<String> parentIds, int limit) {
        Set<String> parents = Set.copyOf(parentIds);
        MatchCollector matches =
                collectFromBuffer(kanban -> kanban.links().stream().anyMatch(parents::contains), limit);
        bucketSearch.findLinkedTo(parents, matches);
        return matches.result();
    }

    /**
     * Returns the number of kanban and the total size of their buckets and summaries. The first call reads all headers, so it releases
     * the lock after each page.
     */
    public LogSize size() {
        // Only the call for the first page verifies that the totals still match the number of headers.
        Optional<LogSize> total =
                afterMigration(() -> writer.countNextPage(true, readBuffer().size()));
        while (total.isEmpty()) {
            total = withLock(() -> writer.countNextPage(false, readBuffer().size()));
        }
        return total.get();
    }

    /**
     * Returns the timestamp of the oldest kanban, or empty if the log is empty. The result can be up to a minute too
     * late, because buckets may overlap.
     */
    public Optional<Instant> oldestTime() {
        return Stream.concat(readBuffer().stream().map(RawKanban::at), bucketSearch.oldestTime().stream())
                .min(Long::compare)
                .map(Micros::toInstant);
    }

    /** Removes the given kanban and returns how many of them existed. */
    public long remove(Collection<Ref> refs) {
        return afterMigration(() -> {
            // Persist the position first. Otherwise the stream would redeliver the removed kanban after a crash.
            storePending();
            return writer.remove(ids(refs), flows(refs));
        });
    }

    /**
     * Removes the oldest matching kanban. Skips those that wait for an erasure of personal data, because they must stay
     * in the log until their files can be deleted.
     *
     * @return the number removed, which is below the limit if no more kanban match
     */
    public long removeOldest(LogSelection selection, int limit) {
        return removeOldest(selection, limit, limit);
    }

    /**
     * Removes the oldest matching kanban, at most {@code limit}. Stops at the end of a bucket once {@code targetCount}
     * kanban have been removed, because splitting a bucket is expensive.
     */
    public long removeOldest(LogSelection selection, int targetCount, int limit) {
        return afterMigration(() -> {
            Set<String> waitingIds = erasedKanban.waitingIds();
            int removedCount = writer.removeOldest(selection, waitingIds, targetCount, limit);
            if (removedCount < targetCount && pending.snapshot().stream().anyMatch(selection::matches)) {
                storePending();
                removedCount +=
                        writer.removeOldest(selection, waitingIds, targetCount - removedCount, limit - removedCount);
            }
            return removedCount;
        });
    }

    /** Returns a collector that starts with the matching kanban of the memory buffer. */
    private MatchCollector collectFromBuffer(Predicate<RawKanban> filter, int limit) {
        MatchCollector matches = new MatchCollector(limit, maxResultBytes);
        matches.addAll(readBuffer(), filter);
        return matches;
    }

    private List<RawKanban> readBuffer() {
        return afterMigration(() -> {
            pending.dropDuplicates(writer::storedIds);
            return pending.snapshot();
        });
    }

    /**
     * Completes the migration to buckets, then runs the task under the lock. Throws {@link LogConvertingException} if the
     * migration takes too long.
     */
    private <T> T afterMigration(Supplier<T> task) {
        long deadline = System.nanoTime() + queryTimeout.toNanos() / 2;
        while (migrateBatch()) {
            if (System.nanoTime() - deadline > 0) {
                throw new LogConvertingException();
            }
        }
        return withLock(task);
    }

    /**
     * Runs a task under the lock. The wait for the lock is limited, because while the database is unreachable, each
     * task holds the lock until its own timeout.
     */
    private <T> T withLock(Supplier<T> task) {
        try {
            if (!lock.tryLock(queryTimeout.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new DataAccessResourceFailureException(
                        "an earlier request is still waiting for MongoDB, which stores the kanban log");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DataAccessResourceFailureException("interrupted while waiting for the store", e);
        }
        try {
            return task.get();
        } catch (DataAccessException e) {
            writer.invalidateTotals();
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private static Set<String> ids(Collection<Ref> refs) {
        return refs.stream().map(Ref::id).collect(Collectors.toSet());
    }

    private static Set<String> flows(Collection<Ref> refs) {
        return refs.stream().map(Ref::flow).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        database.close();
    }
}
