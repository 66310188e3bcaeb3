package io.aion.broker.rabbit;

import io.aion.broker.topology.Binding;
import io.aion.broker.topology.Exchange;
import io.aion.broker.topology.Policy;
import io.aion.broker.topology.Queue;
import io.aion.broker.topology.TopologyAction;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Summarizes the planned changes to RabbitMQ's exchanges, queues, policies and bindings in one log line.
 *
 * <p>The prefixes mean: {@code +} declared, {@code -} deleted, {@code =} policy set, {@code +>} bound, and {@code ->}
 * unbound.
 *
 * <p>The form {@code a => b} means that kanban move from queue {@code a} to queue {@code b}.
 */
final class PlanSummary {

    private static final int MAX_LISTED_CHANGES = 8;

    private PlanSummary() {}

    static String of(List<TopologyAction> actions) {
        Set<String> changes = new TreeSet<>();
        for (TopologyAction action : actions) {
            changes.add(
                    switch (action) {
                        case TopologyAction.DeclareExchange(Exchange exchange) -> "+" + exchange.name();
                        case TopologyAction.DeclareQueue(Queue queue) -> "+" + queue.name();
                        case TopologyAction.PutPolicy(Policy policy) -> "=" + policy.name();
                        case TopologyAction.Bind(Binding binding) -> "+>" + binding.destination();
                        case TopologyAction.Unbind(Binding binding) -> "->" + binding.destination();
                        case TopologyAction.DeleteQueue(Queue queue, boolean _) -> "-" + queue.name();
                        case TopologyAction.HandOver(var _, List<TopologyAction.Move> moves, var _, var _) ->
                            moves.getFirst().from() + " => " + moves.getFirst().to();
                        case TopologyAction.Switch _ -> "switched routes";
                        case TopologyAction.DeleteExchange(String name) -> "-" + name;
                        case TopologyAction.DeletePolicy(String name) -> "-" + name;
                    });
        }
        String listed =
                String.join(", ", changes.stream().limit(MAX_LISTED_CHANGES).toList());
        return changes.size() > MAX_LISTED_CHANGES
                ? listed + " and " + (changes.size() - MAX_LISTED_CHANGES) + " more"
                : listed;
    }
}
