package io.aion.fleet.master;

import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.Revision;
import io.aion.fleet.master.PartLedger.SentPart;
import io.aion.programs.ContentHash;
import io.aion.services.DevicePart;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines which workers are held. A held worker gets no new part (the services.yml that the master generates for a
 * worker). Guarded by the lock of {@link Workers}.
 *
 * <p>An operator can hold a worker. AION also holds a worker that runs an <em>unknown</em> part: one that came from a
 * master, but is not in the ledger of sent parts. Such a part may be newer than this master's file, for example after
 * the master was restored from a backup. The hold prevents a downgrade.
 */
final class WorkerHolds {

    private static final Logger log = LoggerFactory.getLogger(WorkerHolds.class);

    static final String UNKNOWN_PART_TEXT =
            "a configuration that this master does not know (the master may have been restored from a backup)";

    /**
     * The part that a worker should run after any roll-out.
     *
     * @param releaseVersion the version of the master's file
     * @param partText the text of the worker's part
     */
    record TargetPart(String releaseVersion, String partText) {}

    /**
     * An unknown part on a worker.
     *
     * @param targetWhenFound the worker's target when the master first saw this version
     */
    private record UnknownPart(String version, TargetPart targetWhenFound) {}

    private final DesiredFile desiredFile;
    private final StoredJson<PartLedger> ledgerFile;
    private final Map<String, UnknownPart> unknownParts = new HashMap<>();

    WorkerHolds(DesiredFile desiredFile, StoredJson<PartLedger> ledgerFile) {
        this.desiredFile = desiredFile;
        this.ledgerFile = ledgerFile;
    }

    /** Returns the ledger. If none is stored, as with an earlier AION version, rebuilds it from the revisions. */
    PartLedger ledger() {
        if (ledgerFile.get() == null && !desiredFile.workerParts().isEmpty()) {
            ledgerFile.replace(null, rebuildLedger());
        }
        return Objects.requireNonNullElse(ledgerFile.get(), PartLedger.EMPTY);
    }

    void storeLedger(PartLedger next) {
        PartLedger current = ledgerFile.get();
        if (!next.equals(Objects.requireNonNullElse(current, PartLedger.EMPTY))) {
            ledgerFile.replace(current, next);
        }
    }

    /**
     * Records whether a worker runs an unknown part.
     *
     * @param version the version of the unknown part; otherwise null
     */
    void updateUnknownPart(String worker, @Nullable String version, TargetPart target) {
        if (version == null) {
            unknownParts.remove(worker);
        } else if (!(unknownParts.get(worker) instanceof UnknownPart existing
                && existing.version().equals(version))) {
            unknownParts.put(worker, new UnknownPart(version, target));
        }
    }

    boolean runsUnknownPart(String worker) {
        return unknownParts.containsKey(worker);
    }

    /**
     * Returns why the worker is held, or empty if it is not. A hold for an unknown part ends when the master's file has
     * changed since that part was found, and the change affects this worker's part.
     */
    Optional<String> holdReason(String worker, TargetPart target) {
        String releaseCommand = "aionctl device release " + worker;
        if (ledger().held().contains(worker)) {
            return Optional.of(
                    "an operator has pinned this worker to its current configuration; to let it receive updates again, run: "
                            + releaseCommand);
        }
        return Optional.ofNullable(unknownParts.get(worker))
                .map(UnknownPart::targetWhenFound)
                .filter(targetWhenFound -> targetWhenFound.releaseVersion().equals(target.releaseVersion())
                        || targetWhenFound.partText().equals(target.partText()))
                .map(_ -> "it runs " + UNKNOWN_PART_TEXT
                        + ". Apply the newer services.yml on the master, or overwrite the worker's configuration with: "
                        + releaseCommand);
    }

    /** Ends both kinds of hold. An unknown part is added to the ledger, so that it no longer counts as unknown. */
    void release(String worker) {
        PartLedger next = ledger().withHold(worker, false);
        storeLedger(
                unknownParts.remove(worker) instanceof UnknownPart part
                        ? next.withSentPart(worker, new SentPart(part.version(), ""))
                        : next);
    }

    private PartLedger rebuildLedger() {
        PartLedger ledger = PartLedger.EMPTY;
        try {
            for (Revision revision : desiredFile.revisions().reversed()) {
                Map<String, DevicePart> parts = desiredFile
                        .revisionText(revision.id())
                        .map(text -> desiredFile.parseAccepted(text).workerParts())
                        .orElse(Map.of());
                for (Map.Entry<String, DevicePart> part : parts.entrySet()) {
                    ledger = ledger.withSentPart(
                            part.getKey(),
                            new SentPart(ContentHash.of(part.getValue().text()), revision.id()));
                }
            }
        } catch (IOException e) {
            log.warn(
                    "could not read the earlier revisions of services.yml, so the master cannot recognize older configurations and will not update workers that run one: {}",
                    e.toString());
        }
        return ledger;
    }
}
