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
    private final boolean includesFiles;
    private final SortedSet<String> senders = new TreeSet<>();
    private long writtenCount;
    private long skippedCount;

    /**
     * Creates a writer.
     *
     * @param includesFiles whether to also copy each kanban's files into the folder {@code FILE.files}
     */
    public RecordingWriter(Recording recording, Path file, boolean includesFiles) {
        this.recording = recording;
        this.file = file;
        this.includesFiles = includesFiles;
    }

    /**
     * Writes a temporary file and then moves it into place, so that the file is never partly written.
     *
     * @throws CommandFailedException if the file can't be written
     */
    public void write() {
        try {
            Path jsonLinesFile = createTempFile();
            try (Writer out = Files.newBufferedWriter(jsonLinesFile)) {
                recording.read(entry -> {
                    if (RecordingEntries.isKanban(entry)) {
                        write(entry, out);
                    }
                });
            }
            Path finishedFile = jsonLinesFile;
            if (RecordingFile.isCsv(file)) {
                finishedFile = createTempFile();
                CsvWriter.write(new RecordingFile(jsonLinesFile), finishedFile);
                Files.delete(jsonLinesFile);
            }
            Files.move(finishedFile, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException | UncheckedIOException e) {
            throw CommandFailedException.usage("'" + file + "' can't be written: " + e);
        }
    }

    /** Returns the number of kanban that were written. */
    public long writtenCount() {
        return writtenCount;
    }

    /** Returns the number of kanban that were skipped because their files no longer exist. */
    public long skippedCount() {
        return skippedCount;
    }

    /** Returns the senders of the written kanban. */
    public SortedSet<String> senders() {
        return senders;
    }

    private Path createTempFile() throws IOException {
        Path path = Files.createTempFile(file.toAbsolutePath().getParent(), ".recording-", "");
        path.toFile().deleteOnExit();
        return path;
    }

    private void write(Json entry, Writer out) {
        try {
            Json savedEntry = entry;
            if (includesFiles && !entry.items("fileList").isEmpty()) {
                String folder = file.getFileName() + ".files/" + (writtenCount + skippedCount + 1);
                Optional<List<String>> names = recording.copyFiles(entry, file.resolveSibling(folder));
                if (names.isEmpty()) {
                    skippedCount++;
                    return;
                }
                savedEntry = entry.with("dataPath", folder)
                        .with(
                                "fileList",
                                new Json.Arr(names.get().stream().map(Json::of).toList()));
            }
            out.append(JsonWriter.compact(savedEntry)).append('\n');
            senders.add(entry.text("service"));
            writtenCount++;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
