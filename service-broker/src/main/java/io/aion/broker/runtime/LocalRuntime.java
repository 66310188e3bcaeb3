package io.aion.broker.runtime;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Run;
import io.aion.broker.runtime.RunFolder.RunRecord;
import io.aion.spring.AionHome;
import io.aion.spring.Notices;
import io.aion.spring.RandomText;
import io.aion.spring.SerialScheduler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs instances as local Linux processes. Each instance gets its own session, if {@code setsid} is installed, and
 * writes its output and exit code to files. It therefore survives a crash of AION and can be adopted by the next
 * service broker.
 *
 * <p>A <em>run</em> is one execution of an instance's program. Its {@link RunFolder} holds those files and a record of
 * what was started. To adopt a run means to resume supervising it from that folder.
 */
public final class LocalRuntime implements InstanceRuntime {

    private static final Logger LOG = LoggerFactory.getLogger(LocalRuntime.class);

    /**
     * A process starts at most this long after its record is written. A larger difference means that the wall clock was
     * changed.
     */
    private static final Duration START_TOLERANCE = Duration.ofSeconds(5);

    private final LocalRuntimeSettings settings;
    private final Clock clock;
    private final HomeLock lock;
    private final Path runsFolder;
    private final Launcher launcher;

    private final Map<InstanceId, LocalRun> runsByInstance = new ConcurrentHashMap<>();
    private final LeftoverRunFolders leftoverFolders;
    private final SerialScheduler housekeeping =
            new SerialScheduler(Thread.ofPlatform().daemon().name("instance-housekeeping"));
    private volatile Runnable changeListener = () -> {};

    private LocalRuntime(LocalRuntimeSettings settings, Clock clock, HomeLock lock, Optional<String> setsidPath)
            throws IOException {
        this.settings = settings;
        this.clock = clock;
        this.lock = lock;
        this.runsFolder = settings.home().resolve("run");
        Files.createDirectories(runsFolder);
        this.leftoverFolders = new LeftoverRunFolders(runsFolder);
        this.launcher = new Launcher(Launcher.writeScript(runsFolder), setsidPath, settings.javaHome());
        adoptRuns();
        housekeeping.repeat(settings.rotationCheckInterval(), this::rotateOutputs);
        HangWatch hangWatch = new HangWatch(new Notices(new AionHome(settings.home())));
        housekeeping.repeat(Duration.ZERO, HangWatch.CHECK_INTERVAL, () -> hangWatch.check(observe()));
    }

    /**
     * Locks the AION home and adopts the processes that run in it.
     *
     * @throws IllegalStateException if the home is already locked, or the system is not Linux
     */
    public static LocalRuntime open(LocalRuntimeSettings settings, Clock clock) throws IOException {
        return open(settings, clock, Launcher.findOnPath("setsid"));
    }

