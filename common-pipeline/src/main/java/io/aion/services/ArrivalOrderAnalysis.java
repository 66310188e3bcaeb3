package io.aion.services;

import io.aion.catalog.Trait;
import io.aion.rules.ArrivalOrder;
import java.util.List;

/**
 * Determines from an alarm rule's upstream microservices whether its kanban can arrive out of order.
 *
 * <p>By default, an alarm rejects a kanban that is older than the previous one ({@code BY_TIME}). It must accept such a
 * kanban in two cases: the pipeline itself can reorder kanban ({@code MERGED}), or an upstream rule adds fields that it
 * remembers from earlier kanban ({@code JOINED}).
 */
final class ArrivalOrderAnalysis {

    private ArrivalOrderAnalysis() {}

    static ArrivalOrder analyze(SourceGraph graph, Microservice rule) {
        // Only alarms use the result. If the setting 'time' is present, the field that it names defines the order.
        if (!rule.has(Trait.RAISES_ALARMS) || rule.hasSetting("time")) {
            return ArrivalOrder.BY_TIME;
        }
        ArrivalOrder order = ArrivalOrder.BY_TIME;
        // A window emits in time order regardless of its input, so the search ends there.
        for (Microservice service : graph.upstream(rule, node -> !node.isWindow())) {
            // With 'keep', a rule adds fields from earlier kanban to each output. The output that arrives last
            // therefore has the newest state, whatever its time.
            if (service.isRule() && service.hasSetting("keep")) {
                return ArrivalOrder.JOINED;
            }
            List<Microservice> senders = service.has(Trait.SOURCE) ? List.of() : graph.senders(service);
            // Windows and alarms emit outputs whose times are in the past, so a kanban with a later time (from an
            // operator, for example) can arrive first. Kanban from several senders can also overtake each other.
            boolean emitsPastTimes = service.isWindow() || service.has(Trait.RAISES_ALARMS);
            order = emitsPastTimes || senders.size() > 1 ? ArrivalOrder.MERGED : order;
        }
        return order;
    }
}
