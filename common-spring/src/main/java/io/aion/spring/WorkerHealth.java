package io.aion.spring;

import java.util.List;
import java.util.Objects;

/**
 * How a worker's pipeline does. The worker makes a new one about every 2 s while it is connected. A counter only grows while
 * {@code uptimeMs} does, also if a service of AION or a microservice restarts.
 *
 * @param uptimeMs when it was made, on a steady clock of the worker. Smaller than before: all counters have begun anew
 * @param complete false if a service of AION did not answer, so that some figures are those from before
 * @param severity {@code bad}, {@code warn} or {@code ok}
 * @param trouble the worst one, or empty: {@code gives-up}, {@code lost}, {@code blocked}, {@code read-only}, {@code down} and {@code cant-judge} are bad;
 *     {@code crashing}, {@code stuck}, {@code disk}, {@code behind} and {@code unknown} are warnings
 * @param service the microservice that has the trouble; may be empty
 * @param headline the trouble in a few English words, or {@code well}
 * @param reason for the trouble, in the words of AION or of the microservice; may be empty
 * @param troubleMs how long this trouble has lasted
 * @param waiting kanban in the queues of its microservices; up to 10 s old
 * @param dead kanban in {@code dead} and {@code unrouted}; up to 10 s old
 * @param lost kanban that should have arrived and are nowhere
 * @param givenUp counter: by how much {@code dead} has grown
 * @param services its microservices, at most 200, those in trouble first
 * @param troubles all that is wrong, at most 100: its own before its workers', and the worst first; empty from a worker of an older version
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

    /** Without those of its own workers. A worker of an older version names only its worst trouble. */
    public List<DeviceTrouble> ownTroubles() {
        if (troubles.isEmpty() && !trouble.isEmpty()) {
            return List.of(
                    PipelineTrouble.ofCode(trouble.replace("gives-up", "dead")).about(service, reason));
        }
        return troubles.stream().filter(one -> one.worker().isEmpty()).toList();
    }

    /**
     * One microservice, with all its instances.
     *
     * @param state of its worst instance, as in {@code GET /api/services}
     * @param trouble {@code gives-up}, {@code down}, {@code crashing}, {@code stuck}, {@code behind}, or empty
     * @param reason why it last gave up a kanban, or else the reason for its state; at most 300 characters
     * @param waiting kanban in its queues
     * @param handled counter: kanban that it has handled
     * @param sent counter: kanban that it has finished
     * @param givenUp counter: its kanban that were parked. Misses those that lie behind {@code aion.service-broker.dead-held} others
     * @param workMicros counter: microseconds in its handlers
     * @param restarts counter: starts after an end that nobody asked for
     * @param errorLines counter: log lines with the level error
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
            long errorLines) {}
}