    static LocalRuntime open(LocalRuntimeSettings settings, Clock clock, Optional<String> setsidPath)
            throws IOException {
        if (!Files.isReadable(Path.of("/proc/self/stat"))) {
            throw new IllegalStateException(
                    "running microservices as local processes requires Linux with /proc mounted");
        }
        if (setsidPath.isEmpty()) {
            LOG.warn("setsid (package util-linux) is not installed, so microservices share AION's process session."
                    + " AION will lose track of any program that clears its environment variables");
        }
        HomeLock lock = HomeLock.acquire(settings.home());
        try {
            return new LocalRuntime(settings, clock, lock, setsidPath);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    @Override
    public List<Run> observe() {
        return runsByInstance.values().stream().map(LocalRun::snapshot).toList();
    }

    @Override
    public void start(InstanceId id, Launch definition, OptionalInt waitingCount) {
        if (!(definition instanceof ProcessLaunch launch)) {
            throw new IllegalArgumentException("cannot start " + id
                    + ": it is defined as a Kubernetes pod, but this AION starts only local processes");
        }
        LocalRun previousRun = runsByInstance.get(id);
        if (previousRun != null && previousRun.isAlive()) {
            throw new IllegalStateException(id + " runs already");
        }
        String runId = RandomText.hex(16);
        RunFolder folder = RunFolder.of(runsFolder, id);
        endLine(id, folder.output(List.of()));
        RunRecord record = new RunRecord(
                id,
                runId,
                launch.fingerprint(),
                launch.queue(),
                waitingCount,
                clock.instant(),
                launch.directory(),
                folder.output(List.of()).size(),
                launch.stopTimeout());
        List<String> secrets = Variables.withEarlierSecrets(folder.secrets(), launch.secrets());
        LocalRun run = new LocalRun(folder, record, secrets, settings.stopTimeout(), clock, this::notifyListener);
        runsByInstance.put(id, run);
        try {
            Files.createDirectories(launch.directory());
            folder.write(record, secrets);
            new RunStarts(run.output()).recordStart();
            run.watchChild(launcher.processBuilder(launch, folder, runId).start());
            LOG.info("{} started: {}", id, launch.command().getFirst());
        } catch (IOException | RuntimeException e) {
            // Java's message for an invalid variable contains its value, which may be secret.
            String reason = e instanceof IOException ? String.valueOf(e.getMessage()) : "Java can't start this command";
            LOG.warn("{} could not be started: {}", id, Variables.mask(reason, launch.secrets()));
            run.recordStartFailure(Exit.NOT_STARTED_PREFIX + ": " + reason);
        }
    }

    @Override
    public void stop(InstanceId id, String runId) {
        LocalRun run = runsByInstance.get(id);
        if (run == null
                || !run.isAlive()
                || run.snapshot().isStopping()
                || !run.record().runId().equals(runId)) {
            return;
        }
        run.beginStop();
    }

    @Override
    public void forget(InstanceId id) {
        LocalRun run = runsByInstance.get(id);
        if (run == null || run.isAlive()) {
            return;
        }
        runsByInstance.remove(id);
        try {
            RunFolder.of(runsFolder, id).delete();
        } catch (IOException e) {
            LOG.warn("could not remove the files that {} left in {}: {}", id, runsFolder, e.getMessage());
        }
    }

    @Override
    public void setDesired(Map<InstanceNumber, ResolvedLaunch> launches) {
        leftoverFolders.deleteRemoved(runsByInstance.keySet(), launches.keySet());
    }

    @Override
    public Optional<OutputLog> log(InstanceId id) {
        RunFolder folder = RunFolder.of(runsFolder, id);
        OutputLog output = new OutputLog(folder.path(), () -> {
            LocalRun run = runsByInstance.get(id);
            return run != null ? run.secrets() : folder.secrets();
        });
        return runsByInstance.containsKey(id) || Files.exists(output.currentFile())
                ? Optional.of(output)
                : Optional.empty();
    }

    @Override
    public Collection<String> secrets() {
        return runsByInstance.values().stream()
                .flatMap(run -> run.secrets().stream())
                .toList();
    }

    @Override
    public Optional<String> previousLog(InstanceId id, int maxLines) {
        boolean isRunning = runsByInstance.get(id) instanceof LocalRun run && run.isAlive();
        return log(id).filter(output -> Files.exists(output.currentFile()))
                .flatMap(output -> new RunStarts(output).lastLinesOfEndedRun(isRunning, maxLines));
    }

    /**
     * Ends the last output line of the previous run. That normally happens when the run ends, but may have failed, for
     * example on a full disk.
     */
    private static void endLine(InstanceId id, OutputLog output) {
        try {
            output.endLine();
        } catch (IOException e) {
            LOG.warn("could not append a newline to the output log of {}: {}", id, e.getMessage());
        }
    }

    @Override
    public void setChangeListener(Runnable listener) {
        this.changeListener = listener;
    }

    private void notifyListener() {
        changeListener.run();
    }

    @Override
    public void stopAll() throws InterruptedException {
        List<Thread> stopThreads = runsByInstance.values().stream()
                .filter(LocalRun::isAlive)
                .map(LocalRun::beginStop)
                .toList();
        for (Thread thread : stopThreads) {
            thread.join();
        }
        for (LocalRun run : runsByInstance.values()) {
            if (!run.isAlive()) {
                try {
                    RunFolder.of(runsFolder, run.record().id()).clear();
                } catch (IOException e) {
                    LOG.warn(
                            "could not delete the run record of {}: {}",
                            run.record().id(),
                            e.getMessage());
                }
            }
        }
    }

    @Override
    public void close() {
        housekeeping.close();
        changeListener = () -> {};
        try {
            lock.close();
        } catch (IOException e) {
            LOG.warn("could not release the lock on the AION home folder {}: {}", settings.home(), e.getMessage());
        }
    }

    private void rotateOutputs() {
        for (LocalRun run : runsByInstance.values()) {
            try {
                run.output().rotate(settings.maxOutputBytes(), settings.maxRotatedFiles());
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                LOG.warn(
                        "the output of {} could not be rotated: {}",
                        run.record().id(),
                        e.getMessage());
            }
        }
    }

    /** Adopts the runs of an earlier service broker. Records from before a reboot are discarded. */
    private void adoptRuns() throws IOException {
        Path bootFile = runsFolder.resolve("boot");
        String bootId = ProcessTable.bootId();
        boolean isSameBoot =
                Files.exists(bootFile) && Files.readString(bootFile).equals(bootId);
        int aliveCount = 0;
        try (Stream<Path> folders = Files.list(runsFolder)) {
            for (Path path : folders.filter(Files::isDirectory).toList()) {
                RunFolder folder = new RunFolder(path);
                folder.output(List.of()).recover();
                Optional<RunRecord> savedRecord = folder.readRecord();
                if (!isSameBoot || savedRecord.isEmpty()) {
                    folder.clear();
                    leftoverFolders.add(folder);
                    continue;
                }
                RunRecord record = correctStartTime(folder, savedRecord.get());
                LocalRun run = new LocalRun(
                        folder, record, folder.secrets(), settings.stopTimeout(), clock, this::notifyListener);
                runsByInstance.put(record.id(), run);
                aliveCount += run.adopt() ? 1 : 0;
            }
        }
        if (!isSameBoot) {
            Files.writeString(bootFile, bootId);
        }
        LOG.info("{} of {} known instances are already running", aliveCount, runsByInstance.size());
    }

    /** Corrects the recorded start time if the wall clock was set after the start. */
    private RunRecord correctStartTime(RunFolder folder, RunRecord record) {
        return folder.readProcessIdentity()
                .flatMap(process -> ProcessTable.age(process.startTicks()))
                .map(clock.instant()::minus)
                .filter(actualStart ->
                        Duration.between(record.startedAt(), actualStart).abs().compareTo(START_TOLERANCE) > 0)
                .map(record::withStartTime)
                .orElse(record);
    }
}
