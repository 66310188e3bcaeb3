package io.aion.spring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers across restarts when each instance last opened its gRPC stream of kanban. Each mark is an empty file in
 * {@code Data/.streams}, because status-kanban's pod can write there and the service broker can read it.
 */
public final class StreamMarks {

    private static final Logger LOG = LoggerFactory.getLogger(StreamMarks.class);

    private final Path folder;

    public StreamMarks(AionHome home) {
        folder = home.data().resolve(".streams");
    }

    /**
     * Records that an instance of services.yml has opened a stream now, or has closed it itself. A failure is only
     * logged.
     */
    public void mark(String service, int number, boolean isOpen) {
        try {
            Files.createDirectories(folder);
            Path file = Files.write(fileOf(service, number), new byte[0]);
            if (!isOpen) {
                // Dated before any run. A missing mark would mean a run from a release that wrote none.
                Files.setLastModifiedTime(file, FileTime.from(Instant.EPOCH));
            }
        } catch (IOException e) {
            LOG.warn(
                    "could not record in {} whether {} has an open gRPC stream of kanban: {}",
                    folder,
                    service,
                    e.toString());
        }
    }

    /** Returns when the instance last opened a stream, by the wall clock, or 1970 if it has closed the stream itself. */
    public Optional<Instant> lastOpened(String service, int number) {
        return new AtomicFile(fileOf(service, number)).lastModified();
    }

    private Path fileOf(String service, int number) {
        return folder.resolve(service + "_" + number);
    }
}
