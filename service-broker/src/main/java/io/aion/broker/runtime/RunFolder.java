package io.aion.broker.runtime;

import io.aion.broker.instances.InstanceId;
import io.aion.spring.AtomicFile;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of one instance in {@code <home>/run}. Only its owner can read it. Besides the instance's output, it
 * contains these files:
 *
 * <ul>
 *   <li>{@code record}: what was started
 *   <li>{@code pid}: the PID and start time, written by the wrapper script around the program
 *   <li>{@code exit}: the exit code, written by the same script
 *   <li>{@code stopping}: exists if a stop was requested
 *   <li>{@code secrets}: the values to mask in the output
 * </ul>
 *
 * <p>A <em>run</em> is one execution of the instance's program. A run can outlive the service broker that started it.
 * The next service broker then resumes supervising the run from these files.
 */
record RunFolder(Path path) {

    private static final Logger LOG = LoggerFactory.getLogger(RunFolder.class);

    private static final String RECORD_FILE = "record";
    private static final String SECRETS_FILE = "secrets";

    private static final String STOPPING_FILE = "stopping"; // scripts/lib/instances.sh writes it, too

    /** Returns the folder of an instance. Characters that are unsafe in a file name are encoded as {@code %xx}. */
    static RunFolder of(Path runsFolder, InstanceId id) {
        StringBuilder name = new StringBuilder();
        for (char c : id.toString().toCharArray()) {
            boolean isSafe = Character.isLetterOrDigit(c) || c == '-' || c == '_' || (c == '.' && !name.isEmpty());
            name.append(isSafe ? String.valueOf(c) : String.format(java.util.Locale.ROOT, "%%%02x", (int) c));
        }
        return new RunFolder(runsFolder.resolve(name.toString()));
    }

    /**
     * The record of a started run.
     *
     * @param fingerprint the digest of the definition that it was started with
     * @param waitingCount the number of kanban in its queue at the start, if known
     * @param startedAt the start time
     * @param outputOffset the size of the output file at the start, which earlier releases need after a rollback
     * @param stopTimeout the time between SIGTERM and SIGKILL, if services.yml sets it
     */
    record RunRecord(
            InstanceId id,
            String runId,
            String fingerprint,
            String queue,
            OptionalInt waitingCount,
            Instant startedAt,
            Path directory,
            long outputOffset,
            Optional<Duration> stopTimeout) {

        /** Returns a copy with a different start time. */
        RunRecord withStartTime(Instant time) {
            return new RunRecord(
                    id, runId, fingerprint, queue, waitingCount, time, directory, outputOffset, stopTimeout);
        }
    }

    /** Identifies a process by its PID and its start time in ticks since boot. */
    record ProcessIdentity(long pid, long startTicks) {}

    OutputLog output(List<String> secrets) {
        return new OutputLog(path, secrets);
    }

