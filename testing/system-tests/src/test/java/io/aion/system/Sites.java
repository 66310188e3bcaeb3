package io.aion.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.core.ConditionFactory;

/** Runs the master {@code office} with workers. The master has no address for them, as if they were behind NAT. */
final class Sites implements AutoCloseable {

    /** A long timeout, because several devices that have just started share two cores. */
    static final String TIMEOUT_OPTION = "--timeout=60s";

    private final Path folder;
    private final List<Device> devices = new ArrayList<>();

    Sites(Path folder) {
        this.folder = folder;
    }

    /** Starts the master and the workers, and waits until they have joined. */
    void start(String... workers) throws IOException {
        Device master = add("office");
        for (String name : workers) {
            String code = master.aionctl()
                    .run("device", "invite", TIMEOUT_OPTION)
                    .exits(0)
                    .out();
            add(name)
                    .aionctl()
                    .run("device", "join", code.strip(), "--manage", TIMEOUT_OPTION)
                    .exits(0);
        }
        soon().until(() -> master.get("/api/workers").size() == workers.length);
    }

    Device master() {
        return devices.getFirst();
    }

    /** Returns a worker by its position, from 1. */
    Device worker(int number) {
        return devices.get(number);
    }

    /** Waits until every worker runs its part. */
    void awaitCurrent() {
        soon().untilAsserted(() -> assertThat(master().get("/api/workers"))
                .allMatch(worker -> worker.path("state").asString().equals("current")));
    }

    static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(120)).pollInterval(Duration.ofMillis(500));
    }

    private Device add(String name) throws IOException {
        Path config = Files.createDirectories(folder.resolve(name).resolve("home/config"));
        Files.writeString(config.resolve("services.yml"), "deviceName: " + name + "\nmicroservices: {}\n");
        devices.add(Device.onShared(
                folder.resolve(name),
                "--aion.send-anything.device.address=127.0.0.1",
                "--aion.send-anything.device.port=" + FreePorts.next(),
                "--aion.send-anything.original.port=0",
                "--aion.service-broker.new-queue-pause=0s"));
        return devices.getLast();
    }

    @Override
    public void close() {
        devices.parallelStream().forEach(Device::close);
    }
}
