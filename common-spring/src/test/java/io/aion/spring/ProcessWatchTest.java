package io.aion.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedList;
import java.util.List;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.boot.builder.SpringApplicationBuilder;

/** Runs a Spring application in its own JVM, with AION's options, and makes it run out of memory or lose a thread. */
@Tag("more")
class ProcessWatchTest {

    @TempDir
    Path home;

    @Test
    void uncaughtOutOfMemoryErrorEndsTheProcessAndLeavesANotice() throws Exception {
        assertThat(run("uncaught", "-Xmx64m")).isEqualTo(3);
        assertThat(notices()).singleElement().satisfies(notice -> {
            assertThat(notice.name()).isEqualTo("restarted.program");
            assertThat(notice.text()).contains("MiB was full", "MaxRAMPercentage");
        });
    }

    @Test
    void repeatedOutOfMemoryErrorEndsTheProcessAlthoughItIsCaught() throws Exception {
        assertThat(run("repeated", "-Xmx64m")).isEqualTo(3);
        assertThat(output()).contains("recovered 7 times");
        assertThat(notices()).hasSize(1);
    }

    @Test
    void threadThatDiesFailsLivenessUnlessItsPoolReplacesIt() throws Exception {
        assertThat(run("thread", "-Xmx64m")).isZero();
        assertThat(output()).containsSubsequence("after the worker: CORRECT", "after the thread: BROKEN");
        assertThat(notices()).isEmpty();
    }

    @Test
    void heapFollowsTheMachineButGarbageDoesNotFillIt() throws Exception {
        assertThat(run("garbage", "-XX:MaxRAM=2g")).as(output()).isZero();
    }

    @Test
    void burstAfterAnIdleTimeIsNoSignOfAFullHeap() throws Exception {
        // The option shortens the idle time that is needed from about 40 s to 6 s.
        assertThat(run("burst", "-XX:SoftRefLRUPolicyMSPerMB=150")).as(output()).isZero();
    }

    @Test
    void garbageThatMayNotBeCollectedIsNoSignOfAFullHeap() throws Exception {
        assertThat(run("uncollected", "-Xmx64m", "-XX:+DisableExplicitGC"))
                .as(output())
                .isZero();
    }

    private int run(String scenario, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "@../config/java/service.options"));
        command.addAll(List.of(options));
        command.addAll(List.of(
                "-cp", System.getProperty("java.class.path"), Program.class.getName(), scenario, home.toString()));
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("output").toFile())
                .start();
        try {
            assertThat(process.waitFor(Duration.ofMinutes(2))).as(output()).isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private String output() throws IOException {
        return Files.readString(home.resolve("output"));
    }

    private List<Notices.Notice> notices() {
        return new Notices(new AionHome(home)).readAll();
    }

    static final class Program {

        private static final List<byte[]> HELD = new LinkedList<>();

        public static void main(String[] args) throws Exception {
            var availability = new ApplicationAvailabilityBean();
            var watch = new ProcessWatch(new AionHome(Path.of(args[1])));
            new SpringApplicationBuilder(Program.class)
                    .web(WebApplicationType.NONE)
                    .properties("spring.application.name=program")
                    .listeners(availability, watch)
                    .run();
            switch (args[0]) {
                case "uncaught" -> fillHeap();
                case "repeated" -> recoverRepeatedly();
                case "thread" -> loseThreads(availability);
                case "burst" -> burstAfterIdleTime(watch);
                case "uncollected" -> leaveGarbage(watch);
                default -> makeGarbage();
            }
        }

        private static void fillHeap() {
            while (true) {
                HELD.add(new byte[16]);
            }
        }

        private static void recoverRepeatedly() throws InterruptedException {
            for (int count = 1; count < 60; count++) {
                try {
                    HELD.add(new byte[100 << 20]);
                } catch (OutOfMemoryError e) {
                    System.out.println("recovered " + count + " times");
                }
                // A group of rules retries at this rate.
                Thread.sleep(1_000);
            }
        }

        private static void loseThreads(ApplicationAvailabilityBean availability) throws Exception {
            Runnable failing = () -> {
                throw new IllegalStateException("on purpose");
            };
            try (var pool = Executors.newSingleThreadExecutor()) {
                Thread worker = pool.submit(Thread::currentThread).get();
                pool.execute(failing);
                worker.join();
            }
            System.out.println("after the worker: " + availability.getLivenessState());
            Thread.startVirtualThread(failing).join();
            System.out.println("after the thread: " + availability.getLivenessState());
        }

        private static void burstAfterIdleTime(ProcessWatch watch) throws InterruptedException {
            System.gc();
            Thread.sleep(9_000);
            for (int i = 0; i < 30_000; i++) {
                HELD.add(new byte[1_000]);
                HELD.clear();
            }
            assertNoCheckFails(watch);
        }

        private static void leaveGarbage(ProcessWatch watch) {
            var pool = ManagementFactory.getMemoryPoolMXBeans().stream()
                    .filter(candidate -> candidate.getName().equals("Tenured Gen"))
                    .findAny()
                    .orElseThrow();
            // An array that is larger than the young generation goes straight to the old one.
            HELD.add(
                    new byte
                            [(int) (pool.getUsage().getMax() / 100 * 97
                                    - pool.getUsage().getUsed())]);
            HELD.clear();
            assertNoCheckFails(watch);
        }

        private static void assertNoCheckFails(ProcessWatch watch) {
            await().during(Duration.ofSeconds(3))
                    .untilAsserted(
                            () -> assertThat(watch).extracting("failedChecks").isEqualTo(0));
        }

        private static void makeGarbage() {
            // Each array lives long enough to reach the old generation.
            byte[][] recent = new byte[12_000][];
            for (int i = 0; i < 300_000; i++) {
                recent[i % recent.length] = new byte[1_000];
            }
            assertThat(Runtime.getRuntime().maxMemory() >> 20).isBetween(500L, 512L);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> Runtime.getRuntime().totalMemory() < 96 << 20);
        }
    }
}
