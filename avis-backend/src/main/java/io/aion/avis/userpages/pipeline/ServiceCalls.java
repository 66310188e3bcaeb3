package io.aion.avis.userpages.pipeline;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.spring.ProblemException;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.http.HttpStatus;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Calls AION's other services on behalf of the web pages that users define in services.yml. If a service is unreachable
 * or responds with an error status, the call throws an {@link ErrorResponseException} for the browser. Only
 * {@link #fetchFile} returns a response with an error status instead of throwing.
 */
public record ServiceCalls(PageDependencies dependencies) {

    /**
     * The maximum total size of a topic's static kanban (the values stored under that topic). The size is limited
     * because a page receives all the values after each change.
     */
    public static final int MAX_TOPIC_BYTES = 1 << 20;

    /** Longer than the 9.5 s after which status-kanban abandons a send and reports the reason. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(12);

    /** The maximum wait for more data of a response. Event streams send data at least every 10 s. */
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    private static final byte[] NO_BODY = {};
    private static final String STATUS_KANBAN = "status-kanban";
    private static final String SERVICE_BROKER = "service-broker";

    /** Sends a kanban, waits for RabbitMQ's confirm, and returns the id of its flow. */
    public String send(String service, int instanceNumber, Kanban kanban) throws InterruptedException {
        return callStatusKanban(
                        "POST",
                        "/api/services/" + service + "/" + instanceNumber + "/kanban",
                        KanbanCodec.toJson(kanban))
                .path("flow")
                .asString();
    }

    /** Returns a topic's static kanban as {@code [{id, metadata}]}, oldest first. Omits all but the oldest 1,000. */
    public ArrayNode listStatic(String topic) throws InterruptedException {
        ArrayNode entries = JsonMapper.shared().createArrayNode();
        for (JsonNode entry : callStatusKanban("GET", "/api/static/" + topic + "?limit=1000", NO_BODY)) {
            entries.addObject()
                    .put("id", entry.path("id").asString())
                    .set("metadata", entry.path("kanban").path("metadata"));
        }
        return entries;
    }

    /** Stores a static kanban, and returns its id. */
    public String storeStatic(String topic, Kanban kanban) throws InterruptedException {
        return callStatusKanban("POST", "/api/static/" + topic, KanbanCodec.toJson(kanban))
                .path("id")
                .asString();
    }

    public void deleteStatic(String topic, String id) throws InterruptedException {
        callStatusKanban("DELETE", "/api/static/" + topic + "/" + id, NO_BODY);
    }

    /** Opens a stream that has an event for each stored static kanban of the topic, and then for each new one. */
    ServiceResponse openStaticEvents(String topic) throws InterruptedException {
        return sendOrThrow(STATUS_KANBAN, "GET", "/api/static/" + topic + "/events", NO_BODY);
    }

    /**
     * Requests a file by the query of its signed link, with any range headers. The response may have an error status.
     */
    public ServiceResponse fetchFile(String method, String query, Map<String, String> headers)
            throws InterruptedException {
        return send(SERVICE_BROKER, method, "/api/data?" + query, headers, NO_BODY);
    }

    /** Returns every rule's alarms that are raised, shelved, or cleared but unacknowledged. */
    public JsonNode alarms() throws InterruptedException {
        return get(STATUS_KANBAN, "/api/board/alarms?all=true");
    }

    /**
     * Queues an action for an alarm rule: {@code seen} (acknowledge), {@code shelve} (suppress temporarily),
     * {@code unshelve}, or {@code forget} (stop tracking a machine).
     */
    public void sendAlarmAction(String action, JsonNode body) throws InterruptedException {
        callStatusKanban(
                "POST", "/api/board/alarms/" + action, JsonMapper.shared().writeValueAsBytes(body));
    }

    /** Returns which limits each alarm rule is currently able to check. */
    JsonNode coverage() throws InterruptedException {
        return get(STATUS_KANBAN, "/api/board/coverage");
    }

    /** Returns the "blind" rules, which currently can't evaluate their readings. */
    JsonNode blindRules() throws InterruptedException {
        return get(STATUS_KANBAN, "/api/board/rules/trouble");
    }

    /** Returns the start times that {@link SourceHealth#runningSince} describes. */
    Map<String, Long> runningSince() throws InterruptedException {
        // Read the clock first, so that a slow response can't date a start after the connector's first reading.
        long now = dependencies.clock().millis();
        Map<String, Long> starts = new HashMap<>();
        for (JsonNode run : get(SERVICE_BROKER, "/api/facts/service-broker").path("instances")) {
            // During one machine's outage, a connector still reads its other machines.
            boolean isRunning = run.path("condition").asString().matches("RUNNING|OUTAGE");
            long start = isRunning ? now - run.path("forMs").asLong() : Long.MAX_VALUE;
            starts.merge(run.path("service").asString(), start, Math::max);
        }
        return starts;
    }

    /** Returns the limits and units of a machine's tags (its measured fields). */
    public JsonNode tagMetadata(String service, String machine) throws InterruptedException {
        return get(STATUS_KANBAN, "/api/board/tags/" + service + queryString(Map.of("machine", machine)));
    }

    /** Queries the kanban log at {@code /api/kanban/ENDPOINT}: {@code trend}, {@code tags} or {@code alarms}. */
    public ObjectNode queryLog(String endpoint, Map<String, String> parameters) throws InterruptedException {
        return (ObjectNode) get("kanban-replicator", "/api/kanban/" + endpoint + queryString(parameters));
    }

    private static String queryString(Map<String, String> parameters) {
        return parameters.entrySet().stream()
                .map(parameter ->
                        parameter.getKey() + "=" + URLEncoder.encode(parameter.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining("&", "?", ""));
    }

    /** Returns the alarm conditions of the current and earlier versions of services.yml. */
    public PastConditions pastConditions() {
        return PastConditions.read(dependencies.stateFolder());
    }

    /** Returns the dead letters of a flow. */
    public JsonNode deadLetters(String flowId) throws InterruptedException {
        return get(SERVICE_BROKER, "/api/dead?flow=" + flowId);
    }

    private JsonNode get(String service, String path) throws InterruptedException {
        try (ServiceResponse response = sendOrThrow(service, "GET", path, NO_BODY)) {
            return response.readJson(JsonNode.class);
        } catch (IOException e) {
            throw ProblemException.unavailable("the response from an internal AION service was incomplete or invalid");
        }
    }

    private JsonNode callStatusKanban(String method, String path, byte[] body) throws InterruptedException {
        return readJson(sendOrThrow(STATUS_KANBAN, method, path, body));
    }

    private ServiceResponse sendOrThrow(String service, String method, String path, byte[] body)
            throws InterruptedException {
        ServiceResponse response = send(service, method, path, Map.of("Content-Type", "application/json"), body);
        if (response.isError()) {
            throw new ProblemException(
                    HttpStatus.valueOf(response.status()),
                    readJson(response).path("detail").asString("AION's log says why"));
        }
        return response;
    }

    private ServiceResponse send(String service, String method, String path, Map<String, String> headers, byte[] body)
            throws InterruptedException {
        URI address = dependencies
                .serviceLocations()
                .addressOf(service)
                .orElseThrow(() -> ProblemException.unavailable("AION is starting"));
        try {
            Map<String, String> all = new HashMap<>(dependencies.token().headers());
            all.putAll(headers);
            return new ServiceClient(REQUEST_TIMEOUT).streaming(READ_TIMEOUT).send(method, address + path, all, body);
        } catch (IllegalArgumentException e) {
            throw ProblemException.badRequest("the URL of the request contains invalid characters");
        } catch (IOException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw ProblemException.unavailable("an AION service did not respond at " + address);
        }
    }

    private static JsonNode readJson(ServiceResponse response) {
        try (response) {
            byte[] bytes = response.body().readNBytes(MAX_TOPIC_BYTES + 1);
            if (bytes.length > MAX_TOPIC_BYTES) {
                throw ProblemException.tooLarge(
                        "the topic holds more than 1 MiB of static (retained) kanban, which is the maximum that a web page can read");
            }
            return JsonMapper.shared().readTree(bytes);
        } catch (IOException | JacksonException e) {
            throw ProblemException.unavailable("the response from an internal AION service was incomplete or invalid");
        }
    }
}
