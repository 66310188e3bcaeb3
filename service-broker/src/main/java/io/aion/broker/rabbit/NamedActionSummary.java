package io.aion.broker.rabbit;

import io.aion.broker.named.NamedQueueAction;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.QueueId;
import io.aion.broker.named.UserAccess;
import io.aion.broker.named.UserPermissions;
import io.aion.broker.topology.Policy;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes {@link NamedQueueAction}s for the log, and finds the queues that a failed action affects. These actions set up
 * RabbitMQ for the queues that users name in the environment variables of their microservices.
 */
final class NamedActionSummary {

    private static final int MAX_LISTED_ACTIONS = 8;

    private NamedActionSummary() {}

    static String describe(List<NamedQueueAction> actions) {
        String listed = actions.stream()
                .limit(MAX_LISTED_ACTIONS)
                .map(NamedActionSummary::describe)
                .collect(Collectors.joining(", "));
        return actions.size() > MAX_LISTED_ACTIONS
                ? listed + " and " + (actions.size() - MAX_LISTED_ACTIONS) + " more"
                : listed;
    }

    static String describe(NamedQueueAction action) {
        return switch (action) {
            case NamedQueueAction.MakeVirtualHost(String host) -> "virtual host " + host;
            case NamedQueueAction.MakeUser(String user, String _) -> "user " + user;
            case NamedQueueAction.SetPermissions(UserAccess access, UserPermissions _) ->
                "rights of " + access.user() + " in " + access.virtualHost();
            case NamedQueueAction.PutPolicy(String host, Policy policy) -> "policy " + policy.name() + " in " + host;
            case NamedQueueAction.MakeExchange(String host, String name, String _) ->
                "exchange " + name + " in " + host;
            case NamedQueueAction.MakeQueue(QueueId id) -> "queue " + id.name() + " in " + id.virtualHost();
            case NamedQueueAction.Bind(String exchange, QueueId id, String _) ->
                "binding of " + id.name() + " to " + exchange + " in " + id.virtualHost();
        };
    }

    /**
     * Returns whether a failure of the action affects the queue. A permission that services.yml does not ask for
     * belongs to one of AION's own users. A failure to set such a permission affects every queue in the virtual host.
     */
    static boolean affects(NamedQueueAction action, QueueId id, NamedTopology desired) {
        return switch (action) {
            case NamedQueueAction.MakeQueue(QueueId queue) -> queue.equals(id);
            case NamedQueueAction.MakeUser(String user, String _) -> desired.isUserOf(user, id);
            case NamedQueueAction.SetPermissions(UserAccess access, var _) ->
                access.virtualHost().equals(id.virtualHost())
                        && (desired.isUserOf(access.user(), id)
                                || !desired.access().contains(access));
            case NamedQueueAction.MakeVirtualHost _,
                    NamedQueueAction.PutPolicy _,
                    NamedQueueAction.MakeExchange _,
                    NamedQueueAction.Bind _ -> action.virtualHost().equals(id.virtualHost());
        };
    }
}
