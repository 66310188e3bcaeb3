package io.aion.status.api;

import io.aion.kanban.KanbanCodec;
import io.aion.spring.EventStream;
import io.aion.spring.ProblemException;
import io.aion.spring.ResponseType;
import io.aion.status.statics.StaticEntry;
import io.aion.status.statics.StaticStore;
import io.aion.status.statics.StaticTopics;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * Stores, lists, deletes and streams static kanban, which are messages retained under a topic until they are deleted.
 */
@RestController
@RequestMapping("/api/static/{topic}")
public record StaticController(StaticStore store, StaticTopics topics) {

    private static final Logger LOG = LoggerFactory.getLogger(StaticController.class);
    private static final int MAX_TOPIC_BYTES = 255;
    private static final int MAX_PAGE_SIZE = 1_000;
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(10);

    /**
     * Returns a page of static kanban as {@code [{"id": ..., "kanban": {...}}]}. Pass the last ID as {@code after} to
     * get the next page.
     */
    @GetMapping(produces = MediaType.APPLICATION_JSON_VALUE)
    @ResponseType(Map[].class)
    public byte[] list(
            @PathVariable String topic,
            @RequestParam(defaultValue = StaticStore.START_ID) String after,
            @RequestParam(defaultValue = "100") int limit) {
        return store.read(checkTopic(topic), checkId(after), Math.clamp(limit, 1, MAX_PAGE_SIZE)).stream()
                .map(StaticController::toJson)
                .collect(Collectors.joining(",", "[", "]"))
                .getBytes(StandardCharsets.UTF_8);
    }

    /** Stores the kanban in the request body. */
    @PostMapping
    @ResponseStatus(HttpStatus.CREATED)
    public Map<String, String> keep(@PathVariable String topic, @RequestBody byte[] body) {
        String id = store.add(checkTopic(topic), KanbanCodec.fromJson(body));
        topics.notifyAdded(topic);
        return Map.of("id", id);
    }

    /** Deletes a static kanban. Succeeds even if it does not exist. */
    @DeleteMapping("/{id}")
    @ResponseStatus(HttpStatus.NO_CONTENT)
    public void delete(@PathVariable String topic, @PathVariable String id) {
        store.delete(checkTopic(topic), id);
    }

    /**
     * Streams all stored kanban, followed by new ones, as server-sent events. Each event has an ID from which a browser
     * can resume.
     */
    @GetMapping("/events")
    @ResponseType(mediaType = "text/event-stream")
    public void events(
            @PathVariable String topic,
            @RequestHeader(name = "Last-Event-ID", defaultValue = StaticStore.START_ID) String after,
            HttpServletResponse response)
            throws InterruptedException {
        try (StaticTopics.Subscription subscription = topics.subscribe(checkTopic(topic), checkId(after))) {
            // Read once before the response starts, so that an unreachable Redis still yields an error status.
            List<StaticEntry> entries = subscription.poll(Duration.ZERO);
            EventStream events = new EventStream(response);
            while (!subscription.isClosed()) {
                for (StaticEntry entry : entries) {
                    events.send(entry.id(), toJson(entry).getBytes(StandardCharsets.UTF_8));
                }
                entries = subscription.poll(HEARTBEAT_INTERVAL);
                if (entries.isEmpty()) {
                    events.sendKeepAlive();
                }
            }
        } catch (IOException e) {
            LOG.debug("a subscriber of topic {} disconnected: {}", topic, e.toString());
        }
    }

    private static String toJson(StaticEntry entry) {
        return "{\"id\":\"" + entry.id() + "\",\"kanban\":" + StaticStore.toJson(entry.kanban()) + "}";
    }

    private static String checkTopic(String topic) {
        if (topic.getBytes(StandardCharsets.UTF_8).length > MAX_TOPIC_BYTES) {
            throw ProblemException.badRequest("a topic name can have at most " + MAX_TOPIC_BYTES + " bytes");
        }
        return topic;
    }

    private static String checkId(String id) {
        if (!StaticStore.isId(id)) {
            throw ProblemException.badRequest(
                    "'" + id + "' is not the id of a static (retained) kanban; expected <milliseconds>-<sequence>");
        }
        return id;
    }
}
