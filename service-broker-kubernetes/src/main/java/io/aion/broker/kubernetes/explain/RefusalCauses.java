package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import java.util.regex.Pattern;

/** Diagnoses why the API server rejected a Deployment, Job, Service or pod. */
final class RefusalCauses {

    private static final Pattern MISSING_ACCOUNT = Pattern.compile("serviceaccount \"([^\"]+)\" not found");
    private static final Pattern MISSING_RUNTIME_CLASS =
            Pattern.compile("RuntimeClass(?:\\.node\\.k8s\\.io)? \"([^\"]+)\" not found");
    private static final Pattern MISSING_NAMESPACE = Pattern.compile("namespaces \"([^\"]+)\" not found");
    private static final Pattern INVALID_NODE_PORT = Pattern.compile("nodePort: Invalid value: (\\d+)");
    private static final Pattern UNAUTHORIZED_USER = Pattern.compile("User \"([^\"]+)\" cannot ");

    private RefusalCauses() {}

    /**
     * Classifies the API server's error message.
     *
     * @param instanceName the instance's name, with which the description starts
     */
    static Cause diagnose(String instanceName, String message) {
        String error = KubernetesMessages.oneLine(message.replaceFirst("^Error creating: ", ""));
        String account = KubernetesMessages.firstGroup(MISSING_ACCOUNT, error);
        if (!account.isEmpty()) {
            return new Cause(
                    CauseCode.SERVICE_ACCOUNT_MISSING,
                    instanceName + ": there is no service account " + account,
                    "Create the service account (kubectl create serviceaccount " + account
                            + "), or correct serviceAccount in services.yml.");
        }
        String runtimeClass = KubernetesMessages.firstGroup(MISSING_RUNTIME_CLASS, error);
        if (!runtimeClass.isEmpty()) {
            return new Cause(
                    CauseCode.RUNTIME_CLASS_MISSING,
                    instanceName + ": there is no runtime class " + runtimeClass,
                    "Install that runtime with its RuntimeClass, or correct runtimeClass in services.yml.");
        }
        String port = KubernetesMessages.firstGroup(INVALID_NODE_PORT, error);
        if (!port.isEmpty()) {
            return new Cause(
                    CauseCode.NODE_PORT_TAKEN,
                    instanceName + ": its nodePort " + port
                            + (error.contains("already allocated")
                                    ? " is already used by another Service"
                                    : " is out of the cluster's range: " + error),
                    "Choose another nodePort in services.yml, or remove it. To see which Service uses the port:"
                            + " kubectl get services -A");
        }
        if (error.contains("exceeded quota") || error.contains("failed quota")) {
            return new Cause(
                    CauseCode.QUOTA,
                    instanceName + ": the namespace's quota does not allow this microservice: " + error,
                    error.contains("must specify")
                            ? "Set the required 'resources' for the microservice in services.yml. Alternatively, add a LimitRange to the namespace by building AION's manifests"
                                    + " with the Kustomize component 'quota'."
                            : "Raise the ResourceQuota, or stop other pods in that namespace.");
        }
        if (!KubernetesMessages.firstGroup(UNAUTHORIZED_USER, error).isEmpty()) {
            return noPermission(instanceName, error);
        }
        String namespace = KubernetesMessages.firstGroup(MISSING_NAMESPACE, error);
        if (!namespace.isEmpty() || error.contains("because it is being terminated")) {
            return new Cause(
                    CauseCode.NAMESPACE_MISSING,
                    instanceName + ": its namespace does not exist: " + error,
                    "Create the namespace, or, if it is being deleted, wait until it is gone and apply AION's manifests again.");
        }
        if (error.contains("is forbidden") || error.contains("denied the request")) {
            return new Cause(
                    CauseCode.FORBIDDEN,
                    instanceName + ": a cluster policy forbids its pod: " + error,
                    "Change that policy (pod security of the namespace, an admission policy or webhook), or the"
                            + " settings of the microservice."
                            + (error.contains("PodSecurity \"restricted")
                                    ? " Building AION's manifests with the Kustomize component 'restricted' may help."
                                    : ""));
        }
        return new Cause(
                CauseCode.REFUSED,
                instanceName + ": Kubernetes rejected this microservice: " + error,
                "In services.yml, fix the setting that Kubernetes rejected.");
    }

    /** Returns the cause for a name that belongs to an object that AION did not create. */
    static Cause nameTaken(String instanceName, String error) {
        return new Cause(
                CauseCode.NAME_TAKEN,
                instanceName + ": " + error,
                "Rename or delete the existing Kubernetes object. AION does not modify it.");
    }

    static Cause noPermission(String instanceName, String error) {
        return new Cause(
                CauseCode.NO_RIGHT,
                instanceName + ": AION lacks a permission in the cluster: " + error,
                "Apply AION's manifests again to restore its Role, or grant the missing permission to AION's service account.");
    }
}
