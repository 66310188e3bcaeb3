package io.aion.broker.rabbit;

import io.aion.broker.named.NamedAction;
import io.aion.broker.named.QueueId;
import io.aion.broker.named.Rights;
import io.aion.broker.named.UserAccess;
import io.aion.broker.topology.Policy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Creates the named queues, which services.yml names in {@code env}, with their virtual hosts, users and policies. It
 * executes the planned {@link NamedAction}s through RabbitMQ's management API.
 */
final class NamedExecutor {

    private static final String HOST_DESCRIPTION = "made by AION for queues that services.yml names";

    private final ManagementApi api;

    NamedExecutor(ManagementApi api) {
        this.api = api;
    }

    /**
     * The result of an execution.
     *
     * @param done the number of successful actions
     * @param failed the actions that RabbitMQ rejected
     */
    record Outcome(int done, List<Failed> failed) {}

    /** An action that RabbitMQ rejected, with the reason. */
    record Failed(NamedAction action, String reason) {}

    /**
     * Executes the actions in order.
     *
     * @param mayAct checked before each action; the rest are skipped once it returns false
     * @throws IOException if RabbitMQ is unreachable
     */
    Outcome execute(List<NamedAction> actions, BooleanSupplier mayAct) throws IOException, InterruptedException {
        int done = 0;
        List<Failed> failed = new ArrayList<>();
        for (NamedAction action : actions) {
            if (!mayAct.getAsBoolean()) {
                break;
            }
            try {
                execute(action);
                done++;
            } catch (ManagementRefusedException e) {
                failed.add(new Failed(action, String.valueOf(e.getMessage())));
            }
        }
        return new Outcome(done, failed);
    }

    private void execute(NamedAction action) throws IOException, InterruptedException {
        switch (action) {
            case NamedAction.MakeVirtualHost(String host) -> {
                String path = "/vhosts/" + ManagementApi.segment(host);
                if (!api.exists(path)) {
                    api.put(path, Map.of("description", HOST_DESCRIPTION));
                }
            }
            case NamedAction.MakeUser(String user, String password) -> {
                String path = "/users/" + ManagementApi.segment(user);
                // The user may have been created since it was observed, and a PUT would overwrite its password.
                if (!api.exists(path)) {
                    api.put(path, Map.of("password", password, "tags", ""));
                }
            }
            case NamedAction.Permit(UserAccess access, Rights rights) ->
                api.put(Permissions.path(access), Permissions.body(rights));
            case NamedAction.PutPolicy(String host, Policy policy) ->
                api.put(
                        "/policies/" + ManagementApi.segment(host) + "/" + ManagementApi.segment(policy.name()),
                        TopologyExecutor.policy(policy));
            case NamedAction.MakeExchange(String host, String name, String type) ->
                api.put(
                        "/exchanges/" + ManagementApi.segment(host) + "/" + name,
                        Map.of("type", type, "durable", true));
            // If the queue exists with other arguments, RabbitMQ rejects this and leaves it unchanged.
            case NamedAction.MakeQueue(QueueId id) ->
                api.put(
                        "/queues/" + ManagementApi.segment(id.virtualHost()) + "/" + ManagementApi.segment(id.name()),
                        Map.of("durable", true, "arguments", Map.of("x-queue-type", "quorum")));
            case NamedAction.Bind(String exchange, QueueId queue, String key) ->
                api.post(
                        "/bindings/" + ManagementApi.segment(queue.virtualHost()) + "/e/" + exchange + "/q/"
                                + ManagementApi.segment(queue.name()),
                        Map.of("routing_key", key));
        }
    }
}
