package io.aion.fleet.desired;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.ServicesFile;
import io.aion.services.change.MovedEdges;
import io.aion.services.split.ServicesSplitter;
import io.aion.services.split.SplitFile;
import io.aion.services.split.Worker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches, validates and replaces {@code services.yml}. The <em>source</em> holds the text that the user edits. Each
 * valid text is stored as a <em>revision</em>. An invalid file is reported and changes nothing: the newest revision
 * stays in effect, even across a restart.
 *
 * <p>This device may manage other devices, its <em>workers</em>. A valid file is split into one <em>part</em> for each
 * device. {@code SplitFile.masterFile()} is this device's part, and is empty if the text is invalid.
 * A <em>roll-out</em> sends changed parts to the workers in steps. If it is rolled back, the earlier text takes effect.
 *
 * <p>A file that reroutes messages is <em>pending</em> until the queues of the old route have drained.
 */
public final class DesiredFile implements DesiredState, PendingFile, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(DesiredFile.class);
    private final ServicesSource source;
    private final long maxBytes;
    private final FleetFacts fleet;
    private final Revisions revisions;
    private Consumer<Revision> revisionListener = _ -> {};
    private final Function<SplitFile, List<Fault>> warningFinder;
    private final BooleanSupplier isLeader;
    private final SourceReader reader;
    private final RunningFile runningFile = new RunningFile();
    private volatile SplitFile split = SplitFile.invalid(List.of());
    private volatile byte[] validText = new byte[0];
    private volatile List<Fault> faults = List.of();
    /** Whether the source still holds a text whose roll-out was rolled back. */
    private boolean isSourceRolledBack;
    /** The value of {@link FleetFacts#isRolledBack} at the last check. */
    private boolean wasRolledBack;

    private List<Worker> lastWorkers = List.of();
    private volatile Optional<Revision> newestRevision = Optional.empty();

    private DesiredFile(
            ServicesSource source,
            DesiredSettings settings,
            FleetFacts fleet,
            Function<SplitFile, List<Fault>> warningFinder,
            BooleanSupplier isLeader,
            Clock clock) {
        this.source = source;
        this.maxBytes = settings.maxBytes();
        this.reader = new SourceReader(source, maxBytes);
        this.fleet = fleet;
        this.warningFinder = warningFinder;
        this.isLeader = isLeader;
        this.revisions = new Revisions(settings.folder().resolve("revisions"), settings.maxRevisions(), clock);
    }

    /**
     * Loads the file, or the newest valid revision if the file is invalid, and starts watching it.
     *
     * @param source provides the text; closed together with this object
     * @param warningFinder produces additional warnings for a valid file that is being applied
     * @param isLeader whether this process is the active service broker, which stores the revisions
     */
    public static DesiredFile open(
            ServicesSource source,
            DesiredSettings settings,
            FleetFacts fleet,
            Function<SplitFile, List<Fault>> warningFinder,
            BooleanSupplier isLeader,
            Clock clock)
            throws IOException {
        Files.createDirectories(settings.folder());
        DesiredFile file = new DesiredFile(source, settings, fleet, warningFinder, isLeader, clock);
        fleet.reload();
        file.lastWorkers = fleet.workers();
        file.restore();
        file.reload();
        // At startup, do not warn that the file removes all microservices.
        file.faults = FileFaults.withoutRemovesAllWarning(file.faults);
        file.source.watch(file::reload);
        return file;
    }

    @Override
    public ServicesFile current() {
        return runningFile.file().orElse(ServicesFile.empty());
    }

    @Override
    public boolean isLoaded() {
        return runningFile.file().isPresent();
    }

    @Override
    public void onChange(Consumer<ServicesFile> listener) {
        runningFile.onChange(listener);
    }

    @Override
    public Optional<MovedEdges> pendingEdges() {
        if (runningFile.pendingEdges().isPresent()) {
            // On a standby service broker, check whether the active one has put the file into effect by now. If not,
            // the file stays pending (mayWait = true). The callback is empty, because there is no revision to store.
            activate(true, () -> {});
        }
        return runningFile.pendingEdges();
    }

    @Override
    public void updateQueueState(Set<MovedEdges.Rejection> rejections, Map<String, MovedEdges.BacklogReason> backlogs) {
        runningFile.updateQueueState(rejections, backlogs);
    }

    @Override
    public synchronized void activateAfterDrain(MovedEdges drainedEdges) {
        if (runningFile.pendingEdges().equals(Optional.of(drainedEdges))) {
            // The queues have drained, so the file must not wait again (mayWait = false).
            activate(false, this::storeRevision);
        }
    }

    /** Waits until no file is pending, up to the timeout. */
    public void awaitNoPendingFile(Duration timeout) throws InterruptedException {
        runningFile.awaitNoPendingFile(timeout);
    }

    /** Calls {@link #syncWithFleet}, and then returns the last valid file, even if that file is still pending. */
    public synchronized FileInEffect inEffect() {
        syncWithFleet();
        return new FileInEffect(
                new String(validText, StandardCharsets.UTF_8),
                newestRevision.map(Revision::id).orElse(""),
                split,
                isSourceRolledBack);
    }

    /**
     * Splits the file again if the workers have changed, and reverts to the earlier file if its roll-out was rolled
     * back.
     */
    public synchronized void syncWithFleet() {
        syncWorkers();
        syncRollback();
    }

    /** Returns the author of the last valid file. */
    public Author author() {
        return newestRevision.map(Revision::author).orElse(Author.UNKNOWN);
    }

    /** Returns each worker's part of the last valid file. */
    public Map<String, DevicePart> workerParts() {
        return split.workerParts();
    }

    /** Parses a text that AION has accepted before, and splits it for the current workers. */
    public SplitFile parseAccepted(byte[] content) {
        return ServicesSplitter.splitAccepted(content, source.name(), fleet.workers(), fleet.joinedDevices());
    }

    /** Returns the text of the last valid file; empty until there is one. */
    public byte[] validText() {
        return validText.clone();
    }

    /**
     * Returns the current text of the source, even if it is invalid. Falls back to the last valid text if the source is
     * missing, empty, unreadable or too large.
     */
    public byte[] sourceText() {
        return ServicesText.readIfUsable(source, maxBytes).orElseGet(this::validText);
    }

    /** Returns the errors and warnings for the current text. If there is an error, an earlier file is in effect. */
    public List<Fault> faults() {
        return faults;
    }

    /** Lists the revisions, newest first. */
    public List<Revision> revisions() throws IOException {
        return revisions.list();
    }

    /** Returns the text of a revision. */
    public Optional<byte[]> revisionText(String id) throws IOException {
        return revisions.content(id);
    }

    /** Stores the last valid file as a revision, if it is new and this is the active service broker. */
    public synchronized void storeRevision() {
        if (validText.length > 0 && isLeader.getAsBoolean()) {
            revisions.store(
                    validText, split.masterText(), runningFile.pendingEdges().isPresent(), source.location());
            newestRevision = revisions.newest();
            newestRevision.ifPresent(revisionListener);
        }
    }

    /** Sets the listener for the newest revision. It is called now, and whenever the revision is stored. */
    public synchronized void onRevision(Consumer<Revision> listener) {
        revisionListener = listener;
        newestRevision.ifPresent(listener);
    }

    /** Previews the changes that a new file would make. */
    public ApplyResult preview(byte[] text) {
        byte[] content = ServicesText.toUtf8(text, maxBytes);
        SplitFile next = parse(content);
        if (next.masterFile().isEmpty()) {
            return new ApplyResult(false, next.faults());
        }
        boolean isChanged = !Arrays.equals(content, validText);
        List<Fault> allFaults = new ArrayList<>(next.faults());
        allFaults.addAll(warningFinder.apply(next.withRenamesOf(current())));
        runningFile.edgesToDrain(next.masterFile().get()).ifPresent(movedEdges -> allFaults.add(movedEdges.warning()));
        FileFaults.masterOverwriteWarning(source.name(), validText)
                .filter(_ -> isChanged)
                .ifPresent(allFaults::addFirst);
        return ApplyResult.between(split, next, isChanged, allFaults);
    }

    /**
     * Replaces the file if the new text is valid. Listeners are notified before this returns, unless the file must wait
     * for queues to drain.
     *
     * @throws ApplyException if the file or its revision cannot be written, or the source is read-only
     */
    public ApplyResult apply(byte[] text) throws ApplyException {
        return apply(text, current -> true, Author.UNKNOWN);
    }

    /**
     * Replaces the file unless it was changed concurrently.
     *
     * @param isExpectedText tests whether the current text is the one on which the new text is based
     * @throws ConcurrentChangeException if that test fails
     */
    public synchronized ApplyResult apply(byte[] text, Predicate<byte[]> isExpectedText, Author author)
            throws ApplyException {
        byte[] content = ServicesText.toUtf8(text, maxBytes);
        if (!isExpectedText.test(sourceText())) {
            throw new ConcurrentChangeException(source.name());
        }
        ApplyResult result = preview(content);
        if (result.wasRejected()) {
            return result;
        }
        if (result.changed() || ApplyResult.containsError(faults)) {
            source.replace(content);
            // Applying a rolled-back file again requests a new roll-out.
            fleet.clearRollback(content);
            revisions.runAs(author, this::reload);
        }
        if (!isStored()) {
            // Retry, because the disk may have space by now.
            storeRevision();
        }
        if (!isStored()) {
            throw new ApplyException(revisions.failureMessage());
        }
        if (result.changed()) {
            // The result tells the caller if the file removes all microservices, so drop the stored warning about that.
            faults = FileFaults.withoutRemovesAllWarning(faults);
        }
        return result;
    }

    /** Returns whether the last valid file is stored as a revision, which is how the other services get it. */
    public boolean isStored() {
        return revisions.failureMessage().isEmpty();
    }

    @Override
    public void close() {
        source.close();
    }

    private void restore() throws IOException {
        for (RestoredFile restored : RestoredFile.readAll(revisions, this::parseAccepted)) {
            split = restored.split();
            validText = restored.text();
            newestRevision = Optional.of(restored.revision());
            runningFile.restore(split.masterFile().orElseThrow());
        }
    }

    /**
     * Returns to the earlier text after a rollback. The rolled-back text stays in the source and is reported as
     * invalid, so that AION does not overwrite what the user wrote.
     */
    private void syncRollback() {
        if (wasRolledBack == fleet.isRolledBack()) {
            return;
        }
        wasRolledBack = !wasRolledBack;
        fleet.rollbackOf(validText).ifPresent(rollback -> {
            byte[] earlierText = rollback.earlierText().getBytes(StandardCharsets.UTF_8);
            SplitFile parsed = parseAccepted(earlierText);
            if (parsed.masterFile().isPresent()) {
                revisions.runAs(Author.ROLLOUT, () -> accept(parsed, earlierText));
            }
        });
        reader.lastText().ifPresent(this::load);
    }

    private void syncWorkers() {
        List<Worker> workers = fleet.workers();
        if (workers.equals(lastWorkers)) {
            return;
        }
        lastWorkers = workers;
        SplitFile resplit = parseAccepted(validText);
        if (isLoaded() && resplit.masterFile().isPresent()) {
            pinAndAccept(resplit, validText);
        }
        // A file that failed for a missing worker or secret may be valid now.
        reader.lastText().ifPresent(this::load);
    }

    private SplitFile parse(byte[] content) {
        return ServicesText.parse(content, source.name(), maxBytes, fleet, new ParsedFile(validText, split));
    }

    /** Reloads the file if it has changed. */
    private synchronized void reload() {
        if (!isStored()) {
            storeRevision();
        }
        fleet.reload();
        syncWithFleet();
        reader.checkForChange(validText.length > 0, this::load, newFaults -> faults = newFaults);
    }

    /** Records the errors and warnings of a text, and accepts the text unless it is invalid or was rolled back. */
    private void load(byte[] content) {
        Optional<FleetFacts.Rollback> rollback = fleet.rollbackOf(content);
        isSourceRolledBack = rollback.isPresent();
        if (rollback.isPresent()) {
            faults = FileFaults.rolledBack(source.name(), rollback.get().reason());
            return;
        }
        SplitFile parsed = parse(content);
        faults = FileFaults.report(source, split, parsed);
        if (parsed.masterFile().isPresent()) {
            pinAndAccept(parsed, content);
        }
    }

    /** Pins the workers' programs, which writes their versions into the text, and then accepts the text. */
    private void pinAndAccept(SplitFile parsed, byte[] content) {
        ParsedFile next = fleet.pinPrograms(
                new ParsedFile(content, parsed), new ParsedFile(validText, split), source.name(), this::parseAccepted);
        accept(next.split(), next.text());
    }

    private void accept(SplitFile parsed, byte[] content) {
        // Carry over the previous file's renames of microservices.
        split = parsed.withRenamesOf(split.masterFile().orElse(ServicesFile.empty()));
        validText = content;
        activate(true, this::storeRevision);
    }

    /**
     * Puts the last valid file into effect, or marks it as pending.
     *
     * @param mayWait whether the file stays pending if queues must drain first
     * @param storeOutcome stores the outcome before the listeners are notified
     */
    private synchronized void activate(boolean mayWait, Runnable storeOutcome) {
        if (runningFile.offer(
                split.masterFile().orElseThrow(), mayWait && !revisions.isInEffect(validText), storeOutcome)) {
            int count = current().microservices().size();
            log.info("{}: {} microservices", source.location(), count);
        }
    }
}
