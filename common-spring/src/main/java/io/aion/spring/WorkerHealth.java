package io.aion.spring;

import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The health report that a worker (a managed device) sends to its master about every 2 s. A component marked as a
 * counter is a running total. It never decreases while {@code uptimeMs} increases, even if a microservice or another
 * AION service restarts.
 *
 * @param uptimeMs the time of the report on the worker's monotonic clock. A decrease means that all counters were reset
 * @param complete false if an AION service did not respond, so that some values are stale
 * @param severity {@code bad}, {@code warn} or {@code ok}
 * @param trouble the code of the most severe alert that affects the pipeline, such as {@code gives-up} or {@code down};
 *     empty without one
 * @param service the microservice that the most severe alert concerns; may be empty
 * @param headline a short English summary of the alert, or {@code well}
 * @param reason the details from AION or from the microservice; may be empty
 * @param troubleMs how long the alert has lasted
 * @param waiting the number of kanban in its microservices' queues; up to 10 s old
 * @param dead the number of kanban in the queues {@code dead} and {@code unrouted}; up to 10 s old
 * @param lost the number of kanban that should have arrived but are missing
 * @param givenUp counter: dead-lettered and unroutable kanban. It is the sum of all increases of {@code dead}
 * @param services up to 200 microservices, the unhealthy ones first
 * @param troubles up to 100 health alerts: first its own, then those of any workers that it manages, each most severe
 *     first. An older release sends none
 */
public record WorkerHealth(
        long uptimeMs,
        boolean complete,
        String severity,
        String trouble,
        String service,
        String headline,
        String reason,
        long troubleMs,
        long waiting,
        long dead,
        long lost,
        long givenUp,
        List<Service> services,
        List<DeviceTrouble> troubles) {

    public WorkerHealth {
        services = List.copyOf(services);
        troubles = List.copyOf(Objects.requireNonNullElse(troubles, List.of()));
    }

    /**
     * Returns this worker's own alerts, without those of any workers that it manages in turn. An older release reports
     * only its most severe alert.
     */
    public List<DeviceTrouble> ownTroubles() {
        if (troubles.isEmpty() && !trouble.isEmpty()) {
            // The field 'trouble' reports dead letters as "gives-up", whereas a list of alerts uses the code "dead".
            return List.of(
                    PipelineTrouble.ofCode(trouble.replace("gives-up", "dead")).createAlert(service, reason));
        }
        return troubles.stream().filter(alert -> alert.worker().isEmpty()).toList();
    }

    /**
     * The health of one microservice, across all its instances.
     *
     * @param state the state of its least healthy instance, as in {@code GET /api/services}
     * @param trouble the code of its most severe alert, such as {@code gives-up}, {@code down} or {@code stuck}; empty
     *     without one
     * @param reason the reason for its latest dead kanban, or else for its state; at most 300 characters
     * @param waiting the number of kanban in its queues
     * @param handled counter: kanban handled
     * @param sent counter: kanban sent
     * @param givenUp counter: kanban moved to the dead-letter queue. Only the first
     *     {@code aion.service-broker.dead-held} entries of that queue are counted
     * @param workMicros counter: microseconds spent in its handlers
     * @param restarts counter: restarts after unexpected exits
     * @param errorLines counter: log lines with the level error
     * @param senders the kanban that came from other devices, by device. An older release sends none
     */
    public record Service(
            String name,
            String state,
            String trouble,
            String reason,
            long waiting,
            long handled,
            long sent,
            long givenUp,
            long workMicros,
            long restarts,
            long errorLines,
            Map<String, Sender> senders) {

        /** Defaults the senders, which an older release omits. */
        public Service {
            senders = Objects.requireNonNullElse(senders, Map.of());
        }
    }

    /**
     * The kanban that one other device has sent to a microservice.
     *
     * @param received counter: the kanban that arrived
     * @param failed the number of these kanban that are in the dead-letter queue now
     * @param failedAgeMs how long ago the kanban that failed last had arrived; 0 without failures
     */
    public record Sender(long received, long failed, long failedAgeMs) {

        /** No kanban. */
        public static final Sender NONE = new Sender(0, 0, 0);

        /** Adds the counts, and takes the age from the later failures. */
        public Sender plus(Sender later) {
            return new Sender(received + later.received, failed + later.failed, later.failedAgeMs);
        }
    }
}
