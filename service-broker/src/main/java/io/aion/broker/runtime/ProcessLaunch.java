package io.aion.broker.runtime;

import io.aion.programs.ContentHash;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The fully resolved definition of a local process.
 *
 * @param command the program and its arguments
 * @param directory the working directory
 * @param environment all variables from AION and services.yml, including secrets
 * @param queue the queue that the process reads, or empty if it uses no kanban
 * @param secrets the values to mask
 * @param notFoundAt the paths that were searched in vain for a program with a relative path; empty if the program was
 *     found
 * @param stopTimeout the time between SIGTERM and SIGKILL; empty for the runtime's default
 */
public record ProcessLaunch(
        List<String> command,
        Path directory,
        Map<String, String> environment,
        String queue,
        List<String> secrets,
        List<Path> notFoundAt,
        Optional<Duration> stopTimeout)
        implements Launch {

    public ProcessLaunch {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
        secrets = List.copyOf(secrets);
        notFoundAt = List.copyOf(notFoundAt);
    }

    /**
     * Returns a digest of the definition. It ignores the scale, because adding or removing an instance should not
     * restart the others.
     */
    @Override
    public String fingerprint() {
        StringBuilder text = new StringBuilder();
        command.forEach(part -> appendField(text, "command", part));
        appendField(text, "directory", directory.toString());
        appendField(text, "queue", queue);
        new TreeMap<>(environment).forEach((name, value) -> {
            if (!name.equals(Variables.SCALE_VARIABLE)) {
                appendField(text, name, value);
            }
        });
        return ContentHash.shortHash(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public long programChecksum() {
        return ProgramFiles.checksum(command, directory);
    }

    private static void appendField(StringBuilder text, String name, String value) {
        text.append(name).append('\0').append(value).append('\0');
    }

    /** Omits the arguments and the values of variables. */
    @Override
    public String toString() {
        return "ProcessLaunch[command=" + command.getFirst() + " ..., directory=" + directory + ", environment="
                + environment.keySet() + "]";
    }
}
