package io.aion.broker.rabbit;

import io.aion.broker.topology.CutOver;
import io.aion.broker.topology.TopologyAction.Plan;
import io.aion.services.ServicesFile;
import io.aion.spring.RoutesFile;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.Set;

/** Gives simulations in other packages a real {@link RoutesInPlace} that writes no file. */
public final class UnpublishedRoutes {

    /** The routes as programs and rules see them. */
    public final RoutesInPlace routes;

    public UnpublishedRoutes(Path emptyFolder, InstantSource clock) {
        routes = new RoutesInPlace(new RoutesFile(emptyFolder.resolve("revisions")), clock);
    }

    public void setDesired(ServicesFile file) {
        routes.setDesired(file);
    }

    /** Records a plan, and returns the next state of the cut-over. */
    public CutOver record(ServicesFile file, Plan plan, Set<String> unrouted, Map<String, String> detours) {
        routes.record(file, unrouted, detours);
        return routes.advanceCutOver(file, !plan.newQueues().isEmpty());
    }

    public CutOver cutOver() {
        return routes.cutOver();
    }
}
