package io.aion.broker.reconciler;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.spring.ServiceClient;
import io.aion.spring.ServiceResponse;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * Counts the kanban in queues that hold batches. RabbitMQ counts a batch as one message, and only the live status of
 * status-kanban knows how many kanban each batch has. Thread-safe.
 */
public final class BatchedBacklogs {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final String url;
    private volatile Map<InstanceNumber, Integer> kanbanCounts = Map.of();

    /** Creates the counter for the status-kanban at the given URL. */
    public BatchedBacklogs(String statusKanbanUrl) {
        url = statusKanbanUrl.replaceAll("/$", "") + "/api/board/glance";
    }

    /** Returns the number of kanban that wait for an instance, given the number of messages that RabbitMQ has counted. */
    public int kanbanCount(InstanceNumber instance, int messages) {
        return messages == 0 ? 0 : Math.max(messages, kanbanCounts.getOrDefault(instance, 0));
    }

    /** Asks status-kanban for its counts, and keeps those of the queues that may hold batches. Blocks for up to 5 s. */
    public void refresh(Set<String> queuesWithBatches) {
        Map<InstanceNumber, Integer> counts = new HashMap<>();
        if (!queuesWithBatches.isEmpty()) {
            try (ServiceResponse response = new ServiceClient(TIMEOUT).get(url)) {
                for (JsonNode line : response.orThrow().readJson(JsonNode.class).path("services")) {
                    InstanceNumber instance = new InstanceNumber(
                            line.path("service").asString(), line.path("number").asInt());
                    if (queuesWithBatches.contains(Names.beforeQueue(instance.service(), instance.number()))) {
                        counts.put(instance, line.path("waiting").asInt(0));
                    }
                }
            } catch (IOException | RuntimeException e) {
                // RabbitMQ's counts apply meanwhile. Health reports that status-kanban does not answer.
            }
        }
        kanbanCounts = counts;
    }
}
