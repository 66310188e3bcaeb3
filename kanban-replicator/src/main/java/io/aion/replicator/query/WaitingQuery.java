package io.aion.replicator.query;

import io.aion.kanban.Kanban;
import io.aion.messaging.message.ManualAction;
import io.aion.replicator.store.LogSelection;
import io.aion.replicator.store.StoredKanban;
import io.aion.spring.ProblemException;
import io.aion.spring.TimeParameter;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The parameters of {@code GET /api/kanban/waiting/{service}}. The caller supplies the counts and routes, because the
 * kanban-replicator knows neither the queues nor services.yml.
 *
 * @param count the number of kanban in the service's queues
 * @param countedAtMicros when the kanban were counted, in epoch microseconds
 * @param instanceNumbers the numbers of the instances whose queues were not empty
 * @param incomingRoutes the routes (entries of {@code nextService}) that lead to the service, each as {@code sender/key}
 * @param otherRoutes the routes of the same senders that lead to other services. A kanban with such a key does not take
 *     the {@code default} route
 * @param deadLetterIds the ID of the last kanban that each instance moved to the dead-letter queue. The log does not show
 *     that these kanban left the input queue
 */
record WaitingQuery(
        String service,
        int count,
        long countedAtMicros,
        Set<String> instanceNumbers,
        Set<String> incomingRoutes,
        Set<String> otherRoutes,
        Set<String> deadLetterIds) {

    /**
     * Parses the request parameters.
     *
     * @throws ProblemException if the count or the time is invalid
     */
    static WaitingQuery of(String service, Map<String, List<String>> parameters, Instant now) {
        String count = String.join(",", parameters.getOrDefault("count", List.of()));
        if (!count.matches("\\d{1,9}")) {
            throw ProblemException.badRequest(
                    "the parameter 'count' must be the number of kanban in the microservice's queue, as reported by GET /api/board");
        }
        String timeText = String.join(",", parameters.getOrDefault("at", List.of(now.toString())));
        Instant countedAt = TimeParameter.parseOrReject("at", timeText, now);
        return new WaitingQuery(
                service,
                Integer.parseInt(count),
                ChronoUnit.MICROS.between(Instant.EPOCH, countedAt),
                Set.copyOf(parameters.getOrDefault("number", List.of("1"))),
                Set.copyOf(parameters.getOrDefault("from", List.of())),
                Set.copyOf(parameters.getOrDefault("elsewhere", List.of())),
                Set.copyOf(parameters.getOrDefault("givenUp", List.of())));
    }

    /**
     * Returns the part of the log to scan: the entries of the senders, of the service itself, and of manual actions. If
     * no local route leads to the service, returns the whole log, because other devices may send under any name.
     */
    LogSelection selection() {
        if (incomingRoutes.isEmpty()) {
            return LogSelection.ALL;
        }
        Set<String> services = incomingRoutes.stream()
                .map(route -> route.split("/", 2)[0])
                .collect(Collectors.toCollection(HashSet::new));
        services.addAll(List.of(service, ManualAction.SERVICE));
        return LogSelection.ALL.ofServices(services);
    }

    /** Returns whether the kanban was sent to the microservice. */
    boolean isAddressedToService(StoredKanban kanban) {
        if (!kanban.toService().isEmpty()) {
            return kanban.toService().equals(service);
        }
        // Skip kanban for other devices. Also skip receipts, which have no key and only record that a kanban was
        // handled.
        if (kanban.key().isEmpty() || !kanban.toDevice().isEmpty()) {
            return false;
        }
        String route = kanban.service() + "/" + kanban.key();
        return incomingRoutes.contains(route)
                || (incomingRoutes.contains(kanban.service() + "/" + Kanban.DEFAULT_KEY)
                        && !otherRoutes.contains(route));
    }
}
