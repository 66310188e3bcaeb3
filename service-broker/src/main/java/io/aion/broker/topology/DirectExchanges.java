package io.aion.broker.topology;

import io.aion.broker.topology.TopologyAction.Bind;
import io.aion.broker.topology.TopologyAction.DeclareExchange;
import io.aion.broker.topology.TopologyAction.Switch;
import io.aion.broker.topology.TopologyAction.Unbind;
import io.aion.topology.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Declares and binds the direct exchanges of new and renamed microservices. A sender may already wait for such an
 * exchange. RabbitMQ can't declare and bind in one step. In between, it would confirm that sender's kanban, and move it
 * to {@code unrouted}.
 *
 * <p>During these steps, {@code unrouted} therefore takes only the outputs of microservices. Their routing keys have at
 * least two words, whereas a direct key has one. RabbitMQ returns a direct kanban, and its sender retries. After a
 * crash, the next plan restores the usual binding and removes the filter.
 */
public final class DirectExchanges {

    static final Exchange FILTER = new Exchange(Names.SWITCH_PREFIX + "unrouted", Exchange.TOPIC, "");
    static final Binding UNFILTERED = Binding.queue(Names.UNROUTED, "", Names.UNROUTED);

    private static final Binding TO_FILTER = Binding.exchange(Names.UNROUTED, "", FILTER.name());
    private static final Binding FROM_FILTER = Binding.queue(FILTER.name(), "*.*.#", Names.UNROUTED);
    private static final TopologyAction ADD_FILTER = new Switch(List.of(
            List.of(new DeclareExchange(FILTER), new Bind(FROM_FILTER), new Bind(TO_FILTER), new Unbind(UNFILTERED))));
    /** The empty first phase adds a pause, in which kanban that found no binding finish routing. */
    private static final TopologyAction REMOVE_FILTER = new Switch(List.of(
            List.of(),
            List.of(new Bind(UNFILTERED)),
            List.of(new Unbind(TO_FILTER), new Unbind(FROM_FILTER), new TopologyAction.DeleteExchange(FILTER.name()))));

    private DirectExchanges() {}

    /** Returns whether the action adds or removes the filter, which changes no microservice's routes. */
    public static boolean changesFilter(TopologyAction action) {
        return action.equals(ADD_FILTER) || action.equals(REMOVE_FILTER);
    }

    /**
     * Moves the bindings of the missing exchanges to the front, and declares each exchange before its first binding.
     * Does the same inside each hand-over.
     *
     * @param missing the missing direct exchanges by name
     */
    static List<TopologyAction> declare(Map<String, Exchange> missing, List<TopologyAction> changes, boolean filter) {
        Map<String, Exchange> undeclared = new HashMap<>(missing);
        List<TopologyAction> actions = new ArrayList<>();
        List<TopologyAction> others = new ArrayList<>();
        for (TopologyAction change : changes) {
            if (change instanceof Bind(Binding binding) && missing.containsKey(binding.source())) {
                if (undeclared.remove(binding.source()) instanceof Exchange exchange) {
                    actions.add(new DeclareExchange(exchange));
                }
                actions.add(change);
            } else if (change instanceof TopologyAction.HandOver(var sender, var moves, var then, var meanwhile)) {
                others.add(new TopologyAction.HandOver(
                        sender, moves, declare(missing, then, filter), declare(missing, meanwhile, filter)));
            } else {
                others.add(change);
            }
        }
        if (filter && !actions.isEmpty()) {
            actions.addFirst(ADD_FILTER);
            actions.add(REMOVE_FILTER);
        }
        actions.addAll(others);
        return actions;
    }
}
