package io.aion.fleet.master;

import io.aion.fleet.desired.ParsedFile;
import io.aion.fleet.programs.ProgramSnapshots;
import io.aion.fleet.programs.ProgramSnapshots.PinMode;
import io.aion.fleet.programs.ProgramSnapshots.PinnedText;
import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.ProgramFolders;
import io.aion.services.ProgramPins;
import io.aion.services.ServicesFile;
import io.aion.services.split.SplitFile;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Adds pins to a services.yml that did not pass through {@link ProgramApplier}. A pin is a comment line that records
 * which version of a program folder the master delivers to its worker devices.
 */
final class MissingPins {

    private MissingPins() {}

    /**
     * Adds the missing pins to a file that was edited on disk, or that names a worker that joined later. If a program
     * folder cannot be distributed, the workers that need it get no new services.yml.
     *
     * @param inEffect the running file. Its pins are kept if the text is the same, so that a restart does not deploy
     *     half-edited programs
     */
    static ParsedFile addTo(
            ParsedFile file,
            ParsedFile inEffect,
            ProgramSnapshots programs,
            String fileName,
            Function<byte[], SplitFile> parse) {
        byte[] text = file.text();
        SplitFile split = file.split();
        Map<String, ProgramSnapshots.FolderReference> folders = ProgramSnapshots.requiredFolders(split);
        Map<String, String> oldPins = ProgramPins.read(inEffect.text());
        Map<String, String> pins = ProgramPins.read(text);
        // The pin UPLOADED_FILES records the version of all files that `aionctl apply` has uploaded.
        boolean hasNewUpload = pins.get(ProgramFolders.UPLOADED_FILES) instanceof String id
                && !id.equals(oldPins.get(ProgramFolders.UPLOADED_FILES));
        // Same text and same uploaded files: keep the old pins, and pin only the folders that are newly in use.
        if (!hasNewUpload && ProgramPins.equalIgnoringPins(text, inEffect.text())) {
            oldPins.keySet().retainAll(folders.keySet());
            oldPins.forEach(pins::putIfAbsent);
            folders.keySet()
                    .removeAll(
                            ProgramSnapshots.requiredFolders(inEffect.split()).keySet());
        }
        byte[] withOldPins = pins.equals(ProgramPins.read(text)) ? text : ProgramPins.replace(text, pins);
        PinnedText pinned = programs.pin(withOldPins, folders, fileName, PinMode.STORE, oldPins.keySet());
        SplitFile pinnedSplit = Arrays.equals(pinned.text(), text) ? split : parse.apply(pinned.text());
        if (pinnedSplit.masterFile().isEmpty()) {
            return file; // The file no longer parses, because the pins make it too long.
        }
        Map<String, DevicePart> parts = new LinkedHashMap<>(pinnedSplit.workerParts());
        parts.replaceAll((_, part) -> withPinErrors(part, pinned.faults()));
        return new ParsedFile(
                pinned.text(),
                new SplitFile(pinnedSplit.masterFile(), pinnedSplit.masterText(), parts, pinnedSplit.faults()));
    }

    /** Replaces a worker's generated services.yml (its part) with the errors, if a folder that it needs has any. */
    private static DevicePart withPinErrors(DevicePart part, Map<String, Fault> faults) {
        List<Fault> errors = Stream.concat(
                        part.file().releaseFolder().stream(),
                        part.file().microservices().values().stream()
                                .flatMap(service -> ProgramFolders.deliverables(service).stream()))
                .map(faults::get)
                .filter(Objects::nonNull)
                .filter(fault -> fault.severity() == Fault.Severity.ERROR)
                .toList();
        return errors.isEmpty() ? part : new DevicePart("", ServicesFile.empty(), errors);
    }
}
