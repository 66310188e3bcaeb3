package io.aion.sweeper.erase;

import io.aion.kanban.Kanban;
import io.aion.services.Microservice;
import io.aion.services.PersonalData;
import io.aion.services.ServicesFile;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.LogCalls;
import io.aion.spring.erase.LogCalls.Item;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.sweep.RetryReasons;
import io.aion.sweeper.waiting.PathHash;
import io.aion.sweeper.watch.DataPaths;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Makes one attempt to carry out an {@link Erasure}, or to count its data in a dry run. Files are found through the
 * logged kanban that list them. A kanban therefore stays in the log until its files are deleted. Data that cannot be
 * erased now causes a retry.
 */
final class ErasureAttempt {

    private static final String OLD_FILES_NOTE_PREFIX = "files that only kanban from before ";

    private final ErasureClient client;
    private final DataPaths dataPaths;
    private final ErasureNotices notices;
    private final Set<String> notifiedDevices;
    private final String erasureId;
    private final boolean isFirstAttempt;
    private final ErasureCriteria criteria;
    private final FileEraser.ErasureRun fileRun;
    private final RetryReasons retryReasons;
    private final RemoteErasure remote;
    private final HandlerJournals journals;
    /** Hashes of the kanban IDs that a dry run has counted. The same kanban may appear in two responses. */
    private final Set<Long> countedIds = new HashSet<>();

    private final List<String> unerasable = new ArrayList<>();
    /**
     * Whether the erasure still lacks the note that tells the user when the log starts. Files are found through the
     * logged kanban that list them, so files from before that time may remain.
     */
    private final boolean needsOldFilesNote;

    private ServicesFile services = ServicesFile.empty();
    /** The number of kanban erased from the log, or counted in a dry run. */
    private long kanbanCount;

    ErasureAttempt(
            ErasureClient client,
            FileEraser fileEraser,
            DataPaths dataPaths,
            ErasureNotices notices,
            Erasure erasure,
            ErasureCriteria criteria) {
        this.notices = notices;
        this.notifiedDevices = new TreeSet<>(erasure.devices());
        this.client = client;
        this.dataPaths = dataPaths;
        this.erasureId = erasure.id();
        this.isFirstAttempt = erasure.tried() == null;
        this.needsOldFilesNote = erasure.remains().stream().noneMatch(note -> note.startsWith(OLD_FILES_NOTE_PREFIX));
        this.criteria = criteria;
        this.fileRun = fileEraser.startRun(criteria.dryRun());
        this.retryReasons = this.fileRun.retryReasons();
        this.journals = new HandlerJournals(fileEraser.dataFolder());
        this.remote = new RemoteErasure(client, dataPaths, this.fileRun);
    }

    /**
     * Runs the attempt.
     *
     * @param services defines which folders contain personal data
     */
    void run(ServicesFile services) {
        dataPaths.refresh();
        this.services = services;
        // Erase in the other services first, because dead and unrouted ("parked") kanban protect their files from
        // deletion.
        // The output comes first, because AION copies its lines to the log store. A retry would erase newer lines.
        if (isFirstAttempt) {
            Instant from =
                    criteria.span() == null ? Instant.MIN : criteria.span().from();
            new OutputLogs(journals.dataFolder()).erase(criteria, from::isBefore, fileRun::addUnerasable);
        }
        remote.erase(criteria);
        journals.erase(criteria, fileRun::addUnerasable);
        retryReasons.attempt(this::eraseFromLog);
        if (!criteria.dryRun()) {
            retryReasons.attempt(this::checkNoticeDelivery);
        }
        ServiceTimeRange span = criteria.span();
        if (span != null) {
            List<String> folders = services.microservice(span.service())
                    .flatMap(Microservice::personalData)
                    .map(PersonalData::folders)
                    .orElse(PersonalData.ALL_FOLDERS);
            fileRun.eraseFolders(
                    span.service(),
                    folders,
                    // Use the modification time, because the creation time of a restored file is that of the restore.
                    entry -> span.contains(Instant.ofEpochMilli(entry.modifiedAt())));
        }
    }

    /**
     * Keeps the erasure open until the other devices have received their notices. Does not wait for a device that was
     * removed from services.yml, because it may never return.
     */
    private void checkNoticeDelivery() throws IOException {
        Set<String> listedDevices = services.devices().keySet();
        notifiedDevices.stream()
                .filter(device -> !listedDevices.contains(device))
                .forEach(
                        device -> unerasable.add(
                                "device " + device
                                        + " may still have some of the data, but is no longer in services.yml. Run the same 'aionctl erase' command on that device"));
        notices.devicesWithPendingNotices(
                        notifiedDevices.stream().filter(listedDevices::contains).toList())
                .forEach(
                        device -> retryReasons.add(
                                "device " + device
                                        + " may not have received the erasure request yet: the request is still queued, or there is no route to that device"));
    }

