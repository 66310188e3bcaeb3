package io.aion.replicator.query;

import io.aion.messaging.message.ManualAction;
import io.aion.replicator.store.StoredKanban;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The path of a flow, as returned by {@code GET /api/trace/{flow}}.
 *
 * @param hops its kanban and those of linked flows, in the order in which they were sent
 * @param complete false if the flow has more kanban than a trace can show
 */
public record Trace(String flow, List<Hop> hops, boolean complete) {

    /**
     * One kanban of a trace.
     *
     * @param service the microservice that sent the kanban
     * @param number the instance number of the sender
     * @param key the connection key
     * @param toDevice the device that the kanban itself addressed; empty if it was routed by services.yml
     * @param toService the microservice that the kanban was sent to directly, manually or from another device;
     *     otherwise empty
     * @param entered when the handler that produced the kanban started
     * @param left when that handler returned
     * @param hopMs the time from the latest send or manual resend of a parent until the handler started; {@code null}
     *     if unknown
     * @param workMs the time spent in the handler
     * @param files the number of the kanban's files, which {@code GET /api/kanban/{id}} links to
     */
    public record Hop(
            String id,
            String flow,
            List<String> parents,
            String service,
            int number,
            String key,
            String toDevice,
            String toService,
            @Nullable String sent,
            @Nullable String entered,
            @Nullable String left,
            @Nullable Double hopMs,
            @Nullable Double workMs,
            Map<String, @Nullable Object> metadata,
            int files) {}

    static Trace of(String flow, TraceGraph graph, boolean complete) {
        return new Trace(
                flow,
                graph.traceOf(flow).stream().map(kanban -> hop(kanban, graph)).toList(),
                complete);
    }

    private static Hop hop(StoredKanban kanban, TraceGraph graph) {
        long parentSent = 0;
        for (String id : kanban.parents()) {
            StoredKanban parent = graph.get(id);
            if (parent != null) {
                parentSent = Math.max(parentSent, parent.sent());
            }
            for (StoredKanban sibling : graph.childrenOf(id)) {
                if (isResendFor(sibling, kanban)) {
                    parentSent = Math.max(parentSent, sibling.sent());
                }
            }
        }
        return new Hop(
                kanban.id(),
                kanban.flow(),
                kanban.parents(),
                kanban.service(),
                kanban.number(),
                kanban.key(),
                kanban.toDevice(),
                kanban.toService(),
                Times.text(kanban.sent() == 0 ? kanban.at() : kanban.sent()),
                Times.text(kanban.entered()),
                Times.text(kanban.left()),
                Times.millis(parentSent, kanban.entered()),
                Times.millis(kanban.entered(), kanban.left()),
                kanban.metadata(),
                kanban.fileList().size());
    }

    /**
     * Returns whether a log entry records that an operator resent a parent of {@code kanban} to the microservice that
     * then produced {@code kanban}.
     */
    private static boolean isResendFor(StoredKanban record, StoredKanban kanban) {
        if (!ManualAction.isRecord(record.service(), record.parents()) || record.sent() > kanban.entered()) {
            return false;
        }
        ManualAction manual = ManualAction.read(record.key(), record.metadata());
        String to = manual.instance().service();
        return manual.action().equals(ManualAction.SENT_AGAIN) && (to.isEmpty() || to.equals(kanban.service()));
    }
}
