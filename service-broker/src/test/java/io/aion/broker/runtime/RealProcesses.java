package io.aion.broker.runtime;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.SetClock;
import io.aion.broker.instances.Exit;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.Run;
import io.aion.services.Secrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests with real processes. After each test, it stops them all and fails if any remains. */
abstract class RealProcesses {

    static final InstanceId ID = InstanceId.firstCopy("sensor", 1);

    @TempDir
    Path home;

    LocalRuntime runtime;
    final SetClock clock = new SetClock();
    final AtomicInteger changes = new AtomicInteger();

    @BeforeEach
    void open() throws IOException {
        runtime = open(Duration.ofSeconds(5));
    }

    @AfterEach
    void stopAllAndAssertNoProcessRemains() throws InterruptedException {
        List<String> ids = runtime.observe().stream().map(Run::runId).toList();
        runtime.stopAll();
        runtime.close();
        ids.forEach(id -> assertThat(ProcessTable.processesOfRun(id)).isEmpty());
    }

    LocalRuntime open(Duration stopLimit) throws IOException {
        LocalRuntime opened = LocalRuntime.open(
                new LocalRuntimeSettings(home, stopLimit, 1_000_000, 2, Duration.ofSeconds(5), Optional.empty()),
                clock);
        opened.setChangeListener(changes::incrementAndGet);
        return opened;
    }

    void start(String script, Map<String, String> environment) {
        runtime.start(ID, launch(environment, "sh", "-c", script), OptionalInt.of(3));
        assertThat(only().waitingAtStart()).hasValue(3);
        assertThat(only().startedAt()).isBefore(Instant.now().plusSeconds(1));
    }

    /** Returns a launch whose secrets are detected from the names of its variables. */
    ProcessLaunch launch(Map<String, String> environment, String... command) {
        return launch(Optional.empty(), environment, command);
    }

    ProcessLaunch launch(Optional<Duration> stopTimeout, Map<String, String> environment, String... command) {
        return new ProcessLaunch(
                List.of(command),
                home.resolve("work"),
                environment,
                "",
                Secrets.findValues(environment, List.of()),
                List.of(),
                stopTimeout);
    }

    Run only() {
        assertThat(runtime.observe()).hasSize(1);
        return runtime.observe().getFirst();
    }

    long awaitPid() {
        await().until(() -> only().pid().isPresent());
        return only().pid().getAsLong();
    }

    Exit awaitEnd() {
        await().until(() -> !only().isAlive());
        return only().exit().orElseThrow();
    }

    String log() {
        return runtime.log(ID).orElseThrow().lastLines(100);
    }
}
