package io.aion.sweeper.erase;

import io.aion.kanban.Kanban;
import io.aion.services.Microservice;
import io.aion.services.PersonalData;
import io.aion.services.ServicesFile;
import io.aion.spring.erase.Erased;
import io.aion.spring.erase.LogCalls;
import io.aion.spring.erase.LogCalls.Item;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.erase.Span;
import io.aion.spring.erase.Wanted;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.sweep.RemainingReasons;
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

    private static final String OLD_FILES_NOTE = "files that only kanban from before ";

    private final ErasureClient client;
    private final DataPaths data;
    private final ErasureNotices notices;
    private final Set<String> notified;
    private final String erasure;
    private final Wanted wanted;
    private final FileEraser.ErasureRun files;
    private final RemainingReasons retryReasons;
    private final RemoteErasure remote;
    private final HandlerJournals journals;
    /** Hashes of the kanban IDs that a dry run has counted. The same kanban may appear in two responses. */
    private final Set<Long> counted = new HashSet<>();

    private final List<String> remains = new ArrayList<>();
    /**
     * Whether the user has yet to be told how far back the log reaches. Files are found through the kanban that list
     * them, so older files may remain.
     */
    private final boolean needsNote;

    private ServicesFile file = ServicesFile.empty();
    /** The number of kanban erased from the log, or counted in a dry run. */
    private long kanban;

    ErasureAttempt(
            ErasureClient client,
            FileEraser files,
            DataPaths data,
            ErasureNotices notices,
            Erasure erasure,
            Wanted wanted) {
        this.notices = notices;
        this.notified = new TreeSet<>(erasure.devices());
        this.client = client;
        this.data = data;
        this.erasure = erasure.id();
        this.needsNote = erasure.remains().stream().noneMatch(one -> one.startsWith(OLD_FILES_NOTE));
        this.wanted = wanted;
        this.files = files.startRun(wanted.dryRun());
        this.retryReasons = this.files.retryReasons();
        this.journals = new HandlerJournals(files.data());
        this.remote = new RemoteErasure(client, data, this.files);
    }

    /**
     * Runs the attempt.
     *
     * @param file defines which folders contain personal data
     */
    void run(ServicesFile file) {
        data.refresh();
        this.file = file;
        // Erase in the other services first, because dead and unrouted ("parked") kanban protect their files from
        // deletion.
        remote.erase(wanted);
        journals.erase(wanted, files::remains);
        retryReasons.attempt(this::eraseFromLog);
        if (!wanted.dryRun()) {
            retryReasons.attempt(this::awaitDevices);
        }
        Span span = wanted.span();
        if (span != null) {
            List<String> folders = file.microservice(span.service())
                    .flatMap(Microservice::personalData)
                    .map(PersonalData::folders)
                    .orElse(PersonalData.ALL_FOLDERS);
            files.eraseFolders(
                    span.service(),
                    folders,
                    // Use the modification time, because the creation time of a restored file is that of the restore.
                    entry -> within(span, entry.modified()));
        }
    }

    /**
     * Keeps the erasure open until the other devices have received their notices. Does not wait for a device that was
     * removed from services.yml, because it may never return.
     */
    private void awaitDevices() throws IOException {
        Set<String> known = file.devices().keySet();
        notified.stream()
                .filter(device -> !known.contains(device))
                .forEach(device -> remains.add("device " + device
                        + " may still have some of it: it is no longer in services.yml; erase it there yourself"));
        notices.undelivered(notified.stream().filter(known::contains).toList())
                .forEach(device -> retryReasons.add(
                        "device " + device + " may not know of it yet: messages wait for it, or no way leads there"));
    }

    private static boolean within(Span span, long date) {
        return date >= span.from().toEpochMilli() && date < span.to().toEpochMilli();
    }

    /** Returns the devices that this attempt or an earlier one has notified. */
    Set<String> notified() {
        return notified;
    }

    /** Returns how much was erased, or would be in a dry run. */
    ErasedCounts counts() {
        return remote.counts(kanban);
    }

    /** Describes data that may remain and that AION cannot erase. */
    List<String> remains() {
        return Stream.concat(remains.stream(), files.remains().stream()).toList();
    }

    /** Returns the reasons why another attempt is needed. */
    RemainingReasons retryReasons() {
        return retryReasons;
    }

    private void eraseFromLog() throws IOException {
        String next = "";
        do {
            LogCalls.Answer answer = client.post(
                    PersonalDataService.KANBAN_REPLICATOR,
                    LogCalls.FIND_PATH,
                    new LogCalls.Question(erasure, wanted, next),
                    LogCalls.Answer.class);
            Instant logStart = answer.begin();
            if (needsNote && logStart != null) {
                remains.add(OLD_FILES_NOTE + logStart.truncatedTo(ChronoUnit.SECONDS)
                        + " name: the log begins there; for older files use 'aionctl erase service'");
            }
            for (List<Item> batch : Wanted.batches(answer.kanban())) {
                eraseBatch(batch);
            }
            if (answer.more()) {
                retryReasons.add("the log has more of it than AION takes at once");
            }
            next = answer.next();
        } while (!next.isEmpty());
    }

    /**
     * Erases a batch of logged kanban. First erases their dead letters and files. If all files of a kanban are gone,
     * reports the kanban to the other devices and removes it from the log. The remaining kanban are only marked, for
     * the next attempt.
     */
    private void eraseBatch(List<Item> found) throws IOException {
        remote.eraseParked(wanted.forKanban(found.stream().map(Item::id).toList()));
        List<Item> removable = found.stream().filter(this::deleteFiles).toList();
        if (wanted.dryRun()) {
            kanban += found.stream()
                    .filter(one -> counted.add(PathHash.of(one.id())))
                    .count();
            return;
        }
        for (Map.Entry<String, List<Ref>> group :
                ErasureNotices.byDevice(file, removable).entrySet()) {
            notices.send(group.getKey(), new ErasureNotices.ErasureNotice(erasure, group.getValue()));
        }
        removable.forEach(one -> notified.addAll(ErasureNotices.targetDevices(file, one)));
        kanban += markInLog(removable, true);
        markInLog(found.stream().filter(one -> !removable.contains(one)).toList(), false);
    }

    /**
     * Marks kanban in the log store as part of this erasure, and removes them if {@code remove} is set. The mark keeps
     * a kanban from expiring before its files are deleted. Returns the number of removed kanban.
     */
    private long markInLog(List<Item> batch, boolean remove) throws IOException {
        return batch.isEmpty()
                ? 0
                : client.post(
                                PersonalDataService.KANBAN_REPLICATOR,
                                LogCalls.MARK_PATH,
                                new LogCalls.Chosen(
                                        erasure, batch.stream().map(Item::ref).toList(), remove),
                                Erased.class)
                        .gone();
    }

    /**
     * Deletes the files that a kanban lists, and returns whether the kanban may now be removed. Leaves the kanban's
     * folder ({@code dataPath}), which may hold files of other kanban. A file that AION never deletes does not block
     * the removal.
     */
    private boolean deleteFiles(Item item) {
        Stream<String> named = item.fileList().isEmpty()
                ? Stream.of()
                : data.files(Kanban.empty().withFiles(item.dataPath(), item.fileList()), "").stream()
                        .filter(DataPaths::isBelowInstance);
        // Count instead of short-circuiting, so that every file is tried.
        long blocked = Stream.concat(named, item.payloads().stream())
                .filter(path -> !files.erasePath(path))
                .count();
        // Report files outside the data folder, where AION deletes nothing.
        files.remains(data.outsideNote(item.dataPath(), item.fileList()));
        return blocked == 0;
    }
}
