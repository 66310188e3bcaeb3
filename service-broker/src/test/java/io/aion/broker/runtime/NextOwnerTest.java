package io.aion.broker.runtime;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.Launchable;
import io.aion.broker.instances.Run;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests how a restarted {@code LocalRuntime} recovers the runs (processes of microservices) that it finds in AION's
 * home folder. The inherited {@code start(script, environment)} runs a shell script as instance {@code sensor-001},
 * {@code only()} returns that run, and {@code open(timeout)} opens a runtime that waits that long between SIGTERM and
 * SIGKILL. Overwriting {@code run/boot}, the saved boot ID, simulates a reboot. The wrapper is the shell that starts
 * the program and records its exit code.
 */
class NextOwnerTest extends RealProcesses {

    private static final Path LOCKS = Path.of("/proc/locks");

    @Test
    void newRuntimeAdoptsARunningProcess() throws IOException {
        start("echo $$; exec sleep 1000", Map.of("API_TOKEN", "hidden-value"));
        long pid = awaitPid();
        Run before = only();
        runtime.close();
        runtime = open(Duration.ofSeconds(5));
        Run after = only();
        assertThat(after).isEqualTo(before);
        assertThat(after.pid()).hasValue(pid);
        assertThat(after.fingerprint()).isEqualTo(before.fingerprint());
        runtime.stop(ID, after.runId());
        assertThat(awaitEnd().stopRequested()).isTrue();
        await().until(() -> ProcessHandle.of(pid).isEmpty());
    }

    @Test
    void newRuntimeKnowsTheUptimeEvenIfTheClockWasSet() throws IOException {
        start("exec sleep 1000", Map.of());
        awaitPid();
        for (Duration clockJump : new Duration[] {Duration.ofDays(20_000), Duration.ofDays(-20_100)}) {
            runtime.close();
            clock.set(clockJump);
            runtime = open(Duration.ofSeconds(5));
            assertThat(Duration.between(only().startedAt(), clock.instant()))
                    .isBetween(Duration.ZERO, Duration.ofMinutes(2));
        }
    }

    @Test
    void newRuntimeReportsAnExitThatHappenedMeanwhile() throws IOException {
        start("while ! test -e go; do sleep 0.02; done; echo done; exit 3", Map.of());
        awaitPid();
        runtime.close();
        Files.createFile(home.resolve("work/go"));
        await().until(() -> Files.exists(home.resolve("run/sensor-001/exit")));
        runtime = open(Duration.ofSeconds(5));
        Exit exit = awaitEnd();
        assertThat(exit.code()).hasValue(3);
        assertThat(exit.lastLines()).isEqualTo("done");
    }

    /** Runs the script with which {@code make run} stops the instances. */
    @Test
    void anAdoptedRunKeepsItsStopTimeout() throws IOException {
        startJobThatNeedsASecondToStop();
        runtime = open(Duration.ofMillis(100));
        runtime.stop(ID, only().runId());
        assertThat(awaitEnd().code()).hasValue(7);
    }

    @Test
    void aShutdownOfAionWaitsForTheStopTimeout() throws Exception {
        startJobThatNeedsASecondToStop();
        String script =
                "until_true() { for _ in $(seq $(($1 * 10))); do ! \"$2\" \"$3\" || return 0; sleep 0.1; done; false; }\n"
                        + ". ../scripts/lib/instances.sh; end_instances \"$1\" 0";
        Process ending = new ProcessBuilder("bash", "-c", script, "bash", home.toString()).start();
        assertThat(ending.waitFor()).isZero();
        runtime = open(Duration.ofSeconds(5));
        assertThat(log()).contains("finished");
    }

    /** Starts the job with a stop timeout of 30 s, and closes the runtime. */
    private void startJobThatNeedsASecondToStop() {
        String script =
                "trap 'trap \"\" TERM; sleep 1; echo finished; exit 7' TERM; echo ready; while :; do sleep 0.1; done";
        runtime.start(
                ID,
                launch(Optional.of(Duration.ofSeconds(30)), Map.of("AION_HOME", home.toString()), "sh", "-c", script),
                OptionalInt.empty());
        await().until(() -> log().contains("ready"));
        runtime.close();
    }

