package io.aion.ctl.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.SubprocessResult;
import io.aion.ctl.json.Json;
import io.aion.ctl.json.JsonReader;
import io.aion.ctl.json.JsonWriter;
import io.aion.programs.ContentHash;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Backs up and restores an AION on Kubernetes by running aionctl in a temporary pod, with the service broker's image,
 * node, user and volume. The broker's own pod is unsuitable: it has no spare memory, and is stopped during a restore.
 */
public record BackupPod(Kubectl kubectl) {

    private static final String AIONCTL_COMMAND = "java -XX:+UseSerialGC -Xmx256m -jar /app/aionctl/aionctl.jar";
    /** The fields that are copied from the service broker's pod spec. */
    private static final Set<String> INHERITED_FIELDS =
            Set.of("nodeSelector", "affinity", "tolerations", "hostAliases", "securityContext", "imagePullSecrets");

    /**
     * The pod spec. The pod exits after six hours in case aionctl is killed before deleting it. The CPU request
     * guarantees progress on a busy node.
     */
    private static final String POD_SPEC_TEMPLATE = """
            {"restartPolicy": "Never", "automountServiceAccountToken": false, "enableServiceLinks": false,
             "terminationGracePeriodSeconds": 0,
             "volumes": [%s, {"name": "tmp", "emptyDir": {}}],
             "containers": [{
               "name": "aionctl", "image": %s, "imagePullPolicy": %s, "securityContext": %s,
               "command": ["sleep", "6h"],
               "env": [{"name": "AION_POD_NAMESPACE", "valueFrom": {"fieldRef": {"fieldPath": "metadata.namespace"}}},
                       {"name": "AION_REDIS_URL", "valueFrom": {"secretKeyRef": {"name": "aion-redis", "key": "url"}}}],
               "resources": {"requests": {"cpu": "100m", "memory": "96Mi"}, "limits": {"memory": "384Mi"}},
               "volumeMounts": [{"name": "home", "mountPath": "/var/lib/aion"}, {"name": "tmp", "mountPath": "/var/tmp"}]}]}
            """;

    /** Runs {@code aionctl backup} in the pod, and returns its messages. Rethrows its {@link CommandFailedException}. */
    public String backup(String passphrase, List<String> arguments, OutputStream file) throws IOException {
        // Verify a checksum, because kubectl can report success although the output is truncated.
        String script = "cd /var/tmp && " + AIONCTL_COMMAND + " \"$@\" >file && sha256sum file >&2 && cat file";
        MessageDigest digest = ContentHash.newDigest("SHA-256");
        String stderr = runInPod(script, arguments, lineAsStream(passphrase), new DigestOutputStream(file, digest));
        String checksumLine = "\n" + HexFormat.of().formatHex(digest.digest()) + "  file";
        if (!stderr.contains(checksumLine)) {
            throw new IOException("the backup was damaged in transfer; try again");
        }
        return stderr.replace(checksumLine, "");
    }

    /**
     * Runs {@code aionctl restore} in the pod, and returns its messages.
     *
     * @throws CommandFailedException if AION is running, or the restore fails
     */
    public String restore(String passphrase, Path file, OutputStream out) throws IOException {
        // Refuse while AION or a microservice runs. AION's own pods have the label part-of, and the microservices' pods
        // have the label managed-by.
        for (String label : List.of("part-of", "managed-by")) {
            if (!kubectl.run(
                            "",
                            "get",
                            "pods",
                            "-l",
                            "app.kubernetes.io/" + label + "=aion",
                            "-o",
                            "name",
                            "--field-selector=status.phase!=Succeeded,status.phase!=Failed")
                    .isEmpty()) {
                throw CommandFailedException.refused(
                        "AION is running in this namespace, so nothing was changed. Stop it first: k8s/aion-stop.sh"
                                + " --namespace " + kubectl.namespace());
            }
        }
        try (InputStream input = new SequenceInputStream(lineAsStream(passphrase), Files.newInputStream(file))) {
            // Standard input has the passphrase on its first line, followed by the backup, which is saved as $1.
            String script = "IFS= read -r line && cat >\"$1\" && printf '%s\\n' \"$line\" | SUDO_USER=$2 "
                    + AIONCTL_COMMAND + " restore \"$1\"";
            return runInPod(
                    script, List.of("/var/tmp/" + file.getFileName(), System.getProperty("user.name")), input, out);
        }
    }

    private String runInPod(String script, List<String> arguments, InputStream input, OutputStream output)
            throws IOException {
        Json brokerSpec = JsonReader.read(
                kubectl.run("", "get", "deployment/aion-servicebroker", "-o", "jsonpath={.spec.template.spec}"));
        String pod = kubectl.run(podManifest(brokerSpec), "create", "-f", "-", "-o", "name");
        // A shutdown hook also deletes the pod after Ctrl-C.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> deletePod(pod)));
        kubectl.run("", "wait", "--for=condition=Ready", "--timeout=5m", pod);
        ProcessBuilder exec = kubectl.command("exec", "-i", pod, "--", "sh", "-c", script, "sh");
        exec.command().addAll(arguments);
        return SubprocessResult.run(exec, input, output).stderrOrThrow();
    }

    private void deletePod(String pod) {
        try {
            kubectl.run("", "delete", "--wait=false", "--request-timeout=20s", pod);
        } catch (CommandFailedException e) {
            kubectl.env()
                    .printErrNow("aionctl: could not delete the temporary " + pod + ". Delete it manually. "
                            + e.getMessage());
        }
    }

    private static String podManifest(Json brokerSpec) throws IOException {
        Json container = brokerSpec.items("containers").getFirst();
        Json homeVolume = brokerSpec.items("volumes").stream()
                .filter(volume -> volume.text("name").equals("home"))
                .findFirst()
                .orElseThrow();
        Map<String, Json> spec = new HashMap<>(brokerSpec.fields());
        spec.keySet().retainAll(INHERITED_FIELDS);
        spec.putAll(JsonReader.read(POD_SPEC_TEMPLATE.formatted(
                        JsonWriter.compact(homeVolume),
                        JsonWriter.compact(container.at("image")),
                        JsonWriter.compact(container.at("imagePullPolicy")),
                        JsonWriter.compact(container.at("securityContext"))))
                .fields());
        // The inherited affinity requires a node that runs a pod with the label aion.io/claim. While AION is stopped,
        // no such pod exists, so the new pod can be scheduled only if it has that label itself.
        Json claim = homeVolume.fields().get("persistentVolumeClaim");
        Json labels = new Json.Obj(claim == null ? Map.of() : Map.of("aion.io/claim", claim.at("claimName")));
        return """
                {"apiVersion": "v1", "kind": "Pod", "metadata": {"generateName": "aionctl-", "labels": %s}, "spec": %s}
                """.formatted(JsonWriter.compact(labels), JsonWriter.compact(new Json.Obj(spec)));
    }

    private static InputStream lineAsStream(String text) {
        return new ByteArrayInputStream((text + "\n").getBytes(UTF_8));
    }
}
