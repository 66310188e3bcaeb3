package io.aion.broker.rabbit;

import io.aion.broker.topology.Ownership;
import io.aion.catalog.Trait;
import io.aion.routes.InstanceRoutes;
import io.aion.services.ServicesFile;
import io.aion.spring.StallGuard;
import io.aion.time.SteadyClock;
import io.aion.topology.Names;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Measures the payload files on this device, which share the disk budget with the spills. A kanban is tiny beside its
 * payload, so the size of a queue does not show this backlog.
 */
final class PayloadBacklog {

    /** The files are measured at most this often, and for at most a twentieth of the time. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final StallGuard storage = new StallGuard(StallGuard.READ_TIMEOUT);
    private final TopologySettings settings;
    private final SteadyClock clock;
    private Instant nextAt = Instant.MIN;
    private volatile long bytes;
    /** The microservices, also on other devices, that may receive the files of an instance with half a queue's size. */
    private volatile Set<String> services = Set.of();

    PayloadBacklog(TopologySettings settings, SteadyClock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /** Measures the files again, if that is due. {@code freeBytes} is the free space on RabbitMQ's disk. */
    void measureIfDue(ServicesFile file, long freeBytes) {
        Instant start = clock.now();
        if (start.isAfter(nextAt)) {
            storage.run(() -> measure(file, freeBytes));
            nextAt = start.plus(
                    Duration.between(start, clock.now()).multipliedBy(20).plus(INTERVAL));
        }
    }

    long bytes() {
        return bytes;
    }

    /** Returns whether the queue's kanban may refer to many files. Any microservice can address another device. */
    boolean mayWaitIn(String queue) {
        String prefix = Names.deviceQueue(Names.deviceOf(queue)) + ".";
        return services.stream()
                .anyMatch(service -> service.equals(Names.instanceOf(queue).service())
                        || Ownership.isNamedDeviceQueue(queue)
                        || queue.startsWith(prefix + Names.escape(service) + "."));
    }

    private void measure(ServicesFile file, long freeBytes) {
        long total = 0;
        Set<String> found = new HashSet<>();
        File data = settings.home().root().resolve("Data").toFile();
        for (File instance : Objects.requireNonNullElse(data.listFiles(), new File[0])) {
            File folder = new File(instance, "payload");
            // A folder with far more room is on a second disk, and takes nothing from the spills.
            long size = folder.getUsableSpace() / 2 > freeBytes ? 0 : sizeOf(folder);
            total += size;
            if (size >= settings.limits().queueBytes() / 2) {
                String owner = instance.getName().replaceFirst("_\\d+$", "");
                addReceivers(owner, file, found);
                // Payloads from another device are stored in their receiver's folder.
                if (!InstanceRoutes.of(file).otherDevices().isEmpty()) {
                    found.add(owner);
                }
            }
        }
        bytes = total;
        services = found;
    }

    /** Follows the routes up to each rule that strips payloads, such as an alarm or a window. */
    private static void addReceivers(String service, ServicesFile file, Set<String> services) {
        if (file.microservice(service).stream().anyMatch(one -> !one.isRule() || one.has(Trait.HANDS_ON_EACH))) {
            InstanceRoutes.of(file).edges().stream()
                    .filter(edge -> edge.source().equals(service) && services.add(edge.target()))
                    .forEach(edge -> addReceivers(edge.target(), file, services));
        }
    }

    /** Streams the folder, because the files of a long outage would not fit into the heap. */
    private static long sizeOf(File folder) {
        try (Stream<Path> files = Files.list(folder.toPath())) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        } catch (IOException | UncheckedIOException e) {
            return 0; // Most instances have no payload folder.
        }
    }
}
