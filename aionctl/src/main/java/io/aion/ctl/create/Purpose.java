package io.aion.ctl.create;

import io.aion.services.Spelling;
import io.aion.services.change.Addition;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code --template} takes: microservices that already do one kind of work. Each is written in one language. */
enum Purpose {
    /** The detector of examples/camera-watch, with a model of the user's own. */
    DETECTOR(
            Language.PYTHON,
            "examples/camera-watch",
            "\n  # Without the example's model one of your own still works.\n  ./fetch || true",
            "env:",
            "  # Your own: YOLO, PeopleNet or TrafficCamNet as .onnx.",
            "  MODEL: files/ssd-mobilenet-v2.tflite",
            "# Pictures show people: AION deletes its files, log entries and log lines after this time.",
            "personalData: {keep: 24h}",
            "nextService:",
            "  # Who receives each frame with its boxes: [{name: counter}]. An empty list ends the flow.",
            "  default: []"),
    /** A source that wakes at the start of each cycle. Java, because its client sends in order without waiting for the confirm. */
    CYCLE(
            Language.JAVA,
            "",
            "",
            "cycle: 10ms",
            "nextService:",
            "  # Who receives the kanban of each cycle: [{name: control}]. Give that one 'fast: yes' or 'inMemory: yes'.",
            "  default: []");

    private final Language language;
    private final String example;
    private final String preparation;
    private final List<String> entry;

    Purpose(Language language, String example, String preparation, String... entry) {
        this.language = language;
        this.example = example;
        this.preparation = preparation;
        this.entry = List.of(entry);
    }

    Language language() {
        return language;
    }

    /** Whose code it has; empty if the template has all of it. A clone of AION and its package have this folder. */
    String example() {
        return example;
    }

    /** What its script {@code run} also does before the first start; empty or further lines. */
    String preparation() {
        return preparation;
    }

    /**
     * AION's folder, if it has the example.
     *
     * @param clients the folder of all clients: {@code clients/dist} of a clone, or {@code clients} of the package
     */
    Optional<Path> aion(String clients) {
        return aion(clients, example);
    }

    /** AION's folder, if it has that folder. */
    static Optional<Path> aion(String clients, String needed) {
        return Stream.of("../..", "..")
                .map(up -> Path.of(clients).toAbsolutePath().resolve(up).normalize())
                .filter(aion -> !clients.isEmpty() && Files.isDirectory(aion.resolve(needed)))
                .findFirst();
    }

    /** As it is written on the command line, and its folder is called. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The lines of a microservice of this name in services.yml, the first one not indented. */
    List<String> entry(String name) {
        return Stream.concat(
                        Stream.of(
                                Addition.key(name) + ":",
                                "  command: [./" + name + "/run]",
                                ServicesEntry.STARTUP,
                                "  always: yes"),
                        entry.stream().map(line -> "  " + line))
                .toList();
    }

    static Optional<Purpose> of(String written) {
        return Arrays.stream(values())
                .filter(purpose -> purpose.label().equals(written))
                .findFirst();
    }

    /** Why it is none, with the nearest spelling. */
    static String wrong(String written) {
        List<String> labels = Arrays.stream(values()).map(Purpose::label).toList();
        return "there is no template '" + written + "'"
                + Spelling.nearest(written, labels)
                        .map(near -> " (did you mean " + near + "?)")
                        .orElse("")
                + "; --template takes " + String.join(", ", labels);
    }
}
