package io.aion.broker.runtime;

import io.aion.programs.ContentHash;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A process to start, with nothing left open.
 *
 * @param command program and arguments
 * @param directory working directory
 * @param environment all variables that AION or the file gives; secrets among them
 * @param queue queue it reads; empty for one without kanban
 * @param secrets values that nobody may see, in its output for instance; longest first
 * @param notFoundAt each place where AION looked for a relative program in vain; empty if it found the program
 */
public record ProcessLaunch(
        List<String> command,
        Path directory,
        Map<String, String> environment,
        String queue,
        List<String> secrets,
        List<Path> notFoundAt)
        implements Launch {

    public ProcessLaunch {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
        secrets = List.copyOf(secrets);
        notFoundAt = List.copyOf(notFoundAt);
    }

    /**
     * A digest of it: a running instance with another one was started from another definition. The scale is left out: one
     * more number, or one less, is no reason to end the others.
     */
    @Override
    public String fingerprint() {
        StringBuilder text = new StringBuilder();
        command.forEach(part -> add(text, "command", part));
        add(text, "directory", directory.toString());
        add(text, "queue", queue);
        new TreeMap<>(environment).forEach((name, value) -> {
            if (!name.equals(Variables.SCALE)) {
                add(text, name, value);
            }
        });
        return ContentHash.half(text.toString().getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public long programChecksum() {
        return ProgramFiles.checksum(command, directory);
    }

    private static void add(StringBuilder text, String name, String value) {
        text.append(name).append('\0').append(value).append('\0');
    }

    /** Shows names of variables, no values. */
    @Override
    public String toString() {
        return "ProcessLaunch[command=" + command.getFirst() + " ..., directory=" + directory + ", environment="
                + environment.keySet() + "]";
    }
}
