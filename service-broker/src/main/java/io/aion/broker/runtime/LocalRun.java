package io.aion.broker.runtime;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.Run;
import io.aion.broker.runtime.ProcessTable.ProcessInfo;
import io.aion.broker.runtime.RunFolder.ProcessIdentity;
import io.aion.broker.runtime.RunFolder.RunRecord;
import io.aion.threads.Threads;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches and stops the local processes of one run (one execution of a microservice instance). The <em>wrapper</em> is
 * the script that starts the program and records its PID and exit code. The run's processes, its <em>members</em>, are
 * recognized by a <em>marker</em>: the run ID in their environment.
 */
final class LocalRun {

    private static final Logger LOG = LoggerFactory.getLogger(LocalRun.class);

    /** The poll interval. Polling is needed, because a process can wait only for its own children. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    /** How long the wrapper script may take to record the exit code. */
    private static final Duration EXIT_CODE_TIMEOUT = Duration.ofSeconds(5);

    private final RunFolder folder;
    private final RunRecord record;
    private final List<String> secrets;
    private final Duration stopTimeout;
    private final Clock clock;
    private final Runnable onChange;

    private volatile Optional<ProcessIdentity> wrapperProcess = Optional.empty();
    private volatile Optional<ProcessIdentity> programProcess = Optional.empty();
    private volatile boolean isProgramGone;
    /**
     * Whether the program has outlived its wrapper. The wrapper's PID may then have been reused as the ID of another
     * session.
     */
    private volatile boolean isOrphaned;

    private volatile boolean isStopping;
    private volatile @Nullable Exit exit;

    LocalRun(
            RunFolder folder,
            RunRecord record,
            List<String> secrets,
            Duration defaultStopTimeout,
            Clock clock,
            Runnable onChange) {
        this.folder = folder;
        this.record = record;
        this.secrets = secrets;
        this.stopTimeout = record.stopTimeout().orElse(defaultStopTimeout);
        this.clock = clock;
        this.onChange = onChange;
    }

    /** Starts watching a newly created child process. */
    void watchChild(Process process) {
        wrapperProcess =
                ProcessTable.find(process.pid()).map(info -> new ProcessIdentity(info.pid(), info.startTicks()));
        Thread.ofVirtual().name("run " + record.id()).start(() -> {
            process.onExit().join();
            watch();
        });
    }

    /**
     * Adopts a run that an earlier service broker started, and returns whether the run is alive. If it is not, its exit
     * is recorded before this method returns.
     */
    boolean adopt() {
        Optional<ProcessIdentity> recordedProcess = folder.readProcessIdentity();
        // Some programs overwrite their environment to set a process title, so accept the parent's marker too.
        Optional<ProcessInfo> program = recordedProcess
                .flatMap(LocalRun::findAlive)
                .filter(info -> ProcessTable.hasMarker(info.pid(), record.runId())
                        || ProcessTable.hasMarker(info.parentPid(), record.runId()));
        List<ProcessInfo> members = program.isPresent() ? List.of() : ProcessTable.processesOfRun(record.runId());
        isStopping = folder.isStopRequested();
        if (program.isEmpty() && members.isEmpty()) {
            recordExit(folder.exitTime().orElseGet(clock::instant), isStopping && !folder.hasEndedBeforeStop());
            return false;
        }
        if (program.isPresent()) {
            programProcess = recordedProcess;
            wrapperProcess = program.map(ProcessInfo::parentPid)
                    .filter(parent -> ProcessTable.hasMarker(parent, record.runId()))
                    .flatMap(ProcessTable::find)
                    .map(info -> new ProcessIdentity(info.pid(), info.startTicks()));
        } else if (recordedProcess.isEmpty()) {
            // The service broker died during the start. The wrapper is about to record the PID.
            wrapperProcess = members.stream()
                    .filter(info -> !ProcessTable.hasMarker(info.parentPid(), record.runId()))
                    .findFirst()
                    .map(info -> new ProcessIdentity(info.pid(), info.startTicks()));
        } else {
            // Only leftover children are alive, and the recorded PID may have been reused.
            isProgramGone = true;
        }
        Thread.ofVirtual().name("run " + record.id()).start(this::watch);
        if (isStopping) {
            // The service broker died while stopping this run, so stop it again with a new timeout.
            beginStop();
        }
        return true;
    }

    /** Records that the run could not be started. */
    void recordStartFailure(String reason) {
        exit = new Exit(OptionalInt.empty(), clock.instant(), false, Variables.mask(reason, secrets));
        onChange.run();
    }

    RunRecord record() {
        return record;
    }

    OutputLog output() {
        return folder.output(secrets);
    }

    List<String> secrets() {
        return secrets;
    }

    boolean isAlive() {
        return exit == null;
    }

    Run snapshot() {
        Exit currentExit = exit;
        return new Run(
                record.id(),
                record.runId(),
                record.fingerprint(),
                record.queue(),
                record.waitingCount(),
                record.startedAt(),
                programIdentity().map(found -> OptionalLong.of(found.pid())).orElseGet(OptionalLong::empty),
                isStopping,
                Optional.ofNullable(currentExit));
    }

