package io.aion.broker.instances;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import java.util.Map;

/** The state that one plan passes to the next. It is opaque outside this package. */
public final class PlannerState {

    private static final PlannerState EMPTY = new PlannerState(Map.of());

    private final Map<InstanceNumber, InstancePlannerState> states;

    PlannerState(Map<InstanceNumber, InstancePlannerState> states) {
        this.states = Map.copyOf(states);
    }

    /** Returns the initial state after the service broker has started. */
    public static PlannerState empty() {
        return EMPTY;
    }

    /** Returns a mutable copy of the state of one instance. */
    InstancePlannerState copyFor(InstanceNumber key) {
        return states.get(key) instanceof InstancePlannerState existing
                ? new InstancePlannerState(existing)
                : new InstancePlannerState();
    }
}
