package io.aion.broker.explain;

import io.aion.broker.topology.Ownership;
import io.aion.routes.Backpressure;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.util.List;

/** Describes the effects of a full queue in terms of {@code services.yml}. */
public final class QueueTroubles {
    private QueueTroubles() {}

    /** Returns the microservice that reads a queue, or {@code device NAME}. */
    public static String receiver(String queue) {
        String device = Names.deviceOf(queue);
        return device.isEmpty() ? Names.instanceOf(queue).service() : "device " + device;
    }

    /**
     * Finds the full queues that block the reader of the given queue, and returns the receivers of those full queues.
     */
    public static List<String> fullDownstream(ServicesFile file, String queue, List<String> full) {
        return full.stream()
                .filter(other -> new Backpressure(file)
                        .upstreamSenders(
                                Names.deviceOf(other),
                                Ownership.serviceOf(other).orElse(""))
                        .contains(receiver(queue)))
                .map(QueueTroubles::receiver)
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the names of the alarm rules that get no input while the queue is full, and so can't detect anything. */
    public static List<String> blindAlarms(ServicesFile file, String queue) {
        return new Backpressure(file)
                .blockedAlarms(Names.deviceOf(queue), Ownership.serviceOf(queue).orElse(""));
    }
}
