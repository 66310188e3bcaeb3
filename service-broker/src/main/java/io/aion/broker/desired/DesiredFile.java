package io.aion.broker.desired;

import io.aion.broker.desired.programs.Programs;
import io.aion.broker.desired.rollout.RolloutState;
import io.aion.broker.desired.rollout.RolloutState.Release;
import io.aion.services.Fault;
import io.aion.services.ProgramPins;
import io.aion.services.ServicesFile;
import io.aion.services.split.DevicePart;
import io.aion.services.split.SplitFile;
import io.aion.services.split.Worker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file that says what runs. Read again when it changes, whoever changed it; a wrong one changes nothing and its
 * faults are named, the last good one goes on to count, over a restart too (it is the newest revision).
 */
public final class DesiredFile implements Desired, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DesiredFile.class);
    private final ServicesSource source;
    private final long limit;
    private final Programs programs;
    private final Revisions revisions;
    private final Function<ServicesFile, List<Fault>> warnings;
    private final BooleanSupplier acts;
    private final SourceReader reader;
    private final List<Consumer<ServicesFile>> listeners = new CopyOnWriteArrayList<>();
    private final WorkerList workers;
    private final RolloutFile rollouts;
    private volatile SplitFile split = SplitFile.wrong(List.of());
    private volatile byte[] good = new byte[0];
    private volatile List<Fault> faults = List.of();
    private boolean takenBack;

    private DesiredFile(
            ServicesSource source,
            DesiredSettings settings,
            Function<ServicesFile, List<Fault>> warnings,
            BooleanSupplier acts,
            Clock clock) {
        this.source = source;
        this.limit = settings.limit();
        this.reader = new SourceReader(source, limit);
        this.programs = settings.programs();
        this.warnings = warnings;
        this.acts = acts;
        this.workers = new WorkerList(settings.folder());
        this.rollouts = new RolloutFile(settings.folder());
        this.revisions = new Revisions(settings.folder().resolve("revisions"), settings.revisions(), clock);
    }

    /**
     * Reads the file, or the newest good revision where it is wrong, and begins to follow it.
     *
     * @param source where it is; closed with this
     * @param warnings what else is to be said of a file without fault when it is applied
     * @param acts whether revisions are kept by this process; another one that reads the same file may do it
     */
    public static DesiredFile open(
            ServicesSource source,
            DesiredSettings settings,
            Function<ServicesFile, List<Fault>> warnings,
            BooleanSupplier acts,
            Clock clock)
            throws IOException {
        Files.createDirectories(settings.folder());
        DesiredFile file = new DesiredFile(source, settings, warnings, acts, clock);
        file.workers.read();
        file.recall();
        file.look();
        file.faults = FileFaults.withoutEndsEverything(file.faults);
        file.source.follow(file::look);
        return file;
    }

    @Override
    public ServicesFile current() {
        return split.own().orElse(ServicesFile.empty());
    }

    @Override
    public boolean known() {
        return split.own().isPresent();
    }

    @Override
    public void onChange(Consumer<ServicesFile> listener) {
        listeners.add(listener);
    }

    /** The text of the last good file; empty until there is one. */
    public byte[] text() {
        return good.clone();
    }

    /**
     * The text as it lies there now, also with errors. Where there is none to go on from (none at all, an empty one, one over
     * the limit), the last good one.
     */
    public byte[] written() {
        return ServicesText.there(source, limit).orElseGet(this::text);
    }

    /** What is to be said of the file as it lies there now; with an error in it, an earlier one counts. */
    public List<Fault> faults() {
        return faults;
    }

    /** Earlier good files, newest first. */
    public List<Revision> revisions() throws IOException {
        return revisions.list();
    }

    /** The text of an earlier file. */
    public Optional<byte[]> revision(String id) throws IOException {
        return revisions.content(id);
    }

    /** Keeps the last good file among the revisions, if it is not there yet and that is for this process to do. */
    public synchronized void keep() {
        if (good.length > 0 && acts.getAsBoolean()) {
            revisions.keep(good, split.ownText(), source.place());
        }
    }

    /** What a new file would change, without changing anything. */
    public Applied compare(byte[] text) {
        byte[] content = ServicesText.utf8(text, limit);
        SplitFile next = parse(content);
        if (next.own().isEmpty()) {
            return new Applied(false, next.faults());
        }
        boolean changed = !Arrays.equals(content, good);
        List<Fault> all = new ArrayList<>(next.faults());
        all.addAll(warnings.apply(next.own().get()));
        FileFaults.replacesPart(source.name(), good).filter(_ -> changed).ifPresent(all::addFirst);
        return Applied.between(split, next, changed, all);
    }

    /**
     * Replaces the file, if the new one has no error; whoever listens knows when this returns.
     *
     * @throws CannotApply where the file or its revision can't be written, or it comes from elsewhere
     */
    public Applied apply(byte[] text) throws CannotApply {
        return apply(text, there -> true, Author.UNKNOWN);
    }

    /**
     * The same, if nobody has changed the file meanwhile.
     *
     * @param expected whether that is the text that the new one was made of
     * @throws ChangedMeanwhile where it is not
     */
    public synchronized Applied apply(byte[] text, Predicate<byte[]> expected, Author author) throws CannotApply {
        byte[] content = ServicesText.utf8(text, limit);
        if (!expected.test(written())) {
            throw new ChangedMeanwhile(source.name());
        }
        Applied applied = compare(content);
        if (applied.wrong()) {
            return applied;
        }
        if (applied.changed() || Applied.anyError(faults)) {
            source.replace(content);
            // Whoever applies it again wants a new roll-out.
            rollouts.takenBack(content).ifPresent(state -> rollouts.set(state.atOnce(state.earlier())));
            revisions.by(author, this::look);
        }
        if (!isKept()) {
            // There may be room by now.
            keep();
        }
        if (!isKept()) {
            throw new CannotApply(revisions.failure());
        }
        if (applied.changed()) {
            // Whoever applies a file is told in the answer.
            faults = FileFaults.withoutEndsEverything(faults);
        }
        return applied;
    }

    /** Whether the last good file is a revision, and so in effect for AION's other services too. */
    public boolean isKept() {
        return revisions.failure().isEmpty();
    }

    @Override
    public void close() {
        source.close();
    }

    private void recall() throws IOException {
        for (Revision revision : revisions.list()) {
            byte[] content = revisions.content(revision.id()).orElse(new byte[0]);
            SplitFile recalled = parseAccepted(content);
            if (recalled.own().isPresent()) {
                split = recalled;
                good = content;
                return;
            }
        }
    }

    List<Worker> workers() {
        return workers.of(false);
    }

    List<Worker> originalWorkers() {
        return workers.of(true);
    }

    synchronized void setOriginalWorkers(Collection<Worker> next) throws IOException {
        workers.writeOriginal(next);
        followWorkers();
    }

    /** The part of each worker in the last good file. */
    Map<String, DevicePart> parts() {
        return split.workers();
    }

    SplitFile split() {
        return split;
    }

    /** No file takes effect meanwhile. The methods for roll-outs need that. */
    synchronized <T> T locked(Supplier<T> work) {
        return work.get();
    }

    /** The last good file. */
    Release release() {
        return new Release(TextVersion.of(good), revisions.newest(), new String(good, StandardCharsets.UTF_8));
    }

    @Nullable
    RolloutState rollout() {
        return rollouts.state();
    }

    /** Stores the state. If that takes the last good file back, the earlier one is in effect when this returns. */
    void setRollout(RolloutState next) {
        rollouts.set(next);
        followRollout();
    }

    /** Whether the file as it lies there is one that a roll-out has taken back. */
    boolean isTakenBack() {
        return takenBack;
    }

    /** A file that was taken back counts as one with an error: AION does not overwrite what the user wrote. */
    private void followRollout() {
        if (rollouts.follow()) {
            rollouts.takenBack(good).ifPresent(state -> {
                byte[] earlier = state.earlier().bytes();
                SplitFile parsed = parseAccepted(earlier);
                if (parsed.own().isPresent()) {
                    revisions.by(Author.ROLLOUT, () -> use(parsed, earlier));
                }
            });
            reader.last().ifPresent(this::take);
        }
    }

    /** Writes the list of workers, and splits the file anew if that has changed. */
    synchronized void setWorkers(Collection<Worker> next, Set<String> joined) throws IOException {
        workers.write(next, joined);
        followWorkers();
    }

    private void followWorkers() {
        if (!workers.read()) {
            return;
        }
        SplitFile again = parseAccepted(good);
        if (known() && again.own().isPresent()) {
            pinAndUse(again, good);
        }
        // A file that lacked a worker, or a secret there, may be right now.
        reader.last().ifPresent(this::take);
    }

    SplitFile parseAccepted(byte[] content) {
        return ServicesText.parseAccepted(content, source.name(), workers);
    }

    private SplitFile parse(byte[] content) {
        return ServicesText.parse(content, source.name(), limit, workers, ProgramPins.sameFile(content, good));
    }

    /** Reads the file if it is another one than last time. */
    private synchronized void look() {
        if (!isKept()) {
            keep();
        }
        followWorkers();
        followRollout();
        reader.read(good.length > 0, this::take, found -> faults = found);
    }

    private void take(byte[] content) {
        String path = source.place();
        Optional<RolloutState> stopped = rollouts.takenBack(content);
        takenBack = stopped.isPresent();
        if (stopped.isPresent()) {
            faults = FileFaults.takenBack(source.name(), stopped.get());
            return;
        }
        SplitFile parsed = parse(content);
        faults = parsed.faults();
        if (parsed.own().isEmpty()) {
            log.error("{} has errors and changes nothing:\n  {}", path, FileFaults.lines(parsed.faults()));
            return;
        }
        if (Applied.endsEverything(split.overview(), parsed.overview())) {
            faults = FileFaults.withEndsEverything(faults, source.name(), split.overview());
        }
        if (!faults.isEmpty()) {
            log.warn("{}:\n  {}", path, FileFaults.lines(faults));
        }
        pinAndUse(parsed, content);
    }

    private void pinAndUse(SplitFile parsed, byte[] content) {
        PinnedFile next = new PinnedFile(content, parsed)
                .completed(new PinnedFile(good, split), programs, source.name(), this::parseAccepted);
        use(next.split(), next.text());
    }

    private void use(SplitFile next, byte[] content) {
        boolean differs = !next.own().equals(split.own());
        split = next;
        good = content;
        keep();
        if (differs) {
            ServicesFile file = current();
            log.info(
                    "{}: {} microservices", source.place(), file.microservices().size());
            listeners.forEach(listener -> listener.accept(file));
        }
    }
}
