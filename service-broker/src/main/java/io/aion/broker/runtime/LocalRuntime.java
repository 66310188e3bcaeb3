package io.aion.broker.runtime;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Run;
import io.aion.broker.runtime.RunFolder.RunRecord;
import io.aion.spring.AionHome;
import io.aion.spring.Notices;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs instances as local Linux processes. Each has its own session and writes its output and exit code to files, so
 * that it survives a crash of AION and can be adopted by the next service broker.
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
    private final Path runs;
    private final Launcher launcher;
    private final SecureRandom random = new SecureRandom();
    private final Map<InstanceId, LocalRun> byId = new ConcurrentHashMap<>();
    private final OldRuns oldRuns;
    private final ScheduledExecutorService housekeeping;
    private volatile Runnable listener = () -> {};

    private LocalRuntime(LocalRuntimeSettings settings, Clock clock, HomeLock lock, Optional<String> setsid)
            throws IOException {
        this.settings = settings;
        this.clock = clock;
        this.lock = lock;
        this.runs = settings.home().resolve("run");
        Files.createDirectories(runs);
        this.oldRuns = new OldRuns(runs);
        this.launcher = new Launcher(runs, setsid, settings.javaHome());
        adoptRuns();
        this.housekeeping = Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().daemon().name("instance-housekeeping").factory());
        long interval = settings.rotateEvery().toMillis();
        housekeeping.scheduleWithFixedDelay(this::rotate, interval, interval, TimeUnit.MILLISECONDS);
        HangWatch hangs = new HangWatch(new Notices(new AionHome(settings.home())));
        housekeeping.scheduleWithFixedDelay(
                () -> hangs.check(observe()), 0, HangWatch.INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }

    /**
     * Locks the AION home and adopts the processes that run in it.
     *
     * @throws IllegalStateException if the home is already locked, or the system is not Linux
     */
    public static LocalRuntime open(LocalRuntimeSettings settings, Clock clock) throws IOException {
        return open(settings, clock, Launcher.onPath("setsid"));
    }

    static LocalRuntime open(LocalRuntimeSettings settings, Clock clock, Optional<String> setsid) throws IOException {
        if (!Files.isReadable(Path.of("/proc/self/stat"))) {
            throw new IllegalStateException("microservices as local processes need Linux with /proc mounted");
        }
        if (setsid.isEmpty()) {
            LOG.warn("setsid (package util-linux) is not installed: microservices share AION's session;"
                    + " a program that cleans its environment can't be found again");
        }
        HomeLock lock = HomeLock.acquire(settings.home());
        try {
            return new LocalRuntime(settings, clock, lock, setsid);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    @Override
    public List<Run> observe() {
        return byId.values().stream().map(LocalRun::snapshot).toList();
    }

    @Override
    public void start(InstanceId id, Launch definition, OptionalInt waiting) {
        if (!(definition instanceof ProcessLaunch launch)) {
            throw new IllegalArgumentException("a local runtime starts processes, not " + definition);
        }
        LocalRun before = byId.get(id);
        if (before != null && before.alive()) {
            throw new IllegalStateException(id + " runs already");
        }
        byte[] idBytes = new byte[16];
        random.nextBytes(idBytes);
        String runId = HexFormat.of().formatHex(idBytes);
        RunFolder folder = RunFolder.of(runs, id);
        endLine(id, folder.output(List.of()));
        RunRecord started = new RunRecord(
                id,
                runId,
                launch.fingerprint(),
                launch.queue(),
                waiting,
                clock.instant(),
                launch.directory(),
                folder.output(List.of()).size());
        List<String> secrets = folder.withEarlierSecrets(launch.secrets());
        LocalRun run = new LocalRun(
                folder, started, InstanceSecrets.toMask(secrets), settings.stopLimit(), clock, this::changed);
        byId.put(id, run);
        try {
            Files.createDirectories(launch.directory());
            folder.write(started, secrets);
            new RunStarts(run.output()).recordStart();
            run.watchChild(launcher.builder(launch, folder, runId).start());
            LOG.info("{} started: {}", id, launch.command().getFirst());
        } catch (IOException | RuntimeException e) {
            // Java's message for an invalid variable contains its value, which may be secret.
            String reason = e instanceof IOException ? String.valueOf(e.getMessage()) : "Java can't start this command";
            LOG.warn("{} could not be started: {}", id, InstanceSecrets.mask(reason, launch.secrets()));
            run.failed(Exit.NOT_STARTED + ": " + reason);
        }
    }

    @Override
    public void stop(InstanceId id, String runId) {
        LocalRun run = byId.get(id);
        if (run == null
                || !run.alive()
                || run.snapshot().stopping()
                || !run.record().runId().equals(runId)) {
            return;
        }
        run.beginStop();
    }

    @Override
    public void forget(InstanceId id) {
        LocalRun run = byId.get(id);
        if (run == null || run.alive()) {
            return;
        }
        byId.remove(id);
        try {
            RunFolder.of(runs, id).delete();
        } catch (IOException e) {
            LOG.warn("what {} left in {} could not be removed: {}", id, runs, e.getMessage());
        }
    }

    @Override
    public void setDesired(Map<InstanceNumber, ResolvedLaunch> all) {
        oldRuns.deleteUnwanted(byId.keySet(), all.keySet());
    }

    @Override
    public Optional<OutputLog> log(InstanceId id) {
        RunFolder folder = RunFolder.of(runs, id);
        OutputLog output = new OutputLog(folder.path(), () -> {
            LocalRun run = byId.get(id);
            return run != null ? run.secrets() : folder.secrets();
        });
        return byId.containsKey(id) || Files.exists(output.current()) ? Optional.of(output) : Optional.empty();
    }

    @Override
    public Optional<String> previousLog(InstanceId id, int lines) {
        boolean running = byId.get(id) instanceof LocalRun run && run.alive();
        return log(id).filter(output -> Files.exists(output.current()))
                .flatMap(output -> new RunStarts(output).previous(running, lines));
    }

    /**
     * Ends the last output line of the previous run. That normally happens when the run ends, but may have failed, for
     * example on a full disk.
     */
    private static void endLine(InstanceId id, OutputLog output) {
        try {
            output.endLine();
        } catch (IOException e) {
            LOG.warn("the last line that {} printed could not be ended: {}", id, e.getMessage());
        }
    }

    @Override
    public void onChange(Runnable listener) {
        this.listener = listener;
    }

    private void changed() {
        listener.run();
    }

    @Override
    public void stopAll() throws InterruptedException {
        List<Thread> stops = byId.values().stream()
                .filter(LocalRun::alive)
                .map(LocalRun::beginStop)
                .toList();
        for (Thread stop : stops) {
            stop.join();
        }
        for (LocalRun run : byId.values()) {
            if (!run.alive()) {
                try {
                    RunFolder.of(runs, run.record().id()).clear();
                } catch (IOException e) {
                    LOG.warn(
                            "the record of {} could not be removed: {}",
                            run.record().id(),
                            e.getMessage());
                }
            }
        }
    }

    @Override
    public void close() {
        housekeeping.shutdownNow();
        listener = () -> {};
        try {
            lock.close();
        } catch (IOException e) {
            LOG.warn("the lock of {} could not be let go of: {}", settings.home(), e.getMessage());
        }
    }

    private void rotate() {
        for (LocalRun run : byId.values()) {
            try {
                run.output().rotate(settings.outputSize(), settings.outputFiles());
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
        Path boot = runs.resolve("boot");
        String bootId = ProcessTable.bootId();
        boolean sameBoot = Files.exists(boot) && Files.readString(boot).equals(bootId);
        int alive = 0;
        try (Stream<Path> folders = Files.list(runs)) {
            for (Path path : folders.filter(Files::isDirectory).toList()) {
                RunFolder folder = new RunFolder(path);
                folder.output(List.of()).recover();
                Optional<RunRecord> started = folder.readRecord();
                if (!sameBoot || started.isEmpty()) {
                    folder.clear();
                    oldRuns.add(folder);
                    continue;
                }
                RunRecord record = correctStartTime(folder, started.get());
                LocalRun run =
                        new LocalRun(folder, record, folder.secrets(), settings.stopLimit(), clock, this::changed);
                byId.put(record.id(), run);
                alive += run.adopt() ? 1 : 0;
            }
        }
        if (!sameBoot) {
            Files.writeString(boot, bootId);
        }
        LOG.info("{} of {} known instances run already", alive, byId.size());
    }

    /** Corrects the recorded start time if the wall clock was set after the start. */
    private RunRecord correctStartTime(RunFolder folder, RunRecord started) {
        return folder.pid()
                .flatMap(pid -> ProcessTable.age(pid.start()))
                .map(clock.instant()::minus)
                .filter(at -> Duration.between(started.at(), at).abs().compareTo(START_TOLERANCE) > 0)
                .map(started::at)
                .orElse(started);
    }
}
