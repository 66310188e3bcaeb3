package io.aion.broker.reconciler;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.instances.Intervention;
import io.aion.broker.runtime.Launch;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BinaryOperator;

/**
 * Collects the events that the service broker must consider when it next plans which instances to start and stop. One
 * kind is an operator's request to restart or drain an instance. The other is a change to the files of a failing
 * program, which cancels the program's backoff.
 */
final class Interventions {

    private record InterventionRequest(
            Collection<InstanceNumber> instances, Intervention intervention, CompletableFuture<Void> completion) {}

    private final Queue<InterventionRequest> pendingRequests = new ConcurrentLinkedQueue<>();
    private final List<InterventionRequest> takenRequests = new ArrayList<>();
    private Map<InstanceNumber, Long> programChecksums = Map.of();

    /**
     * Queues a request from any thread. The future completes once the request has been carried out. Cancelling the
     * future withdraws the request.
     */
    CompletableFuture<Void> submit(Collection<InstanceNumber> instances, Intervention intervention) {
        InterventionRequest request =
                new InterventionRequest(List.copyOf(instances), intervention, new CompletableFuture<>());
        pendingRequests.add(request);
        return request.completion();
    }

    /**
     * Submits an intervention for each failing instance whose program has changed since the last call.
     *
     * @param failingLaunches how each failing instance is started, which identifies its program
     */
    void detectProgramChanges(Map<InstanceNumber, Launch> failingLaunches) {
        Map<InstanceNumber, Long> newChecksums = new HashMap<>();
        failingLaunches.forEach((instance, launch) -> {
            long checksum = launch.programChecksum();
            newChecksums.put(instance, checksum);
            if (programChecksums.getOrDefault(instance, checksum) != checksum) {
                submit(List.of(instance), Intervention.PROGRAM_CHANGED);
            }
        });
        programChecksums = newChecksums;
    }

    /**
     * Returns the interventions since the last call, one per instance. A drain overrides a restart, and both override a
     * changed program.
     */
    Map<InstanceNumber, Intervention> take() {
        Map<InstanceNumber, Intervention> interventions = new HashMap<>();
        for (InterventionRequest request = pendingRequests.poll(); request != null; request = pendingRequests.poll()) {
            if (!request.completion().isCancelled()) {
                takenRequests.add(request);
                for (InstanceNumber instance : request.instances()) {
                    // The enum constants are declared in ascending order of precedence.
                    interventions.merge(
                            instance, request.intervention(), BinaryOperator.maxBy(Comparator.naturalOrder()));
                }
            }
        }
        return interventions;
    }

    /** Completes the futures of the requests returned by {@link #take}. */
    void completeTaken() {
        takenRequests.forEach(request -> request.completion().complete(null));
        takenRequests.clear();
    }
}