    private Optional<ProcessIdentity> programIdentity() {
        if (programProcess.isEmpty() && !isProgramGone) {
            programProcess = folder.readProcessIdentity();
        }
        return programProcess;
    }

    /** Returns the program's process if it is alive. */
    private Optional<ProcessInfo> findProgram() {
        return programIdentity().flatMap(LocalRun::findAlive);
    }

    private static Optional<ProcessInfo> findAlive(ProcessIdentity process) {
        return ProcessTable.findAlive(process.pid(), process.startTicks());
    }

    private boolean isWrapperAlive() {
        return wrapperProcess.flatMap(LocalRun::findAlive).isPresent();
    }

    /** Waits until the program and its wrapper have ended, terminates leftover children, and records the exit. */
    private void watch() {
        try {
            while (findProgram().isPresent() || isWrapperAlive()) {
                isOrphaned = !isWrapperAlive();
                Thread.sleep(POLL_INTERVAL);
            }
            // The process that copies the output ends a moment after the wrapper.
            if (!pollUntil(() -> members().isEmpty(), POLL_INTERVAL)) {
                LOG.warn("{} has exited and left processes behind. AION stops them", record.id());
                terminateAll();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("could not monitor {}; AION treats it as exited", record.id(), e);
        }
        recordExit(clock.instant(), isStopping);
    }

    private void recordExit(Instant endedAt, boolean wasRequested) {
        String lastOutput;
        try {
            output().endLine();
        } catch (IOException e) {
            LOG.debug(
                    "could not append a newline to the output log of {}; AION retries when the instance next starts",
                    record.id(),
                    e);
        }
        try {
            // A full disk deletes the record of the run's start, together with all earlier output.
            lastOutput = new RunStarts(output())
                    .lastLinesOfEndedRun(false, Exit.EXAMINED_LINES)
                    .orElseGet(() -> output().lastLines(Exit.EXAMINED_LINES))
                    .strip();
        } catch (RuntimeException e) {
            lastOutput = "(its output can't be read)";
        }
        exit = new Exit(folder.readExitCode(), endedAt, wasRequested, Exit.summarize(lastOutput));
        onChange.run();
    }

    /** Stops the run in a new thread, and returns that thread, which ends when the run has ended. */
    Thread beginStop() {
        isStopping = true;
        return Thread.ofVirtual().name("stop " + record.id()).start(() -> Threads.runUntilInterrupted(this::stop));
    }

    private void stop() throws InterruptedException {
        try {
            folder.markStopping();
        } catch (IOException e) {
            LOG.warn("could not record that {} is being stopped: {}", record.id(), e.getMessage());
        }
        if (terminateAll()) {
            LOG.info("{} stopped on request", record.id());
        } else {
            LOG.warn(
                    "{} did not stop within {} ms, and was killed. If it needs longer, set stopTimeout in services.yml",
                    record.id(),
                    stopTimeout.toMillis());
        }
        pollUntil(() -> !isAlive(), stopTimeout);
    }

    /**
     * Sends SIGTERM to all processes, and SIGKILL after the stop timeout. Returns whether SIGTERM was enough. The
     * wrapper is left to exit last, and is killed only if it does not.
     */
    private boolean terminateAll() throws InterruptedException {
        Set<Long> signalledPids = new HashSet<>();
        boolean allExited = pollUntil(
                () -> {
                    // Right after the start, the wrapper may fork the program while the process table is being read. An
                    // empty list of members therefore counts only if the program was forked before the read.
                    boolean hasForked = programIdentity().isPresent() || !isWrapperAlive();
                    List<ProcessInfo> members = members();
                    for (ProcessInfo member : members) {
                        if (signalledPids.add(member.pid())) {
                            ProcessHandle.of(member.pid()).ifPresent(ProcessHandle::destroy);
                        }
                    }
                    return hasForked && members.isEmpty();
                },
                stopTimeout);
        if (!allExited) {
            pollUntil(
                    () -> {
                        List<ProcessInfo> members = members();
                        members.forEach(
                                member -> ProcessHandle.of(member.pid()).ifPresent(ProcessHandle::destroyForcibly));
                        return members.isEmpty();
                    },
                    stopTimeout);
        }
        if (!pollUntil(() -> !isWrapperAlive(), EXIT_CODE_TIMEOUT)) {
            wrapperProcess
                    .flatMap(process -> ProcessHandle.of(process.pid()))
                    .ifPresent(ProcessHandle::destroyForcibly);
        }
        return allExited;
    }

    /**
     * Returns the run's live processes, except the wrapper. They are the processes with the marker, plus those in the
     * wrapper's session. If the run {@link #isOrphaned}, the session ID -1 is passed instead, which matches no process.
     */
    private List<ProcessInfo> members() {
        long wrapperPid = wrapperProcess.map(ProcessIdentity::pid).orElse(-1L);
        return ProcessTable.processesOfRun(record.runId(), isOrphaned ? -1 : wrapperPid).stream()
                .filter(info -> info.pid() != wrapperPid)
                .toList();
    }

    private static boolean pollUntil(BooleanSupplier condition, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        long delayMillis = 5;
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(delayMillis);
            delayMillis = Math.min(delayMillis * 2, POLL_INTERVAL.toMillis());
        }
        return true;
    }
}
