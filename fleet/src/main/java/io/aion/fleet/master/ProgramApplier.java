package io.aion.fleet.master;

import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.desired.ApplyResult;
import io.aion.fleet.desired.Author;
import io.aion.fleet.desired.DesiredFile;
import io.aion.fleet.desired.DesiredSettings;
import io.aion.fleet.desired.ServicesText;
import io.aion.fleet.programs.ProgramSnapshots;
import io.aion.fleet.programs.ProgramSnapshots.PinMode;
import io.aion.fleet.programs.ProgramSnapshots.PinnedText;
import io.aion.fleet.rollout.RolloutMessages;
import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.ProgramFolders;
import io.aion.services.ProgramPins;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Applies a services.yml together with the programs that its worker devices run. This class stores a snapshot of each
 * program folder, and <em>pins</em> the folder by writing the snapshot's version ID into the text. That step is slow,
 * so it runs outside the lock of {@link DesiredFile}, which is also needed to process the workers' reports.
 */
public record ProgramApplier(DesiredFile desiredFile, DesiredSettings settings, FleetStore store, Workers workers) {

    /**
     * Previews what {@link #apply} would change.
     *
     * @param isRollback whether the text is an earlier revision. If so, its pinned programs are used instead of the
     *     current folders
     */
    public ApplyResult preview(byte[] text, boolean isRollback) {
        PinnedText pinned = pin(text, isRollback ? PinMode.LEAVE : PinMode.PLAN);
        return withPinFaults(desiredFile.preview(pinned.text()), pinned);
    }

    /**
     * Pins the programs and calls {@link DesiredFile#apply(byte[], Predicate, Author)}. A folder that cannot be
     * distributed is an error.
     */
    public ApplyResult apply(byte[] text, boolean isRollback, Predicate<byte[]> isExpectedText, Author author)
            throws ApplyException {
        PinnedText pinned = pin(text, isRollback ? PinMode.LEAVE : PinMode.STORE);
        boolean isRejected =
                ApplyResult.containsError(List.copyOf(pinned.faults().values()));
        return withPinFaults(
                isRejected
                        ? desiredFile.preview(pinned.text())
                        : desiredFile.apply(pinned.text(), isExpectedText, author),
                pinned);
    }

    /**
     * Pins each program folder. A rollback ({@code LEAVE}) keeps the text's existing pins. Any other mode replaces the
     * pins, except the pin of the files that aionctl uploaded.
     */
    private PinnedText pin(byte[] text, PinMode mode) {
        // Pin nothing if there are no workers, if the text is too large, or if it came from a master. Workers that run
        // the original AION do not count, because they get no programs.
        if (store.workerList().whereRunsOriginal(false).isEmpty()
                || text.length > settings.maxBytes()
                || DevicePart.masterOf(text).isPresent()) {
            return new PinnedText(text, Map.of());
        }
        byte[] content = ServicesText.toUtf8(text, settings.maxBytes());
        Map<String, String> uploadPin = ProgramPins.read(content);
        uploadPin.keySet().retainAll(Set.of(ProgramFolders.UPLOADED_FILES));
        return store.programs()
                .pin(
                        mode == PinMode.LEAVE ? content : ProgramPins.replace(content, uploadPin),
                        ProgramSnapshots.requiredFolders(desiredFile.parseAccepted(content)),
                        "services.yml",
                        mode,
                        ProgramPins.read(desiredFile.validText()).keySet());
    }

    private ApplyResult withPinFaults(ApplyResult result, PinnedText pinned) {
        List<Fault> allFaults = Stream.of(result.faults(), pinned.faults().values(), unknownPartWarnings())
                .flatMap(Collection::stream)
                .toList();
        return ApplyResult.containsError(allFaults)
                ? new ApplyResult(false, allFaults)
                : result.with(allFaults, result.changes());
    }

    /**
     * Warns about workers that run a services.yml that this master did not generate. For them, the previewed changes
     * may differ from the real ones.
     */
    private List<Fault> unknownPartWarnings() {
        List<String> names = workers.namesWithUnknownParts();
        return names.isEmpty()
                ? List.of()
                : List.of(Fault.warning(
                        1,
                        RolloutMessages.formatNames(names) + (names.size() == 1 ? " runs " : " run ")
                                + WorkerHolds.UNKNOWN_PART_TEXT
                                + ". AION will not overwrite that configuration until you apply a change that affects the worker",
                        "to overwrite a worker's configuration with this file now, run: aionctl device release NAME"));
    }
}
