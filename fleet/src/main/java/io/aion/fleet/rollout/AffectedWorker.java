package io.aion.fleet.rollout;

import java.util.Map;
import java.util.Set;

/**
 * The state of a worker (a managed device) during a roll-out that changes its <em>part</em>: the services.yml that the
 * master device generates for it.
 *
 * @param name the worker's name
 * @param isAvailable whether the worker can help to test the change now. It must be reporting to the master, and not be
 *     restarting into a new AION version. If it runs the new part, it must also send the metrics by which the change is
 *     judged. If it does not run the new part yet, it must not be held
 * @param isHeld whether the master currently sends the worker no part
 * @param isPreferredFirst whether the operator wants this worker to get each change first
 * @param wouldAccept whether it would accept the new part: it is reporting, is not held, lets this master manage it, and
 *     has not refused this version
 * @param hasNewPart whether it last reported running the new part, or is restarting into the AION version that comes with
 *     the part
 * @param hasAlert whether it has a health alert, which would distort the evaluation of the change
 * @param isIdle whether it has had no kanban (messages) in the last few minutes
 * @param microservices the microservice names in its new part
 * @param testActivity the microservices that must process kanban to test the change, each with its activity under the new part
 */
public record AffectedWorker(
        String name,
        boolean isAvailable,
        boolean isHeld,
        boolean isPreferredFirst,
        boolean wouldAccept,
        boolean hasNewPart,
        boolean hasAlert,
        boolean isIdle,
        Set<String> microservices,
        Map<String, Activity> testActivity) {}
