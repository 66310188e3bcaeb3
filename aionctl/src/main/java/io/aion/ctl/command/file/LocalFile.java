package io.aion.ctl.command.file;

import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
import io.aion.ctl.Failure;
import io.aion.ctl.command.InputFile;
import io.aion.ctl.output.Table;
import io.aion.services.Fault;
import io.aion.services.split.OfflineFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * A {@code services.yml} without errors that a command reads itself, without asking AION.
 *
 * @param path as it was named; {@code -} for standard input
 */
public record LocalFile(Path path, OfflineFile read) {

    /**
     * Reads a file, or the one in a folder, and says its warnings.
     *
     * @param workers names of devices that count as joined
     * @throws Failure if it has errors, after saying all of them
     */
    public static LocalFile of(Env env, Path named, Set<String> workers) {
        Path path = named;
        if (Files.isDirectory(named)) {
            Path project = named.resolve("project.yml");
            path = named.resolve("services.yml");
            path = (!Files.exists(path) && Files.exists(project) ? project : path).normalize();
        }
        String name = InputFile.called(path.toString());
        byte[] content =
                InputFile.text(env, path.toString(), ExitCode.WRONG_FILE).getBytes(StandardCharsets.UTF_8);
        OfflineFile read = OfflineFile.read(content, name, workers);
        say(env, name, read.split().faults());
        return new LocalFile(path, read);
    }

    /** Says the faults of a file, and ends the command if one is an error. */
    public static void say(Env env, String name, List<Fault> faults) {
        faults.forEach(fault -> env.say(Table.printable(fault.toString())));
        if (faults.stream().anyMatch(fault -> fault.severity() == Fault.Severity.ERROR)) {
            throw new Failure(ExitCode.WRONG_FILE, name + " has errors");
        }
    }

    /** The folder in which it lies. */
    public Path folder() {
        return path.toAbsolutePath().normalize().resolve("..").normalize();
    }
}
