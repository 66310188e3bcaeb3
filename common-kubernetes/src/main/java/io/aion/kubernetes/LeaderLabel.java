package io.aion.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;

/** Labels the pod of the leader, so that the Kubernetes Service routes requests to it. */
record LeaderLabel(KubernetesClient client, String namespace, String podName, String label) {

    /** Adds the label to this pod and removes it from all other pods. */
    void claim() {
        patchLabel(podName, "\"yes\"");
        // The previous leader may still have the label.
        for (Pod other :
                client.pods().inNamespace(namespace).withLabel(label).list().getItems()) {
            String name = other.getMetadata().getName();
            if (!name.equals(podName)) {
                removeFrom(name);
            }
        }
    }

    private void removeFrom(String otherPodName) {
        try {
            // In a JSON merge patch, null removes the label.
            patchLabel(otherPodName, "null");
        } catch (KubernetesClientException e) {
            // A pod that has been deleted in the meantime needs no change.
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private void patchLabel(String name, String jsonValue) {
        client.pods()
                .inNamespace(namespace)
                .withName(name)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\":{\"labels\":{\"" + label + "\":" + jsonValue + "}}}");
    }
}
