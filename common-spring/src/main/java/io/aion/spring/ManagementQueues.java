package io.aion.spring;

import io.aion.json.JsonErrors;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.connection.ManagementAddress;
import io.aion.messaging.connection.UriText;
import io.aion.messaging.message.PublishTarget;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the queues and bindings of AION's virtual host from RabbitMQ's management API. */
public final class ManagementQueues {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String COLUMNS = "name,messages_ready,messages_unacknowledged,arguments,exclusive,"
            + "message_stats.ack,message_stats.deliver_no_ack,message_stats.get_no_ack,"
            + "message_stats.ack_details.rate,message_stats.deliver_no_ack_details.rate";

    /**
     * The statistics of a queue.
     *
     * @param hasCounts whether statistics are available. A new queue or a queue without a leader has none
     * @param ready the number of kanban waiting for delivery
     * @param unacknowledged the number of kanban delivered but not acknowledged
     * @param consumed the number of kanban consumed since RabbitMQ started counting
     * @param hasSingleActiveConsumer whether the queue has a single active consumer
     * @param consumeRate the number of kanban consumed per second
     * @param isExclusive whether the queue belongs to one connection. RabbitMQ refuses it to all others
     */
    public record QueueStats(
            boolean hasCounts,
            long ready,
            long unacknowledged,
            long consumed,
            boolean hasSingleActiveConsumer,
            double consumeRate,
            boolean isExclusive) {}

    private final URI managementUrl;
    private final URI apiUrl;
    private final String ownVhost;
    private final String authorization;

    /**
     * Creates a client.
     *
     * @param managementUrl the URL of the management API, including user and password; see {@link ManagementAddress}
     */
    public ManagementQueues(URI managementUrl, BrokerAddress address) {
        this.managementUrl = managementUrl;
        ManagementAddress endpoint = new ManagementAddress(managementUrl);
        apiUrl = endpoint.apiUrl();
        ownVhost = address.virtualHost();
        authorization = endpoint.authorization();
    }

    /** Returns all queues by name. The counts are a few seconds old. */
    public Map<String, QueueStats> read() throws IOException {
        return read(ownVhost);
    }

    /** Returns the queues of any virtual host. Throws {@link FileNotFoundException} if it does not exist. */
    public Map<String, QueueStats> read(String virtualHost) throws IOException {
        Map<String, QueueStats> queues = new HashMap<>();
        for (JsonNode queue :
                fetchJson("/queues/" + UriText.encode(virtualHost) + "?disable_stats=false&columns=" + COLUMNS)) {
            queues.put(queue.path("name").asString(""), parseStats(queue));
        }
        return queues;
    }

    /** Returns whether the target's exchange has a binding with exactly the target's routing key. */
    public boolean isBound(PublishTarget target) throws IOException {
        return fetchJson("/bindings/" + UriText.encode(ownVhost))
                .valueStream()
                .anyMatch(binding -> target.equals(new PublishTarget(
                        binding.path("source").asString(""),
                        binding.path("routing_key").asString(""))));
    }

    /**
     * Returns RabbitMQ's nodes. Needs no more rights than the tag {@code management}.
     *
     * @param wasCluster whether to look for other nodes even if only one runs
     */
    public RabbitMqCluster readCluster(boolean wasCluster) throws IOException {
        Set<String> running = new HashSet<>();
        Set<String> others = new HashSet<>();
        for (JsonNode host : fetchJson("/vhosts?columns=name,cluster_state")) {
            if (host.path("name").asString("").equals(ownVhost)) {
                host.path("cluster_state")
                        .forEachEntry(
                                (node, state) -> (state.asString("").equals("running") ? running : others).add(node));
            }
        }
        Map<String, Set<String>> membersByQueue = new HashMap<>();
        if (wasCluster || running.size() + others.size() > 1) {
            for (JsonNode queue : fetchJson("/queues/" + UriText.encode(ownVhost) + "?columns=name,members")) {
                // A classic queue has no members, and a new queue may not list them yet.
                Set<String> members = queue.path("members")
                        .valueStream()
                        .map(JsonNode::asString)
                        .collect(Collectors.toSet());
                if (!members.isEmpty()) {
                    membersByQueue.put(queue.path("name").asString(""), members);
                    others.addAll(members);
                }
            }
            // RabbitMQ logs each refused request, so ask for the user's tags first.
            if (fetchJson("/whoami").path("tags").toString().matches(".*\\b(administrator|monitoring)\\b.*")) {
                others.addAll(fetchJson("/nodes?columns=name").findValuesAsString("name"));
            }
        }
        others.removeAll(running);
        return new RabbitMqCluster(running, others, membersByQueue);
    }

    private JsonNode fetchJson(String path) throws IOException {
        // A new client reads the CA file again, so renewing it needs no restart.
        try (ServiceResponse response = ServiceClient.forRabbitMq(managementUrl, TIMEOUT)
                .send("GET", apiUrl + path, Map.of("Authorization", authorization), new byte[0])) {
            if (response.status() != 200) {
                String problem =
                        "Server returned HTTP response code: " + response.status() + " for URL: " + apiUrl + path;
                throw response.status() == 404 ? new FileNotFoundException(apiUrl + path) : new IOException(problem);
            }
            return JsonMapper.shared().readTree(response.body());
        } catch (JacksonException e) {
            throw new IOException("unexpected response from RabbitMQ's management API: " + JsonErrors.describe(e), e);
        }
    }

    private static QueueStats parseStats(JsonNode queue) {
        JsonNode stats = queue.path("message_stats");
        return new QueueStats(
                queue.has("messages_ready") && queue.has("messages_unacknowledged"),
                queue.path("messages_ready").asLong(0),
                queue.path("messages_unacknowledged").asLong(0),
                stats.path("ack").asLong(0)
                        + stats.path("deliver_no_ack").asLong(0)
                        + stats.path("get_no_ack").asLong(0),
                queue.path("arguments").path("x-single-active-consumer").asBoolean(false),
                stats.at("/ack_details/rate").asDouble(0)
                        + stats.at("/deliver_no_ack_details/rate").asDouble(0),
                queue.path("exclusive").asBoolean(false));
    }
}