    /** Returns the devices that this attempt or an earlier one has notified. */
    Set<String> notifiedDevices() {
        return notifiedDevices;
    }

    /** Returns how much was erased, or would be in a dry run. */
    ErasedCounts counts() {
        return remote.counts(kanbanCount);
    }

    /** Describes data that may remain and that AION cannot erase. */
    List<String> unerasable() {
        return Stream.concat(unerasable.stream(), fileRun.unerasable().stream()).toList();
    }

    /** Returns the reasons why another attempt is needed. */
    RetryReasons retryReasons() {
        return retryReasons;
    }

    private void eraseFromLog() throws IOException {
        String cursor = "";
        do {
            LogCalls.SearchResponse page = client.post(
                    PersonalDataService.KANBAN_REPLICATOR,
                    LogCalls.FIND_PATH,
                    new LogCalls.SearchRequest(erasureId, criteria, cursor),
                    LogCalls.SearchResponse.class);
            Instant logStart = page.begin();
            if (needsOldFilesNote && logStart != null) {
                unerasable.add(
                        OLD_FILES_NOTE_PREFIX + logStart.truncatedTo(ChronoUnit.SECONDS)
                                + " refer to were not erased. AION finds a person's files through the kanban log, and the log has no kanban from before that time. Erase the older files with 'aionctl erase service'");
            }
            for (List<Item> batch : ErasureCriteria.batches(page.kanban())) {
                eraseBatch(batch);
            }
            if (page.more()) {
                retryReasons.add(
                        "the kanban log has too many matching kanban to erase in one batch. AION will erase the rest automatically");
            }
            cursor = page.next();
        } while (!cursor.isEmpty());
    }

    /**
     * Erases a batch of logged kanban. First erases their parked copies and their files. If all files of a kanban are
     * gone, reports the kanban to the other devices and removes it from the log. The remaining kanban are only marked,
     * for the next attempt.
     */
    private void eraseBatch(List<Item> batch) throws IOException {
        remote.eraseParked(criteria.forKanban(batch.stream().map(Item::id).toList()));
        List<Item> removable = batch.stream().filter(this::deleteFiles).toList();
        if (criteria.dryRun()) {
            kanbanCount += batch.stream()
                    .filter(item -> countedIds.add(PathHash.of(item.id())))
                    .count();
            return;
        }
        for (Map.Entry<String, List<Ref>> group :
                ErasureNotices.groupByDevice(services, removable).entrySet()) {
            notices.send(group.getKey(), new ErasureNotices.ErasureNotice(erasureId, group.getValue()));
        }
        removable.forEach(item -> notifiedDevices.addAll(ErasureNotices.targetDevices(services, item)));
        kanbanCount += markInLog(removable, true);
        markInLog(batch.stream().filter(item -> !removable.contains(item)).toList(), false);
    }

    /**
     * Marks kanban in the log store as part of this erasure, and removes them if {@code remove} is set. The mark keeps
     * a kanban from expiring before its files are deleted. Returns the number of removed kanban.
     */
    private long markInLog(List<Item> batch, boolean remove) throws IOException {
        List<Ref> refs = batch.stream().map(Item::ref).toList();
        return refs.isEmpty()
                ? 0
                : client.changeLog(LogCalls.MARK_PATH, new LogCalls.MarkRequest(erasureId, refs, remove));
    }

    /**
     * Deletes the files that a kanban lists, and returns whether the kanban may now be removed. Leaves the kanban's
     * folder ({@code dataPath}), which may hold files of other kanban. A file that AION never deletes does not block
     * the removal.
     */
    private boolean deleteFiles(Item item) {
        Stream<String> listedPaths = item.fileList().isEmpty()
                ? Stream.of()
                : dataPaths.pathsOf(Kanban.empty().withFiles(item.dataPath(), item.fileList()), "").stream()
                        .filter(DataPaths::isBelowInstance);
        // Count instead of short-circuiting, so that every file is tried.
        long blockedCount = Stream.concat(listedPaths, item.payloads().stream())
                .filter(path -> !fileRun.erasePath(path))
                .count();
        // Report files outside the data folder, where AION deletes nothing.
        fileRun.addUnerasable(dataPaths.noteIfOutsideData(item.dataPath(), item.fileList()));
        return blockedCount == 0;
    }
}
