package io.aion.avis.userpages.sending;

import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.pipeline.ServiceCalls;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and writes static kanban (values that are stored under a topic) for one user-defined page, as far as
 * services.yml permits. Reads and writes run one at a time, but deletions do not wait.
 */
public final class PageStatics {

    private static final Pattern STATIC_KANBAN_ID = Pattern.compile("[0-9]{1,18}-[0-9]{1,18}");
    private static final int PERMIT_TIMEOUT_SECONDS = 5;
    /**
     * The estimated overhead of each entry. When the status-kanban service lists a topic, it adds an id and the empty
     * kanban fields to each entry's metadata.
     */
    private static final int ENTRY_OVERHEAD_BYTES = 256;

    private final UserPage page;
    private final PipelineAccess pipeline;
    private final Semaphore permit = new Semaphore(1, true);

    public PageStatics(UserPage page, PipelineAccess pipeline) {
        this.page = page;
        this.pipeline = pipeline;
    }

    public ArrayNode read(String topic) throws InterruptedException {
        if (!page.mayRead(topic)) {
            throw PageMetadata.notListedError(page, "reads", topic);
        }
        acquirePermit();
        try {
            return pipeline.calls().listStatic(topic);
        } finally {
            permit.release();
        }
    }

    /**
     * Adds a static kanban, and returns its id.
     *
     * @param replace whether to delete the topic's previous entries afterwards (at most the oldest 1,000)
     */
    public Map<String, String> write(String topic, String user, InputStream body, boolean replace)
            throws IOException, InterruptedException {
        requireWritable(topic);
        JsonNode metadata = PageMetadata.parse(body);
        // Add the sender only if the page has included the sender field. Other pages can read the topic, and should not
        // learn user names by default.
        if (metadata instanceof ObjectNode fields && fields.has(PageMetadata.SENDER_FIELD)) {
            PageMetadata.addSender(fields, page, user);
        }
        Kanban kanban = PageMetadata.toKanban(metadata);
        acquirePermit();
        try {
            ArrayNode existingEntries = pipeline.calls().listStatic(topic);
            // Limit the topic's size, because all topics share one storage limit and a page must leave space for the
            // microservices. Only the oldest 1,000 entries are listed and counted.
            long topicBytes = JsonMapper.shared().writeValueAsBytes(existingEntries).length
                    + (long) existingEntries.size() * ENTRY_OVERHEAD_BYTES
                    + KanbanCodec.toJson(kanban).length;
            if (!replace && topicBytes + ENTRY_OVERHEAD_BYTES > ServiceCalls.MAX_TOPIC_BYTES) {
                throw ProblemException.tooLarge(
                        "a web page may store at most 1 MiB of static (retained) kanban in a topic; delete unused entries from '"
                                + topic + "'");
            }
            String id = pipeline.calls().storeStatic(topic, kanban);
            if (replace) {
                for (JsonNode entry : existingEntries) {
                    pipeline.calls().deleteStatic(topic, entry.path("id").asString());
                }
            }
            return Map.of("id", id);
        } finally {
            permit.release();
            pipeline.topics().markChanged(topic);
        }
    }

    public void delete(String topic, String id) throws InterruptedException {
        requireWritable(topic);
        if (!STATIC_KANBAN_ID.matcher(id).matches()) {
            throw ProblemException.badRequest(
                    "the ID of a static (retained) kanban must have the form <milliseconds>-<sequence>");
        }
        pipeline.calls().deleteStatic(topic, id);
        pipeline.topics().markChanged(topic);
    }

    private void requireWritable(String topic) {
        if (!page.writes().contains(topic)) {
            throw PageMetadata.notListedError(page, "writes", topic);
        }
    }

    private void acquirePermit() throws InterruptedException {
        if (!permit.tryAcquire(PERMIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
            throw ProblemException.tooManyRequests(
                    "this page has too many pending requests for static (retained) kanban. Try again later.");
        }
    }
}
