package io.aion.kubernetes;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Optional;

/** Describes failed requests to Kubernetes. */
public final class KubernetesErrors {

    private KubernetesErrors() {}

    /** Returns the message of the API server's response. */
    public static String statusOf(KubernetesClientException e) {
        return Optional.ofNullable(e.getStatus())
                .map(Status::getMessage)
                .filter(text -> !text.isEmpty())
                .orElse("code " + e.getCode());
    }

    /** Describes a failure for the operator, without revealing the content of the request. */
    public static String describe(Throwable error) {
        if (error instanceof KubernetesClientException e) {
            // Without an HTTP status code, no response arrived.
            if (e.getCode() <= 0) {
                Throwable cause = e.getCause() == null ? e : e.getCause();
                return "Kubernetes can't be reached: " + cause;
            }
            return "Kubernetes rejected the request: " + statusOf(e);
        }
        return String.valueOf(error.getMessage());
    }
}
