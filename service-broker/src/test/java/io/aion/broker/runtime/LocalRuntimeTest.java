package io.aion.broker.runtime;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aion.broker.instances.Exit;
import io.aion.broker.instances.Run;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@code LocalRuntime} runs a microservice instance as a real local process, from start to exit. The
 * inherited {@code start(script, environment)} runs a shell script as instance {@code sensor-001}, {@code only()}
 * returns that run, and {@code open(timeout)} opens a runtime that waits that long between SIGTERM and SIGKILL. The
 * exit codes 137 and 143 mean SIGKILL and SIGTERM. An exit's {@code lastLines()} joins the last three lines with " | ".
 * The wrapper is the shell that starts the program and records its exit code.
 */
class LocalRuntimeTest extends RealProcesses {

    @Test
    void passesTheEnvironmentAndRecordsTheExit() throws IOException {
        start("echo number $MS_NUMBER in $(pwd); test -z \"$AION_TEST_RABBITMQ\" && exit 7", Map.of("MS_NUMBER", "1"));
        Exit exit = awaitEnd();
        assertThat(exit.code()).hasValue(7);
        assertThat(exit.stopRequested()).isFalse();
        assertThat(exit.lastLines())
                .isEqualTo("number 1 in " + home.toRealPath().resolve("work"));
        assertThat(home.resolve("run/sensor-001/exit")).hasContent("7");
        // The runtime also notifies its listener.
        await().until(() -> changes.get() > 0);
    }

    @Test
    void previousLogShowsTheMaskedOutputOfTheLastEndedRun() throws IOException {
        assertThat(runtime.previousLog(ID, 10)).isEmpty();
        for (String script : List.of("echo first", "echo second; printf $PASSWORD; exit 1")) {
            start(script, Map.of("PASSWORD", "tiger-42"));
            awaitEnd();
        }
        assertThat(runtime.previousLog(ID, 10)).hasValue("second\n***\n");
        start("echo third; exec sleep 1000", Map.of());
        await().until(() -> log().endsWith("third\n"));
        assertThat(runtime.previousLog(ID, 10)).hasValue("second\n***\n");
        // A rotation (20 bytes per file, 2 files) keeps that output.
        runtime.log(ID).orElseThrow().rotate(20, 2);
        assertThat(runtime.previousLog(ID, 10)).hasValue("second\n***\n");
        assertThat(runtime.previousLog(ID, 1)).hasValue("***\n");
    }

    @Test
    void missingProgramIsReportedWithExitCode127() {
        runtime.start(ID, launch(Map.of(), "no-such-program"), OptionalInt.empty());
        Exit exit = awaitEnd();
        assertThat(exit.code()).hasValue(127);
        assertThat(exit.lastLines()).contains("no-such-program").contains("not found");
    }

    @Test
    void reportsWhyAnExistingScriptCannotBeStarted() throws IOException {
        assertThat(lastLinesOf("#!/bin/sh\r\necho up\r\n"))
                .contains("the interpreter \"/bin/sh\\r\" is missing")
                .contains("has Windows line ends")
                .contains("sed -i 's/\\r$//' " + home.resolve("run.sh"));
        assertThat(lastLinesOf("#!/usr/bin/env sh\r\necho up\r\n")).contains("has Windows line ends");
        assertThat(lastLinesOf("#! /no/such/python -u\n"))
                .contains("the interpreter /no/such/python is missing")
                .doesNotContain("Windows");
        assertThat(lastLinesOf("\uFEFF#!/usr/bin/env python3\nexit(1)\n")).contains("begins with a byte order mark");
        // A script that starts and then fails gets no hint.
        assertThat(lastLinesOf("#!/bin/sh\necho done; exit 3\n")).isEqualTo("done");
        assertThat(lastLinesOf("")).isEqualTo("AION: " + home.resolve("run.sh") + " is empty");
        runtime.start(ID, launch(Map.of(), home.toString()), OptionalInt.empty());
        assertThat(awaitEnd().lastLines()).endsWith(home + " is a folder, not a program");
    }

