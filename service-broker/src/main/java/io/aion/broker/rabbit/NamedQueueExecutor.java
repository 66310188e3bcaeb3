package io.aion.broker.rabbit;

import io.aion.broker.named.NamedQueueAction;
import io.aion.broker.named.QueueId;
import io.aion.broker.named.UserAccess;
import io.aion.broker.named.UserPermissions;
import io.aion.broker.topology.Policy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Creates the named queues, which services.yml names in {@code env}, with their virtual hosts, users and policies. It
 * executes the planned {@link NamedQueueAction}s through RabbitMQ's management API.
 */
final class NamedQueueExecutor {

    private static final String HOST_DESCRIPTION = "made by AION for queues that services.yml names";

    private final ManagementApi api;

    NamedQueueExecutor(ManagementApi api) {
        this.api = api;
    }

    /**
     * The result of an execution.
     *
     * @param successCount the number of successful actions
     * @param failures the actions that RabbitMQ rejected
     */
    record ExecutionResult(int successCount, List<FailedAction> failures) {}

    /** An action that RabbitMQ rejected, with the reason. */
    record FailedAction(NamedQueueAction action, String reason) {}

    /**
     * Executes the actions in order.
     *
     * @param mayAct checked before each action; the rest are skipped once it returns false
     * @throws IOException if RabbitMQ is unreachable
     */
    ExecutionResult execute(List<NamedQueueAction> actions, BooleanSupplier mayAct)
            throws IOException, InterruptedException {
        int successCount = 0;
        List<FailedAction> failures = new ArrayList<>();
        for (NamedQueueAction action : actions) {
            if (!mayAct.getAsBoolean()) {
                break;
            }
            try {
                execute(action);
                successCount++;
            } catch (ManagementRefusedException e) {
                failures.add(new FailedAction(action, String.valueOf(e.getMessage())));
            }
        }
        return new ExecutionResult(successCount, failures);
    }

    private void execute(NamedQueueAction action) throws IOException, InterruptedException {
        switch (action) {
            case NamedQueueAction.MakeVirtualHost(String host) -> {
                String path = "/vhosts/" + ManagementApi.encodeSegment(host);
                if (!api.exists(path)) {
                    api.put(path, Map.of("description", HOST_DESCRIPTION));
                }
            }
            case NamedQueueAction.MakeUser(String user, String password) -> {
                String path = "/users/" + ManagementApi.encodeSegment(user);
                // The user may have been created since it was observed, and a PUT would overwrite its password.
                if (!api.exists(path)) {
                    api.put(path, Map.of("password", password, "tags", ""));
                }
            }
            case NamedQueueAction.SetPermissions(UserAccess access, UserPermissions permissions) ->
                api.put(PermissionsResource.path(access), PermissionsResource.toBody(permissions));
            case NamedQueueAction.PutPolicy(String host, Policy policy) ->
                api.put(
                        "/policies/" + ManagementApi.encodeSegment(host) + "/"
                                + ManagementApi.encodeSegment(policy.name()),
                        TopologyExecutor.toRequestBody(policy));
            case NamedQueueAction.MakeExchange(String host, String name, String type) ->
                api.put(
                        "/exchanges/" + ManagementApi.encodeSegment(host) + "/" + name,
                        Map.of("type", type, "durable", true));
            // If the queue exists with other arguments, RabbitMQ rejects this and leaves it unchanged.
            case NamedQueueAction.MakeQueue(QueueId id) ->
                api.put(
                        "/queues/" + ManagementApi.encodeSegment(id.virtualHost()) + "/"
                                + ManagementApi.encodeSegment(id.name()),
                        Map.of("durable", true, "arguments", Map.of("x-queue-type", "quorum")));
            case NamedQueueAction.Bind(String exchange, QueueId queue, String routingKey) ->
                api.post(
                        "/bindings/" + ManagementApi.encodeSegment(queue.virtualHost()) + "/e/" + exchange + "/q/"
                                + ManagementApi.encodeSegment(queue.name()),
                        Map.of("routing_key", routingKey));
        }
    }
}
