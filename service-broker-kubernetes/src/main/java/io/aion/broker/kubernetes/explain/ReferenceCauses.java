package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Diagnoses missing Secrets and ConfigMaps that a pod refers to. */
final class ReferenceCauses {

    private static final Pattern MISSING_OBJECT = Pattern.compile("\\b(secret|configmap) \"([^\"]+)\" not found");
    private static final Pattern MISSING_ENV_KEY =
            Pattern.compile("couldn't find key (\\S+) in (Secret|ConfigMap) (\\S+)");
    private static final Pattern MISSING_VOLUME_KEY =
            Pattern.compile("references non-existent (secret|config) key: (\\S+)");

    private ReferenceCauses() {}

    /** Returns a cause if the message reports a missing Secret or ConfigMap, or a missing key in one. */
    static Optional<Cause> diagnose(String instanceName, String message) {
        Matcher missingObject = MISSING_OBJECT.matcher(message);
        if (missingObject.find()) {
            boolean isSecret = missingObject.group(1).equals("secret");
            return Optional.of(cause(
                    isSecret,
                    instanceName + ": there is no " + (isSecret ? "Secret " : "ConfigMap ") + missingObject.group(2),
                    missingObject.group(2)));
        }
        Matcher missingEnvKey = MISSING_ENV_KEY.matcher(message);
        if (missingEnvKey.find()) {
            boolean isSecret = missingEnvKey.group(2).equals("Secret");
            return Optional.of(cause(
                    isSecret,
                    instanceName + ": " + missingEnvKey.group(2) + " " + missingEnvKey.group(3) + " has no key "
                            + missingEnvKey.group(1),
                    missingEnvKey.group(3)));
        }
        Matcher missingVolumeKey = MISSING_VOLUME_KEY.matcher(message);
        return missingVolumeKey.find()
                ? Optional.of(cause(
                        missingVolumeKey.group(1).equals("secret"),
                        instanceName + ": " + KubernetesMessages.oneLine(message),
                        "that has this key"))
                : Optional.empty();
    }

    private static Cause cause(boolean isSecret, String problem, String objectName) {
        return isSecret
                ? new Cause(
                        CauseCode.SECRET_MISSING,
                        problem,
                        objectName.endsWith("aion-microservices")
                                ? "AION recreates this Secret within seconds. If the Secret stays missing, check AION's log for the reason."
                                : "Create Secret " + objectName + ", or remove the pod's reference to it.")
                : new Cause(
                        CauseCode.CONFIG_MAP_MISSING,
                        problem,
                        "Create ConfigMap " + objectName + ", or remove the pod's reference to it.");
    }
}
