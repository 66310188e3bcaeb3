package io.aion.fleet.desired;

import io.aion.programs.ContentHash;
import io.aion.services.ServicesFile;
import io.aion.spring.AtomicFile;
import io.aion.spring.RevisionHistory;
import io.aion.spring.ServicesView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the valid versions of services.yml. Each file name consists of a timestamp and a content hash. A revision can
 * have three companion files, whose names add a suffix:
 *
 * <ul>
 *   <li>its author
 *   <li>this device's share of the file (its part)
 *   <li>a marker that the revision is pending, which means not yet in effect
 * </ul>
 */
final class Revisions {

    private static final Logger log = LoggerFactory.getLogger(Revisions.class);
    private static final DateTimeFormatter TIMESTAMP_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmssSSS'Z'").withZone(ZoneOffset.UTC);

    /**
     * The suffix of the file with a revision's author. Its first line is {@link Author#via}, and its second line is the
     * author's name.
     */
    private static final String AUTHOR_SUFFIX = ".author";

    private final Path folder;
    private final int maxRevisions;
    private final Clock clock;
    private volatile String failureMessage = "";
    private Author currentAuthor = Author.FILE;

    Revisions(Path folder, int maxRevisions, Clock clock) {
        this.folder = folder;
        this.maxRevisions = maxRevisions;
        this.clock = clock;
    }

