package io.aion.status.api;

import io.aion.rules.Coverage;
import io.aion.spring.EventStream;
import io.aion.spring.ResponseType;
import io.aion.status.board.BoardState;
import io.aion.status.cycle.CycleState;
import io.aion.status.rules.CoverageWatch;
import io.aion.status.rules.RuleHost;
import io.aion.status.watch.LiveBoard;
import io.aion.topology.StuckQueue;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the board, the live status of all instances, either as a snapshot or as an event stream. */
@RestController
@RequestMapping("/api/board")
public record BoardController(BoardFeed feed, LiveBoard liveBoard, RuleHost rules, CoverageWatch coverageWatch) {

    private static final Logger LOG = LoggerFactory.getLogger(BoardController.class);

    /** Returns the current state of all instances. */
    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @ResponseType(BoardState.class)
    public byte[] board() {
        return feed.latestJson();
    }

    /**
     * Returns the board for clients that poll continuously. It causes no extra queries to RabbitMQ, so queue depths may
     * be 10 s old.
     */
    @GetMapping("/glance")
    public BoardState glance() {
        return liveBoard.snapshot();
    }

    /**
     * Lists the stuck queues, in which kanban wait but none are handled. Also lists the rules (built-in microservices
     * that run in this process) that can't evaluate their input. The service broker polls this list, and reports only
     * the entries whose instance is running.
     */
    @GetMapping("/stuck")
    public List<StuckQueue> stuck() {
        return coverageWatch.withCoverageProblems(
                rules.troubles(liveBoard.stuckQueues()).asStuckQueues());
    }

    /**
     * The coverage of one alarm rule with {@code limits}.
     *
     * @param limits the number of limits, one per machine, tag (a measured value) and level
     * @param checked the number of limits that receive valid values
     * @param blind the limits that can't be checked, each with the reason; at most 200 entries
     */
    public record RuleCoverage(String service, int limits, int checked, List<Coverage.BlindSpot> blind) {}

    /** Reports which limits are being checked. The absence of an alarm is meaningful only for these limits. */
    @GetMapping("/coverage")
    public List<RuleCoverage> coverage() {
        List<RuleCoverage> coverages = new ArrayList<>();
        coverageWatch
                .current()
                .forEach((rule, result) -> coverages.add(new RuleCoverage(
                        rule,
                        result.limits(),
                        result.checkedCount(),
                        result.blind().stream().limit(200).toList())));
        return coverages;
    }

    /** Returns only the board's cycle statistics. It causes no extra queries to RabbitMQ. */
    @GetMapping("/cycles")
    public List<CycleState> cycles() {
        return liveBoard.cycles();
    }

    /** Streams the board as server-sent events. Each event contains the whole board, so a missed event does no harm. */
    @GetMapping("/events")
    @ResponseType(value = BoardState.class, mediaType = "text/event-stream")
    public void events(HttpServletResponse response) throws InterruptedException {
        feed.subscribe();
        try {
            EventStream events = new EventStream(response);
            do {
                events.send("", feed.latestJson());
            } while (feed.awaitNext());
        } catch (IOException e) {
            LOG.debug("a subscriber of the live status disconnected: {}", e.toString());
        } finally {
            feed.unsubscribe();
        }
    }
}
