package io.aion.broker.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Records the offsets at which the last two runs (executions of the program) begin in an instance's output. The offsets
 * count across rotations, like those of {@link OutputOffsets}.
 */
final class RunStarts {

    private final OutputLog output;
    private final OutputOffsets offsets;
    private final Path file;

    RunStarts(OutputLog output) {
        this.output = output;
        offsets = output.offsets();
        file = offsets.runStartsFile();
    }

    /** Records that a run begins at the current end of the output. */
    void recordStart() throws IOException {
        String previousStart =
                readOffsets().stream().findFirst().map(start -> " " + start).orElse("");
        // The file has one line: the new offset, followed by the previous one.
        Files.writeString(file, (offsets.truncatedBytes() + output.size()) + previousStart + "\n");
    }

    /**
     * Returns the last lines of the most recently ended run, if there is one.
     *
     * @param isRunning whether the newest run is still alive
     */
    Optional<String> lastLinesOfEndedRun(boolean isRunning, int maxLines) {
        try {
            long truncatedBytes = offsets.truncatedBytes();
            // Make the offsets relative to the current file.
            List<Long> starts =
                    readOffsets().stream().map(start -> start - truncatedBytes).toList();
            if (starts.size() < (isRunning ? 2 : 1)) {
                return Optional.empty();
            }
            return Optional.of(
                    isRunning
                            ? output.lastBetween(starts.get(1), starts.get(0), maxLines)
                            : output.lastBetween(starts.get(0), output.size(), maxLines));
        } catch (IOException e) {
            throw new UncheckedIOException(file + " can't be read", e);
        }
    }

    /** Returns the offsets, newest first, or none if the file is missing or was damaged by a power cut. */
    private List<Long> readOffsets() throws IOException {
        try {
            String text = Files.readString(file, StandardCharsets.ISO_8859_1);
            return text.matches("[0-9]{1,18}( [0-9]{1,18})?\n")
                    ? Stream.of(text.strip().split(" ")).map(Long::valueOf).toList()
                    : List.of();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }
}
