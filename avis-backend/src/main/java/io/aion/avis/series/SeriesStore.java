package io.aion.avis.series;

import io.aion.services.ShowItem.FieldPath;
import io.aion.spring.AtomicFile;
import io.aion.spring.ProblemException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the time series for all charts in memory, and saves each series in its own file. A series aggregates its values
 * into time buckets ("steps"). A save normally appends only the steps that have changed.
 */
public final class SeriesStore {

    private static final Logger LOG = LoggerFactory.getLogger(SeriesStore.class);

    /**
     * The size at which a file is rewritten instead of appended to. It is three times the size of a full series, and is
     * reached about three times a day.
     */
    private static final long MAX_FILE_BYTES = 450_000;

    private final Path folder;
    private final Clock clock;
    private final Map<FieldPath, TimeSeries> seriesByField = new HashMap<>();
    private final Set<FieldPath> changedFields = new HashSet<>();
    /** The fields whose file holds everything except the unsaved changes, so that a save only needs to append. */
    private final Set<FieldPath> appendableFields = new HashSet<>();

    /** Creates a store. The folder is created with the first file. */
    public SeriesStore(Path folder, Clock clock) {
        this.folder = folder;
        this.clock = clock;
    }

    /**
     * Sets the fields to record. The file of any other field remains for 7 days after its last write, so that a mistake
     * in services.yml loses no history.
     *
     * @param formerNames returns the names that a field had before microservices were renamed. A newly recorded field
     *     continues the newest file of any of its names
     */
    public synchronized void recordOnly(Set<FieldPath> fields, Function<FieldPath, Stream<FieldPath>> formerNames) {
        seriesByField.keySet().retainAll(fields);
        changedFields.retainAll(fields);
        appendableFields.retainAll(fields);
        fields.forEach(field -> seriesByField.computeIfAbsent(field, _ -> {
            FieldPath newest = Stream.concat(Stream.of(field), formerNames.apply(field))
                    .max(Comparator.comparingLong(name -> fileOf(name).toFile().lastModified()))
                    .orElseThrow();
            return load(newest);
        }));
    }

    /**
     * Adds a value, if the field is being recorded.
     *
     * @param timestamp the value's timestamp in epoch milliseconds; a future time is replaced with the current time
     */
    public synchronized void add(FieldPath field, long timestamp, double value) {
        TimeSeries timeSeries = seriesByField.get(field);
        if (timeSeries != null && Double.isFinite(value)) {
            long now = clock.millis();
            timeSeries.add(Math.min(timestamp, now), value, now);
            changedFields.add(field);
        }
    }

    /**
     * Returns a field's history up to now.
     *
     * @param span the length in milliseconds, as an unvalidated request parameter
     * @throws ProblemException if the field is not recorded, or the span is not between 1 s and 7 days
     */
    public synchronized Curve curve(FieldPath field, String span) {
        TimeSeries timeSeries = seriesByField.get(field);
        if (timeSeries == null) {
            throw ProblemException.notFound(
                    "AION keeps no history of " + field
                            + ". To record this field, add a 'curve' (chart) entry for it to the 'show' list of a web page in services.yml.");
        }
        long spanMillis = span.matches("[0-9]{4,10}") ? Long.parseLong(span) : 0;
        if (spanMillis < 1_000 || spanMillis > TimeSeries.RETENTION.toMillis()) {
            throw ProblemException.badRequest(
                    "'span' must be between 1000 and " + TimeSeries.RETENTION.toMillis() + " milliseconds (7 days)");
        }
        return timeSeries.curve(Duration.ofMillis(spanMillis), clock.millis());
    }

    /** Writes the series that have changed, and deletes the files that have not been written for 7 days. */
    public synchronized void save() throws IOException {
        List<Path> appendedFiles = new ArrayList<>();
        for (FieldPath field : changedFields) {
            TimeSeries timeSeries = Objects.requireNonNull(seriesByField.get(field));
            Path file = fileOf(field);
            // The field is added back only after a successful write, so a failure causes a full rewrite next time.
            if (appendableFields.remove(field) && Files.exists(file) && Files.size(file) < MAX_FILE_BYTES) {
                Files.writeString(
                        file, "\n" + timeSeries.encodeChanges(), StandardOpenOption.APPEND, LinkOption.NOFOLLOW_LINKS);
                appendedFiles.add(file);
            } else {
                new AtomicFile(file).write(timeSeries.encodeAll());
            }
            appendableFields.add(field);
        }
        for (Path file : appendedFiles) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.force(false);
            }
        }
        changedFields.clear();
        if (Files.isDirectory(folder)) {
            Instant cutoff = clock.instant().minus(TimeSeries.RETENTION);
            try (Stream<Path> files = Files.list(folder)) {
                for (Path file : files.toList()) {
                    if (Files.getLastModifiedTime(file).toInstant().isBefore(cutoff)) {
                        Files.delete(file);
                    }
                }
            }
        }
    }

    private TimeSeries load(FieldPath field) {
        try {
            String text = new AtomicFile(fileOf(field)).read();
            return text.isEmpty() ? new TimeSeries() : TimeSeries.parse(text);
        } catch (IOException | RuntimeException e) {
            LOG.warn(
                    "the chart of {} starts without its earlier values, because {} can't be read: {}",
                    field,
                    fileOf(field),
                    e.toString());
            return new TimeSeries();
        }
    }

    /** Names the file by a hash, because a field's name may be long and contain any character. */
    private Path fileOf(FieldPath field) {
        return folder.resolve(UUID.nameUUIDFromBytes(field.toString().getBytes(StandardCharsets.UTF_8))
                .toString());
    }
}
