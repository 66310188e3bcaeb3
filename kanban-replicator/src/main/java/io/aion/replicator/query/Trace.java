package io.aion.replicator.query;

import io.aion.messaging.message.ByHand;
import io.aion.replicator.store.StoredKanban;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The way of a flow, as {@code GET /api/trace/{flow}} answers.
 *
 * @param hops its kanban in the order in which they were sent, with those of other flows that are linked with it
 * @param complete {@code false}: the flow has more kanban than a trace shows
 */
public record Trace(String flow, List<Hop> hops, boolean complete) {

    /**
     * One kanban on that way.
     *
     * @param toDevice the other device that it named itself and left for; empty where it went as the file says
     * @param toService the microservice that it went to directly, by hand or from another device; empty where it went as the file says
     * @param hopMs from the last sending of its (last sent) parent, also one by hand, to the handler that made this one being entered;
     *     {@code null} where one of the two is not known
     * @param workMs from the handler being entered to it being done
     * @param files how many files it names; {@code GET /api/kanban/{id}} has links to them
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
                flow, graph.of(flow).stream().map(kanban -> hop(kanban, graph)).toList(), complete);
    }

    private static Hop hop(StoredKanban kanban, TraceGraph graph) {
        long parentSent = 0;
        for (String id : kanban.parents()) {
            StoredKanban parent = graph.get(id);
            if (parent != null) {
                parentSent = Math.max(parentSent, parent.sent());
            }
            for (StoredKanban sibling : graph.childrenOf(id)) {
                if (sentAgainFor(sibling, kanban)) {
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

    /** Whether the record says that a person sent a parent again to the microservice that then made this kanban. */
    private static boolean sentAgainFor(StoredKanban record, StoredKanban kanban) {
        if (!ByHand.isRecord(record.service(), record.parents()) || record.sent() > kanban.entered()) {
            return false;
        }
        ByHand done = ByHand.read(record.key(), record.metadata());
        String to = done.instance().service();
        return done.action().equals(ByHand.SENT_AGAIN) && (to.isEmpty() || to.equals(kanban.service()));
    }
}
