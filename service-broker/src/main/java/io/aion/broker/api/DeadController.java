package io.aion.broker.api;

import io.aion.broker.dead.DeadLetters;
import io.aion.broker.dead.ParkedKanban;
import io.aion.broker.dead.ResendException;
import io.aion.spring.HealthFacts;
import io.aion.spring.ProblemException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * Lists, resends and deletes parked kanban: messages that failed (the queue {@code dead}) or had no route
 * ({@code unrouted}).
 */
@RestController
@RequestMapping("/api/dead")
public record DeadController(DeadLetters deadLetters) {

    /**
     * Returns the oldest parked kanban.
     *
     * @param queue {@code dead}, {@code unrouted}, or both separated by a comma
     * @param flow the flow ID to filter by; empty for all
     * @param service the microservice to filter by, as {@code GET /api/dead/by/service} names it
     * @param newest whether a list that exceeds its limits keeps the newest kanban instead
     */
    @GetMapping
    public List<ParkedKanban> list(
            @RequestParam(defaultValue = "dead") String queue,
            @RequestParam(defaultValue = "") String flow,
            @RequestParam(required = false) @Nullable String service,
            @RequestParam(defaultValue = "false") boolean newest)
            throws IOException {
        return deadLetters.list(new DeadLetters.Selection(parseQueues(queue), service, flow, newest));
    }

    /**
     * Counts all parked kanban by microservice. A dead kanban counts for the microservice that failed on it, and an
     * unrouted one for its sender. Kanban beyond what AION can hold count as {@code (not read yet)}.
     *
     * @param queue {@code dead}, {@code unrouted}, or both separated by a comma
     */
    @GetMapping("/by/service")
    public Map<String, HealthFacts.ParkedCount> byService(@RequestParam(defaultValue = "unrouted,dead") String queue)
            throws IOException {
        return deadLetters.countByService(parseQueues(queue));
    }

    /**
     * Deletes a microservice's oldest parked kanban.
     *
     * @param count the maximum number to delete, so that kanban that arrived after they were counted stay
     */
    @DeleteMapping("/by/service")
    public DropResponse dropOfService(@RequestParam String queue, @RequestParam String service, @RequestParam int count)
            throws IOException {
        return new DropResponse(deadLetters.dropAll(requireParkingQueue(queue), service, Math.max(0, count)));
    }

    /**
     * Deletes all kanban of a queue. The queue must be named, so that a request with a missing ID can't delete
     * everything.
     */
    @DeleteMapping
    public DropResponse dropAll(@RequestParam(defaultValue = "") String queue) throws IOException {
        return new DropResponse(deadLetters.dropAll(requireParkingQueue(queue), null, Integer.MAX_VALUE));
    }

    /** Returns one parked kanban and the reason why it was parked. */
    @GetMapping("/{id}")
    public ParkedKanban get(@PathVariable String id) throws IOException {
        return deadLetters.get(id).orElseThrow(() -> notFound(id));
    }

    /** Resends a parked kanban and returns its destination. */
    @PostMapping("/{id}/resend")
    public ResendResponse resend(@PathVariable String id) throws IOException, ResendException {
        return new ResendResponse(id, deadLetters.resend(id).orElseThrow(() -> notFound(id)));
    }

    /** Deletes one parked kanban. */
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void drop(@PathVariable String id) throws IOException {
        if (!deadLetters.drop(id)) {
            throw notFound(id);
        }
    }

    private List<String> parseQueues(String names) {
        return Stream.of(names.split(",", 2)).map(this::requireParkingQueue).toList();
    }

    private String requireParkingQueue(String queue) {
        if (!DeadLetters.ALL_QUEUES.contains(queue)) {
            throw ProblemException.badRequest("queue must be 'dead' or 'unrouted', not '" + queue + "'");
        }
        return queue;
    }

    private static ProblemException notFound(String id) {
        return ProblemException.notFound("there is no dead letter with the id " + id
                + "; GET /api/dead?queue=dead and ?queue=unrouted list them");
    }

    /** The ID of a resent kanban and its destination, which is a queue or an exchange and routing key. */
    public record ResendResponse(String id, String to) {}

    /** The number of deleted kanban. */
    public record DropResponse(int count) {}
}
