package io.aion.broker.desired;

import io.aion.services.Fault;
import io.aion.services.Fault.Severity;
import io.aion.services.ServicesParser;
import io.aion.services.split.ServicesSplitter;
import io.aion.services.split.SplitFile;
import io.aion.services.yaml.TextEncoding;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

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
     * @param inEffect whether it is the file in effect. A worker that has joined since may lack a value; that holds up only this
     *     worker. In a new file it is an error
     */
    static SplitFile parse(byte[] content, String name, long limit, FleetFacts fleet, boolean inEffect) {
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
        if (split.own().isEmpty() || !Applied.anyError(split.faults())) {
            return split;
        }
        return inEffect
                ? new SplitFile(split.own(), split.ownText(), split.workers(), FileFaults.asWarnings(split.faults()))
                : SplitFile.wrong(split.faults());
    }

    /** The same for a revision, which an AION has accepted before. */
    static SplitFile parseAccepted(byte[] content, String name, FleetFacts fleet) {
        return ServicesSplitter.splitAccepted(content, name, fleet.workers(), fleet.joined());
    }
}
