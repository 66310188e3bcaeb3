package io.aion.ctl.trial.recording;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.output.Table;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads a recording from a JSON Lines or CSV file. A relative {@code dataPath} is resolved against the file's folder.
 */
public final class RecordingFile implements Recording {

    private static final String USAGE_HINT = "to create a recording, run: aionctl get kanban --save FILE";

    private static final String TIME_ERROR = "'at' must be a time with its zone, such as 2026-01-31T10:20:30Z";

    private final Path file;
    private final Optional<ZoneId> zone;
    private final Instant from;
    private final Instant to;
    private volatile double progress;

    /** Creates a reader for the whole file. */
    public RecordingFile(Path file) {
        this(file, Optional.empty());
    }

    /** Creates a reader for the whole file. {@code zone} applies to CSV times without an offset. */
    public RecordingFile(Path file, Optional<ZoneId> zone) {
        this(file, zone, Instant.MIN, Instant.MAX);
    }

    private RecordingFile(Path file, Optional<ZoneId> zone, Instant from, Instant to) {
        this.zone = zone;
        this.file = file;
        this.from = from;
        this.to = to;
    }

    static boolean isCsv(Path file) {
        return file.toString().toLowerCase(Locale.ROOT).endsWith(".csv");
    }

    /**
     * Passes the entries within the time range to the consumer, in file order. Returns the latest time among those
     * entries, or {@link Instant#EPOCH} if there are none.
     */
    @Override
    public Instant read(Consumer<Json> consumer) {
        Instant latest = Instant.EPOCH;
        CsvReader csvReader = new CsvReader(file, zone);
        boolean isCsvFile = isCsv(file);
        long lineNumber = 0;
        try (TextLineReader lines = new TextLineReader(file)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                lineNumber++;
                progress = lines.progress();
                Json entry;
                Instant sentAt;
                try {
                    entry = (isCsvFile ? csvReader.readLine(line) : parseJsonLine(line)).orElse(null);
                    if (entry == null) {
                        continue;
                    }
                    sentAt = RecordingEntries.sentAt(entry);
                } catch (IllegalArgumentException | DateTimeParseException e) {
                    throw parseError(
                            lineNumber,
                            e instanceof DateTimeParseException ? TIME_ERROR : String.valueOf(e.getMessage()));
                }
                if (!sentAt.isBefore(from) && sentAt.isBefore(to)) {
                    latest = sentAt.isAfter(latest) ? sentAt : latest;
                    consumer.accept(entry);
                }
            }
        } catch (CharacterCodingException e) {
            throw new CommandFailedException(ExitCode.WRONG_FILE, file + " is not UTF-8 (save it as UTF-8)");
        } catch (IOException e) {
            String reason = e instanceof NoSuchFileException ? "there is no such file" : e.toString();
            throw CommandFailedException.usage("'" + file + "' can't be read: " + reason);
        }
        if (isCsvFile && csvReader.errorAtEnd().orElse(null) instanceof String reason) {
            throw parseError(lineNumber, reason);
        }
        return latest;
    }

    private static Optional<Json> parseJsonLine(String line) {
        return line.isBlank() ? Optional.empty() : Optional.of(JsonReader.read(line));
    }

    private CommandFailedException parseError(long lineNumber, String reason) {
        return new CommandFailedException(
                ExitCode.WRONG_FILE,
                file + ":" + lineNumber + ": error: not a recorded kanban: " + Table.printable(reason) + " ("
                        + USAGE_HINT + ")");
    }

    @Override
    public Recording between(Instant start, Instant end) {
        return new RecordingFile(file, zone, start.isAfter(from) ? start : from, end.isBefore(to) ? end : to);
    }

    @Override
    public double progress() {
        return progress;
    }

    @Override
    public Optional<List<String>> copyFiles(Json entry, Path folder) throws IOException {
        Path dataPath = file.toAbsolutePath().resolveSibling(entry.text("dataPath"));
        List<Path> files = entry.items("fileList").stream()
                .map(name -> dataPath.resolve(name.text()))
                .toList();
        if (!files.stream().allMatch(Files::isRegularFile)) {
            return Optional.empty();
        }
        List<String> names = RecordingEntries.fileNames(entry);
        for (int i = 0; i < files.size(); i++) {
            Path copy = folder.resolve(names.get(i));
            Files.createDirectories(copy.getParent());
            Files.copy(files.get(i), copy);
        }
        return Optional.of(names);
    }
}
