package io.aion.status.watch;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.Progress;
import io.aion.messaging.message.ByHand;
import io.aion.messaging.message.Micros;
import io.aion.status.board.FinishedKanban;
import io.aion.status.board.ProgressReport;
import io.aion.topology.FinishedKey;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import io.aion.topology.Traced;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * Converts entries of the log stream to events for the live status (the board). The bodies of ordinary kanban are not
 * decoded.
 */
final class LogRecord {

    private LogRecord() {}

    /**
     * Returns an event for each kanban that a log entry reports as sent or handled. Three kinds of entries count. An
     * <em>output</em> is a kanban that a microservice has published to its exchange {@code after.<service>}. A
     * <em>receipt</em> comes from the same exchange, and lists inputs that were handled without an output. A
     * {@linkplain Traced traced} kanban is one that a microservice has sent to a queue of its own choice.
     *
     * <p>The sender and the connection key are taken from the exchange and the routing key, because headers are
     * unverified and the clients of aion-core (this project's predecessor) send none.
     */
    static List<FinishedKanban> read(LogEntry entry) {
        String exchange = entry.exchange();
        String routingKey = entry.routingKey();
        if (Traced.read(exchange, routingKey).orElse(null) instanceof Traced traced) {
            // A traced kanban went to a queue that its microservice chose, so no instance is expected to receive it.
            return kanban(entry, traced.service(), traced.number(), traced.target(), "", true);
        }
        Optional<FinishedKey> finished = FinishedKey.read(routingKey);
        if (!exchange.startsWith(Names.AFTER_PREFIX) || finished.isEmpty() || Names.isProgress(routingKey)) {
            return List.of();
        }
        String service = Names.unescape(exchange.substring(Names.AFTER_PREFIX.length()));
        int number = finished.get().number();
        if (Names.isReceipt(routingKey)) {
            return receipt(entry, service, number);
        }
        String key = finished.get().connectionKey();
        return kanban(
                entry,
                service,
                number,
                key.isEmpty() ? Kanban.DEFAULT_KEY : key,
                finished.get().device(),
                false);
    }

    private static List<FinishedKanban> kanban(
            LogEntry entry, String service, int number, String key, String device, boolean traced) {
        Trail trail = entry.trail();
        boolean hasId = entry.hasId();
        return List.of(new FinishedKanban(
                hasId ? trail.id() : "",
                hasId ? trail.flow() : "",
                trail.parents(),
                service,
                number,
                key,
                device,
                traced,
                trail.sent(),
                trail.entered(),
                trail.left()));
    }

    /** Returns the progress report in a log entry, or empty if the entry is not one. */
    static Optional<ProgressReport> progress(LogEntry entry, Clock clock) {
        String exchange = entry.exchange();
        String key = entry.routingKey();
        if (!Names.isProgress(key) || !exchange.startsWith(Names.AFTER_PREFIX)) {
            return Optional.empty();
        }
        try {
            Progress progress = Progress.read(entry.body());
            String service = Names.unescape(exchange.substring(Names.AFTER_PREFIX.length()));
            int number = FinishedKey.read(key).map(FinishedKey::number).orElse(0);
            Instance instance = new Instance(service, number);
            return Optional.of(new ProgressReport(
                    instance, progress.kanban(), progress.flow(), progress.done(), progress.text(), Micros.now(clock)));
        } catch (BadKanban e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the instance that had failed to handle a dead-lettered kanban, if the entry records that an operator
     * resent or dropped that kanban. Returns empty for any other entry.
     *
     * @param action the operator action to look for, such as {@link ByHand#DROPPED}
     */
    static Optional<Instance> byHand(LogEntry entry, String action) {
        Trail trail = entry.trail();
        if (!ByHand.isRecord(trail.service(), trail.parents())) {
            return Optional.empty();
        }
        try {
            Kanban body = KanbanCodec.fromJson(entry.body());
            return Optional.of(ByHand.read(body.connectionKey(), body.metadata()))
                    .filter(event -> event.action().equals(action))
                    .map(ByHand::instance);
        } catch (BadKanban e) {
            return Optional.empty();
        }
    }

    private static List<FinishedKanban> receipt(LogEntry entry, String service, int number) {
        try {
            return entry.receipt().stream()
                    .map(trail -> new FinishedKanban(
                            trail.id(),
                            trail.flow(),
                            trail.parents(),
                            service,
                            number,
                            // An empty connection key means "handled without an output".
                            "",
                            trail.sent(),
                            trail.entered(),
                            trail.left()))
                    .toList();
        } catch (BadKanban e) {
            // The board ignores an invalid receipt. The replicator, the service that stores the log, keeps it with the
            // reason.
            return List.of();
        }
    }
}
