package io.aion.broker.reconciler;

import io.aion.broker.instances.Action;
import io.aion.broker.instances.HeadInspection;
import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.ResolvedLaunch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out, in order, the planned actions that bring the running instances in line with services.yml. */
record ActionExecutor(InstanceRuntime runtime, InstanceQueues queues) {

    private static final Logger LOG = LoggerFactory.getLogger(ActionExecutor.class);

    /**
     * Executes the actions. Returns the results of the actions that inspect the first kanban in an instance's queue.
     *
     * @param mayAct checked before each action; the remaining actions are skipped once it returns false
     */
    Map<InstanceNumber, HeadInspection> execute(
            ResolvedServicesFile file, List<Action> actions, BooleanSupplier mayAct) {
        Map<InstanceNumber, HeadInspection> inspections = new HashMap<>();
        for (Action action : actions) {
            if (!mayAct.getAsBoolean()) {
                break;
            }
            switch (action) {
                case Action.Start start -> {
                    ResolvedLaunch launch = file.launches().get(start.id().withoutCopy());
                    if (launch != null) {
                        launch.launch()
                                .ifPresent(resolved -> runtime.start(start.id(), resolved, start.waitingCount()));
                    }
                }
                case Action.Update update -> {
                    LOG.info("{} is switching to its changed definition", update.id());
                    ResolvedLaunch launch = file.launches().get(update.id().withoutCopy());
                    if (launch != null) {
                        launch.launch().ifPresent(resolved -> runtime.update(update.id(), update.runId(), resolved));
                    }
                }
                case Action.Stop stop -> {
                    LOG.info("stopping {}: {}", stop.id(), stop.reason());
                    runtime.stop(stop.id(), stop.runId());
                }
                case Action.Forget forget -> runtime.forget(forget.id());
                case Action.InspectHead inspection ->
                    inspections.put(inspection.instance(), queues.inspectHead(inspection));
            }
        }
        return inspections;
    }
}