    @Test
    void newRuntimeKnowsWhichRunsWereStoppedByAShutdownOfAion() throws Exception {
        start("exit 3", Map.of());
        awaitEnd();
        InstanceId second = InstanceId.firstCopy("sensor", 2);
        runtime.start(second, launch(Map.of("AION_HOME", home.toString()), "sleep", "1000"), OptionalInt.empty());
        await().until(() -> Files.exists(home.resolve("run/sensor-002/pid")));
        runtime.close();
        // Defines the polling function that instances.sh needs, and stops all instances of this home.
        String script = "until_true() { for _ in $(seq 99); do ! \"$2\" \"$3\" || return 0; sleep 0.1; done; }\n"
                + ". ../scripts/lib/instances.sh; end_instances \"$1\" 10";
        Process ending = new ProcessBuilder("bash", "-c", script, "bash", home.toString())
                .inheritIO()
                .start();
        assertThat(ending.waitFor()).isZero();
        runtime = open(Duration.ofSeconds(5));
        assertThat(runtime.observe()).hasSize(2).allMatch(run -> run.isStopping() && !run.isAlive());
        assertThat(runtime.observe())
                .extracting(
                        run -> run.id().number(),
                        run -> run.exit().orElseThrow().stopRequested())
                // Instance 1 had exited by itself, and instance 2 was stopped.
                .containsExactlyInAnyOrder(tuple(1, false), tuple(2, true));
    }

    @Test
    void newRuntimeCompletesAPendingStop() throws IOException {
        start("trap '' TERM; echo deaf; while :; do sleep 0.1; done", Map.of());
        awaitPid();
        await().until(() -> log().contains("deaf"));
        runtime.close();
        // Simulates a runtime that died just after it requested the stop.
        Files.createFile(home.resolve("run/sensor-001/stopping"));
        runtime = open(Duration.ofMillis(300));
        Exit exit = awaitEnd();
        assertThat(exit.stopRequested()).isTrue();
        assertThat(exit.code()).hasValue(137); // 128 + SIGKILL
    }

    @Test
    void newRuntimeAdoptsAProcessWhosePidFileIsNotWrittenYet() throws IOException {
        start("exec sleep 1000", Map.of());
        long pid = awaitPid();
        Path pidFile = home.resolve("run/sensor-001/pid");
        String written = Files.readString(pidFile);
        runtime.close();
        Files.delete(pidFile);
        runtime = open(Duration.ofSeconds(5));
        assertThat(only().isAlive()).isTrue();
        assertThat(only().pid()).isEmpty();
        Files.writeString(pidFile, written);
        assertThat(awaitPid()).isEqualTo(pid);
    }

    @Test
    void newRuntimeKillsTheChildrenOfAProcessThatExitedMeanwhile() throws IOException {
        start("sleep 1000 & exec sleep 1001", Map.of());
        long pid = awaitPid();
        String runId = only().runId();
        long wrapper = ProcessTable.find(pid).orElseThrow().parentPid();
        // The wrapper, the program, its child, and two processes that copy the output.
        await().until(() -> ProcessTable.processesOfRun(runId).size() == 5);
        ProcessHandle.of(wrapper).orElseThrow().destroyForcibly();
        // Only the program and its child remain.
        await().until(() -> ProcessTable.processesOfRun(runId).size() == 2);
        runtime.close();
        // The run's watcher thread outlives the closed runtime in this JVM, so the child survives only briefly.
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
        runtime = open(Duration.ofSeconds(5));
        assertThat(awaitEnd().code()).isEmpty();
        await().until(() -> ProcessTable.processesOfRun(runId).isEmpty());
    }

    @Test
    void reusedPidIsNotMistakenForTheInstance() throws IOException {
        start("exec sleep 1000", Map.of());
        awaitPid();
        Path pidFile = home.resolve("run/sensor-001/pid");
        // The PID file will name this JVM, which is alive but does not belong to the run.
        String own = ProcessHandle.current().pid() + " "
                + ProcessTable.find(ProcessHandle.current().pid()).orElseThrow().startTicks() + "\n";
        runtime.stop(ID, only().runId());
        awaitEnd();
        runtime.close();
        Files.writeString(pidFile, own);
        Files.deleteIfExists(home.resolve("run/sensor-001/exit"));
        runtime = open(Duration.ofSeconds(5));
        assertThat(only().isAlive()).isFalse();
    }

