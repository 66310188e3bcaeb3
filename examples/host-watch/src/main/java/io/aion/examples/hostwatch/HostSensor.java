package io.aion.examples.hostwatch;

import io.aion.client.MicroserviceClient;
import io.aion.kanban.Kanban;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Sends the machine's load as a kanban every 100 ms. Instance 1 reports processors and memory, and instance 2 reports
 * disks and network.
 */
public final class HostSensor {

    private static final Path PROC = Path.of("/proc");
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(100);

    private final int instanceNumber;
    private Map<String, Double> lastCounters;
    private long lastNanos = System.nanoTime();

    private HostSensor(int instanceNumber) throws IOException {
        this.instanceNumber = instanceNumber;
        this.lastCounters = readCounters();
    }

    /** Runs until AION stops the process. */
    public static void main(String[] args) throws Exception {
        try (MicroserviceClient client = MicroserviceClient.connect();
                var timer = Executors.newSingleThreadScheduledExecutor()) {
            HostSensor sensor = new HostSensor(client.environment().number());
            // Sending blocks during an outage. With a fixed rate, all missed runs would then follow in a burst.
            var samplingTask = timer.scheduleWithFixedDelay(
                    () -> sensor.sampleAndSend(client),
                    SAMPLE_INTERVAL.toMillis(),
                    SAMPLE_INTERVAL.toMillis(),
                    TimeUnit.MILLISECONDS);
            client.await();
            samplingTask.cancel(false);
        }
    }

    private void sampleAndSend(MicroserviceClient client) {
        try {
            Map<String, Double> counters = readCounters();
            long nanos = System.nanoTime();
            Map<String, Double> rates = Rates.between(lastCounters, counters, (nanos - lastNanos) / 1e9);
            lastCounters = counters;
            lastNanos = nanos;
            client.send(Kanban.of(Map.of("rates", rates)).withPriorSuccess(true));
        } catch (IOException e) {
            System.err.println("no reading this time: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Map<String, Double> readCounters() throws IOException {
        Map<String, Double> counters = new TreeMap<>();
        if (instanceNumber == 1) {
            counters.putAll(ProcFiles.cpu(readProcFile("stat")));
            counters.putAll(ProcFiles.memory(readProcFile("meminfo")));
        } else {
            counters.putAll(ProcFiles.disks(readProcFile("diskstats")));
            counters.putAll(ProcFiles.network(readProcFile("net/dev")));
        }
        return counters;
    }

    private static List<String> readProcFile(String file) throws IOException {
        return Files.readAllLines(PROC.resolve(file));
    }
}
