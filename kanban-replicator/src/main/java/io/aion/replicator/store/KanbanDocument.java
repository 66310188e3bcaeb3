package io.aion.replicator.store;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.DirectCopy;
import io.aion.log.LogEntry;
import io.aion.topology.Names;
import io.aion.topology.OutputRoutingKey;
import io.aion.topology.TracedRoute;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/**
 * The document that is stored for an entry of the log stream. If the body can't be read or stored, the document still
 * contains the message properties and the reason.
 *
 * @param bodyError the reason why the body was omitted, or empty if it is included
 */
public record KanbanDocument(RawKanban raw, String bodyError) {

    /** The earliest plausible send time. An earlier time comes from a clock that has not been set yet. */
    private static final long MIN_SENT_MICROS =
            Instant.parse("2020-01-01T00:00:00Z").getEpochSecond() * 1_000_000;
    /** How far another device's clock may be ahead before its send time is ignored. */
    private static final long MAX_CLOCK_SKEW_MICROS = Duration.ofHours(1).toNanos() / 1_000;

    /** The typical size of the fields from a kanban's trail: its IDs, sender and timestamps. */
    private static final int TRAIL_BYTES = 280;

    /**
     * Converts a stream entry to documents. A kanban yields one document, and a progress report none. A receipt lists
     * kanban that were handled without an output, and yields one document for each of them.
     *
     * @param nowMicros the current time in epoch microseconds
     */
    public static List<KanbanDocument> of(LogEntry entry, long nowMicros) {
        if (Names.isProgressKey(entry.routingKey())) {
            return List.of();
        }
        return Names.isReceiptKey(entry.routingKey())
                ? ofReceipt(entry, nowMicros)
                : List.of(ofKanban(entry, nowMicros));
    }

    /** Creates the document for an entry whose body can't be stored. */
    public static KanbanDocument withoutBody(LogEntry entry, long nowMicros, String reason) {
        String key = OutputRoutingKey.parse(entry.routingKey())
                .map(OutputRoutingKey::connectionKey)
                .orElse("");
        Builder builder = new Builder(entry.trail(), entry, key, nowMicros, TRAIL_BYTES);
        builder.addMessageFields(entry);
        return builder.finish(reason);
    }

    /** Returns the kanban's timestamp, as defined by {@link KanbanFields#AT}. */
    public long at() {
        return raw.at();
    }

    /** Returns the decoded document, whose fields are listed in {@link KanbanFields}. */
    public Document document() {
        return raw.decode();
    }

    private static List<KanbanDocument> ofReceipt(LogEntry entry, long nowMicros) {
        try {
            List<KanbanDocument> documents = new ArrayList<>();
            for (Trail trail : entry.receipt()) {
                Builder builder = new Builder(trail, entry, "", nowMicros, TRAIL_BYTES);
                builder.buffer.add(KanbanFields.PRIOR_SUCCESS, true);
                documents.add(builder.finish(""));
            }
            return documents;
        } catch (BadKanban e) {
            return List.of(withoutBody(entry, nowMicros, e.reason()));
        }
    }

    private static KanbanDocument ofKanban(LogEntry entry, long nowMicros) {
        try {
            KanbanCodec.DecodedBody decoded = entry.decode();
            Builder builder = new Builder(
                    entry.trail(),
                    entry,
                    decoded.kanban().routingConnectionKey(),
                    nowMicros,
                    TRAIL_BYTES + entry.size());
            builder.addMessageFields(entry);
            builder.addBody(decoded.kanban());
            if (decoded.foreign()) {
                builder.buffer.add(KanbanFields.FOREIGN, true);
            }
            return builder.finish("");
        } catch (BadKanban e) {
            return withoutBody(entry, nowMicros, e.reason());
        } catch (RuntimeException e) {
            // A bug in AION must not block the stream, so treat it like an unreadable body.
            return withoutBody(entry, nowMicros, "can't be read: " + e);
        }
    }

    /** Writes the fields straight to BSON, beginning with those of the trail. */
    private static final class Builder {
        private final BsonBuffer buffer;
        private final Trail trail;
        private final String service;
        private final long timeMicros;
        private LogSection section = LogSection.NONE;

