package io.aion.fleet.desired;

import io.aion.services.DevicePart;
import io.aion.services.Fault;
import io.aion.services.Fault.Severity;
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

/** What a text would mean. */
public final class ServicesText {

    private ServicesText() {}

    /** What lies there, in UTF-8; nothing where there is no whole text to read. */
    static Optional<byte[]> there(ServicesSource source, long limit) {
        try {
            return source.look(limit) instanceof ServicesSource.Look.Text(byte[] text)
                            && text.length > 0
                            && text.length <= limit
                    ? Optional.of(TextEncoding.toUtf8(text))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // the reason is among the faults of the file
        }
    }

    /** What is kept and shown is UTF-8. A file over the limit was not read whole, and half of it must not become right. */
    public static byte[] utf8(byte[] content, long limit) {
        return content.length > limit ? content : TextEncoding.toUtf8(content);
    }

    /**
     * Reads a file for this device and its workers.
     *
     * @param limit bytes it may have
     * @param inEffect the file that runs. A worker may lack a value or a secret of it, and is held then. That does not keep the others
     *     from getting a new file
     */
    static SplitFile parse(byte[] content, String name, long limit, FleetFacts fleet, ParsedFile inEffect) {
        if (content.length > limit) {
            return SplitFile.wrong(List.of(new Fault(
                    Severity.ERROR,
                    name,
                    1,
                    1,
                    "the file has more than " + limit + " bytes",
                    "raise aion.service-broker.file-limit, or use several devices")));
        }
        SplitFile split = ServicesSplitter.split(
                content, name, fleet.workers(), fleet.joined(), () -> ServicesParser.parse(content, name));
        boolean same = ProgramPins.sameFile(content, inEffect.text());
        List<Fault> lost = same
                ? List.of()
                : LostWorkersCheck.errors(
                        content, name, fleet.workers(), inEffect.split().workers());
        if (!lost.isEmpty()) {
            // The warning at the same place would say less.
            Stream<Fault> others = split.faults().stream()
                    .filter(fault -> lost.stream()
                            .noneMatch(one -> one.line() == fault.line() && one.column() == fault.column()));
            return SplitFile.wrong(Stream.concat(lost.stream(), others).toList());
        }
        if (split.own().isEmpty() || !Applied.anyError(split.faults())) {
            return split;
        }
        return same || holdsNoFurtherWorker(split, inEffect.split(), fleet)
                ? new SplitFile(split.own(), split.ownText(), split.workers(), FileFaults.asWarnings(split.faults()))
                : SplitFile.wrong(split.faults());
    }

    /** Whether each error in a worker's part is one that the worker has already. */
    private static boolean holdsNoFurtherWorker(SplitFile next, SplitFile before, FleetFacts fleet) {
        return fleet.workers().stream()
                .filter(worker -> !worker.removed())
                .allMatch(worker -> errors(before, worker.name()).containsAll(errors(next, worker.name())));
    }

    private static List<String> errors(SplitFile file, String worker) {
        return file.workers().get(worker) instanceof DevicePart part
                ? part.errors().stream().map(Fault::message).toList()
                : List.of();
    }
}
