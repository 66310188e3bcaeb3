package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.ExitCode;
import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.AionCommand;
import io.aion.ctl.command.InputFile;
import io.aion.ctl.command.OutputOption;
import io.aion.services.split.OfflineFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class for commands that submit the services.yml given with {@code --file}. */
@Command
abstract class FileCommand extends AionCommand {

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            required = true,
            description = "services.yml or project.yml; '-' reads standard input.")
    private String file = "";

    @Mixin
    private final OutputOption output = new OutputOption();

    /**
     * Reads the services.yml, and tells AION which local files it refers to, without uploading them yet.
     *
     * <p>First checks the CSV lists of machines, tags and alarm limits, if the file was read from disk. An error in a
     * list refuses only a file with the setting {@code machines}, because earlier releases accepted any other file.
     */
    FileChange prepareChange(AionApi api, ProgramBuild build) {
        String text = InputFile.read(env(), file, ExitCode.WRONG_FILE);
        String name = InputFile.displayName(file);
        Optional<Path> folder = file.equals("-")
                ? Optional.empty()
                : Optional.ofNullable(Path.of(file).toAbsolutePath().normalize().getParent());
        // Parse only if necessary: loading the parser takes longer than the rest of the command.
        if (folder.isPresent() && Stream.of("machines", "limits", ".csv").anyMatch(text::contains)) {
            OfflineFile parsed = OfflineFile.read(text.getBytes(StandardCharsets.UTF_8), name, Set.of());
            if (text.contains("machines")) {
                CsvListValidator.validate(env(), folder.get(), parsed.splitFile(), () -> invalidRowsInEffect(api));
            } else {
                CsvListValidator.report(env(), folder.get(), parsed.splitFile());
            }
        }
        FileChange change = new FileChange(env(), output, name, text, folder);
        change.announceFiles(api, build);
        return change;
    }

    /** Asks AION for the invalid rows of its limits files. Returns none if AION is unreachable or too old to tell. */
    private static Set<String> invalidRowsInEffect(AionApi api) {
        try {
            return Set.copyOf(api.get("/api/file/invalid-rows").texts());
        } catch (CommandFailedException e) {
            return Set.of();
        }
    }
}
