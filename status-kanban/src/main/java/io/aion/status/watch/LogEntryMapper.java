package io.aion.status.watch;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.LogEntry;
import io.aion.messaging.Progress;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.Micros;
import io.aion.rules.SourceOutage;
import io.aion.status.board.FinishedKanban;
import io.aion.status.board.ProgressReport;
import io.aion.topology.Names;
import io.aion.topology.Names.Instance;
import io.aion.topology.OutputRoutingKey;
import io.aion.topology.TracedRoute;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Converts entries of the log stream to events for the live status (the board). The bodies of ordinary kanban are not
 * decoded.
 */
final class LogEntryMapper {

    private LogEntryMapper() {}

    /**
     * Returns an event for each kanban that a log entry reports as sent or handled. Three kinds of entries count. An
     * <em>output</em> is a kanban that a microservice has published to its exchange {@code after.<service>}. A
     * <em>receipt</em> comes from the same exchange, and lists inputs that were handled without an output. A
     * {@linkplain TracedRoute traced} kanban is one that a microservice has sent to a queue of its own choice.
     *
     * <p>The sender and the connection key are taken from the exchange and the routing key, because headers are
     * unverified and the clients of aion-core (this project's predecessor) send none.
     */
    static List<FinishedKanban> toFinishedKanban(LogEntry entry) {
        String exchange = entry.exchange();
        String routingKey = entry.routingKey();
        if (TracedRoute.parse(exchange, routingKey).orElse(null) instanceof TracedRoute tracedRoute) {
            // A traced kanban went to a queue that its microservice chose, so no instance is expected to receive it.
            return fromOutput(entry, tracedRoute.service(), tracedRoute.number(), tracedRoute.target(), "", true);
        }
        Optional<OutputRoutingKey> outputKey = OutputRoutingKey.parse(routingKey);
        if (!exchange.startsWith(Names.AFTER_PREFIX) || outputKey.isEmpty() || Names.isProgressKey(routingKey)) {
            return List.of();
        }
        String service = Names.unescape(exchange.substring(Names.AFTER_PREFIX.length()));
        int instanceNumber = outputKey.get().number();
        if (Names.isReceiptKey(routingKey)) {
            return fromReceipt(entry, service, instanceNumber);
        }
        String connectionKey = outputKey.get().connectionKey();
        if (connectionKey.equals(SourceOutage.KEY)) {
            return List.of(); // A connector that can't reach its machine must not look as if it had sent something.
        }
        return fromOutput(
                entry,
                service,
                instanceNumber,
                connectionKey.isEmpty() ? Kanban.DEFAULT_KEY : connectionKey,
                outputKey.get().device(),
                false);
    }

    private static List<FinishedKanban> fromOutput(
            LogEntry entry, String service, int instanceNumber, String key, String device, boolean isTraced) {
        Trail trail = entry.trail();
        boolean hasId = entry.hasId();
        return List.of(new FinishedKanban(
                hasId ? trail.id() : "",
                hasId ? trail.flow() : "",
                trail.parents(),
                service,
                instanceNumber,
                key,
                device,
                isTraced,
                trail.sent(),
                trail.entered(),
                trail.left()));
    }

    /** Returns the progress report in a log entry, or empty if the entry is not one. */
    static Optional<ProgressReport> toProgressReport(LogEntry entry, UnaryOperator<String> masker, Clock clock) {
        String exchange = entry.exchange();
        String routingKey = entry.routingKey();
        if (!Names.isProgressKey(routingKey) || !exchange.startsWith(Names.AFTER_PREFIX)) {
            return Optional.empty();
        }
        try {
            Progress progress = Progress.read(entry.body());
            String service = Names.unescape(exchange.substring(Names.AFTER_PREFIX.length()));
            int instanceNumber = OutputRoutingKey.parse(routingKey)
                    .map(OutputRoutingKey::number)
                    .orElse(0);
            Instance instance = new Instance(service, instanceNumber);
            return Optional.of(new ProgressReport(
                    instance,
                    progress.kanban(),
                    progress.flow(),
                    progress.done(),
                    masker.apply(progress.text()),
                    Micros.now(clock)));
        } catch (BadKanban e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the instance that had failed to handle a dead-lettered kanban, if the entry records that an operator
     * resent or dropped that kanban. Returns empty for any other entry.
     *
     * @param action the operator action to look for, such as {@link ManualAction#DROPPED}
     */
    static Optional<Instance> instanceOfOperatorAction(LogEntry entry, String action) {
        Trail trail = entry.trail();
        if (!ManualAction.isRecord(trail.service(), trail.parents())) {
            return Optional.empty();
        }
        try {
            Kanban body = KanbanCodec.fromJson(entry.body());
            return Optional.of(ManualAction.read(body.connectionKey(), body.metadata()))
                    .filter(manualAction -> manualAction.action().equals(action))
                    .map(ManualAction::instance);
        } catch (BadKanban e) {
            return Optional.empty();
        }
    }

    private static List<FinishedKanban> fromReceipt(LogEntry entry, String service, int instanceNumber) {
        try {
            return entry.receipt().stream()
                    .map(trail -> new FinishedKanban(
                            trail.id(),
                            trail.flow(),
                            trail.parents(),
                            service,
                            instanceNumber,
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
