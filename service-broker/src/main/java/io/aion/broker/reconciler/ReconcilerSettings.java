package io.aion.broker.reconciler;

import io.aion.broker.instances.InstanceLimits;
import java.time.Duration;

/**
 * The settings of {@link InstanceReconciler}. A hint is a signal that a kanban (message) was sent to a microservice
 * that may have to start.
 *
 * @param resyncInterval the interval between checks of all instances if no event triggers one
 * @param hintHoldTime how long a microservice's next hint is held back after a hint that started no instance
 * @param hintsOffAfter how long an instance must run before its hints are switched off; a running instance does not need them
 * @param limits the limits that apply when planning starts and stops
 */
public record ReconcilerSettings(
        Duration resyncInterval, Duration hintHoldTime, Duration hintsOffAfter, InstanceLimits limits) {

    /**
     * The default settings. Holding a hint for 100 ms limits the load from a busy service that has an idle instance.
     */
    public static final ReconcilerSettings DEFAULT = new ReconcilerSettings(
            Duration.ofSeconds(2), Duration.ofMillis(100), Duration.ofSeconds(10), InstanceLimits.DEFAULT);
}
