package io.aion.sweeper.watch;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.topology.Names;
import io.aion.topology.OutputRoutingKey;
import io.aion.topology.TracedRoute;
import java.util.List;
import java.util.Optional;

/**
 * The facts in an entry of the kanban log that show which files are still needed: which kanban the sender has handled,
 * and where its new kanban went.
 *
 * <p>Progress reports and receipts are entries without a kanban of their own. A receipt lists the kanban that the
 * sender handled without producing an output.
 *
 * @param inputQueue the sender's input queue, from which it took the handled kanban; empty if unknown
 * @param handledIds IDs of the kanban that the sender has handled
 * @param route where the entry's kanban was routed
 * @param instanceFolder the sender's folder in {@code Data}; empty if unknown
 */
record LogEntryFacts(String inputQueue, List<String> handledIds, LoggedRoute route, String instanceFolder) {

    /** The destination of a logged kanban. */
    sealed interface LoggedRoute {

        /** The entry has no kanban, or its kanban is not in a queue that can be tracked. */
        record NoQueue() implements LoggedRoute {}

        /** The kanban was routed according to services.yml. */
        record ByServicesFile(String service, OutputRoutingKey key) implements LoggedRoute {}

        /** The kanban went to the named queue. */
        record NamedQueue(String queue) implements LoggedRoute {}

        /** The kanban went to one queue that the log does not name. It was sent manually or by another device. */
        record UnknownQueue() implements LoggedRoute {}
    }

    static LogEntryFacts read(LogEntry entry) {
        Optional<TracedRoute> traced = TracedRoute.parse(entry.exchange(), entry.routingKey());
        Trail trail = entry.trail();
        if (traced.isPresent()) {
            // A microservice with `traced: yes` has named the target queue itself. Queues of other virtual hosts can't
            // be tracked.
            boolean isLocal = traced.get().virtualHost().isEmpty();
            LoggedRoute route =
                    isLocal ? new LoggedRoute.NamedQueue(traced.get().target()) : new LoggedRoute.NoQueue();
            return new LogEntryFacts(
                    Names.beforeQueue(traced.get().service(), traced.get().number()),
                    trail.parents(),
                    route,
                    folderName(traced.get().service(), traced.get().number()));
        }
        Optional<OutputRoutingKey> key = OutputRoutingKey.parse(entry.routingKey());
        // Local microservices publish to their exchange after.<service>. Other entries don't show their route.
        if (!entry.exchange().startsWith(Names.AFTER_PREFIX) || key.isEmpty()) {
            return new LogEntryFacts(
                    "", List.of(), new LoggedRoute.UnknownQueue(), folderName(trail.service(), trail.number()));
        }
        String service = Names.unescape(entry.exchange().substring(Names.AFTER_PREFIX.length()));
        String inputQueue = Names.beforeQueue(service, key.get().number());
        String instanceFolder = folderName(service, key.get().number());
        if (Names.isProgressKey(entry.routingKey())) {
            return new LogEntryFacts(inputQueue, List.of(), new LoggedRoute.NoQueue(), instanceFolder);
        }
        if (Names.isReceiptKey(entry.routingKey())) {
            return new LogEntryFacts(inputQueue, handledIdsInReceipt(entry), new LoggedRoute.NoQueue(), instanceFolder);
        }
        return new LogEntryFacts(
                inputQueue, trail.parents(), new LoggedRoute.ByServicesFile(service, key.get()), instanceFolder);
    }

    private static String folderName(String service, int number) {
        return service.isEmpty() ? "" : service + "_" + number;
    }

    /** Returns the IDs of the kanban that a receipt reports as handled. */
    private static List<String> handledIdsInReceipt(LogEntry entry) {
        try {
            return entry.receipt().stream()
                    .flatMap(trail -> trail.parents().stream())
                    .toList();
        } catch (BadKanban e) {
            return List.of(); // Ignoring a malformed receipt is safe: the files are just kept longer.
        }
    }

    /**
     * Decodes an entry's kanban. Returns empty if it is malformed, in which case no microservice can read it either.
     */
    static Optional<Kanban> decodeKanban(LogEntry entry) {
        try {
            return Optional.of(entry.decode().kanban());
        } catch (BadKanban e) {
            return Optional.empty();
        }
    }
}
