package io.aion.replicator.query;

import com.mongodb.MongoExecutionTimeoutException;
import io.aion.replicator.store.LogConvertingException;
import io.aion.spring.HealthFacts;
import io.aion.spring.ProblemException;
import io.aion.spring.QueryParameterNames;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.QueryTimeoutException;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** The HTTP API of the kanban log. */
@RestController
public final class KanbanLogController {

    private static final Logger log = LoggerFactory.getLogger(KanbanLogController.class);
    private static final int MAX_ID_LENGTH = 255;

    private final KanbanLog kanbanLog;
    private final FileLinks links;
    private final Supplier<LogLag> lagSupplier;

    public KanbanLogController(KanbanLog kanbanLog, FileLinks links, Supplier<LogLag> lagSupplier) {
        this.lagSupplier = lagSupplier;
        this.kanbanLog = kanbanLog;
        this.links = links;
    }

    /** Finds kanban by flow, service, connection key, time and metadata, newest first. */
    @GetMapping("/api/kanban")
    KanbanView.Page find(
            @QueryParameterNames({
                        "flow",
                        "service",
                        "key",
                        "text",
                        "receipts",
                        "next",
                        "from",
                        "to",
                        "limit",
                        "meta.PATH"
                    })
                    @RequestParam
                    MultiValueMap<String, String> parameters) {
        return queryStore(() -> kanbanLog.find(parameters));
    }

    /** Returns whether query results are missing the newest kanban, and why. */
    @GetMapping("/api/kanban/lag")
    LogLag lag() {
        return lagSupplier.get();
    }

    /** Returns the log's lag and its cause, from which AION derives health alerts. */
    @GetMapping("/api/facts/kanban-replicator")
    HealthFacts.Log facts() {
        LogLag currentLag = lagSupplier.get();
        return new HealthFacts.Log(currentLag.seconds(), currentLag.message());
    }

    /** Returns the kanban that wait for a microservice, oldest first. */
    @GetMapping("/api/kanban/waiting/{service}")
    WaitingSearch.WaitingKanban waiting(
            @PathVariable("service") String service,
            @QueryParameterNames({"count", "at", "number", "from", "elsewhere", "givenUp"}) @RequestParam
                    MultiValueMap<String, String> parameters) {
        return queryStore(() -> kanbanLog.findWaiting(service, parameters));
    }

    /** Returns one kanban with links to its files. Passing its {@code flow} speeds up the search for an old kanban. */
    @GetMapping("/api/kanban/{id}")
    KanbanView.Detail get(@PathVariable("id") String id, @RequestParam(name = "flow", defaultValue = "") String flow) {
        return queryStore(() -> kanbanLog.get(id, flow))
                .map(found -> new KanbanView.Detail(KanbanView.of(found), links.filesOf(found)))
                .orElseThrow(() -> notFoundOrLagging(
                        "kanban " + id,
                        "kanban " + id + " is not in the log; it may be older than the retention period"));
    }

    /** Returns all kanban of a flow with the duration of each hop. */
    @GetMapping("/api/trace/{flow}")
    Trace trace(@PathVariable("flow") String flow) {
        if (flow.length() > MAX_ID_LENGTH) {
            throw ProblemException.badRequest("a flow id can have at most " + MAX_ID_LENGTH + " characters");
        }
        return queryStore(() -> kanbanLog.trace(flow))
                .orElseThrow(
                        () -> notFoundOrLagging(
                                "flow " + flow,
                                "no kanban of flow " + flow
                                        + " is in the log. This flow (a chain of related kanban) may not be stored yet, or may be older than the retention period"));
    }

    /**
     * Creates the exception for an item that was not found: status 404, or 503 while the log lags behind, because the
     * item may not be stored yet.
     */
    private ProblemException notFoundOrLagging(String item, String notFoundMessage) {
        LogLag currentLag = lagSupplier.get();
        return currentLag.behind()
                ? ProblemException.unavailable(
                        item + " may not be stored yet; " + currentLag.message() + ". Try again later")
                : ProblemException.notFound(notFoundMessage);
    }

    /** Runs a query, and turns failures of the store into status 503. */
    private static <T> T queryStore(Supplier<T> query) {
        try {
            return query.get();
        } catch (LogConvertingException e) {
            throw ProblemException.unavailable(String.valueOf(e.getMessage()));
        } catch (DataAccessException e) {
            if (e instanceof QueryTimeoutException || e.getCause() instanceof MongoExecutionTimeoutException) {
                throw ProblemException.unavailable(
                        "the search took too long; narrow it with the parameters 'flow', 'service', 'from' or 'to'");
            }
            log.warn("could not query the log: {}", e.getMessage());
            throw ProblemException.unavailable("MongoDB did not respond. No kanban is lost; try again later");
        }
    }
}
