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

    private record Request(Collection<InstanceNumber> numbers, Intervention what, CompletableFuture<Void> done) {}

    private final Queue<Request> requests = new ConcurrentLinkedQueue<>();
    private final List<Request> taken = new ArrayList<>();
    private Map<InstanceNumber, Long> checksums = Map.of();

    /**
     * Queues a request from any thread. The future completes once it has been carried out, and cancelling it withdraws
     * the request.
     */
    CompletableFuture<Void> request(Collection<InstanceNumber> numbers, Intervention what) {
        Request request = new Request(List.copyOf(numbers), what, new CompletableFuture<>());
        requests.add(request);
        return request.done();
    }

    /**
     * Submits an intervention for each failing instance whose program has changed since the last call.
     *
     * @param failing how each failing instance is started, which identifies its program
     */
    void checkPrograms(Map<InstanceNumber, Launch> failing) {
        Map<InstanceNumber, Long> current = new HashMap<>();
        failing.forEach((key, launch) -> {
            long checksum = launch.programChecksum();
            current.put(key, checksum);
            if (checksums.getOrDefault(key, checksum) != checksum) {
                request(List.of(key), Intervention.PROGRAM_CHANGED);
            }
        });
        checksums = current;
    }

    /**
     * Returns the interventions since the last call, one per instance. A drain overrides a restart, and both override a
     * changed program.
     */
    Map<InstanceNumber, Intervention> take() {
        Map<InstanceNumber, Intervention> all = new HashMap<>();
        for (Request request = requests.poll(); request != null; request = requests.poll()) {
            if (!request.done().isCancelled()) {
                taken.add(request);
                for (InstanceNumber key : request.numbers()) {
                    // The enum constants are declared in ascending order of precedence.
                    all.merge(key, request.what(), BinaryOperator.maxBy(Comparator.naturalOrder()));
                }
            }
        }
        return all;
    }

    /** Completes the futures of the requests returned by {@link #take}. */
    void done() {
        taken.forEach(request -> request.done().complete(null));
        taken.clear();
    }
}
