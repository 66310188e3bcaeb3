package io.aion.spring.erase;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Defines the HTTP paths and bodies with which the data-sweeper erases kanban from the kanban-replicator's log.
 *
 * <p>An erasure is a job that deletes the data of one person, or of one microservice in a time range. It is open until
 * nothing is left. The data-sweeper finds the matching kanban, deletes their files, and then asks the replicator to
 * remove the kanban. The replicator keeps their IDs as <em>marks</em> of the erasure. With these marks, it can also
 * find kanban that are later derived from the erased ones.
 */
public final class LogCalls {

    /** Finds matching kanban. Takes a {@link SearchRequest} and returns a {@link SearchResponse}. */
    public static final String FIND_PATH = "/api/erasures/log/find";
    /**
     * Marks kanban for an erasure, and removes them if requested. Takes a {@link MarkRequest} and returns an
     * {@link ErasureResponse}.
     */
    public static final String MARK_PATH = "/api/erasures/log/take";
    /** Removes all kanban in a {@link ServiceTimeRange}, and returns {@link ErasureResponse}. */
    public static final String REMOVE_SPAN_PATH = "/api/erasures/log/old";
    /** Takes the IDs of the open erasures, and deletes the marks of all other erasures. */
    public static final String DELETE_MARKS_PATH = "/api/erasures/log/forget";

    private LogCalls() {}

    /**
     * Requests the next page of kanban that match an erasure.
     *
     * @param erasure the erasure's ID
     * @param wanted the search criteria. If they name neither a person nor a time range, only kanban derived from
     *     erased ones match
     * @param next the cursor from the previous response; empty for the first page
     */
    public record SearchRequest(String erasure, ErasureCriteria wanted, String next) {}

    /**
     * A page of matching kanban.
     *
     * @param kanban the matches on this page
     * @param next the cursor for the next page; empty after the last page
     * @param more whether the result is truncated. A new search finds the remaining matches once these are erased
     * @param begin the start time of the log, which is the time of its oldest kanban. It is set only on the first page
     *     of a search for a person, and is {@code null} otherwise
     */
    public record SearchResponse(
            List<Item> kanban,
            String next,
            boolean more,
            @Nullable Instant begin) {

        /** Creates a page without the start time of the log. */
        public SearchResponse(List<Item> kanban, String next, boolean more) {
            this(kanban, next, more, null);
        }
    }

    /**
     * A kanban with its file references.
     *
     * @param key its connection key
     * @param toDevice the target device that the kanban names; empty for none
     * @param payloads its payload files, relative to AION's home
     */
    public record Item(
            String id,
            String flow,
            String service,
            String key,
            String toDevice,
            String dataPath,
            List<String> fileList,
            List<String> payloads) {

        /** Returns only the IDs. */
        public Ref ref() {
            return new Ref(id, flow);
        }
    }

    /**
     * Identifies a kanban without any of its content.
     *
     * @param id the kanban's ID
     * @param flow the flow ID
     */
    public record Ref(String id, String flow) {}

    /**
     * Requests that kanban be marked as part of an erasure, so that kanban derived from them later are found too.
     *
     * @param kanban at most {@link ErasureCriteria#MAX_IDS} entries
     * @param remove whether to also remove the kanban from the log. The caller sets this once their files are deleted
     */
    public record MarkRequest(String erasure, List<Ref> kanban, boolean remove) {}
}