        Builder(Trail trail, LogEntry entry, String key, long nowMicros, int expectedBytes) {
            this.trail = trail;
            // A microservice with "traced: yes" in services.yml sends to a queue that it names itself. Store that
            // queue's name as the key, regardless of the connection key in the body.
            TracedRoute tracedRoute =
                    TracedRoute.parse(entry.exchange(), entry.routingKey()).orElse(null);
            service = tracedRoute == null ? serviceOf(trail, entry.exchange()) : tracedRoute.service();
            // Use the send time if it is plausible, and otherwise the current time.
            timeMicros = trail.sent() >= MIN_SENT_MICROS && trail.sent() <= nowMicros + MAX_CLOCK_SKEW_MICROS
                    ? trail.sent()
                    : nowMicros;
            buffer = new BsonBuffer(expectedBytes);
            buffer.add(KanbanFields.ID, trail.id());
            buffer.add(KanbanFields.FLOW, trail.flow());
            if (!trail.parents().isEmpty()) {
                buffer.add(KanbanFields.PARENTS, trail.parents());
            }
            if (trail.parents().size() > 1) {
                buffer.add(
                        KanbanFields.LINKS,
                        trail.parents().subList(1, trail.parents().size()));
            }
            buffer.addIfSet(KanbanFields.SERVICE, service);
            buffer.addIfSet(KanbanFields.NUMBER, tracedRoute == null ? trail.number() : tracedRoute.number());
            buffer.addIfSet(KanbanFields.KEY, tracedRoute == null ? key : tracedRoute.target());
            buffer.add(KanbanFields.AT, timeMicros);
            buffer.addIfSet(KanbanFields.SENT, trail.sent());
            buffer.addIfSet(KanbanFields.ENTERED, trail.entered());
            buffer.addIfSet(KanbanFields.LEFT, trail.left());
            buffer.addIfSet(KanbanFields.TRACEPARENT, trail.traceparent());
        }

        void addMessageFields(LogEntry entry) {
            buffer.addIfSet(
                    KanbanFields.TO_DEVICE,
                    OutputRoutingKey.parse(entry.routingKey())
                            .map(OutputRoutingKey::device)
                            .orElse(""));
            buffer.addIfSet(KanbanFields.TO_SERVICE, DirectCopy.targetOf(entry));
            buffer.add(KanbanFields.SIZE, entry.size());
        }

        void addBody(Kanban kanban) {
            buffer.addIfSet(KanbanFields.DEVICE, kanban.nextDeviceName());
            buffer.addIfSet(KanbanFields.PROCESS_NUMBER, kanban.processNumber());
            buffer.addIfSet(KanbanFields.DATA_PATH, kanban.dataPath());
            if (!kanban.fileList().isEmpty()) {
                buffer.add(KanbanFields.FILE_LIST, kanban.fileList());
            }
            buffer.add(KanbanFields.PRIOR_SUCCESS, kanban.priorSuccess());
            buffer.addIfSet(KanbanFields.START_AT, kanban.startAt());
            buffer.addIfSet(KanbanFields.FINISH_AT, kanban.finishAt());
            if (!kanban.metadata().isEmpty()) {
                buffer.add(KanbanFields.METADATA, kanban.metadata());
                section = LogSection.of(kanban.metadata(), service, trail.flow(), timeMicros);
            }
        }

        KanbanDocument finish(String bodyError) {
            buffer.addIfSet(KanbanFields.BAD, bodyError);
            String id = StorableText.sanitize(trail.id());
            String flow = StorableText.sanitize(trail.flow());
            return new KanbanDocument(
                    new RawKanban(
                            buffer.finish(),
                            id,
                            flow,
                            service,
                            timeMicros,
                            trail.parents().size() > 1,
                            section),
                    bodyError);
        }

        /** Returns the sender. If the trail names none, derives it from the name of the sender's output exchange. */
        private static String serviceOf(Trail trail, String exchange) {
            return trail.service().isEmpty() && exchange.startsWith(Names.AFTER_PREFIX)
                    ? Names.unescape(exchange.substring(Names.AFTER_PREFIX.length()))
                    : trail.service();
        }
    }
}
