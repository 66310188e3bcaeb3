package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.Run;
import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * A run, which is one execution of a microservice instance, together with its Deployment or Job.
 *
 * @param run the run's state, in the form that AION uses for both processes and pods
 * @param object the Deployment or Job, as Kubernetes last reported it
 */
public record ObservedRun(Run run, HasMetadata object) {

    /** Returns the UID, which distinguishes the object from an earlier one with the same name. */
    String uid() {
        return object.getMetadata().getUid();
    }
}
