package io.aion.broker.rabbit;

import io.aion.broker.named.NamedQueueBudget;
import io.aion.broker.named.NamedQueueLoad;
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
 *   <li>sets the queues' size limit from the {@link NamedQueueBudget}, the disk space that they share
 *   <li>starts and stops the relays, which move an instance's kanban into the named queue that it reads
 *   <li>writes the {@link NamedQueueFile}, which preserves the readers and the overflows (periods in which a queue was
 *     full) across restarts
 * </ul>
 */
public final class NamedQueueMonitor implements AutoCloseable {

    /** Matches the interval at which RabbitMQ updates its counts. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final NamedQueuesReconciler reconciler;
    private final NamedQueueSettings settings;
    private final NamedQueueFile stateFile;
    private final LongFunction<OptionalLong> budgetForUsage;
    private final Clock clock;
    private final NamedQueueUsage usage = new NamedQueueUsage();
    private final NamedQueueReaders readers;
    private final QueueRelays<QueueReader> relays;
    private final DeduplicatingLogger warnings = new DeduplicatingLogger(
            NamedQueueMonitor.class, "could not monitor the queues that microservices specify in 'env'");
    private final ReconcilerThread thread = new ReconcilerThread("named queue counts", this::poll, () -> POLL_INTERVAL);
    /** Whether the saved state has been read from the file since this service broker became the active one. */
    private boolean isRestored;

    /**
     * Creates a monitor that does nothing before {@link #start}.
     *
     * @param budgetForUsage given the bytes that the named queues hold, returns how many they may hold, or empty until the
     *     disk has been measured
     * @param isRunning tests whether an instance's program is running
     */
    public NamedQueueMonitor(
            NamedQueuesReconciler reconciler,
            BrokerAddress address,
            AionHome home,
            LongFunction<OptionalLong> budgetForUsage,
            Predicate<Instance> isRunning,
            Clock clock) {
        this.readers = new NamedQueueReaders(isRunning);
        this.reconciler = reconciler;
        this.settings = reconciler.settings;
        this.stateFile = new NamedQueueFile(home);
        this.budgetForUsage = budgetForUsage;
        this.clock = clock;
        this.relays = new QueueRelays<>(address, settings.retryInterval(), settings.requestTimeout(), reader -> {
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
    public NamedQueueUsage usage() {
        return usage;
    }

    /** Returns the instances that read a named queue. */
    public NamedQueueReaders readers() {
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
            if (reconciler.activeFile() instanceof ServicesFile servicesFile) {
                update(servicesFile);
            } else {
                isRestored = false;
                relays.update(Set.of());
            }
            warnings.warn(List.of());
        } catch (IOException | RuntimeException e) {
            warnings.warn(List.of(e.toString()));
        }
        return false;
    }

    private void update(ServicesFile servicesFile) throws IOException, InterruptedException {
        if (!isRestored) {
            usage.restore(stateFile.read().overflows());
            readers.restore(stateFile.read().readers());
            isRestored = true;
        }
        NamedTopology topology = reconciler.topologyOf(servicesFile);
        Set<String> hosts = new HashSet<>(topology.virtualHosts());
        Set<String> consumedQueues = Set.of();
        // A relay also needs the state of the instance's kanban queue, which is in AION's own virtual host.
        if (!topology.inputQueues().isEmpty()) {
            hosts.add(topology.ownRabbit().virtualHost());
            consumedQueues = reconciler.observer.queuesConsumedByPrograms();
        }
        Set<QueueId> uncountedQueues = new HashSet<>();
        Map<QueueId, NamedQueueLoad> loads = reconciler.observer.readLoads(hosts, uncountedQueues);
        // Only the queues that AION limits count against the budget.
        QueueSize used = loads.values().stream()
                .filter(load -> load.limit().isPresent())
                .map(NamedQueueLoad::size)
                .reduce(QueueSize.ZERO, QueueSize::plus);
        OptionalLong budgetBytes = budgetForUsage.apply(used.bytes());
        if (budgetBytes.isEmpty()) {
            return;
        }
        NamedQueueBudget budget = new NamedQueueBudget(
                used, budgetBytes.getAsLong(), settings.limits().queueBytes());
        // After a restart, RabbitMQ is slow to report the size of a long queue. Keep the current limit meanwhile,
        // because the budget would look unused.
        if (!usage.hasUncountedBacklog(uncountedQueues)) {
            reconciler.applyBudget(budget);
        }
        usage.update(topology, loads, uncountedQueues, budget, clock.instant());
        List<QueueReader> allReaders = readers.update(servicesFile, topology, loads, consumedQueues, budget);
        relays.update(readers.readersNeedingRelay());
        stateFile.write(new NamedQueueFile.Content(allReaders, usage.overflows()));
    }
}
