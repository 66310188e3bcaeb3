package io.aion.replicator.query;

import io.aion.replicator.store.PageCursor;
import io.aion.replicator.store.StoredKanban;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A kanban as {@code GET /api/kanban} shows it.
 *
 * @param service the microservice that sent the kanban
 * @param number the instance number of the sender
 * @param key the connection key
 * @param at the timestamp by which the log is ordered, normally the same as {@code sent}
 * @param sent the time at which the kanban was first published
 * @param entered the start time of the handler that produced the kanban
 * @param left the end time of that handler
 * @param device the {@code nextDeviceName} in the body, whether or not it was used for routing
 * @param toDevice the device that the kanban itself addressed; empty if it was routed by services.yml
 * @param toService the microservice that the kanban was sent to directly, manually or from another device; otherwise
 *     empty
 * @param size the size of the body in bytes
 * @param foreign whether the message body was not in kanban format. The metadata then holds that body
 * @param bad the error message if the body could not be stored; otherwise empty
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
     * One page of query results.
     *
     * @param complete false if there are older matches, or if a search by text or key has not reached the end of the
     *     log
     * @param next the parameter {@code next} for the following page; {@code null} if complete
     * @param reached the timestamp of the last kanban that was examined, which shows how far back the search has gone;
     *     {@code null} if complete
     * @param oldest the time of the oldest kanban in the log; null if the log is empty
     */
    record Page(
            List<KanbanView> kanban,
            boolean complete,
            @Nullable String next,
            @Nullable String reached,
            @Nullable String oldest) {

        static Page of(List<StoredKanban> kanban, @Nullable PageCursor nextCursor, long oldestMicros) {
            List<KanbanView> views = kanban.stream().map(KanbanView::of).toList();
            return nextCursor == null
                    ? new Page(views, true, null, null, LogTimes.format(oldestMicros))
                    : new Page(
                            views,
                            false,
                            KanbanQuery.formatCursor(nextCursor),
                            LogTimes.format(nextCursor.at()),
                            LogTimes.format(oldestMicros));
        }
    }

    /**
     * One kanban with download links.
     *
     * @param files its files, up to {@link FileLinks#MAX_LINKS}, with links that are valid for one to two days
     */
    record Detail(KanbanView kanban, List<FileLinks.KanbanFile> files) {}

    static KanbanView of(StoredKanban kanban) {
        return new KanbanView(
                kanban.id(),
                kanban.flow(),
                kanban.parents(),
                kanban.service(),
                kanban.instanceNumber(),
                kanban.key(),
                LogTimes.format(kanban.at()),
                LogTimes.format(kanban.sent()),
                LogTimes.format(kanban.entered()),
                LogTimes.format(kanban.left()),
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
                kanban.bodyError());
    }
}
