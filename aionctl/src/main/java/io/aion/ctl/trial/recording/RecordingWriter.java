package io.aion.ctl.trial.recording;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Writes a recording to a file: as CSV if the name ends with {@code .csv}, and otherwise as JSON Lines. Only the file's
 * owner may read the file.
 */
public final class RecordingWriter {

    private final Recording recording;
    private final Path file;
    private final boolean withFiles;
    private final SortedSet<String> services = new TreeSet<>();
    private long written;
    private long skipped;

    /**
     * Creates a writer.
     *
     * @param withFiles whether to also copy each kanban's files into the folder {@code FILE.files}
     */
    public RecordingWriter(Recording recording, Path file, boolean withFiles) {
        this.recording = recording;
        this.file = file;
        this.withFiles = withFiles;
    }

    /**
     * Writes the file atomically.
     *
     * @throws CommandFailedException if the file can't be written
     */
    public void write() {
        try {
            Path lines = temporary();
            try (Writer out = Files.newBufferedWriter(lines)) {
                recording.read(entry -> {
                    if (Entries.isKanban(entry)) {
                        write(entry, out);
                    }
                });
            }
            Path complete = lines;
            if (RecordingFile.isCsv(file)) {
                complete = temporary();
                CsvWriter.write(new RecordingFile(lines), complete);
                Files.delete(lines);
            }
            Files.move(complete, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException | UncheckedIOException e) {
            throw CommandFailedException.usage("'" + file + "' can't be written: " + e);
        }
    }

    /** Returns the number of kanban that were written. */
    public long written() {
        return written;
    }

    /** Returns the number of kanban that were skipped because their files no longer exist. */
    public long skipped() {
        return skipped;
    }

    /** Returns the senders of the written kanban. */
    public SortedSet<String> services() {
        return services;
    }

    private Path temporary() throws IOException {
        Path path = Files.createTempFile(file.toAbsolutePath().getParent(), ".recording-", "");
        path.toFile().deleteOnExit();
        return path;
    }

    private void write(Json entry, Writer out) {
        try {
            Json line = entry;
            if (withFiles && !entry.items("fileList").isEmpty()) {
                String folder = file.getFileName() + ".files/" + (written + skipped + 1);
                Optional<List<String>> names = recording.copyFiles(entry, file.resolveSibling(folder));
                if (names.isEmpty()) {
                    skipped++;
                    return;
                }
                line = entry.with("dataPath", Json.of(folder))
                        .with(
                                "fileList",
                                new Json.Arr(names.get().stream().map(Json::of).toList()));
            }
            out.append(JsonWriter.line(line)).append('\n');
            services.add(entry.text("service"));
            written++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
