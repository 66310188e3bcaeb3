package io.aion.broker.rabbit;

import io.aion.broker.named.NamedAction;
import io.aion.broker.named.NamedTopology;
import io.aion.broker.named.QueueId;
import io.aion.broker.named.Rights;
import io.aion.broker.named.UserAccess;
import io.aion.broker.topology.Policy;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes {@link NamedAction}s for the log, and finds the queues that a failed action affects. These actions set up
 * RabbitMQ for the queues that users name in the environment variables of their microservices.
 */
final class NamedSummary {

    private static final int MAX_LISTED = 8;

    private NamedSummary() {}

    static String describe(List<NamedAction> actions) {
        String shown =
                actions.stream().limit(MAX_LISTED).map(NamedSummary::describe).collect(Collectors.joining(", "));
        return actions.size() > MAX_LISTED ? shown + " and " + (actions.size() - MAX_LISTED) + " more" : shown;
    }

    static String describe(NamedAction action) {
        return switch (action) {
            case NamedAction.MakeVirtualHost(String host) -> "virtual host " + host;
            case NamedAction.MakeUser(String user, String _) -> "user " + user;
            case NamedAction.Permit(UserAccess access, Rights _) ->
                "rights of " + access.user() + " in " + access.virtualHost();
            case NamedAction.PutPolicy(String host, Policy policy) -> "policy " + policy.name() + " in " + host;
            case NamedAction.MakeExchange(String host, String name, String _) -> "exchange " + name + " in " + host;
            case NamedAction.MakeQueue(QueueId id) -> "queue " + id.name() + " in " + id.virtualHost();
            case NamedAction.Bind(String exchange, QueueId id, String _) ->
                "binding of " + id.name() + " to " + exchange + " in " + id.virtualHost();
        };
    }

    /**
     * Returns whether a failure of the action affects the queue. If services.yml does not ask for a permission, that
     * permission is for one of AION's own users. Its failure then affects every queue in the virtual host.
     */
    static boolean affects(NamedAction action, QueueId id, NamedTopology desired) {
        return switch (action) {
            case NamedAction.MakeQueue(QueueId queue) -> queue.equals(id);
            case NamedAction.MakeUser(String user, String _) -> desired.uses(user, id);
            case NamedAction.Permit(UserAccess access, var _) ->
                access.virtualHost().equals(id.virtualHost())
                        && (desired.uses(access.user(), id) || !desired.access().contains(access));
            case NamedAction.MakeVirtualHost _,
                    NamedAction.PutPolicy _,
                    NamedAction.MakeExchange _,
                    NamedAction.Bind _ -> action.virtualHost().equals(id.virtualHost());
        };
    }
}
