package io.aion.broker.explain;

import java.util.List;

/** Asks the platform (Kubernetes or the local system) why an instance is not running. */
@FunctionalInterface
public interface CauseSource {

    /**
     * The source for local processes. It reports no causes, because the service broker already knows everything about
     * its own processes.
     */
    CauseSource LOCAL_PROCESSES = facts -> List.of();

    /**
     * Returns the known causes, the root cause first. An implementation blocks no longer than its configured timeouts,
     * and reports an unreachable platform as a cause instead of throwing.
     */
    List<Cause> causes(InstanceFacts facts);
}
