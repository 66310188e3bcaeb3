package io.aion.fleet.desired;

import io.aion.services.Fault;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells each change of {@code services.yml} once: another text, or that it is missing or unreadable. {@link DesiredFile}'s lock guards it. */
final class SourceReader {

    private static final Logger log = LoggerFactory.getLogger(DesiredFile.class);

    private final ServicesSource source;
    private final long limit;
    private byte @Nullable [] seen;
    private boolean absent;
    private String unreadable = "";

    SourceReader(ServicesSource source, long limit) {
        this.source = source;
        this.limit = limit;
    }

    /**
     * Looks at the file, and calls one of the two if something has changed.
     *
     * @param hadFile whether a valid file is in effect. Without one, a missing file is no fault
     * @param text gets it in UTF-8
     */
    void read(boolean hadFile, Consumer<byte[]> text, Consumer<List<Fault>> faults) {
        try {
            switch (source.look(limit)) {
                case ServicesSource.Look.NotYet _ -> log.debug("{} has not been told yet", source.place());
                case ServicesSource.Look.Missing missing -> missing(hadFile, missing.advice(), faults);
                case ServicesSource.Look.Text(byte[] bytes) -> {
                    absent = false;
                    unreadable = "";
                    if (!Arrays.equals(seen, bytes)) {
                        seen = bytes;
                        last().ifPresent(text);
                    }
                }
            }
        } catch (IOException e) {
            if (!unreadable.equals(e.toString())) {
                unreadable = e.toString();
                seen = null;
                log.error("{} can't be read: {}; the last valid file stays in effect", source.place(), unreadable);
                faults.accept(FileFaults.unreadable(source.name(), e));
            }
        }
    }

    /** The text of the last look, in UTF-8. */
    Optional<byte[]> last() {
        return Optional.ofNullable(seen).map(bytes -> ServicesText.utf8(bytes, limit));
    }

    private void missing(boolean hadFile, String advice, Consumer<List<Fault>> faults) {
        if (absent) {
            return;
        }
        absent = true;
        seen = null;
        log.warn(
                "{} does not exist; {}",
                source.place(),
                hadFile
                        ? "the last valid file stays in effect. To run nothing, write 'microservices: {}'"
                        : "no microservice runs until it exists (" + advice + ")");
        faults.accept(hadFile ? FileFaults.missing(source.name(), source.place(), advice) : List.of());
    }
}
