package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;
import java.util.regex.Pattern;

/** Diagnoses why a volume of a pod can't be mounted. */
final class VolumeCauses {

    private static final Pattern INVALID_HOST_PATH = Pattern.compile("hostPath type check failed: (\\S+) is not");

    private VolumeCauses() {}

    static Cause diagnose(String instanceName, Pod pod, String message) {
        String path = KubernetesMessages.firstGroup(INVALID_HOST_PATH, message);
        String node = Objects.toString(pod.getSpec().getNodeName(), "");
        return path.isEmpty()
                ? new Cause(
                        CauseCode.VOLUME_MISSING,
                        instanceName + ": a volume can't be mounted on node " + node + ": "
                                + KubernetesMessages.oneLine(message),
                        "Fix the reported mount error. Volumes are configured under volumeMountPathList in services.yml.")
                : new Cause(
                        CauseCode.VOLUME_MISSING,
                        instanceName + ": the path " + path + " is missing or has the wrong type on node " + node + ": "
                                + KubernetesMessages.oneLine(message),
                        path.endsWith("/Data")
                                ? "Create AION's folders on that node by running `make directories`."
                                : "Create the path on that node, or correct volumeMountPathList in services.yml.");
    }
}