    @Test
    void runsFromBeforeARebootAreForgottenButTheirLogsRemain() throws IOException {
        start("exit 0", Map.of());
        awaitEnd();
        runtime.close();
        Files.writeString(home.resolve("run/boot"), "another life");
        runtime = open(Duration.ofSeconds(5));
        assertThat(runtime.observe()).isEmpty();
        assertThat(runtime.log(ID)).isPresent();
    }

    @Test
    void filesOfOldRunsAreDeletedWithTheirMicroservice() throws IOException {
        ResolvedLaunch wanted = ResolvedLaunch.notReady(new Launchable.NotYet("a test"), "");
        // Instance 1, a second copy of it (sensor-001.2), and instance 11.
        for (InstanceId id : List.of(ID, new InstanceId("sensor", 1, 2), InstanceId.firstCopy("sensor", 11))) {
            runtime.start(id, launch(Map.of("API_TOKEN", "hidden-value"), "true"), OptionalInt.empty());
        }
        await().until(() -> runtime.observe().stream().noneMatch(Run::isAlive));
        runtime.close();
        Files.writeString(home.resolve("run/boot"), "another life");
        runtime = open(Duration.ofSeconds(5));
        // services.yml now lists only instance 1, so both of its copies keep their folders.
        runtime.setDesired(Map.of(ID.withoutCopy(), wanted));
        assertThat(home.resolve("run/sensor-001/secrets")).exists();
        assertThat(home.resolve("run/sensor-001.2")).exists();
        assertThat(home.resolve("run/sensor-011")).doesNotExist();
        // Then it lists nothing. Only the folder of the run that this runtime has started stays.
        start("exit 0", Map.of());
        runtime.setDesired(Map.of());
        assertThat(home.resolve("run/sensor-001/record")).exists();
        assertThat(home.resolve("run/sensor-001.2")).doesNotExist();
    }

    @Test
    void secondRuntimeCannotLockTheSameHome() {
        assertThatThrownBy(() -> open(Duration.ofSeconds(5)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("is already locked by this process");
    }

    /** Under POSIX, closing any channel to a file releases all of the process's locks on that file. */
    @Test
    void garbageCollectingARejectedRuntimeDoesNotReleaseTheLock() throws IOException {
        assertThat(Files.readString(LOCKS)).contains(lockEntry());
        for (int i = 0; i < 3; i++) {
            secondRuntimeCannotLockTheSameHome();
        }
        // Once this deliberately leaked channel is closed, the garbage collector has run.
        Path leaked = home.resolve("left");
        FileChannel.open(leaked, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        await().until(() -> {
            System.gc();
            return !openFiles().contains(leaked.toString());
        });
        assertThat(Files.readString(LOCKS)).contains(lockEntry());
    }

    /** Returns how /proc/locks refers to the home's lock file: by its inode. */
    private String lockEntry() throws IOException {
        return ":" + Files.getAttribute(home.resolve("lock"), "unix:ino") + " ";
    }

    private static List<String> openFiles() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("/proc/self/fd"))) {
            return files.map(NextOwnerTest::target).toList();
        }
    }

    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException e) {
            return ""; // closed meanwhile
        }
    }

    @Test
    void newRuntimeStillMasksTheSecretsOfAnExitedProcess() throws IOException {
        runtime.start(
                ID,
                new ProcessLaunch(
                        List.of("sh", "-c", "echo the key is $DB and $API_TOKEN"),
                        home.resolve("work"),
                        Map.of("DB", "tiger-42", "API_TOKEN", "lion-43"),
                        "",
                        List.of("tiger-42", "lion-43"),
                        List.of(),
                        Optional.empty()),
                OptionalInt.empty());
        assertThat(awaitEnd().lastLines()).isEqualTo("the key is *** and ***");
        runtime.close();
        runtime = open(Duration.ofSeconds(5));
        assertThat(awaitEnd().lastLines()).isEqualTo("the key is *** and ***");
        assertThat(log()).isEqualTo("the key is *** and ***\n");
        runtime.close();
        Files.writeString(home.resolve("run/boot"), "another life");
        runtime = open(Duration.ofSeconds(5));
        assertThat(log()).isEqualTo("the key is *** and ***\n");
        // The secrets are saved for this purpose, in a file that only its owner can read.
        assertThat(Files.getPosixFilePermissions(home.resolve("run/sensor-001/secrets")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
}
