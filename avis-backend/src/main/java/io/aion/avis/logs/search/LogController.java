package io.aion.avis.logs.search;

import io.aion.avis.logs.lines.BlockIndex;
import io.aion.avis.logs.store.LogWriter;
import io.aion.spring.EventSubscribers;
import io.aion.spring.ProblemException;
import io.aion.spring.QueryParameterNames;
import io.aion.spring.ResponseType;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.util.MultiValueMap;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

/** The HTTP endpoints for searching and following log lines. */
@RestController
@RequestMapping("/api/logs")
public final class LogController {

    private static final Logger LOG = LoggerFactory.getLogger(LogController.class);

    private static final int MAX_CONTEXT_LINES = 500;
    /** Users do not notice this delay. Batching the lines costs a tenth of sending each line separately. */
    private static final long MIN_EVENT_INTERVAL_MILLIS = 100;
    /** How long to wait for a line before checking for shutdown. */
    private static final long POLL_TIMEOUT_MILLIS = 1_000;
    /** How long to wait for pending writes. The limit keeps live lines working while MongoDB is unreachable. */
    private static final long FLUSH_TIMEOUT_MILLIS = 2_000;

    private final LogWriter writer;
    private final BlockIndex index;
    private final LogSearch search;
    private final LineContextSearch contextSearch;
    private final LiveLineBroadcaster broadcaster;
    private final EventSubscribers eventStreams;
    private final JsonMapper json;
    private final Clock clock;

    /** Creates the controller. Its event streams end when the application context closes. */
    public LogController(
            LogWriter writer,
            BlockIndex index,
            LogSearch search,
            LineContextSearch contextSearch,
            LiveLineBroadcaster broadcaster,
            ConfigurableApplicationContext context,
            JsonMapper json,
            Clock clock) {
        this.writer = writer;
        this.index = index;
        this.search = search;
        this.contextSearch = contextSearch;
        this.broadcaster = broadcaster;
        this.eventStreams = new EventSubscribers("new lines", context);
        this.json = json;
        this.clock = clock;
    }

    /** Searches stored log lines by text, service, level and time. Returns the newest first. */
    @GetMapping
    LineView.Page find(
            @QueryParameterNames({"text", "service", "number", "level", "from", "to", "limit", "page"}) @RequestParam
                    MultiValueMap<String, String> parameters)
            throws InterruptedException {
        LogQuery query = LogQuery.forSearch(parameters, clock.instant());
        return readStore(() -> search.find(query));
    }

    /** Returns a log line with the lines before and after it, from the same service or from all services. */
    @GetMapping("/{id}")
    LineView.LineContext around(
            @PathVariable String id,
            @RequestParam(defaultValue = "50") int lines,
            @RequestParam(defaultValue = "") String page,
            @RequestParam(defaultValue = "false") boolean all)
            throws InterruptedException {
        if (lines < 0 || lines > MAX_CONTEXT_LINES) {
            throw ProblemException.badRequest("'lines' must be a number from 0 to " + MAX_CONTEXT_LINES);
        }
        LineId hit = LineId.parse(id).orElseThrow(() -> notFound(id));
        return readStore(() -> page.isEmpty()
                ? contextSearch.findContext(hit, lines, all).orElseThrow(() -> notFound(id))
                : contextSearch
                        .nextPage(hit, page, lines, all)
                        .orElseThrow(() -> ProblemException.badRequest(
                                "the parameter 'page' must be copied from the field 'older' or 'newer' of the previous response, not \""
                                        + page + "\"")));
    }

    private static ProblemException notFound(String id) {
        return ProblemException.notFound(
                "log line " + id + " is not stored; it may be older than the retention period");
    }

    /** Lists the services that have stored lines, including those that no longer run. */
    @GetMapping("/services")
    List<LineView.ServiceUsage> services() throws InterruptedException {
        return readStore(
                () -> index.usage().stream().map(LineView.ServiceUsage::of).toList());
    }

    private <T> T readStore(Supplier<T> query) throws InterruptedException {
        if (!writer.indexLoaded().isDone()) {
            throw unavailable(writer.problem());
        }
        awaitWrites();
        try {
            return query.get();
        } catch (DataAccessException e) {
            LOG.warn("logs can't be read: {}", e.getMessage());
            throw unavailable("");
        }
    }

    private static ProblemException unavailable(String problem) {
        return ProblemException.unavailable((problem.isEmpty() ? "MongoDB did not respond" : problem)
                + ". No log lines are lost. Try again later.");
    }

    /** Streams new log lines as server-sent events. */
    @GetMapping("/events")
    @ResponseType(value = LineView.LineBatch.class, mediaType = "text/event-stream")
    void events(
            @QueryParameterNames({"text", "service", "number", "level"}) @RequestParam
                    MultiValueMap<String, String> parameters,
            HttpServletResponse response)
            throws InterruptedException {
        LogQuery query = LogQuery.forLive(parameters);
        try (LiveLineBroadcaster.LineSubscription subscription = broadcaster.subscribe(query)) {
            awaitWrites();
            eventStreams.serve(response, events -> {
                LineView.LineBatch batch = subscription.poll(POLL_TIMEOUT_MILLIS);
                if (!batch.lines().isEmpty()) {
                    events.sendNamed("lines", json.writeValueAsBytes(batch));
                    Thread.sleep(MIN_EVENT_INTERVAL_MILLIS);
                }
            });
        }
    }

    /** Waits for pending writes, so that a search finds every line that the user has already seen live. */
    private void awaitWrites() throws InterruptedException {
        try {
            writer.flush().get(FLUSH_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | CancellationException | TimeoutException e) {
            LOG.debug("the newest lines are not stored yet", e);
        }
    }
}
