package io.aion.broker.runtime;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.Run;
import io.aion.broker.runtime.ProcessTable.Entry;
import io.aion.broker.runtime.RunFolder.Pid;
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
    private static final Duration EXIT_CODE_WAIT = Duration.ofSeconds(5);

    /** How much of the last output is kept with the exit. */
    private static final int LAST_LINES = 3;
    private static final int LAST_CHARACTERS = 500;

    private final RunFolder folder;
    private final RunRecord record;
    private final List<String> secrets;
    private final Duration stopLimit;
    private final Clock clock;
    private final Runnable onChange;

    private volatile Optional<Pid> wrapper = Optional.empty();
    private volatile Optional<Pid> pid = Optional.empty();
    private volatile boolean mainProcessGone;
    /**
     * Whether the program has outlived its wrapper. The wrapper's PID may then have been reused as the ID of another
     * session.
     */
    private volatile boolean orphaned;

    private volatile boolean stopping;
    private volatile @Nullable Exit exit;

    LocalRun(
            RunFolder folder,
            RunRecord record,
            List<String> secrets,
            Duration stopLimit,
            Clock clock,
            Runnable onChange) {
        this.folder = folder;
        this.record = record;
        this.secrets = secrets;
        this.stopLimit = stopLimit;
        this.clock = clock;
        this.onChange = onChange;
    }

    /** Starts watching a newly created child process. */
    void watchChild(Process process) {
        wrapper = ProcessTable.entry(process.pid()).map(entry -> new Pid(entry.pid(), entry.start()));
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
        Optional<Pid> recorded = folder.pid();
        // Some programs overwrite their environment to set a process title, so accept the parent's marker too.
        Optional<Entry> main = recorded.flatMap(LocalRun::living)
                .filter(entry -> ProcessTable.isMarked(entry.pid(), record.runId())
                        || ProcessTable.isMarked(entry.parent(), record.runId()));
        List<Entry> members = main.isPresent() ? List.of() : ProcessTable.members(record.runId());
        stopping = folder.stopping();
        if (main.isEmpty() && members.isEmpty()) {
            recordExit(folder.exitAt().orElseGet(clock::instant), stopping && !folder.endedBeforeStop());
            return false;
        }
        if (main.isPresent()) {
            pid = recorded;
            wrapper = main.map(Entry::parent)
                    .filter(parent -> ProcessTable.isMarked(parent, record.runId()))
                    .flatMap(ProcessTable::entry)
                    .map(entry -> new Pid(entry.pid(), entry.start()));
        } else if (recorded.isEmpty()) {
            // The service broker died during the start. The wrapper is about to record the PID.
            wrapper = members.stream()
                    .filter(entry -> !ProcessTable.isMarked(entry.parent(), record.runId()))
                    .findFirst()
                    .map(entry -> new Pid(entry.pid(), entry.start()));
        } else {
            // Only leftover children are alive, and the recorded PID may have been reused.
            mainProcessGone = true;
        }
        Thread.ofVirtual().name("run " + record.id()).start(this::watch);
        if (stopping) {
            // The service broker died while stopping this run, so stop it again with a new timeout.
            beginStop();
        }
        return true;
    }

    /** Records that the run could not be started. */
    void failed(String reason) {
        exit = new Exit(OptionalInt.empty(), clock.instant(), false, InstanceSecrets.mask(reason, secrets));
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

    boolean alive() {
        return exit == null;
    }

    Run snapshot() {
        Exit result = exit;
        return new Run(
                record.id(),
                record.runId(),
                record.fingerprint(),
                record.queue(),
                record.waiting(),
                record.at(),
                programPid().map(found -> OptionalLong.of(found.pid())).orElseGet(OptionalLong::empty),
                stopping,
                Optional.ofNullable(result));
    }

    private Optional<Pid> programPid() {
        if (pid.isEmpty() && !mainProcessGone) {
            pid = folder.pid();
        }
        return pid;
    }

    /** Returns the program's process if it is alive. */
    private Optional<Entry> main() {
        return programPid().flatMap(LocalRun::living);
    }

    private static Optional<Entry> living(Pid known) {
        return ProcessTable.findAlive(known.pid(), known.start());
    }

    private boolean wrapperLives() {
        return wrapper.flatMap(LocalRun::living).isPresent();
    }

    /** Waits until the program and its wrapper have ended, terminates leftover children, and records the exit. */
    private void watch() {
        try {
            while (main().isPresent() || wrapperLives()) {
                orphaned = !wrapperLives();
                Thread.sleep(POLL_INTERVAL);
            }
            List<Entry> leftovers = members();
            if (!leftovers.isEmpty()) {
                LOG.warn(
                        "{} has ended and left {} processes of its own behind; they are ended",
                        record.id(),
                        leftovers.size());
                terminateAll();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("watching {} failed; it counts as ended", record.id(), e);
        }
        recordExit(clock.instant(), stopping);
    }

    private void recordExit(Instant at, boolean requested) {
        String lines;
        try {
            output().endLine();
        } catch (IOException e) {
            LOG.debug("the last line of {} could not be ended; its next start tries again", record.id(), e);
        }
        try {
            lines = output().lastSince(record.outputFrom(), LAST_LINES).strip();
        } catch (RuntimeException e) {
            lines = "(its output can't be read)";
        }
        if (lines.length() > LAST_CHARACTERS) {
            lines = "..." + lines.substring(lines.length() - LAST_CHARACTERS);
        }
        exit = new Exit(folder.exit(), at, requested, lines.replace("\n", " | "));
        onChange.run();
    }

    /** Stops the run in a new thread, and returns that thread, which ends when the run has ended. */
    Thread beginStop() {
        stopping = true;
        return Thread.ofVirtual().name("stop " + record.id()).start(() -> Threads.runUntilInterrupted(this::stop));
    }

    private void stop() throws InterruptedException {
        try {
            folder.markStopping();
        } catch (IOException e) {
            LOG.warn("that {} is being ended could not be written down: {}", record.id(), e.getMessage());
        }
        if (terminateAll()) {
            LOG.info("{} ended when asked to", record.id());
        } else {
            LOG.warn("{} did not end within {} ms of being asked to and was killed", record.id(), stopLimit.toMillis());
        }
        await(() -> !alive(), stopLimit);
    }

    /**
     * Sends SIGTERM to all processes, and SIGKILL after the stop timeout. Returns whether SIGTERM was enough. The
     * wrapper is left to exit last, and is killed only if it does not.
     */
    private boolean terminateAll() throws InterruptedException {
        Set<Long> signalled = new HashSet<>();
        boolean gone = await(
                () -> {
                    // Right after the start, the wrapper may fork the program while the process table is being read. An
                    // empty list of members therefore counts only if the fork came first.
                    boolean forked = programPid().isPresent() || !wrapperLives();
                    List<Entry> members = members();
                    for (Entry member : members) {
                        if (signalled.add(member.pid())) {
                            ProcessHandle.of(member.pid()).ifPresent(ProcessHandle::destroy);
                        }
                    }
                    return forked && members.isEmpty();
                },
                stopLimit);
        if (!gone) {
            await(
                    () -> {
                        List<Entry> members = members();
                        members.forEach(
                                member -> ProcessHandle.of(member.pid()).ifPresent(ProcessHandle::destroyForcibly));
                        return members.isEmpty();
                    },
                    stopLimit);
        }
        if (!await(() -> !wrapperLives(), EXIT_CODE_WAIT)) {
            wrapper.flatMap(known -> ProcessHandle.of(known.pid())).ifPresent(ProcessHandle::destroyForcibly);
        }
        return gone;
    }

    /**
     * Returns the run's live processes, except the wrapper: those with the marker and, unless the run is
     * {@link #orphaned}, those in the wrapper's session. The session ID -1 matches none.
     */
    private List<Entry> members() {
        long wrapperPid = wrapper.map(Pid::pid).orElse(-1L);
        return ProcessTable.members(record.runId(), orphaned ? -1 : wrapperPid).stream()
                .filter(entry -> entry.pid() != wrapperPid)
                .toList();
    }

    private static boolean await(BooleanSupplier done, Duration limit) throws InterruptedException {
        long deadline = System.nanoTime() + limit.toNanos();
        long pause = 5;
        while (!done.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(pause);
            pause = Math.min(pause * 2, POLL_INTERVAL.toMillis());
        }
        return true;
    }
}
