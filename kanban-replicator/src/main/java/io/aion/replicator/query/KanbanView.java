package io.aion.replicator.query;

import io.aion.replicator.store.PageCursor;
import io.aion.replicator.store.StoredKanban;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kanban as {@code GET /api/kanban} shows it.
 *
 * @param toDevice the other device that it named itself and left for; empty where it went as the file says
 * @param toService the microservice that it went to directly, by hand or from another device; else empty
 * @param bad why its body is missing; empty where it is not
 */
record KanbanView(
        String id,
        String flow,
        List<String> parents,
        String service,
        int number,
        String key,
        @Nullable String at,
        @Nullable String sent,
        @Nullable String entered,
        @Nullable String left,
        String device,
        String toDevice,
        String toService,
        String dataPath,
        List<String> fileList,
        boolean priorSuccess,
        String startAt,
        String finishAt,
        Map<String, @Nullable Object> metadata,
        long size,
        boolean foreign,
        String bad) {

    /**
     * The answer to a query.
     *
     * @param complete {@code false}: there are older ones that match, or a search for text or key has not looked at them yet
     * @param next the parameter {@code next} that gives the older ones; {@code null} where it is complete
     * @param reached time of the last kanban that was looked at; {@code null} where it is complete
     * @param oldest how far back the log reaches: the time of its oldest kanban; null while it has none
     */
    record Page(
            List<KanbanView> kanban,
            boolean complete,
            @Nullable String next,
            @Nullable String reached,
            @Nullable String oldest) {

        static Page of(List<StoredKanban> kanban, @Nullable PageCursor end, long oldest) {
            List<KanbanView> views = kanban.stream().map(KanbanView::of).toList();
            return end == null
                    ? new Page(views, true, null, null, Times.text(oldest))
                    : new Page(views, false, KanbanQuery.text(end), Times.text(end.at()), Times.text(oldest));
        }
    }

    /**
     * One kanban, with links to the first files that it names.
     *
     * @param files with links that are valid for a day or two
     */
    record Detail(KanbanView kanban, List<FileLinks.KanbanFile> files) {}

    static KanbanView of(StoredKanban kanban) {
        return new KanbanView(
                kanban.id(),
                kanban.flow(),
                kanban.parents(),
                kanban.service(),
                kanban.number(),
                kanban.key(),
                Times.text(kanban.at()),
                Times.text(kanban.sent()),
                Times.text(kanban.entered()),
                Times.text(kanban.left()),
                kanban.device(),
                kanban.toDevice(),
                kanban.toService(),
                kanban.dataPath(),
                kanban.fileList(),
                kanban.priorSuccess(),
                kanban.startAt(),
                kanban.finishAt(),
                kanban.metadata(),
                kanban.size(),
                kanban.foreign(),
                kanban.bad());
    }
}
