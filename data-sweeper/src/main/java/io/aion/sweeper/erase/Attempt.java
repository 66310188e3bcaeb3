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
 * One attempt to erase everything that an erasure is about, or to count it. A kanban leaves the log after its files: so what is left is
 * found again by the next attempt. What can't go now is a reason to try again.
 */
final class Attempt {

    private static final String OLDER = "files that only kanban from before ";

    private final ErasureClient keepers;
    private final DataPaths data;
    private final Devices devices;
    private final Set<String> told;
    private final String erasure;
    private final Wanted wanted;
    private final FileEraser.Look files;
    private final RemainingReasons left;
    private final RemoteErasure others;
    private final HandlerJournals journals;
    /** Two answers may have the same kanban; while none goes, each is counted once. */
    private final Set<Long> counted = new HashSet<>();

    private final List<String> remains = new ArrayList<>();
    /** Whether nobody has been told yet from when on the log finds kanban. */
    private final boolean unsaid;

    private ServicesFile file = ServicesFile.empty();
    private long kanban;

    Attempt(ErasureClient keepers, FileEraser files, DataPaths data, Devices devices, Erasure erasure, Wanted wanted) {
        this.devices = devices;
        this.told = new TreeSet<>(erasure.devices());
        this.keepers = keepers;
        this.data = data;
        this.erasure = erasure.id();
        this.unsaid = erasure.remains().stream().noneMatch(one -> one.startsWith(OLDER));
        this.wanted = wanted;
        this.files = files.look(wanted.dryRun());
        this.left = this.files.left();
        this.journals = new HandlerJournals(files.data());
        this.others = new RemoteErasure(keepers, data, this.files);
    }

    /** Does it. @param file says in which folders files about people are */
    void carryOut(ServicesFile file) {
        data.look();
        this.file = file;
        // First what is parked: files stay as long as a parked kanban needs them.
        others.erase(wanted);
        journals.erase(wanted, files::remains);
        left.attempt(this::log);
        if (!wanted.dryRun()) {
            left.attempt(this::awaitDevices);
        }
        Span span = wanted.span();
        if (span != null) {
            List<String> folders = file.microservice(span.service())
                    .flatMap(Microservice::personalData)
                    .map(PersonalData::folders)
                    .orElse(PersonalData.ALL);
            files.folders(
                    span.service(),
                    folders,
                    // Not when it arrived: a restored file has arrived after that time, and others of any time with it.
                    entry -> within(span, entry.modified()));
        }
    }

    /** One that the file no longer has may never come back: nobody waits for it. */
    private void awaitDevices() throws IOException {
        Set<String> known = file.devices().keySet();
        told.stream()
                .filter(device -> !known.contains(device))
                .forEach(device -> remains.add("device " + device
                        + " may still have some of it: it is no longer in services.yml; erase it there yourself"));
        devices.away(told.stream().filter(known::contains).toList())
                .forEach(device -> left.add(
                        "device " + device + " may not know of it yet: messages wait for it, or no way leads there"));
    }

    private static boolean within(Span span, long date) {
        return date >= span.from().toEpochMilli() && date < span.to().toEpochMilli();
    }

    /** Other devices that were told, now or before. */
    Set<String> told() {
        return told;
    }

    /** What has gone, or would. */
    ErasedCounts gone() {
        return others.gone(kanban);
    }

    /** What may still be there and AION can't erase. */
    List<String> remains() {
        return Stream.concat(remains.stream(), files.remains().stream()).toList();
    }

    /** Why something is still there. */
    RemainingReasons left() {
        return left;
    }

    private void log() throws IOException {
        String next = "";
        do {
            LogCalls.Answer answer = keepers.ask(
                    Keeper.KANBAN_REPLICATOR,
                    LogCalls.FIND,
                    new LogCalls.Question(erasure, wanted, next),
                    LogCalls.Answer.class);
            Instant begin = answer.begin();
            if (unsaid && begin != null) {
                remains.add(OLDER + begin.truncatedTo(ChronoUnit.SECONDS)
                        + " name: the log begins there; for older files use 'aionctl erase service'");
            }
            for (List<Item> some : Wanted.pieces(answer.kanban())) {
                take(some);
            }
            if (answer.more()) {
                left.add("the log has more of it than AION takes at once");
            }
            next = answer.next();
        } while (!next.isEmpty());
    }

    private void take(List<Item> found) throws IOException {
        others.parked(wanted.only(found.stream().map(Item::id).toList()));
        List<Item> free = found.stream().filter(this::filesGone).toList();
        if (wanted.dryRun()) {
            kanban += found.stream()
                    .filter(one -> counted.add(PathHash.of(one.id())))
                    .count();
            return;
        }
        for (Map.Entry<String, List<Ref>> there : Devices.byDevice(file, free).entrySet()) {
            devices.tell(there.getKey(), new Devices.Told(erasure, there.getValue()));
        }
        free.forEach(one -> told.addAll(Devices.of(file, one)));
        kanban += note(free, true);
        note(found.stream().filter(one -> !free.contains(one)).toList(), false);
    }

    /** Those that stay as well: the log must not drop them by their age before their files are gone. */
    private long note(List<Item> some, boolean remove) throws IOException {
        return some.isEmpty()
                ? 0
                : keepers.ask(
                                Keeper.KANBAN_REPLICATOR,
                                LogCalls.TAKE,
                                new LogCalls.Chosen(
                                        erasure, some.stream().map(Item::ref).toList(), remove),
                                Erased.class)
                        .gone();
    }

    /**
     * Deletes the files that a kanban names; a folder that it works in may have those of others. What AION never deletes keeps no kanban: it
     * may stay for good.
     */
    private boolean filesGone(Item one) {
        Stream<String> named = one.fileList().isEmpty()
                ? Stream.of()
                : data.files(Kanban.empty().withFiles(one.dataPath(), one.fileList()), "").stream()
                        .filter(DataPaths::single);
        // All of them, also after one that stays.
        long stay = Stream.concat(named, one.payloads().stream())
                .filter(path -> !files.named(path))
                .count();
        files.remains(data.outside(one.dataPath(), one.fileList()));
        return stay == 0;
    }
}
