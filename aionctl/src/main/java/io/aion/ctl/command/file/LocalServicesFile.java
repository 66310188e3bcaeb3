package io.aion.ctl.command.file;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.ExitCode;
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
 * A valid {@code services.yml} that aionctl has parsed locally, without contacting AION.
 *
 * @param path the file's path, or {@code -} for standard input
 * @param parsed the parsed content
 */
public record LocalServicesFile(Path path, OfflineFile parsed) {

    /**
     * Reads a file, or the services.yml or project.yml in a folder, and prints its warnings and errors.
     *
     * @param workers the names of the devices to treat as joined workers
     * @throws CommandFailedException if the file has errors
     */
    public static LocalServicesFile load(Env env, Path location, Set<String> workers) {
        Path path = location;
        if (Files.isDirectory(location)) {
            Path project = location.resolve("project.yml");
            path = location.resolve("services.yml");
            path = (!Files.exists(path) && Files.exists(project) ? project : path).normalize();
        }
        String name = InputFile.displayName(path.toString());
        byte[] content =
                InputFile.read(env, path.toString(), ExitCode.WRONG_FILE).getBytes(StandardCharsets.UTF_8);
        OfflineFile parsed = OfflineFile.read(content, name, workers);
        reportFaults(env, name, parsed.splitFile().faults());
        return new LocalServicesFile(path, parsed);
    }

    /** Prints a file's warnings and errors. Throws {@link CommandFailedException} if there is an error. */
    public static void reportFaults(Env env, String name, List<Fault> faults) {
        faults.forEach(fault -> env.printErr(Table.printable(fault.toString())));
        if (faults.stream().anyMatch(fault -> fault.severity() == Fault.Severity.ERROR)) {
            throw new CommandFailedException(ExitCode.WRONG_FILE, name + " has errors");
        }
    }

    /** Returns the absolute path of the file's folder. */
    public Path folder() {
        return path.toAbsolutePath().normalize().resolve("..").normalize();
    }
}
