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

/**
 * Reports each change of {@code services.yml} once: a new text, or a missing or unreadable file. Guarded by the lock of
 * {@link DesiredFile}.
 */
final class SourceReader {

    private static final Logger log = LoggerFactory.getLogger(DesiredFile.class);

    private final ServicesSource source;
    private final long maxBytes;
    private byte @Nullable [] lastBytes;
    private boolean isMissing;
    private String lastError = "";

    SourceReader(ServicesSource source, long maxBytes) {
        this.source = source;
        this.maxBytes = maxBytes;
    }

    /**
     * Reads the source, and calls one of the consumers if it has changed.
     *
     * @param hasValidFile whether a valid file is in effect. Without one, a missing file is not an error
     * @param onText receives the new text in UTF-8
     */
    void checkForChange(boolean hasValidFile, Consumer<byte[]> onText, Consumer<List<Fault>> onFaults) {
        try {
            switch (source.readContent(maxBytes)) {
                case ServicesSource.SourceContent.NotLoaded _ ->
                    log.debug("{} has not been loaded yet", source.location());
                case ServicesSource.SourceContent.Missing missing ->
                    reportMissing(hasValidFile, missing.advice(), onFaults);
                case ServicesSource.SourceContent.Text(byte[] bytes) -> {
                    isMissing = false;
                    lastError = "";
                    if (!Arrays.equals(lastBytes, bytes)) {
                        lastBytes = bytes;
                        lastText().ifPresent(onText);
                    }
                }
            }
        } catch (IOException e) {
            if (!lastError.equals(e.toString())) {
                lastError = e.toString();
                lastBytes = null;
                log.error("{} can't be read: {}; the last valid file stays in effect", source.location(), lastError);
                onFaults.accept(FileFaults.unreadable(source.name(), e));
            }
        }
    }

    /** Returns the text that was last read, in UTF-8. Returns empty if the source is missing or unreadable. */
    Optional<byte[]> lastText() {
        return Optional.ofNullable(lastBytes).map(bytes -> ServicesText.toUtf8(bytes, maxBytes));
    }

    private void reportMissing(boolean hasValidFile, String advice, Consumer<List<Fault>> onFaults) {
        if (isMissing) {
            return;
        }
        isMissing = true;
        lastBytes = null;
        log.warn(
                "{} does not exist; {}",
                source.location(),
                hasValidFile
                        ? "the last valid file stays in effect. To stop all microservices, create the file with 'microservices: {}'"
                        : "no microservice will run until you create this file (" + advice + ")");
        onFaults.accept(hasValidFile ? FileFaults.missing(source.name(), source.location(), advice) : List.of());
    }
}
