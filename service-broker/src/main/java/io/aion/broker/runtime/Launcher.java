package io.aion.broker.runtime;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Builds the process that starts a microservice instance. The program runs in a wrapper script, which records its exit
 * code. This class also sets up the session, the output file and the environment.
 *
 * @param script the wrapper script, from {@link #writeScript}
 * @param setsidPath the path of the setsid program, if available
 * @param javaHome the Java installation for microservices, if it is not inherited
 */
record Launcher(Path script, Optional<String> setsidPath, Optional<Path> javaHome) {

    /** The variables that instances inherit from AION. None of them can contain a secret of AION. */
    private static final Set<String> INHERITED_VARIABLES = Set.of(
            "PATH",
            "HOME",
            "USER",
            "LOGNAME",
            "SHELL",
            "LANG",
            "LANGUAGE",
            "TZ",
            "TMPDIR",
            "JAVA_HOME",
            "LD_LIBRARY_PATH",
            "SSL_CERT_FILE",
            "SSL_CERT_DIR",
            "XDG_RUNTIME_DIR");

    /** Finds a program on this process's {@code PATH}. */
    static Optional<String> findOnPath(String program) {
        String path = System.getenv("PATH");
        return Stream.of((path == null ? "/usr/bin:/bin" : path).split(":"))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }

    /** Returns the builder for the process of one run. */
    ProcessBuilder processBuilder(ProcessLaunch launch, RunFolder folder, String runId) {
        List<String> command = new ArrayList<>();
        setsidPath.ifPresent(command::add);
        // The script's first argument tells it whether it has a session of its own.
        command.addAll(List.of("sh", script.toString(), setsidPath.isPresent() ? "session" : "alone"));
        command.add(folder.path().toString());
        command.addAll(launch.command());
        File outputFile = folder.output(List.of()).currentFile().toFile();
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(launch.directory().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.appendTo(outputFile))
                .redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> !INHERITED_VARIABLES.contains(name) && !name.startsWith("LC_"));
        javaHome.ifPresent(java -> {
            environment.put("JAVA_HOME", java.toString());
            // Use a default PATH only if there is none, then put this Java first.
            environment.merge("PATH", "/usr/bin:/bin", (path, defaultPath) -> path);
            environment.compute("PATH", (name, path) -> java.resolve("bin") + ":" + path);
        });
        environment.putAll(launch.environment());
        environment.put(ProcessTable.MARKER_VARIABLE, runId);
        if (!launch.notFoundAt().isEmpty()) {
            // launch.sh lists these paths in its message that the program was not found.
            environment.put(
                    "not_found_at",
                    launch.notFoundAt().stream().map(Path::toString).collect(Collectors.joining(", ")));
        }
        return builder;
    }

    /** Writes the wrapper script into a folder, and returns its path. */
    static Path writeScript(Path runsFolder) throws IOException {
        try (InputStream in = LocalRuntime.class.getResourceAsStream("launch.sh")) {
            if (in == null) {
                throw new IOException("launch.sh is missing in this build of AION");
            }
            Path scriptFile = runsFolder.resolve("launch.sh");
            // Replace the script atomically, because the shells of running instances may still be reading it.
            Path tempFile = runsFolder.resolve("launch.sh.new");
            Files.copy(in, tempFile, StandardCopyOption.REPLACE_EXISTING);
            Files.setPosixFilePermissions(tempFile, PosixFilePermissions.fromString("rw-r--r--"));
            return Files.move(
                    tempFile, scriptFile, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