    @Test
    void aMissingProgramNamesEveryPlaceThatWasTried() {
        List<Path> places = List.of(home.resolve("work/a"), home.resolve("config/a"), home.resolve("a"));
        runtime.start(
                ID,
                new ProcessLaunch(
                        List.of(places.getFirst().toString()), home, Map.of(), "", List.of(), places, Optional.empty()),
                OptionalInt.empty());
        assertThat(awaitEnd().lastLines()).endsWith("none of these places: %s, %s, %s".formatted(places.toArray()));
        // A bare name is searched in PATH.
        runtime.start(ID, launch(Map.of(), "watch.py"), OptionalInt.empty());
        assertThat(awaitEnd().lastLines()).contains("no folder of PATH").endsWith("write ./watch.py");
    }

    /** Runs a file with this content, and returns the last lines that are reported for its exit. */
    private String lastLinesOf(String script) throws IOException {
        Path file = home.resolve("run.sh");
        Files.writeString(file, script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        runtime.start(ID, launch(Map.of(), file.toString()), OptionalInt.empty());
        return awaitEnd().lastLines();
    }

    @Test
    void reportedPidIsThatOfTheMicroserviceItself() {
        start("exec sleep 1000", Map.of());
        long pid = awaitPid();
        ProcessHandle process = ProcessHandle.of(pid).orElseThrow();
        await().untilAsserted(() -> assertThat(process.info().command())
                .hasValueSatisfying(c -> assertThat(c).endsWith("sleep")));
        process.destroyForcibly();
        Exit exit = awaitEnd();
        assertThat(exit.code()).hasValue(137);
        assertThat(exit.describe()).isEqualTo("killed by signal 9");
    }

    @Test
    void stopTerminatesTheWholeProcessGroupGracefully() {
        start("trap 'echo bye; exit 0' TERM; sleep 1000 & (trap '' HUP; sleep 1001) & wait", Map.of());
        awaitPid();
        Run run = only();
        // The wrapper, the shell, the two sleeps, and two processes that copy the output.
        await().until(() -> ProcessTable.processesOfRun(run.runId()).size() >= 6);
        runtime.stop(ID, run.runId());
        Exit exit = awaitEnd();
        assertThat(exit.stopRequested()).isTrue();
        assertThat(exit.code()).hasValue(0);
        assertThat(exit.lastLines()).isEqualTo("bye");
        await().until(() -> ProcessTable.processesOfRun(run.runId()).isEmpty());
    }

    @Test
    void reopeningStdoutOrStderrDoesNotTruncateTheLog() {
        start("echo one; echo two >/dev/stderr; echo three >/dev/stdout; echo four; exit 1", Map.of());
        assertThat(awaitEnd().lastLines()).isEqualTo("two | three | four");
        assertThat(log()).isEqualTo("one\ntwo\nthree\nfour\n");
    }

    @Test
    void largeNonBlockingWriteJustBeforeTheExitIsLoggedCompletely() {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/perl")), "needs Perl");
        // One non-blocking write of 100,000 lines of 5 bytes, and then an exit, as with process.exit() in Node.js.
        start(
                "exec /usr/bin/perl -e \"$CODE\"",
                Map.of("CODE", "use Fcntl; fcntl STDOUT, F_SETFL, O_NONBLOCK; syswrite STDOUT, qq(line\\n) x 100_000"));
        awaitEnd();
        await().untilAsserted(
                        () -> assertThat(runtime.log(ID).orElseThrow().size()).isEqualTo(500_000));
    }

    @Test
    void aProgramOutlivesAFailureOfTheProcessThatCopiesItsOutput() {
        start("while :; do echo $((n += 1)); sleep 0.02; done", Map.of());
        awaitPid();
        await().until(() -> !log().isEmpty());
        ProcessTable.processesOfRun(only().runId()).stream()
                .flatMap(process -> ProcessHandle.of(process.pid()).stream())
                .filter(process -> isCat(process.pid()))
                .findFirst()
                .orElseThrow()
                .destroyForcibly();
        long size = runtime.log(ID).orElseThrow().size();
        await().until(() -> runtime.log(ID).orElseThrow().size() > size + 10);
        assertThat(only().isAlive()).isTrue();
    }

    private static boolean isCat(long pid) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/comm")).equals("cat\n");
        } catch (IOException e) {
            return false; // It has just ended.
        }
    }

    @Test
    void aProgramWhoseMainThreadHasExitedIsAdoptedAndStopped() throws IOException {
        assumeTrue(Launcher.findOnPath("python3").isPresent(), "needs python3");
        start("exec python3 -c \"$CODE\"", Map.of("CODE", """
                import ctypes, threading, time
                threading.Thread(target=time.sleep, args=[300]).start()
                ctypes.CDLL(None).pthread_exit(None)
                """));
        long pid = awaitPid();
        Path status = Path.of("/proc/" + pid + "/status");
        await().until(() -> Files.readString(status).contains("State:\tZ")); // The process looks like a zombie.
        // The marker is the run ID in the environment, by which the new runtime recognizes the process.
        assertThat(ProcessTable.hasMarker(pid, only().runId())).isTrue();
        runtime.close();
        runtime = open(Duration.ofSeconds(5));
        assertThat(only().isAlive()).isTrue();

        runtime.stop(ID, only().runId());
        assertThat(awaitEnd().code()).hasValue(143);
        assertThat(status).doesNotExist();
    }

    @Test
    void killsAProcessThatIgnoresSigterm() throws IOException {
        runtime.close();
        runtime = open(Duration.ofMillis(300));
        start("trap '' TERM; echo deaf; while :; do sleep 1; done", Map.of());
        awaitPid();
        await().until(() -> log().contains("deaf"));
        runtime.stop(ID, only().runId());
        Exit exit = awaitEnd();
        assertThat(exit.stopRequested()).isTrue();
        assertThat(exit.code()).hasValue(137);
    }

    @Test
    void stopForAnotherRunIsIgnoredAndASecondStartIsRejected() {
        start("exec sleep 1000", Map.of());
        awaitPid();
        runtime.stop(ID, "0123");
        assertThat(only().isStopping()).isFalse();
        assertThatThrownBy(() -> start("true", Map.of()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("runs already");
    }

    @Test
    void childrenOfACrashedProcessAreKilled() {
        start("sleep 1000 & echo started; kill -9 $$", Map.of());
        Run run = only();
        Exit exit = awaitEnd();
        assertThat(exit.code()).hasValue(137);
        await().until(() -> ProcessTable.processesOfRun(run.runId()).isEmpty());
    }

    @Test
    void childrenOfACrashedProcessAreKilledEvenWithAClearedEnvironment() {
        // The script waits until its child has none of AION's variables, prints the child's PID, and fails.
        start("env -i sleep 1000 & while grep -q AION /proc/$!/environ; do :; done; echo $!; exit 1", Map.of());
        long childPid = Long.parseLong(awaitEnd().lastLines());
        assertThat(ProcessTable.find(childPid).filter(entry -> !entry.isDead())).isEmpty();
    }

    @Test
    void instanceStillCountsAsRunningAfterItsWrapperIsKilled() {
        start("exec sleep 1000", Map.of());
        long pid = awaitPid();
        long wrapper = ProcessTable.find(pid).orElseThrow().parentPid();
        ProcessHandle.of(wrapper).orElseThrow().destroyForcibly();
        await().until(() -> ProcessTable.find(wrapper).isEmpty());
        assertThat(only().isAlive()).isTrue();
        ProcessHandle.of(pid).orElseThrow().destroy();
        // Without the wrapper, nothing records the exit code.
        assertThat(awaitEnd().code()).isEmpty();
    }

    @Test
    void stopEndsAllProcessesEvenWithoutSetsid() throws IOException {
        runtime.close();
        // The last argument is the path of setsid, without which a run has no process group of its own.
        runtime = LocalRuntime.open(
                LocalRuntimeSettings.defaults(home, Optional.empty()), Clock.systemUTC(), Optional.empty());
        start("sleep 1000 & wait", Map.of());
        awaitPid();
        Run run = only();
        await().until(() -> ProcessTable.processesOfRun(run.runId()).size() >= 3);
        runtime.stop(ID, run.runId());
        awaitEnd();
        await().until(() -> ProcessTable.processesOfRun(run.runId()).isEmpty());
    }

    @Test
    void outputIsRotatedWhileItRuns() throws IOException {
        runtime.close();
        runtime = LocalRuntime.open(
                new LocalRuntimeSettings(
                        // Keeps 2 rotated files of 1,000 bytes, and checks the size every 20 ms.
                        home, Duration.ofSeconds(5), 1_000, 2, Duration.ofMillis(20), Optional.empty()),
                Clock.systemUTC());
        start("i=0; while :; do i=$((i+1)); echo line $i; sleep 0.001; done", Map.of());
        Path folder = home.resolve("run/sensor-001");
        await().until(() -> Files.exists(folder.resolve("output.log.2")));
        await().until(() -> Files.size(folder.resolve("output.log")) < 5_000);
        assertThat(folder.resolve("output.log.3")).doesNotExist();
    }

    @Test
    void secretsAreNotShownAndOutputCanBeFollowed() throws IOException {
        start(
                "echo the key is $DB_PASSWORD at $URL; while ! test -e go; do sleep 0.02; done; echo again"
                        + " $DB_PASSWORD",
                Map.of("DB_PASSWORD", "tiger-42", "URL", "amqp://user:lion-43@host/v"));
        await().until(() -> !log().isEmpty());
        assertThat(log()).isEqualTo("the key is *** at amqp://***@host/v\n");
        InstanceLog.LogFollower follower = runtime.log(ID).orElseThrow().follow(0);
        Files.createFile(home.resolve("work/go"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        await().until(() -> follower.copyTo(out));
        assertThat(out).hasToString("again ***\n");
        assertThat(awaitEnd().lastLines()).doesNotContain("tiger-42").doesNotContain("lion-43");
    }

    @Test
    void theLastLinesOfARunShowNoHalfOfASecretAfterARotation() throws IOException {
        start(
                "printf 'the key is tiger'; while ! test -e go; do sleep 0.02; done; echo -lion",
                Map.of("DB_PASSWORD", "tiger-lion"));
        await().until(() -> !log().isEmpty());
        runtime.log(ID).orElseThrow().rotate(10, 2);
        Files.createFile(home.resolve("work/go"));
        assertThat(awaitEnd().lastLines()).isEqualTo("the key is ***");
    }

    @Test
    void previousPasswordStaysMaskedInOldOutput() throws IOException {
        start("echo old $DB_PASSWORD", Map.of("DB_PASSWORD", "hunter-one"));
        awaitEnd();
        start("echo new $DB_PASSWORD", Map.of("DB_PASSWORD", "hunter-two"));
        awaitEnd();
        assertThat(log()).isEqualTo("old ***\nnew ***\n");
        runtime.close();
        runtime = open(Duration.ofSeconds(5));
        assertThat(log()).isEqualTo("old ***\nnew ***\n");
    }

    @Test
    void everyLineOfAMultiLineSecretIsMasked() {
        start(
                "echo \"$SERVER_PRIVATE_KEY\" | sed 's/^/  /'",
                Map.of(
                        "SERVER_PRIVATE_KEY",
                        "-----BEGIN PRIVATE KEY-----\r\n" + "tigertiger\n".repeat(5) + "lion-43=\nno\n"));
        // The line "no" is too short to be masked by itself.
        assertThat(awaitEnd().lastLines()).isEqualTo("*** |   *** |   no");
        assertThat(runtime.log(ID).orElseThrow().lastLines(5))
                .doesNotContain("tiger")
                .doesNotContain("lion");
    }

    @Test
    void unterminatedOutputOfTwoRunsAppearsOnSeparateLines() {
        start("printf one", Map.of());
        awaitEnd();
        InstanceLog.LogFollower follower = runtime.log(ID).orElseThrow().follow(0);
        start("printf two", Map.of());
        assertThat(awaitEnd().lastLines()).isEqualTo("two");
        assertThat(log()).isEqualTo("one\ntwo\n");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        await().until(() -> follower.copyTo(out));
        assertThat(out).hasToString("two\n");
    }

    @Test
    void followerMasksTheSecretsOfALaterRun() {
        start("echo one", Map.of());
        awaitEnd();
        InstanceLog.LogFollower follower = runtime.log(ID).orElseThrow().follow(0);
        start("echo the key is $DB_PASSWORD", Map.of("DB_PASSWORD", "tiger-42"));
        awaitEnd();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        await().until(() -> follower.copyTo(out));
        assertThat(out).hasToString("the key is ***\n");
    }

    /** Such a start must not count as running forever, and the rejected value must not be logged. */
    @Test
    void launchThatJavaRejectsCountsAsFailed() {
        // Java rejects a NUL character in the environment.
        runtime.start(ID, launch(Map.of("A", "hidden\0value"), "true"), OptionalInt.empty());
        Exit exit = awaitEnd();
        assertThat(exit.lastLines()).contains("could not be started").doesNotContain("hidden");
    }
}
