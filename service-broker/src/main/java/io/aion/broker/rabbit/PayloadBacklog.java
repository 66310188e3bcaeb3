package io.aion.broker.rabbit;

import io.aion.broker.topology.Ownership;
import io.aion.broker.topology.Topology;
import io.aion.routes.InstanceRoutes;
import io.aion.services.ServicesFile;
import io.aion.spring.StallGuard;
import io.aion.time.SteadyClock;
import io.aion.topology.Names;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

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
    /** The microservices whose files exceed half the size of a queue, and all microservices downstream of them. */
    private volatile Set<String> services = Set.of();

    PayloadBacklog(TopologySettings settings, SteadyClock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    void measureIfDue(ServicesFile file) {
        Instant start = clock.now();
        if (start.isAfter(nextAt)) {
            storage.run(() -> measure(file));
            nextAt = start.plus(
                    Duration.between(start, clock.now()).multipliedBy(20).plus(INTERVAL));
        }
    }

    long bytes() {
        return bytes;
    }

    /** Returns whether the queue's kanban may refer to many files. Any microservice can address another device. */
    boolean mayWaitIn(String queue) {
        return Names.deviceOf(queue).isEmpty()
                ? services.contains(Names.instanceOf(queue).service())
                : !services.isEmpty();
    }

    /** Returns the queues in which payloads pile up, unless their stalled receiver drops its oldest kanban. */
    List<String> queuesToShorten(SpillObservation observed, Predicate<String> isStalled) {
        return observed.loads().keySet().stream()
                .filter(queue -> Ownership.hasReader(queue) && mayWaitIn(queue))
                .filter(queue -> observed.load(queue).kanbanCount() > Topology.SHORT_QUEUE_LENGTH)
                .filter(queue -> !(observed.dropsOldest(queue) && isStalled.test(queue)))
                .map(observed.plan()::entryQueue)
                .sorted()
                .toList();
    }

    private void measure(ServicesFile file) {
        long total = 0;
        Set<String> found = new HashSet<>();
        for (File instance : list(settings.home().root().resolve("Data").toFile())) {
            long size = Arrays.stream(list(new File(instance, "payload")))
                    .mapToLong(File::length)
                    .sum();
            total += size;
            if (size >= settings.limits().queueBytes() / 2) {
                addWithReceivers(instance.getName().replaceFirst("_\\d+$", ""), file, found);
            }
        }
        bytes = total;
        services = found;
    }

    private static void addWithReceivers(String service, ServicesFile file, Set<String> services) {
        if (services.add(service)) {
            InstanceRoutes.of(file).edges().stream()
                    .filter(edge -> edge.source().equals(service))
                    .forEach(edge -> addWithReceivers(edge.target(), file, services));
        }
    }

    private static File[] list(File folder) {
        return Objects.requireNonNullElse(folder.listFiles(), new File[0]);
    }
}
