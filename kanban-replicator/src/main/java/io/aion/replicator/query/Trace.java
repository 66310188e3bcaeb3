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
 * @param complete false if the trace was cut off by a limit on its kanban, their size or its linked flows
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
     * @param sent the time at which the kanban was first published
     * @param entered the start time of the handler that produced the kanban
     * @param left the end time of that handler
     * @param hopMs the delivery time in milliseconds: from the latest send or manual resend of a parent until the
     *     handler started; {@code null} if unknown
     * @param workMs the milliseconds spent in the handler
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
                graph.traceOf(flow).stream().map(kanban -> toHop(kanban, graph)).toList(),
                complete);
    }

    private static Hop toHop(StoredKanban kanban, TraceGraph graph) {
        long lastParentSentMicros = 0;
        for (String parentId : kanban.parents()) {
            StoredKanban parent = graph.get(parentId);
            if (parent != null) {
                lastParentSentMicros = Math.max(lastParentSentMicros, parent.sent());
            }
            for (StoredKanban sibling : graph.childrenOf(parentId)) {
                if (isResendFor(sibling, kanban)) {
                    lastParentSentMicros = Math.max(lastParentSentMicros, sibling.sent());
                }
            }
        }
        return new Hop(
                kanban.id(),
                kanban.flow(),
                kanban.parents(),
                kanban.service(),
                kanban.instanceNumber(),
                kanban.key(),
                kanban.toDevice(),
                kanban.toService(),
                LogTimes.format(kanban.sent() == 0 ? kanban.at() : kanban.sent()),
                LogTimes.format(kanban.entered()),
                LogTimes.format(kanban.left()),
                LogTimes.millisBetween(lastParentSentMicros, kanban.entered()),
                LogTimes.millisBetween(kanban.entered(), kanban.left()),
                kanban.metadata(),
                kanban.fileList().size());
    }

    /**
     * Returns whether a log entry records that an operator resent a parent of {@code kanban} to the microservice that
     * then produced {@code kanban}.
     */
    private static boolean isResendFor(StoredKanban entry, StoredKanban kanban) {
        if (!ManualAction.isRecord(entry.service(), entry.parents()) || entry.sent() > kanban.entered()) {
            return false;
        }
        ManualAction manualAction = ManualAction.read(entry.key(), entry.metadata());
        String receiver = manualAction.instance().service();
        return manualAction.action().equals(ManualAction.SENT_AGAIN)
                && (receiver.isEmpty() || receiver.equals(kanban.service()));
    }
}