    /** Writes the record of a new run atomically, after removing the state of the previous run. */
    void write(RunRecord run, List<String> secrets) throws IOException {
        Files.createDirectories(path);
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
        clear();
        writeSecrets(secrets);
        Properties properties = new Properties();
        properties.setProperty("service", run.id().service());
        properties.setProperty("number", Integer.toString(run.id().number()));
        properties.setProperty("copy", Integer.toString(run.id().copy()));
        properties.setProperty("run", run.runId());
        properties.setProperty("fingerprint", run.fingerprint());
        properties.setProperty("queue", run.queue());
        run.waitingCount().ifPresent(waiting -> properties.setProperty("waiting", Integer.toString(waiting)));
        properties.setProperty("at", run.startedAt().toString());
        properties.setProperty("directory", run.directory().toString());
        properties.setProperty("output", Long.toString(run.outputOffset()));
        // scripts/lib/instances.sh reads this property too.
        run.stopTimeout().ifPresent(timeout -> properties.setProperty("stop", Long.toString(timeout.toSeconds())));
        Path tempFile = path.resolve(RECORD_FILE + ".new");
        try (Writer out = Files.newBufferedWriter(tempFile)) {
            properties.store(out, null);
        }
        Files.move(tempFile, path.resolve(RECORD_FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Stores the secrets in Base64, since a value may have several lines. */
    private void writeSecrets(List<String> secrets) throws IOException {
        if (secrets.equals(secrets())) {
            return;
        }
        Base64.Encoder encoder = Base64.getEncoder();
        AtomicFile.secret(path.resolve(SECRETS_FILE))
                .write(secrets.stream()
                        .map(secret -> encoder.encodeToString(secret.getBytes(StandardCharsets.UTF_8)) + "\n")
                        .collect(Collectors.joining()));
    }

    /** Returns the values to mask in the output. */
    List<String> secrets() {
        try {
            Base64.Decoder decoder = Base64.getDecoder();
            return Files.readAllLines(path.resolve(SECRETS_FILE)).stream()
                    .map(line -> new String(decoder.decode(line), StandardCharsets.UTF_8))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn(
                    "could not read {}, so secrets in this instance's output may not be masked: {}",
                    path.resolve(SECRETS_FILE),
                    e.toString());
            return List.of();
        }
    }

    /** Deletes the state of the run, but keeps its output and the secrets to mask in it. */
    void clear() throws IOException {
        for (String name : new String[] {RECORD_FILE, "pid", "exit", STOPPING_FILE}) {
            Files.deleteIfExists(path.resolve(name));
        }
    }

    /** Deletes the folder with all its files. */
    void delete() throws IOException {
        clear();
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        } catch (NoSuchFileException e) {
            return;
        }
        Files.deleteIfExists(path);
    }

    /** Returns the record of the run, or empty if it is missing or incomplete. */
    Optional<RunRecord> readRecord() {
        Properties properties = new Properties();
        try (Reader in = Files.newBufferedReader(path.resolve(RECORD_FILE))) {
            properties.load(in);
            String waiting = properties.getProperty("waiting");
            return Optional.of(new RunRecord(
                    new InstanceId(
                            requiredProperty(properties, "service"),
                            Integer.parseInt(requiredProperty(properties, "number")),
                            Integer.parseInt(requiredProperty(properties, "copy"))),
                    requiredProperty(properties, "run"),
                    requiredProperty(properties, "fingerprint"),
                    requiredProperty(properties, "queue"),
                    waiting == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(waiting)),
                    Instant.parse(requiredProperty(properties, "at")),
                    Path.of(requiredProperty(properties, "directory")),
                    Long.parseLong(requiredProperty(properties, "output")),
                    Optional.ofNullable(properties.getProperty("stop"))
                            .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))));
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private static String requiredProperty(Properties properties, String name) {
        return Objects.requireNonNull(properties.getProperty(name), name);
    }

    /** Returns the process of the run, once the wrapper script has recorded it. */
    Optional<ProcessIdentity> readProcessIdentity() {
        return readLine("pid")
                .map(line -> line.split(" "))
                .filter(parts -> parts.length == 2)
                .flatMap(parts -> {
                    try {
                        return Optional.of(new ProcessIdentity(Long.parseLong(parts[0]), Long.parseLong(parts[1])));
                    } catch (NumberFormatException e) {
                        return Optional.empty();
                    }
                });
    }

    /** Returns the exit code, once the wrapper script has recorded it. */
    OptionalInt readExitCode() {
        try {
            Optional<String> line = readLine("exit");
            return line.isPresent() ? OptionalInt.of(Integer.parseInt(line.get())) : OptionalInt.empty();
        } catch (NumberFormatException e) {
            return OptionalInt.empty();
        }
    }

    /** Returns when the exit code was recorded. */
    Optional<Instant> exitTime() {
        return modifiedTime("exit");
    }

    /**
     * Returns whether the run ended before a stop was requested. That can happen, because a shutdown of AION also
     * writes the file {@code stopping} for runs that have already ended.
     */
    boolean hasEndedBeforeStop() {
        return exitTime()
                .flatMap(ended -> modifiedTime(STOPPING_FILE).map(ended::isBefore))
                .orElse(false);
    }

    private Optional<Instant> modifiedTime(String name) {
        return new AtomicFile(path.resolve(name)).lastModified();
    }

    void markStopping() throws IOException {
        Files.writeString(path.resolve(STOPPING_FILE), "");
    }

    boolean isStopRequested() {
        return Files.exists(path.resolve(STOPPING_FILE));
    }

    /** Returns the content of a one-line file, or empty if it is missing or still being written. */
    private Optional<String> readLine(String name) {
        try {
            String text = Files.readString(path.resolve(name));
            return text.endsWith("\n") ? Optional.of(text.trim()) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