    List<Revision> list() throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.flatMap(file -> readRevision(file).stream())
                    .sorted(Comparator.comparing(Revision::id).reversed())
                    .toList();
        }
    }

    /** Returns the newest revision, or empty if there is none or the last valid file could not be stored. */
    Optional<Revision> newest() {
        try {
            return failureMessage.isEmpty() ? list().stream().findFirst() : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the file in effect, combined with the microservice renames ({@code renamedFrom}) of all revisions. A
     * rename from an older revision may still be in progress at startup.
     */
    ServicesFile readCurrentWithRenames() {
        return new RevisionHistory(folder, Pattern.compile("renamedFrom"))
                .readNew().stream().reduce(ServicesFile.empty(), (before, file) -> file.withRenamesOf(before));
    }

    /** Returns whether this text is the revision in effect. */
    boolean isInEffect(byte[] content) {
        return RevisionHistory.nameInEffect(folder)
                .filter(id -> id.endsWith(hashSuffix(content)))
                .isPresent();
    }

    /** Returns the revision in effect and the pending ones, oldest first. */
    List<Revision> currentAndPending() throws IOException {
        String idInEffect = RevisionHistory.nameInEffect(folder).orElse("");
        return list().reversed().stream()
                .filter(revision -> revision.id().compareTo(idInEffect) >= 0)
                .toList();
    }

    Optional<byte[]> content(String id) throws IOException {
        if (!ServicesView.REVISION_NAME.matcher(id).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(Files.readAllBytes(folder.resolve(id)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /**
     * Stores a revision without throwing. A failure is logged once, and remains in {@link #failureMessage} until a
     * retry succeeds.
     *
     * @param location the location of services.yml, for the error message
     */
    void store(byte[] content, Optional<String> ownPart, boolean isPending, String location) {
        try {
            store(content, ownPart, isPending);
            failureMessage = "";
        } catch (IOException e) {
            if (failureMessage.isEmpty()) {
                failureMessage = location + " is already used by the service broker, but could not be copied to "
                        + folder + " (" + e
                        + "). Until the copy succeeds, AION's other services keep using the previous file. Free space on that disk; the"
                        + " service broker retries automatically";
                log.warn("{}", failureMessage);
            }
        }
    }

    /** Runs a change, and attributes any revision that it stores to the author. */
    void runAs(Author changeAuthor, Runnable change) {
        currentAuthor = changeAuthor;
        try {
            change.run();
        } finally {
            currentAuthor = Author.FILE;
        }
    }

    /** Returns why the last valid file could not be stored, or an empty string. */
    String failureMessage() {
        return failureMessage;
    }

    /**
     * Stores a file as a new revision, and deletes the oldest revisions. If the file equals the newest revision, only
     * updates that revision's part, and removes its marker if it is no longer pending.
     *
     * @param ownPart this device's part of a file for several devices. It can also change when a worker joins
     * @param isPending whether the previous revision stays in effect for now
     */
    void store(byte[] content, Optional<String> ownPart, boolean isPending) throws IOException {
        List<Revision> revisions = list();
        if (!revisions.isEmpty()) {
            Optional<byte[]> newest = content(revisions.getFirst().id());
            if (newest.isPresent() && Arrays.equals(newest.get(), content)) {
                storePart(revisions.getFirst().id(), ownPart);
                if (!isPending) {
                    Files.deleteIfExists(folder.resolve(revisions.getFirst().id() + ServicesView.PENDING_SUFFIX));
                }
                return;
            }
        }
        Files.createDirectories(folder);
        String id = TIMESTAMP_FORMAT.format(nextTimestamp(revisions)) + hashSuffix(content);
        // Write the part first, so that other services never see the revision without it, even after a crash.
        storePart(id, ownPart);
        if (isPending) {
            AtomicFile.shared(folder.resolve(id + ServicesView.PENDING_SUFFIX)).write(new byte[0]);
        }
        AtomicFile.shared(folder.resolve(id)).write(content);
        AtomicFile.shared(folder.resolve(id + AUTHOR_SUFFIX))
                .write((currentAuthor.via() + "\n" + currentAuthor.name()).getBytes(StandardCharsets.UTF_8));
        // Delete all but the newest maxRevisions revisions. Never delete the revision in effect or a pending one.
        List<Revision> stored = list();
        for (Revision old : stored.subList(
                Math.min(Math.max(maxRevisions, currentAndPending().size()), stored.size()), stored.size())) {
            Files.deleteIfExists(folder.resolve(old.id() + AUTHOR_SUFFIX));
            Files.deleteIfExists(folder.resolve(old.id()));
            storePart(old.id(), Optional.empty());
            Files.deleteIfExists(folder.resolve(old.id() + ServicesView.PENDING_SUFFIX));
        }
    }

    private static String hashSuffix(byte[] content) {
        return "-" + ContentHash.of(content).substring(0, 12) + ".yml";
    }

    /** Writes a revision's part file if it has changed, or deletes the file if there is no part. */
    private void storePart(String id, Optional<String> part) throws IOException {
        Path file = folder.resolve(id + ServicesView.OWN_PART_SUFFIX);
        if (part.isEmpty()) {
            Files.deleteIfExists(file);
            return;
        }
        byte[] content = part.get().getBytes(StandardCharsets.UTF_8);
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
            AtomicFile.shared(file).write(content);
        }
    }

    /** Returns a timestamp later than all revisions, so that their order survives a clock that is set back. */
    private Instant nextTimestamp(List<Revision> revisions) {
        Instant now = clock.instant();
        return revisions.stream()
                .findFirst()
                .map(newest -> newest.at().plusMillis(1))
                .filter(now::isBefore)
                .orElse(now);
    }

    private static Optional<Revision> readRevision(Path file) {
        String name = file.getFileName().toString();
        Matcher matcher = ServicesView.REVISION_NAME.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        try {
            Instant appliedAt = TIMESTAMP_FORMAT.parse(matcher.group(1), Instant::from);
            return Optional.of(new Revision(name, appliedAt, Files.size(file), authorOf(file)));
        } catch (DateTimeException | IOException e) {
            return Optional.empty(); // The file is not a revision, or was just deleted.
        }
    }

    private static Author authorOf(Path revision) {
        try {
            String[] lines = Files.readString(revision.resolveSibling(revision.getFileName() + AUTHOR_SUFFIX))
                    .split("\n", 2);
            return new Author(lines.length > 1 ? lines[1] : "", lines[0]);
        } catch (IOException e) {
            return Author.UNKNOWN;
        }
    }
}
