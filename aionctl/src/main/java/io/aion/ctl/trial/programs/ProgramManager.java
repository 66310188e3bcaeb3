package io.aion.ctl.trial.programs;

import io.aion.cache.PayloadReference;
import io.aion.ctl.CommandFailedException;
import io.aion.ctl.Env;
import io.aion.ctl.json.Json;
import io.aion.ctl.trial.engine.OutputKanban;
import io.aion.ctl.trial.engine.Stage;
import io.aion.ctl.trial.recording.Recording;
import io.aion.ctl.trial.recording.RecordingEntries;
import io.aion.kanban.Kanban;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Manages the user's programs during a test, dry run or replay. They run apart from the live pipeline in a
 * {@link Sandbox}, a temporary home folder with its own RabbitMQ, which starts on first use.
 */
public final class ProgramManager implements AutoCloseable {

    /**
     * The subfolder of Data for copies of input files. Its name can't clash with an instance's folder, because those
     * end in a number.
     */
    private static final String INPUT_FOLDER = "given";

    private final Env env;
    private final ServicesFile servicesFile;
    private final Path servicesDir;
    private final Duration timeout;
    private final List<ProgramStage> stages = new ArrayList<>();
    private @Nullable Sandbox sandbox;
    private long copyCount;

    /**
     * Creates the manager without starting anything.
     *
     * @param servicesDir the folder that contains services.yml
     * @param timeout the timeout for a program to start, and to answer one kanban
     */
    public ProgramManager(Env env, ServicesFile servicesFile, Path servicesDir, Duration timeout) {
        this.env = env;
        this.servicesFile = servicesFile;
        this.servicesDir = servicesDir;
        this.timeout = timeout;
    }

    /**
     * Creates the stage that represents one instance in the simulated pipeline. The instance's process starts when the
     * first kanban arrives.
     */
    public Stage createStage(Microservice service, int instanceNumber) {
        ProgramStage stage = new ProgramStage(
                new ProgramLaunch(env, servicesFile, servicesDir, service, instanceNumber), this::sandbox, timeout);
        stages.add(stage);
        return stage;
    }

    /**
     * Copies the files of a recorded kanban to protect the originals, and returns a kanban that refers to the copies.
     * Returns empty if files are missing, or if the kanban has payloads. Payloads are binary data stored outside the
     * kanban, and are not recorded.
     */
    public Optional<OutputKanban> withCopiedFiles(OutputKanban kanban, Json entry, Recording recording) {
        if (kanban.kanban().metadata().containsKey(RecordingEntries.PAYLOADS_KEY)) {
            return Optional.empty();
        }
        if (kanban.kanban().fileList().isEmpty()) {
            // Redirect dataPath even without files, because programs write there.
            return Optional.of(
                    kanban.withKanban(kanban.kanban().withFiles(inputFolder().toString(), List.of())));
        }
        Path folder = inputFolder().resolve(Long.toString(++copyCount));
        try {
            return recording
                    .copyFiles(entry, folder)
                    .map(names -> kanban.withKanban(kanban.kanban().withFiles(folder.toString(), names)));
        } catch (IOException e) {
            throw CommandFailedException.failed("could not copy the files of kanban " + kanban.id() + ": " + e);
        }
    }

    /** Copies a file to where the clients look for the payload with this reference. */
    public void storePayload(PayloadReference reference, Path file) {
        Path folder = sandbox().home().resolve(Path.of("Data", reference.of(), "payload"));
        try {
            Files.copy(file, Files.createDirectories(folder).resolve(reference.key()));
        } catch (IOException e) {
            throw CommandFailedException.failed("could not copy the payload " + file + ": " + e);
        }
    }

    /** Deletes the copied files. Keeps the most recent copies, because their kanban may not be processed yet. */
    public void deleteCopies() {
        if (copyCount == 0) {
            return;
        }
        Path latest = inputFolder().resolve(Long.toString(copyCount));
        try (Stream<Path> paths = Files.walk(inputFolder())) {
            paths.filter(path -> !path.startsWith(latest) && !path.equals(inputFolder()))
                    .sorted(Comparator.reverseOrder())
                    .forEach(path -> path.toFile().delete());
        } catch (IOException e) {
            throw CommandFailedException.failed("could not delete the temporary files in " + inputFolder() + ": " + e);
        }
    }

    /**
     * Prepares a kanban for the live pipeline. Returns empty if it has payloads, or files that exist only in the
     * sandbox.
     */
    public Optional<Kanban> forLivePipeline(Kanban kanban) {
        if (kanban.metadata().containsKey(RecordingEntries.PAYLOADS_KEY)) {
            return Optional.empty();
        }
        String sandboxHome = sandbox == null ? null : sandbox.home().toString();
        if (sandboxHome == null
                || Stream.concat(Stream.of(kanban.dataPath()), kanban.fileList().stream())
                        .noneMatch(path -> path.startsWith(sandboxHome))) {
            return Optional.of(kanban);
        }
        // The kanban refers to the sandbox. If only its dataPath does, clear the dataPath.
        return kanban.fileList().isEmpty() ? Optional.of(kanban.withFiles("", List.of())) : Optional.empty();
    }

    /** Stops the programs, but keeps the sandbox for reuse. */
    public void stop() {
        stages.forEach(ProgramStage::kill);
        stages.clear();
    }

    @Override
    public void close() {
        stop();
        if (sandbox != null) {
            sandbox.close();
        }
    }

    private Path inputFolder() {
        Path folder = sandbox().home().resolve("Data").resolve(INPUT_FOLDER);
        folder.toFile().mkdirs();
        return folder;
    }

    private Sandbox sandbox() {
        if (sandbox == null) {
            env.printErrNow("starting a temporary RabbitMQ for your programs");
            try {
                sandbox = new Sandbox(env, servicesDir);
            } catch (IOException e) {
                throw CommandFailedException.failed("could not start RabbitMQ for your programs: " + e);
            }
        }
        return sandbox;
    }
}
