package io.aion.ctl.create;

import io.aion.services.Spelling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The values of {@code --template}: starter microservices for a specific task, each in one language. */
enum StarterTemplate {
    /** The object detector of examples/camera-watch, for use with the user's own model. */
    DETECTOR(
            Language.PYTHON,
            "examples/camera-watch",
            "\n  # If the download of the example model fails, you can still use your own model.\n  ./fetch || true",
            "env:",
            "  # For your own model, set MODEL to a YOLO, PeopleNet or TrafficCamNet .onnx file.",
            "  MODEL: files/ssd-mobilenet-v2.tflite",
            "# Frames may show people, so AION deletes this microservice's files and logs after this time.",
            "personalData: {keep: 24h}",
            "nextService:",
            "  # The receivers of each frame and its bounding boxes, such as [{name: counter}]. With [],"
                    + " frames are not forwarded.",
            "  default: []"),
    /**
     * A microservice that sends a kanban at a fixed interval. The template uses the Java client, which keeps kanban in
     * order without waiting for RabbitMQ to confirm each one.
     */
    CYCLE(
            Language.JAVA,
            "",
            "",
            "cycle: 10ms",
            "nextService:",
            "  # The receivers of each cycle's kanban, such as [{name: control}]. Give them 'fast: yes'"
                    + " or 'inMemory: yes'.",
            "  default: []");

    private final Language language;
    private final String exampleFolder;
    private final String setupLines;
    private final List<String> entryLines;

    StarterTemplate(Language language, String exampleFolder, String setupLines, String... entryLines) {
        this.language = language;
        this.exampleFolder = exampleFolder;
        this.setupLines = setupLines;
        this.entryLines = List.of(entryLines);
    }

    Language language() {
        return language;
    }

    /** Returns the example folder from which code is copied, or an empty string if the template is self-contained. */
    String exampleFolder() {
        return exampleFolder;
    }

    /** Returns extra lines for the setup step of the generated {@code run} script, or an empty string. */
    String setupLines() {
        return setupLines;
    }

    /**
     * Returns AION's installation folder, if it contains the example.
     *
     * @param clientsDir the clients' folder: {@code clients/dist} in a clone, or {@code clients/} in the package
     */
    Optional<Path> findInstallDir(String clientsDir) {
        return findInstallDir(clientsDir, exampleFolder);
    }

    /**
     * Returns AION's installation folder, if it contains {@code subfolder}. The installation folder is two levels above
     * the clients' folder in a clone, and one level above in the package.
     */
    static Optional<Path> findInstallDir(String clientsDir, String subfolder) {
        return Stream.of("../..", "..")
                .map(relativePath -> Path.of(clientsDir)
                        .toAbsolutePath()
                        .resolve(relativePath)
                        .normalize())
                .filter(candidate -> !clientsDir.isEmpty() && Files.isDirectory(candidate.resolve(subfolder)))
                .findFirst();
    }

    /** Returns the name that is used on the command line and for the template's folder. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the microservice's entry for services.yml. The first line is not indented. */
    List<String> entryLines(String name) {
        return ServicesFileEditor.entryLines(name, entryLines);
    }

    static Optional<StarterTemplate> of(String label) {
        return Arrays.stream(values())
                .filter(template -> template.label().equals(label))
                .findFirst();
    }

    /** Returns the error message for an unknown template, with a spelling suggestion. */
    static String unknownMessage(String label) {
        List<String> labels =
                Arrays.stream(values()).map(StarterTemplate::label).toList();
        return "there is no template '" + label + "'"
                + Spelling.suggestion(label, labels)
                + "; --template takes " + String.join(", ", labels);
    }
}
