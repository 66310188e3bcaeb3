package io.aion.broker.rabbit;

import io.aion.broker.named.NamedQueueBudget;
import io.aion.broker.named.NamedQueueLoad;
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
 * Decides which instances need a relay for their kanban. Only one thread may call the methods that update this object.
 *
 * <p>AION routes an instance's kanban to the instance's <em>kanban queue</em>. Some programs instead read only a
 * <em>named queue</em>, which the user names in the microservice's {@code env}. A relay then moves the kanban into the
 * named queue.
 */
public final class NamedQueueReaders {

    /**
     * The state of an instance that reads a named queue.
     *
     * @param messageCount the number of messages in the named queue
     * @param unreadSinceNanos when the queue was first seen without a consumer, from {@link System#nanoTime()}; null
     *     while the queue has a consumer or has no statistics
     * @param pollsWithConsumer the number of consecutive polls at which the instance ran and the queue had a consumer
     * @param hasReceivedKanban whether this or an earlier poll has found a kanban in the instance's kanban queue. Most
     *     instances get none, and need no relay
     * @param hasSpace whether the named queue should accept kanban. If not, the kanban wait in the instance's kanban
     *     queue, which can overflow into a disk buffer
     */
    public record ReaderState(
            QueueReader reader,
            long messageCount,
            @Nullable Long unreadSinceNanos,
            long pollsWithConsumer,
            boolean hasReceivedKanban,
            boolean hasSpace) {

        /** Returns how long the program has consumed neither its named queue nor its kanban queue. */
        public Duration timeWithoutConsumer() {
            return unreadSinceNanos == null || reader.readsKanban()
                    ? Duration.ZERO
                    : Duration.ofNanos(System.nanoTime() - unreadSinceNanos);
        }
    }

    private final Predicate<Instance> isRunning;
    private volatile Map<Instance, ReaderState> states = Map.of();
    private List<QueueReader> readers = List.of();

    NamedQueueReaders(Predicate<Instance> isRunning) {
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
    Set<QueueReader> readersNeedingRelay() {
        return states.values().stream()
                .filter(state -> state.hasReceivedKanban() && !state.reader().readsKanban())
                .map(ReaderState::reader)
                .collect(Collectors.toSet());
    }

    /**
     * Returns whether the relay may run. The named queue must have space. Two consecutive polls must also have seen a
     * consumer on it, so that a program that reads both queues has time to connect to both.
     */
    boolean mayRelay(QueueReader reader) {
        return states.get(reader.instance()) instanceof ReaderState state
                && state.pollsWithConsumer() > 1
                && state.hasSpace();
    }

    /**
     * Updates the states from new queue statistics, and returns all readers.
     *
     * @param consumedQueues the kanban queues that a program consumes, directly or over gRPC
     */
    List<QueueReader> update(
            ServicesFile file,
            NamedTopology topology,
            Map<QueueId, NamedQueueLoad> loads,
            Set<String> consumedQueues,
            NamedQueueBudget budget) {
        Map<Instance, ReaderState> newStates = new LinkedHashMap<>();
        Set<QueueId> seenQueues = new HashSet<>();
        topology.inputQueues().forEach((instance, id) -> {
            Microservice service = file.microservice(instance.service()).orElseThrow();
            String kanbanQueue = Names.beforeQueue(instance.service(), instance.number());
            int programHash = Objects.hash(service.command(), service.tag());
            // A consumer counts only while the instance runs. Otherwise it may belong to another instance, or to a
            // replaced program that is stopping.
            boolean readsNamedQueue = loads.get(id) instanceof NamedQueueLoad namedLoad
                    && namedLoad.hasReader()
                    && isRunning.test(instance);
            // Remember that a program reads both queues, so that the relay takes none of its kanban while the program
            // or the gRPC gateway restarts.
            boolean readsBoth = (readsNamedQueue && consumedQueues.contains(kanbanQueue))
                    || readers.stream()
                            .anyMatch(previous -> previous.instance().service().equals(service.name())
                                    && previous.program() == programHash);
            // seenQueues.add() is true for the first reader of each queue. The program's hash is stored only if the
            // program reads both queues, and is 0 otherwise.
            var reader = new QueueReader(
                    instance,
                    id.virtualHost(),
                    id.name(),
                    seenQueues.add(id),
                    readsBoth ? programHash : 0,
                    readsBoth || consumedQueues.contains(kanbanQueue));
            ReaderState oldState = stateOf(instance)
                    .filter(state -> state.reader().equals(reader))
                    .orElse(new ReaderState(reader, 0, null, 0, false, false));
            NamedQueueLoad kanbanLoad =
                    loads.get(new QueueId(topology.ownRabbit().virtualHost(), kanbanQueue));
            boolean hasReceivedKanban = service.hasQueue()
                    && (oldState.hasReceivedKanban()
                            || (kanbanLoad != null && kanbanLoad.size().messages() > 0));
            // Without statistics for the named queue, the state starts over and the relay pauses.
            newStates.put(
                    instance,
                    loads.get(id) instanceof NamedQueueLoad load
                            ? new ReaderState(
                                    reader,
                                    load.size().messages(),
                                    load.hasReader()
                                            ? null
                                            : Objects.requireNonNullElse(
                                                    oldState.unreadSinceNanos(), System.nanoTime()),
                                    readsNamedQueue ? oldState.pollsWithConsumer() + 1 : 0,
                                    hasReceivedKanban,
                                    !budget.isBacklog(load.size()))
                            : new ReaderState(reader, 0, null, 0, hasReceivedKanban, false));
        });
        states = newStates;
        readers = newStates.values().stream().map(ReaderState::reader).toList();
        return readers;
    }
}
