package io.aion.sweeper.watch;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.topology.FinishedKey;
import io.aion.topology.Names;
import io.aion.topology.Traced;
import java.util.List;
import java.util.Optional;

/**
 * What an entry of the log says about files.
 *
 * @param reader the queue of the microservice that sent it; empty if it has none
 * @param handled ids of the kanban that this microservice has handled
 * @param way by which the kanban went on
 * @param instance folder in {@code Data} of the instance that sent it; empty if it does not say
 */
record LogNews(String reader, List<String> handled, Way way, String instance) {

    /** Where a kanban of the log is now. */
    sealed interface Way {

        /** It has ended, or there is none. */
        record Ended() implements Way {}

        /** Where the file sends it. */
        record ByFile(String service, FinishedKey key) implements Way {}

        /** Into this queue. */
        record Into(String queue) implements Way {}

        /** Into a queue that the log does not name: it was sent to one microservice, by hand or from another device. */
        record IntoOne() implements Way {}
    }

    static LogNews read(LogEntry entry) {
        Optional<Traced> traced = Traced.read(entry.exchange(), entry.routingKey());
        Trail trail = entry.trail();
        if (traced.isPresent()) {
            // Queues of other virtual hosts can't be followed from here.
            boolean here = traced.get().virtualHost().isEmpty();
            Way way = here ? new Way.Into(traced.get().target()) : new Way.Ended();
            return new LogNews(
                    Names.beforeQueue(traced.get().service(), traced.get().number()),
                    trail.parents(),
                    way,
                    folder(traced.get().service(), traced.get().number()));
        }
        Optional<FinishedKey> key = FinishedKey.read(entry.routingKey());
        if (!entry.exchange().startsWith(Names.AFTER_PREFIX) || key.isEmpty()) {
            return new LogNews("", List.of(), new Way.IntoOne(), folder(trail.service(), trail.number()));
        }
        String service = Names.unescape(entry.exchange().substring(Names.AFTER_PREFIX.length()));
        String reader = Names.beforeQueue(service, key.get().number());
        String instance = folder(service, key.get().number());
        if (Names.isProgress(entry.routingKey())) {
            return new LogNews(reader, List.of(), new Way.Ended(), instance);
        }
        if (Names.isReceipt(entry.routingKey())) {
            return new LogNews(reader, receipt(entry), new Way.Ended(), instance);
        }
        return new LogNews(reader, trail.parents(), new Way.ByFile(service, key.get()), instance);
    }

    private static String folder(String service, int number) {
        return service.isEmpty() ? "" : service + "_" + number;
    }

    private static List<String> receipt(LogEntry entry) {
        try {
            return entry.receipt().stream()
                    .flatMap(trail -> trail.parents().stream())
                    .toList();
        } catch (BadKanban e) {
            return List.of(); // Then it takes longer until its kanban are known to be handled.
        }
    }

    /** The kanban in an entry; empty where no microservice can read it either. */
    static Optional<Kanban> kanban(LogEntry entry) {
        try {
            return Optional.of(entry.content().kanban());
        } catch (BadKanban e) {
            return Optional.empty();
        }
    }
}
