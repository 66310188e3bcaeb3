package io.aion.fleet.desired;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.ProgramPins;
import io.aion.services.parser.ServicesParser;
import io.aion.services.split.LostWorkersCheck;
import io.aion.services.split.ServicesSplitter;
import io.aion.services.split.SplitFile;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decodes and validates the text of a services.yml for a device and its workers. */
public final class ServicesText {

    private ServicesText() {}

    /** Returns the source's text in UTF-8, or empty if it is missing, empty, unreadable or too large. */
    static Optional<byte[]> readIfUsable(ServicesSource source, long maxBytes) {
        try {
            return source.readContent(maxBytes) instanceof ServicesSource.SourceContent.Text(byte[] text)
                            && text.length > 0
                            && text.length <= maxBytes
                    ? Optional.of(TextEncoding.toUtf8(text))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // DesiredFile reports the reason when it reads the source.
        }
    }

    /**
     * Converts a text to UTF-8. A text over the limit is returned unchanged: it was cut off when read, and a conversion
     * could shrink it enough to pass the size check.
     */
    public static byte[] toUtf8(byte[] content, long maxBytes) {
        return content.length > maxBytes ? content : TextEncoding.toUtf8(content);
    }

    /**
     * Parses a file, and splits it into one services.yml (a part) for this device and one for each of its worker
     * devices.
     *
     * @param maxBytes the maximum size in bytes
     * @param inEffect the running file. If a worker already has an error with that file, such as a missing secret, the
     *     same error does not block the new file for the other devices
     */
    static SplitFile parse(byte[] content, String fileName, long maxBytes, FleetFacts fleet, ParsedFile inEffect) {
        if (content.length > maxBytes) {
            return SplitFile.invalid(FileFaults.error(
                    fileName,
                    "the file has more than " + maxBytes + " bytes",
                    "raise aion.service-broker.file-limit, or split the microservices across several devices"));
        }
        SplitFile split = ServicesSplitter.split(
                content,
                fileName,
                fleet.workers(),
                fleet.joinedDevices(),
                () -> ServicesParser.parse(content, fileName));
        boolean isUnchanged = ProgramPins.equalIgnoringPins(content, inEffect.text());
        // Reject a changed file in which a typo in targetNode would stop a microservice on all its workers.
        List<Fault> lostWorkerErrors = isUnchanged
                ? List.of()
                : LostWorkersCheck.errors(
                        content, fileName, fleet.workers(), inEffect.split().workerParts());
        if (!lostWorkerErrors.isEmpty()) {
            // The parser has issued less specific warnings at the same positions. Drop those warnings.
            Stream<Fault> otherFaults = split.faults().stream()
                    .filter(fault -> lostWorkerErrors.stream()
                            .noneMatch(error -> error.line() == fault.line() && error.column() == fault.column()));
            return SplitFile.invalid(
                    Stream.concat(lostWorkerErrors.stream(), otherFaults).toList());
        }
        // masterFile() is this device's part, and is empty if the whole file is invalid.
        if (split.masterFile().isEmpty() || !ApplyResult.containsError(split.faults())) {
            return split;
        }
        // Only the workers' files have errors. Accept the file if it is unchanged, or if those errors are not new.
        return isUnchanged || addsNoWorkerErrors(split, inEffect.split(), fleet)
                ? new SplitFile(
                        split.masterFile(),
                        split.masterText(),
                        split.workerParts(),
                        FileFaults.asWarnings(split.faults()))
                : SplitFile.invalid(split.faults());
    }

    /** Returns whether every error in a worker's part already exists in the running file. */
    private static boolean addsNoWorkerErrors(SplitFile next, SplitFile before, FleetFacts fleet) {
        return fleet.workers().stream()
                .filter(worker -> !worker.removed())
                .allMatch(
                        worker -> errorMessages(before, worker.name()).containsAll(errorMessages(next, worker.name())));
    }

    private static List<String> errorMessages(SplitFile file, String worker) {
        return file.workerParts().get(worker) instanceof DevicePart part
                ? part.errors().stream().map(Fault::message).toList()
                : List.of();
    }
}
