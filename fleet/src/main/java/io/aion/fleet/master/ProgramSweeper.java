package io.aion.fleet.master;

import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.Revision;
import io.aion.services.ProgramPins;
import io.aion.spring.SerialScheduler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes the stored versions of microservices' programs that are no longer in use. A version is in use if
 * services.yml, one of its revisions or the newest roll-out refers to it. Runs both on a master, which distributes the
 * programs, and on the worker devices that fetch them.
 */
public final class ProgramSweeper implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ProgramSweeper.class);

    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(10);

    /**
     * A version younger than this is kept even if unused. A version is stored before a revision refers to it, and an
     * interrupted fetch needs its files to resume.
     */
    private static final Duration MIN_AGE = Duration.ofDays(1);

    private final DesiredFile desiredFile;
    private final FleetStore store;
    private final BooleanSupplier isLeader;
    private final Clock clock;
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofVirtual().name("program-sweeper"),
            e -> log.warn("old versions of programs can't be deleted: {}", e.toString()));

    /**
     * Creates a sweeper.
     *
     * @param isLeader whether this is the active service broker
     */
    public ProgramSweeper(DesiredFile desiredFile, FleetStore store, BooleanSupplier isLeader, Clock clock) {
        this.desiredFile = desiredFile;
        this.store = store;
        this.isLeader = isLeader;
        this.clock = clock;
    }

    /** Starts the background thread. */
    public void start() {
        scheduler.repeat(SWEEP_INTERVAL, this::sweep);
    }

    void sweep() throws IOException {
        if (!isLeader.getAsBoolean() || !desiredFile.isLoaded()) {
            return;
        }
        Set<String> usedIds =
                new HashSet<>(ProgramPins.read(desiredFile.validText()).values());
        for (Revision revision : desiredFile.revisions()) {
            desiredFile
                    .revisionText(revision.id())
                    .ifPresent(text -> usedIds.addAll(ProgramPins.read(text).values()));
        }
        // A roll-out can roll back to a file that is older than all revisions, so also keep every ID in the roll-out's
        // state file.
        Path rolloutFile = store.rolloutState().path();
        if (Files.exists(rolloutFile)) {
            ProgramPins.VERSION_ID
                    .matcher(Files.readString(rolloutFile, StandardCharsets.ISO_8859_1))
                    .results()
                    .forEach(id -> usedIds.add(id.group()));
        }
        store.programs().sweep(usedIds, clock.instant().minus(MIN_AGE));
    }

    @Override
    public void close() {
        scheduler.close();
    }
}
