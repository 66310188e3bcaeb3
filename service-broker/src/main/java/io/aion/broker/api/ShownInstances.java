package io.aion.broker.api;

import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.InstanceState;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.Launchable;
import io.aion.broker.instances.StartMode;
import io.aion.broker.rabbit.NamedQueueMonitor;
import io.aion.broker.rabbit.NamedQueueReaders;
import io.aion.broker.rabbit.NamedQueueReaders.ReaderState;
import io.aion.broker.rabbit.QueueState;
import io.aion.broker.rabbit.TopologyReconciler;
import io.aion.broker.reconciler.BatchedBacklogs;
import io.aion.broker.reconciler.InstanceReconciler;
import io.aion.broker.reconciler.InstanceView;
import io.aion.broker.topology.Ownership;
import io.aion.fleet.desired.DesiredFile;
import io.aion.services.ServicesFile;
import io.aion.topology.Names.Instance;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the microservice instances that the API shows. These are the instances that the reconciler knows, and removed
 * instances whose queues still hold kanban.
 */
public record ShownInstances(
        DesiredFile file,
        InstanceReconciler reconciler,
        TopologyReconciler topology,
        NamedQueueMonitor namedQueueMonitor,
        BatchedBacklogs batchedBacklogs,
        Clock clock) {

    /** The time that a program has to connect to its named queue (a queue named in the microservice's {@code env}). */
    private static final Duration CONNECT_TIMEOUT = Duration.ofMinutes(1);

    /** Returns all instances with the facts that explain their state. */
    public List<InstanceFacts> facts() {
        NamedQueueReaders readers = namedQueueMonitor.readers();
        List<InstanceFacts> instances = reconciler.facts().stream()
                .map(this::withBatchesCounted)
                .map(facts -> readers.stateOf(
                                new Instance(facts.id().service(), facts.id().number()))
                        .map(readerState -> withNamedQueue(facts, readerState, clock.instant()))
                        .orElse(facts))
                .toList();
        return withLeftovers(instances, topology.queues(), file.current());
    }

    private InstanceFacts withBatchesCounted(InstanceFacts facts) {
        InstanceStatus status = facts.status();
        if (status.waitingCount().isEmpty()) {
            return facts;
        }
        int count = batchedBacklogs.kanbanCount(
                facts.id().withoutCopy(), status.waitingCount().getAsInt());
        return facts.withStatus(status.withState(status.state(), count));
    }

    /**
     * Adds the backlog of the named queue that an instance reads. Marks the instance as not connected if that queue
     * should have a consumer, but has had none for {@link #CONNECT_TIMEOUT}.
     */
    static InstanceFacts withNamedQueue(InstanceFacts facts, ReaderState readerState, Instant now) {
        InstanceStatus status = facts.status();
        // If several instances read the queue, only the first shows its backlog, so that it is counted once.
        int waitingCount =
                status.waitingCount().orElse(0) + (readerState.reader().first() ? (int) readerState.messageCount() : 0);
        if (status.state() instanceof InstanceState.NoCommand && readerState.pollsWithConsumer() > 0) {
            return facts.withStatus(status.withState(InstanceState.Running.OUTSIDE, waitingCount));
        }
        // The queue should have a consumer if the instance runs and has had time to connect. It should also have one if
        // messages wait for an idle instance that is ready to launch and is not started by a schedule.
        boolean expectsConsumer = switch (status.state()) {
            case InstanceState.Running _, InstanceState.NotHandling _ -> status.hasRunFor(CONNECT_TIMEOUT, now);
            case InstanceState.Waiting _, InstanceState.Stopped _ ->
                readerState.messageCount() > 0
                        && status.mode() != StartMode.INTERVAL
                        && facts.launch().orElse(null) instanceof Launchable.Ready;
            case InstanceState _ -> false;
        };
        InstanceState state =
                expectsConsumer && readerState.timeWithoutConsumer().compareTo(CONNECT_TIMEOUT) >= 0
                        ? new InstanceState.NotConnected(readerState.reader().queue(), status.isUp())
                        : status.state();
        return facts.withStatus(status.withState(state, waitingCount));
    }

    List<InstanceView> views() {
        Instant now = clock.instant();
        return facts().stream()
                .map(facts -> InstanceView.of(facts.status(), now))
                .toList();
    }

    /**
     * Appends a placeholder instance for each leftover queue, which services.yml no longer needs but which still holds
     * kanban. Skips a queue if its instance is already listed, or if its microservice was only renamed.
     */
    static List<InstanceFacts> withLeftovers(
            List<InstanceFacts> instances, Collection<QueueState> queues, ServicesFile file) {
        // Two kinds of instances need no placeholder: removed instances that still run (their launch is empty), and
        // instances that still have a queue in services.yml.
        Set<InstanceNumber> alreadyListed = instances.stream()
                .filter(facts -> facts.launch().isEmpty() || !facts.queue().isEmpty())
                .map(facts -> facts.id().withoutCopy())
                .collect(Collectors.toSet());
        Set<String> renamed = file.servicesByFormerName().keySet();
        Map<InstanceId, Long> leftoverCounts = new TreeMap<>();
        for (QueueState queue : queues) {
            if (queue.draining() && queue.messages() > 0) {
                // Use the name that `aionctl drain` accepts.
                Ownership.serviceOf(queue.name())
                        .or(() -> Optional.of(queue.name()).filter(Ownership::isNamedDeviceQueue))
                        .map(name -> InstanceId.firstCopy(name, Math.max(1, Ownership.instanceNumberOf(queue.name()))))
                        .filter(id -> !alreadyListed.contains(id.withoutCopy()) && !renamed.contains(id.service()))
                        .ifPresent(id -> leftoverCounts.merge(id, queue.messages(), Long::sum));
            }
        }
        return Stream.concat(
                        instances.stream(),
                        leftoverCounts.entrySet().stream().map(entry -> placeholder(entry.getKey(), entry.getValue())))
                .toList();
    }

    private static InstanceFacts placeholder(InstanceId id, long kanbanCount) {
        // Nothing runs, so the status has no process ID, times or counters.
        InstanceState state = new InstanceState.Draining(
                "no instance is processing the " + kanbanCount + " kanban left in its queue");
        InstanceStatus status = new InstanceStatus(
                id,
                StartMode.ON_DEMAND,
                state,
                OptionalLong.empty(),
                false,
                Optional.empty(),
                0,
                0,
                0,
                Optional.empty(),
                OptionalInt.of((int) kanbanCount));
        return new InstanceFacts(status, Optional.empty(), "", new Backlog.None(), false);
    }
}
