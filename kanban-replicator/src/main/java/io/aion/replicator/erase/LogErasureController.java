package io.aion.replicator.erase;

import io.aion.replicator.store.LogConvertingException;
import io.aion.spring.ProblemException;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.ErasureResponse;
import io.aion.spring.erase.LogCalls;
import io.aion.spring.erase.ServiceTimeRange;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * The API through which the data-sweeper erases kanban from the log.
 *
 * <p>An erasure is a request to erase personal data, and is open until it is complete. The data-sweeper fetches the
 * matching kanban page by page, deletes their files, and then asks the log to remove the kanban. The log first records
 * which kanban belong to the erasure, so that they are found again after a crash. Only open erasures need these
 * records.
 */
@RestController
public final class LogErasureController {

    private static final Logger log = LoggerFactory.getLogger(LogErasureController.class);

    private final LogErasure erasure;

    public LogErasureController(LogErasure erasure) {
        this.erasure = erasure;
    }

    /** Returns the next kanban that an erasure covers. */
    @PostMapping(LogCalls.FIND_PATH)
    LogCalls.SearchResponse find(@RequestBody LogCalls.SearchRequest request) {
        return callStore(() -> erasure.find(request));
    }

    /** Records kanban as erased and, if requested, removes them. */
    @PostMapping(LogCalls.MARK_PATH)
    ErasureResponse take(@RequestBody LogCalls.MarkRequest request) {
        if (request.kanban().size() > ErasureCriteria.MAX_IDS) {
            throw ProblemException.badRequest(
                    "an erase request may list at most " + ErasureCriteria.MAX_IDS + " kanban");
        }
        return callStore(() -> new ErasureResponse(erasure.markErased(request), ""));
    }

    /** Removes the kanban that a microservice sent within a time span. Used for kanban that are too old to keep. */
    @PostMapping(LogCalls.REMOVE_SPAN_PATH)
    ErasureResponse old(@RequestBody ServiceTimeRange span) {
        return callStore(() -> new ErasureResponse(erasure.removeSpan(span), ""));
    }

    /** Deletes the records of erased kanban, except those of the given open erasures. */
    @PostMapping(LogCalls.DELETE_MARKS_PATH)
    ErasureResponse forget(@RequestBody List<String> openErasureIds) {
        return callStore(() -> {
            erasure.deleteRecordsExcept(openErasureIds);
            return new ErasureResponse(0, "");
        });
    }

    /** Runs a call to the store, and turns its failures into status 503. */
    private static <T> T callStore(Supplier<T> call) {
        try {
            return call.get();
        } catch (LogConvertingException e) {
            throw ProblemException.unavailable(String.valueOf(e.getMessage()));
        } catch (DataAccessException e) {
            log.warn("could not erase kanban from the log: {}", e.getMessage());
            throw ProblemException.unavailable("MongoDB did not respond");
        }
    }
}
