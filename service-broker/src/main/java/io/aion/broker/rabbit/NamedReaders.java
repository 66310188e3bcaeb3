package io.aion.broker.rabbit;

import io.aion.broker.named.NamedBudget;
import io.aion.broker.named.NamedLoad;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.QueueId;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.NamedQueueFile.QueueReader;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which instances need a relay for their kanban. Only one thread may call the methods that update it.
 *
 * <p>AION routes an instance's kanban to the instance's <em>kanban queue</em>. Some programs instead read only a
 * <em>named queue</em>, which the user names in the microservice's {@code env}. A relay then moves the kanban into the
 * named queue.
 */
public final class NamedReaders {

    /**
     * The state of an instance that reads a named queue.
     *
     * @param waiting the number of messages in the named queue
     * @param unreadSince when the queue was first seen without a consumer, from {@link System#nanoTime()}; null while
     *     the queue has a consumer or has no statistics
     * @param readCounts the number of consecutive polls at which the instance ran and the queue had a consumer
     * @param hasKanban whether the instance has ever been sent a kanban. Most instances get none, and need no relay
     * @param hasSpace whether the named queue should accept kanban. If not, the kanban wait in the instance's kanban
     *     queue, which can overflow into a disk buffer
     */
    public record ReaderState(
            QueueReader reader,
            long waiting,
            @Nullable Long unreadSince,
            long readCounts,
            boolean hasKanban,
            boolean hasSpace) {

        /** Returns how long the program has consumed neither its named queue nor its kanban queue. */
        public Duration unconnectedFor() {
            return unreadSince == null || reader.readsKanban()
                    ? Duration.ZERO
                    : Duration.ofNanos(System.nanoTime() - unreadSince);
        }
    }

    private final Predicate<Instance> isRunning;
    private volatile Map<Instance, ReaderState> states = Map.of();
    private List<QueueReader> readers = List.of();

    NamedReaders(Predicate<Instance> isRunning) {
        this.isRunning = isRunning;
    }

    /** Returns the state of an instance, or empty if it reads no named queue. */
    public Optional<ReaderState> stateOf(Instance instance) {
        return Optional.ofNullable(states.get(instance));
    }

    void restore(List<QueueReader> saved) {
        readers = saved;
        states = Map.of();
    }

    /** Returns the readers that need a relay. */
    Set<QueueReader> needingRelay() {
        return states.values().stream()
                .filter(state -> state.hasKanban() && !state.reader().readsKanban())
                .map(ReaderState::reader)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether the relay may run. The relay waits until two polls have seen a consumer, so that a program that
     * reads both queues has time to connect to both.
     */
    boolean mayRelay(QueueReader reader) {
        return states.get(reader.instance()) instanceof ReaderState state && state.readCounts() > 1 && state.hasSpace();
    }

    /**
     * Updates the states from new queue statistics, and returns all readers.
     *
     * @param consumed the kanban queues that a program consumes, directly or over gRPC
     */
    List<QueueReader> update(
            ServicesFile file,
            NamedTopology topology,
            Map<QueueId, NamedLoad> loads,
            Set<String> consumed,
            NamedBudget budget) {
        Map<Instance, ReaderState> next = new LinkedHashMap<>();
        Set<QueueId> seen = new HashSet<>();
        topology.origins().forEach((instance, id) -> {
            Microservice service = file.microservice(instance.service()).orElseThrow();
            String kanbanQueue = Names.beforeQueue(instance.service(), instance.number());
            int programHash = Objects.hash(service.command(), service.tag());
            // A consumer counts only while the instance runs. Otherwise it may belong to another instance, or to a
            // replaced program that is stopping.
            boolean reads = loads.get(id) instanceof NamedLoad named && named.read() && isRunning.test(instance);
            // Remember that a program reads both queues, so that the relay takes none of its kanban while it or the
            // gRPC gateway restarts.
            boolean readsBoth = (reads && consumed.contains(kanbanQueue))
                    || readers.stream()
                            .anyMatch(old ->
                                    old.instance().service().equals(service.name()) && old.program() == programHash);
            // seenQueues.add() is true for the first reader of each queue. The program's hash is stored only if the
            // program reads both queues, and is 0 otherwise.
            var reader = new QueueReader(
                    instance,
                    id.virtualHost(),
                    id.name(),
                    seen.add(id),
                    readsBoth ? programHash : 0,
                    readsBoth || consumed.contains(kanbanQueue));
            ReaderState old = stateOf(instance)
                    .filter(state -> state.reader().equals(reader))
                    .orElse(new ReaderState(reader, 0, null, 0, false, false));
            NamedLoad kanban = loads.get(new QueueId(topology.own().virtualHost(), kanbanQueue));
            boolean hasKanban = service.hasQueue()
                    && (old.hasKanban() || (kanban != null && kanban.size().messages() > 0));
            // Without statistics for the named queue, the state starts over and the relay pauses.
            next.put(
                    instance,
                    loads.get(id) instanceof NamedLoad load
                            ? new ReaderState(
                                    reader,
                                    load.size().messages(),
                                    load.read()
                                            ? null
                                            : Objects.requireNonNullElse(old.unreadSince(), System.nanoTime()),
                                    reads ? old.readCounts() + 1 : 0,
                                    hasKanban,
                                    !budget.isBacklog(load.size()))
                            : new ReaderState(reader, 0, null, 0, hasKanban, false));
        });
        states = next;
        readers = next.values().stream().map(ReaderState::reader).toList();
        return readers;
    }
}
