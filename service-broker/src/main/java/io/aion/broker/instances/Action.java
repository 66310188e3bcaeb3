package io.aion.broker.instances;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * An action on a microservice instance, which {@link InstancePlan} decides and the reconciler performs. A run is one
 * process or pod of an instance. A fingerprint is the digest of the definition that the run should have.
 */
public sealed interface Action {

    /**
     * Starts a run.
     *
     * @param waitingCount the number of kanban waiting now, later reported as {@link Run#waitingAtStart()}
     */
    record Start(InstanceId id, String fingerprint, OptionalInt waitingCount) implements Action {}

    /** Updates a live run to a new definition. */
    record Update(InstanceId id, String runId, String fingerprint) implements Action {}

    /** Stops a run, gracefully at first and then by force. */
    record Stop(InstanceId id, String runId, String reason) implements Action {}

    /** Discards the ended run of a removed instance, including its output. */
    record Forget(InstanceId id) implements Action {}

    /**
     * Inspects the first kanban of a queue that has no consumer, because that kanban may have made the last run fail.
     * The result is a {@link HeadInspection}.
     *
     * @param runId the run that ended
     * @param suspectId the ID of the kanban that is suspected of the failures. If that kanban is still the first, it is
     *     moved to the dead-letter queue
     * @param deliveryThreshold the delivery count that the suspected kanban must exceed to be moved
     * @param reason the reason to record if the kanban is moved
     */
    record InspectHead(
            InstanceNumber instance,
            String queue,
            String runId,
            Optional<String> suspectId,
            long deliveryThreshold,
            String reason)
            implements Action {}
}
