package io.aion.broker.rabbit;

import io.aion.broker.named.NamedBudget;
import io.aion.broker.named.NamedLoad;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.QueueId;
import io.aion.broker.topology.QueueSize;
import io.aion.messaging.BrokerAddress;
import io.aion.services.ServicesFile;
import io.aion.spring.AionHome;
import io.aion.spring.NamedQueueFile;
import io.aion.spring.NamedQueueFile.QueueReader;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/**
 * Polls the sizes of the named queues. Programs use these queues directly, and services.yml names them in {@code env}.
 * After each poll, this class:
 *
 * <ul>
 *   <li>sets the queues' size limit from the {@link NamedBudget}, the disk space that they share
 *   <li>starts and stops the relays, which move an instance's kanban into the named queue that it reads
 *   <li>writes the {@link NamedQueueFile}, which preserves the readers and the overflows (periods in which a queue was
 *     full) across restarts
 * </ul>
 */
public final class NamedQueueWatch implements AutoCloseable {

    /** Matches the interval at which RabbitMQ updates its counts. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final NamedQueuesReconciler reconciler;
    private final NamedSettings settings;
    private final NamedQueueFile file;
    private final LongFunction<OptionalLong> diskShare;
    private final Clock clock;
    private final NamedSpace space = new NamedSpace();
    private final NamedReaders readers;
    private final QueueRelays<QueueReader> relays;
    private final DeduplicatingLogger warnings =
            new DeduplicatingLogger(NamedQueueWatch.class, "named queues are not watched");
    private final ReconcilerThread thread = new ReconcilerThread("named queue counts", this::poll, () -> POLL_INTERVAL);
    /** Whether the saved state has been read from the file since this service broker became the active one. */
    private boolean restored;

    /**
     * Creates a monitor that does nothing before {@link #start}.
     *
     * @param diskShare given the bytes that the named queues hold, returns how many they may hold, or empty until the
     *     disk has been measured
     * @param isRunning tests whether an instance's program is running
     */
    public NamedQueueWatch(
            NamedQueuesReconciler reconciler,
            BrokerAddress address,
            AionHome home,
            LongFunction<OptionalLong> diskShare,
            Predicate<Instance> isRunning,
            Clock clock) {
        this.readers = new NamedReaders(isRunning);
        this.reconciler = reconciler;
        this.settings = reconciler.settings;
        this.file = new NamedQueueFile(home);
        this.diskShare = diskShare;
        this.clock = clock;
        this.relays = new QueueRelays<>(address, settings.retry(), settings.requestTimeout(), reader -> {
            String kanbanQueue = Names.beforeQueue(
                    reader.instance().service(), reader.instance().number());
            return new MetadataRoute(
                    new QueueId(address.virtualHost(), kanbanQueue),
                    reader.virtualHost(),
                    reader.queue(),
                    () -> readers.mayRelay(reader));
        });
    }

    /** Starts polling in the background. */
    public void start() {
        thread.start();
    }

    /** Returns the backlogs and overflows. */
    public NamedSpace space() {
        return space;
    }

    /** Returns the instances that read a named queue. */
    public NamedReaders readers() {
        return readers;
    }

    @Override
    public void close() {
        thread.stop(settings.requestTimeout());
        relays.close();
    }

    /**
     * Polls once if this service broker is active, and otherwise stops the relays. Always returns false, so that the
     * thread waits for the next interval.
     */
    private boolean poll() throws InterruptedException {
        try {
            if (reconciler.activeFile() instanceof ServicesFile services) {
                update(services);
            } else {
                restored = false;
                relays.update(Set.of());
            }
            warnings.warn(List.of());
        } catch (IOException | RuntimeException e) {
            warnings.warn(List.of(e.toString()));
        }
        return false;
    }

    private void update(ServicesFile services) throws IOException, InterruptedException {
        if (!restored) {
            space.restore(file.read().overflows());
            readers.restore(file.read().readers());
            restored = true;
        }
        NamedTopology topology = reconciler.topologyOf(services);
        Set<String> hosts = new HashSet<>(topology.virtualHosts());
        Set<String> consumed = Set.of();
        // A relay also needs the state of the instance's kanban queue, which is in AION's own virtual host.
        if (!topology.origins().isEmpty()) {
            hosts.add(topology.own().virtualHost());
            consumed = reconciler.observer.consumedByPrograms();
        }
        Set<QueueId> uncounted = new HashSet<>();
        Map<QueueId, NamedLoad> loads = reconciler.observer.loads(hosts, uncounted);
        // Only the queues that AION limits count against the budget.
        QueueSize used = loads.values().stream()
                .filter(load -> load.limit().isPresent())
                .map(NamedLoad::size)
                .reduce(QueueSize.ZERO, QueueSize::plus);
        OptionalLong bytes = diskShare.apply(used.bytes());
        if (bytes.isEmpty()) {
            return;
        }
        NamedBudget budget =
                new NamedBudget(used, bytes.getAsLong(), settings.limits().queueBytes());
        // After a restart, RabbitMQ is slow to report the size of a long queue. Keep the current limit meanwhile,
        // because the budget would look unused.
        if (!space.awaitsCount(uncounted)) {
            reconciler.applyBudget(budget);
        }
        space.update(topology, loads, uncounted, budget, clock.instant());
        List<QueueReader> all = readers.update(services, topology, loads, consumed, budget);
        relays.update(readers.needingRelay());
        file.write(new NamedQueueFile.Content(all, space.overflows()));
    }
}
