package io.aion.ctl.trial.recording;

import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A file in JSON Lines, as {@link RecordingWriter} writes it. A {@code dataPath} in it may be relative to the file's folder. */
public final class RecordingFile implements Recording {

    private static final String HOW = "aionctl get kanban --save FILE.jsonl writes a recording";

    private final Path file;
    private final Instant from;
    private final Instant to;
    private volatile double progress;

    /** All of that file. */
    public RecordingFile(Path file) {
        this(file, Instant.MIN, Instant.MAX);
    }

    private RecordingFile(Path file, Instant from, Instant to) {
        this.file = file;
        this.from = from;
        this.to = to;
    }

    /** Returns the time of the last entry, or {@link Instant#EPOCH} if there is none. */
    @Override
    public Instant read(Consumer<Json> entry) {
        Instant last = Instant.EPOCH;
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            double size = Files.size(file);
            long number = 0;
            long read = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                number++;
                read += line.length() + 1;
                progress = Math.min(1, read / size);
                if (line.isBlank()) {
                    continue;
                }
                Json json;
                Instant at;
                try {
                    json = JsonReader.read(line.charAt(0) == '\uFEFF' ? line.substring(1) : line);
                    at = Entries.at(json);
                } catch (IllegalArgumentException | DateTimeParseException e) {
                    throw new Failure(
                            ExitCode.WRONG_FILE,
                            file + ":" + number + ": error: this is no recorded kanban (" + HOW + ")");
                }
                if (!at.isBefore(from) && at.isBefore(to)) {
                    last = at.isAfter(last) ? at : last;
                    entry.accept(json);
                }
            }
            return last;
        } catch (CharacterCodingException e) {
            throw new Failure(ExitCode.WRONG_FILE, file + " is not UTF-8 (" + HOW + ")");
        } catch (IOException e) {
            String reason = e instanceof NoSuchFileException ? "there is no such file" : e.toString();
            throw new Failure(ExitCode.USAGE, "'" + file + "' can't be read: " + reason);
        }
    }

    @Override
    public Recording between(Instant start, Instant end) {
        return new RecordingFile(file, start.isAfter(from) ? start : from, end.isBefore(to) ? end : to);
    }

    @Override
    public double progress() {
        return progress;
    }

    @Override
    public Optional<List<String>> copyFiles(Json entry, Path folder) throws IOException {
        Path dataPath =
                file.toAbsolutePath().resolveSibling(entry.at("dataPath").text());
        List<Path> files = entry.at("fileList").items().stream()
                .map(name -> dataPath.resolve(name.text()))
                .toList();
        if (!files.stream().allMatch(Files::isRegularFile)) {
            return Optional.empty();
        }
        List<String> names = Entries.fileNames(entry);
        for (int i = 0; i < files.size(); i++) {
            Path copy = folder.resolve(names.get(i));
            Files.createDirectories(copy.getParent());
            Files.copy(files.get(i), copy);
        }
        return Optional.of(names);
    }
}
