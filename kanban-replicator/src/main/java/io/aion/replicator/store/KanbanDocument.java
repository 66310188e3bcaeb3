package io.aion.replicator.store;

import io.aion.kanban.InvalidKanbanException;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.DirectCopy;
import io.aion.log.LogEntry;
import io.aion.topology.OutputRoutingKey;
import io.aion.topology.Names;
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
 * @param bad the reason why the body was omitted, or empty if it is included
 */
public record KanbanDocument(RawKanban raw, String bad) {

    /** The earliest plausible send time. An earlier time comes from a clock that has not been set yet. */
    private static final long EARLIEST = Instant.parse("2020-01-01T00:00:00Z").getEpochSecond() * 1_000_000;
    /** How far another device's clock may be ahead before its send time is ignored. */
    private static final long MAX_SKEW = Duration.ofHours(1).toNanos() / 1_000;

    /** The typical size of the fields from a kanban's trail: its IDs, sender and timestamps. */
    private static final int TRAIL_BYTES = 280;

    /**
     * Converts a stream entry to documents. A kanban yields one document, and a progress report none. A receipt lists
     * kanban that were handled without an output, and yields one document for each of them.
     *
     * @param now the current time in epoch microseconds
     */
    public static List<KanbanDocument> of(LogEntry entry, long now) {
        if (Names.isProgressKey(entry.routingKey())) {
            return List.of();
        }
        return Names.isReceiptKey(entry.routingKey()) ? ofReceipt(entry, now) : List.of(ofKanban(entry, now));
    }

    /** Creates the document for an entry whose body can't be stored. */
    public static KanbanDocument bad(LogEntry entry, long now, String reason) {
        String key = OutputRoutingKey.parse(entry.routingKey())
                .map(OutputRoutingKey::connectionKey)
                .orElse("");
        Builder document = new Builder(entry.trail(), entry, key, now, TRAIL_BYTES);
        document.addMessage(entry);
        return document.finish(reason);
    }

    /** Returns the kanban's timestamp, as defined by {@link Fields#AT}. */
    public long at() {
        return raw.at();
    }

    /** Returns the decoded document, whose fields are listed in {@link Fields}. */
    public Document document() {
        return raw.document();
    }

    private static List<KanbanDocument> ofReceipt(LogEntry entry, long now) {
        try {
            List<KanbanDocument> documents = new ArrayList<>();
            for (Trail trail : entry.receipt()) {
                Builder document = new Builder(trail, entry, "", now, TRAIL_BYTES);
                document.out.add(Fields.PRIOR_SUCCESS, true);
                documents.add(document.finish(""));
            }
            return documents;
        } catch (InvalidKanbanException e) {
            return List.of(bad(entry, now, e.reason()));
        }
    }

    private static KanbanDocument ofKanban(LogEntry entry, long now) {
        try {
            KanbanCodec.DecodedBody decoded = entry.decode();
            Builder document = new Builder(
                    entry.trail(), entry, decoded.kanban().routingConnectionKey(), now, TRAIL_BYTES + entry.size());
            document.addMessage(entry);
            document.addBody(decoded.kanban());
            if (decoded.foreign()) {
                document.out.add(Fields.FOREIGN, true);
            }
            return document.finish("");
        } catch (InvalidKanbanException e) {
            return bad(entry, now, e.reason());
        } catch (RuntimeException e) {
            // A bug in AION must not block the stream, so treat it like an unreadable body.
            return bad(entry, now, "can't be read: " + e);
        }
    }

    /** Writes the fields straight to BSON, beginning with those of the trail. */
    private static final class Builder {
        private final BsonBuffer out;
        private final Trail trail;
        private final String service;
        private final long at;
        private LogSection section = LogSection.NONE;

        Builder(Trail trail, LogEntry entry, String key, long now, int expectedBytes) {
            this.trail = trail;
            // A microservice with "traced: yes" sends to a queue that it names itself. Store that queue as the key,
            // regardless of the connection key in the body.
            TracedRoute traced = TracedRoute.parse(entry.exchange(), entry.routingKey()).orElse(null);
            service = traced == null ? serviceOf(trail, entry.exchange()) : traced.service();
            at = trail.sent() >= EARLIEST && trail.sent() <= now + MAX_SKEW ? trail.sent() : now;
            out = new BsonBuffer(expectedBytes);
            out.add(Fields.ID, trail.id());
            out.add(Fields.FLOW, trail.flow());
            if (!trail.parents().isEmpty()) {
                out.add(Fields.PARENTS, trail.parents());
            }
            if (trail.parents().size() > 1) {
                out.add(Fields.LINKS, trail.parents().subList(1, trail.parents().size()));
            }
            out.addIfSet(Fields.SERVICE, service);
            out.addIfSet(Fields.NUMBER, traced == null ? trail.number() : traced.number());
            out.addIfSet(Fields.KEY, traced == null ? key : traced.target());
            out.add(Fields.AT, at);
            out.addIfSet(Fields.SENT, trail.sent());
            out.addIfSet(Fields.ENTERED, trail.entered());
            out.addIfSet(Fields.LEFT, trail.left());
            out.addIfSet(Fields.TRACEPARENT, trail.traceparent());
        }

        void addMessage(LogEntry entry) {
            out.addIfSet(
                    Fields.TO_DEVICE,
                    OutputRoutingKey.parse(entry.routingKey())
                            .map(OutputRoutingKey::device)
                            .orElse(""));
            out.addIfSet(Fields.TO_SERVICE, DirectCopy.targetOf(entry));
            out.add(Fields.SIZE, entry.size());
        }

        void addBody(Kanban kanban) {
            out.addIfSet(Fields.DEVICE, kanban.nextDeviceName());
            out.addIfSet(Fields.PROCESS, kanban.processNumber());
            out.addIfSet(Fields.DATA_PATH, kanban.dataPath());
            if (!kanban.fileList().isEmpty()) {
                out.add(Fields.FILE_LIST, kanban.fileList());
            }
            out.add(Fields.PRIOR_SUCCESS, kanban.priorSuccess());
            out.addIfSet(Fields.START_AT, kanban.startAt());
            out.addIfSet(Fields.FINISH_AT, kanban.finishAt());
            if (!kanban.metadata().isEmpty()) {
                out.add(Fields.METADATA, kanban.metadata());
                section = LogSection.of(kanban.metadata(), service, trail.flow(), at);
            }
        }

        KanbanDocument finish(String bad) {
            out.addIfSet(Fields.BAD, bad);
            String id = StorableText.storable(trail.id());
            String flow = StorableText.storable(trail.flow());
            return new KanbanDocument(
                    new RawKanban(
                            out.finish(), id, flow, service, at, trail.parents().size() > 1, section),
                    bad);
        }

        private static String serviceOf(Trail trail, String exchange) {
            return trail.service().isEmpty() && exchange.startsWith(Names.AFTER_PREFIX)
                    ? Names.unescape(exchange.substring(Names.AFTER_PREFIX.length()))
                    : trail.service();
        }
    }
}
