package io.aion.status.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.status.board.Board;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests, with real processes and clocks, the watcher of cycles: the periods within which microservices must send or
 * handle each message. It detects clock jumps, samples processes, and gives microservices with a cycle of at most 10 ms
 * precedence on the CPU.
 */
class CycleWatchTest {

    @Test
    void watchReportsAClockJump(@TempDir Path home) {
        AtomicLong hours = new AtomicLong();
        InstantSource source = () -> Instant.now().plus(Duration.ofHours(hours.get()));
        Clock clock = source.withZone(ZoneOffset.UTC);
        LiveBoard board = new LiveBoard(Board.MemoryLimits.DEFAULT, clock);
        board.updateRoutes(file("microservices: {a: {cycle: 1ms}}"));
        try (CycleWatch watch =
                new CycleWatch(board, () -> true, new InstanceProcesses(home), new CyclePrecedence("", ""), clock)) {
            watch.tick();
            assertThat(board.cycles().getFirst().clockJumpedAt()).isNull();
            hours.set(1);
            for (int tick = 0; tick < 5; tick++) {
                watch.tick();
            }
        }
        assertThat(board.cycles().getFirst().clockJumpedAt()).isNotNull();
    }

    @Test
    void findsOnlyTheProcessesOfThisAion(@TempDir Path home) throws IOException {
        Process own = start(home, "own");
        Process foreign = start(home.resolve("other"), "foreign");
        try {
            InstanceProcesses processes = new InstanceProcesses(home);
            Set<Instance> wanted = Set.of(new Instance("own", 2), new Instance("foreign", 2));
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(
                            () -> assertThat(processes.sample(wanted, true)).containsOnlyKeys(new Instance("own", 2)));
        } finally {
            own.destroyForcibly();
            foreign.destroyForcibly();
        }
    }

    @Test
    void shortCycleGetsShortTimeSlicesAndBackgroundWorkLongOnesUntilItIsRemoved(@TempDir Path home) throws Exception {
        String own = Long.toString(ProcessHandle.current().pid());
        long usual = TimeSlices.getSlice(own);
        assumeTrue(usual > 0, "time slices need Linux 6.12");
        // "store" stands in for AION's database, which counts as background work like this JVM.
        List<Process> all = List.of(start(home, "short"), start(home, "long"), start(home, "store"));
        List<String> pids =
                all.stream().map(process -> Long.toString(process.pid())).toList();
        Clock clock = Clock.systemUTC();
        LiveBoard board = new LiveBoard(Board.MemoryLimits.DEFAULT, clock);
        ServicesFile file = file("microservices: {short: {cycle: 10ms}, long: {cycle: 11ms}}");
        board.updateRoutes(file);
        try (CycleWatch watch = new CycleWatch(
                board,
                () -> true,
                new InstanceProcesses(home),
                new CyclePrecedence(pidFile(home, pids.get(2)), ""),
                clock)) {
            watch.configure(file);
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(pids)
                            .map(TimeSlices::getSlice)
                            .containsExactly(
                                    CyclePrecedence.CYCLE_SLICE_NANOS, usual, CyclePrecedence.BACKGROUND_SLICE_NANOS));
            watch.tick();
            assertThat(TimeSlices.getSlice(own)).isEqualTo(CyclePrecedence.BACKGROUND_SLICE_NANOS);
            // A child of this JVM does not inherit its long time slice.
            Process child = start(home, "child");
            long inherited = TimeSlices.getSlice(Long.toString(child.pid()));
            child.destroyForcibly();
            assertThat(inherited).isEqualTo(usual);

            // Without a short cycle, all processes get the usual slice back.
            watch.configure(file("microservices: {short: {cycle: 1s}}"));
            assertThat(pids).map(TimeSlices::getSlice).containsOnly(usual);
            assertThat(TimeSlices.getSlice(own)).isEqualTo(usual);
        } finally {
            all.forEach(Process::destroyForcibly);
        }
    }

    @Test
    @Tag("more")
    void rabbitMqGetsARealTimePriorityWhileAShortCycleServiceHasOne(@TempDir Path home) throws Exception {
        Process service = start(home, "short");
        // The child of this shell stands in for RabbitMQ.
        Process script = new ProcessBuilder("sh", "-c", "sleep 120 & echo $!; wait").start();
        String rabbitmq = script.inputReader().readLine();
        List<String> inCycle = List.of(Long.toString(service.pid()));
        CyclePrecedence precedence = new CyclePrecedence("", pidFile(home, Long.toString(script.pid())));
        try {
            precedence.apply(inCycle);
            assertThat(ProcFs.realTimePriority(rabbitmq)).isZero();

            assumeTrue(chrt(10, inCycle.getFirst()), "a real-time priority needs root");
            precedence.apply(inCycle);
            assertThat(ProcFs.realTimePriority(rabbitmq)).isOne();

            precedence.reset();
            assertThat(ProcFs.realTimePriority(rabbitmq)).isZero();

            // A priority that the user has given RabbitMQ stays untouched.
            assertThat(chrt(5, rabbitmq)).isTrue();
            precedence.apply(inCycle);
            precedence.reset();
            assertThat(ProcFs.realTimePriority(rabbitmq))
                    .as("the priority that the user set")
                    .isEqualTo(5);
        } finally {
            precedence.reset();
            service.destroyForcibly();
            script.children().forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** Gives the process a real-time priority, and returns whether that succeeded. */
    private static boolean chrt(int priority, String pid) throws IOException, InterruptedException {
        return new ProcessBuilder("chrt", "--rr", "--pid", Integer.toString(priority), pid)
                        .start()
                        .waitFor()
                == 0;
    }

    /** Writes the PID and the start time (field 22 of its stat file) of a process, and returns the file's path. */
    private static String pidFile(Path home, String pid) throws IOException {
        String started = Files.readString(Path.of("/proc", pid, "stat")).split(" ", -1)[21];
        return Files.writeString(home.resolve("server.pid"), pid + " " + started + "\n")
                .toString();
    }

    private static ServicesFile file(String text) {
        return ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "test")
                .file()
                .orElseThrow();
    }

    @Test
    void readsThePausesThatTheJvmItselfReports() {
        System.gc();
        long before = collectedMillis();
        long read = GcPauses.totalMicros(Long.toString(ProcessHandle.current().pid()));
        // Compares microseconds with the JVM's milliseconds. A factor of 10 is allowed, because the two are measured at
        // different points of a pause.
        assertThat(read).isPositive().isBetween(before * 1_000 / 10, (collectedMillis() + 100) * 1_000 * 10);
    }

    private static long collectedMillis() {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                .sum();
    }

    /** Starts an idle process whose environment marks it as instance 2 of the service in this AION home. */
    private static Process start(Path home, String service) throws IOException {
        ProcessBuilder builder = new ProcessBuilder("sleep", "120");
        builder.environment().putAll(Map.of("AION_HOME", home.toString(), "SERVICE_NAME", service, "MS_NUMBER", "2"));
        return builder.start();
    }
}
