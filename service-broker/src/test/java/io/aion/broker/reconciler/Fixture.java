package io.aion.broker.reconciler;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.broker.instances.InstanceLimits;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.LaunchSettings;
import io.aion.broker.runtime.LocalRuntime;
import io.aion.broker.runtime.LocalRuntimeSettings;
import io.aion.broker.runtime.ProcessLaunchResolver;
import io.aion.services.ParsedServices;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs an {@link InstanceReconciler} with real processes, and with backoffs that are short enough for a test. */
final class Fixture implements AutoCloseable {

    /** A resync interval so long that no resync happens during a test. */
    static final Duration NEVER = Duration.ofMinutes(10);

    /** How long an instance runs before it needs no hints. */
    static final Duration HINT_FOR = Duration.ofSeconds(1);

    private static final Duration PAUSE = Duration.ofMillis(100);

    final InstanceRuntime runtime;
    final InstanceReconciler reconciler;
    /** The leadership term. 0 means that another broker is the leader. */
    volatile long term = 1;

    private volatile Optional<ServicesFile> file = Optional.empty();

    Fixture(Path home, InstanceQueues queues, Duration resync) throws IOException {
        this(home, queues, resync, PAUSE);
    }

    Fixture(Path home, InstanceQueues queues, Duration resync, Duration firstPause) throws IOException {
        this(home, queues, resync, firstPause, Clock.systemUTC());
    }

    Fixture(Path home, InstanceQueues queues, Duration resync, Duration firstPause, Clock clock) throws IOException {
        InstanceLimits limits = new InstanceLimits(
                firstPause,
                firstPause.multipliedBy(4),
                Duration.ofSeconds(60),
                5,
                Duration.ofMillis(500),
                Duration.ofSeconds(20),
                Duration.ofMillis(20));
        runtime = LocalRuntime.open(
                new LocalRuntimeSettings(
                        home, Duration.ofSeconds(5), 1_000_000, 2, Duration.ofSeconds(5), Optional.empty()),
                clock);
        ProcessLaunchResolver launches = new ProcessLaunchResolver(
                new LaunchSettings(
                        home,
                        home.resolve("config"),
                        "here",
                        () -> Optional.of("amqp://ms:pw@broker/v"),
                        Map.of(),
                        (_, _, _) -> Map.of()),
                Path.of(ProcessLaunchResolver.READY_MADE_DIR));
        reconciler = new InstanceReconciler(
                () -> file,
                launches,
                runtime,
                queues,
                new StateHandover(home.resolve("Data")),
                new ReconcilerSettings(resync, Duration.ofMillis(100), HINT_FOR, limits),
                () -> term,
                clock);
        reconciler.start();
    }

    void apply(String yaml) {
        ParsedServices parsed = ServicesParser.parse(yaml.getBytes(StandardCharsets.UTF_8), "services.yml");
        assertThat(parsed.file()).as(parsed.faults().toString()).isPresent();
        file = parsed.file();
        reconciler.wake();
    }

    InstanceView only(String service) {
        return all(service).getFirst();
    }

    List<InstanceView> all(String service) {
        List<InstanceView> all = reconciler.instances().stream()
                .filter(instance -> instance.name().equals(service))
                .toList();
        assertThat(all).as("instances of %s", service).isNotEmpty();
        return all;
    }

    /** Also stops all processes. */
    @Override
    public void close() throws InterruptedException {
        reconciler.close();
        runtime.stopAll();
        runtime.close();
    }

    /** Stops the broker, but leaves its instances running. */
    void leave() {
        reconciler.close();
        runtime.close();
    }
}
