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

/** Where the last two runs begin in an instance's output, as {@link OutputPlaces} counts its bytes. */
final class RunStarts {

    private final OutputLog output;
    private final OutputPlaces places;
    private final Path file;

    RunStarts(OutputLog output) {
        this.output = output;
        places = output.places();
        file = places.runs();
    }

    /** Notes that a run begins at the end of the output. */
    void begin() throws IOException {
        String before = read().stream().findFirst().map(start -> " " + start).orElse("");
        Files.writeString(file, (places.cutSoFar() + output.size()) + before + "\n");
    }

    /**
     * The last lines of the newest run that has ended; empty if there is none.
     *
     * @param running whether the newest run goes on
     */
    Optional<String> previous(boolean running, int lines) {
        try {
            long cut = places.cutSoFar();
            List<Long> starts = read().stream().map(start -> start - cut).toList();
            if (starts.size() < (running ? 2 : 1)) {
                return Optional.empty();
            }
            return Optional.of(
                    running
                            ? output.between(starts.get(1), starts.get(0), lines)
                            : output.between(starts.get(0), output.size(), lines));
        } catch (IOException e) {
            throw new UncheckedIOException(file + " can't be read", e);
        }
    }

    /** Newest first; none if a power cut has left half of the file. */
    private List<Long> read() throws IOException {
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
