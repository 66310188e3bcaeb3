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
            String kind = kindOf(missingObject.group(1));
            String name = missingObject.group(2);
            return cause(
                    kind,
                    instanceName + ": there is no " + kind + " " + name,
                    name,
                    "Create " + kind + " " + name + ", or remove the pod's reference to it.");
        }
        Matcher missingEnvKey = MISSING_ENV_KEY.matcher(message);
        if (missingEnvKey.find()) {
            String kind = missingEnvKey.group(2);
            String name = missingEnvKey.group(3);
            return cause(
                    kind,
                    instanceName + ": " + kind + " " + name + " has no key " + missingEnvKey.group(1),
                    name,
                    addKey(kind));
        }
        Matcher missingVolumeKey = MISSING_VOLUME_KEY.matcher(message);
        if (missingVolumeKey.find()) {
            String kind = kindOf(missingVolumeKey.group(1));
            return cause(kind, instanceName + ": " + KubernetesMessages.oneLine(message), "", addKey(kind));
        }
        return Optional.empty();
    }

    private static String kindOf(String word) {
        return word.equals("secret") ? "Secret" : "ConfigMap";
    }

    private static String addKey(String kind) {
        return "Add the key to the " + kind + ", or remove the pod's reference to the key.";
    }

    private static Optional<Cause> cause(String kind, String problem, String objectName, String advice) {
        boolean isSecret = kind.equals("Secret");
        return Optional.of(new Cause(
                isSecret ? CauseCode.SECRET_MISSING : CauseCode.CONFIG_MAP_MISSING,
                problem,
                isSecret && objectName.endsWith("aion-microservices")
                        ? "AION recreates this Secret within seconds. If the Secret stays missing, check AION's log for the reason."
                        : advice));
    }
}
