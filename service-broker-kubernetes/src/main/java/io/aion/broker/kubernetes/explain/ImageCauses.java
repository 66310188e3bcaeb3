package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.fabric8.kubernetes.api.model.Event;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Diagnoses why an image could not be pulled. */
final class ImageCauses {

    private static final Set<String> IMAGE_WAITING_REASONS = Set.of(
            "ErrImagePull",
            "ImagePullBackOff",
            "ErrImageNeverPull",
            "InvalidImageName",
            "ImageInspectError",
            "RegistryUnavailable",
            "SignatureValidationFailed");
    /** Lower-case fragments of the pull errors that indicate that the registry denied access. */
    private static final List<String> ACCESS_DENIED_FRAGMENTS = List.of(
            "401 unauthorized",
            "403 forbidden",
            "pull access denied",
            "authorization failed",
            "authentication required",
            "no basic auth credentials",
            "insufficient_scope",
            "denied:");

    private static final List<String> UNREACHABLE_FRAGMENTS = List.of(
            "dial tcp",
            "no such host",
            "connection refused",
            "i/o timeout",
            "tls handshake timeout",
            "x509:",
            "network is unreachable",
            "deadline exceeded",
            "server gave http response to https client",
            "503 service unavailable",
            "502 bad gateway");
    private static final Pattern PULL_SECRET_NAMES = Pattern.compile("image pull secrets \\(([^)]+)\\)");

    private static final String READY_MADE_HINT =
            "No public registry has the image of the built-in connectors. Build it with `make images`. ";

    private static final String FROM_FOLDER_HINT = " With `fromFolder: yes`, a Python program needs no image.";

    private ImageCauses() {}

    /** Returns the cause, or empty if the waiting reason is unrelated to the image. */
    static Optional<Cause> diagnose(
            String instanceName, String image, String reason, String message, List<Event> events) {
        return diagnoseWaitingReason(instanceName, image, reason, message, events)
                .map(cause -> image.contains("/aion-ready-made:")
                        ? new Cause(cause.code(), cause.problem(), READY_MADE_HINT + cause.advice())
                        : new Cause(cause.code(), cause.problem(), cause.advice() + FROM_FOLDER_HINT));
    }

    private static Optional<Cause> diagnoseWaitingReason(
            String instanceName, String image, String reason, String message, List<Event> events) {
        if (!IMAGE_WAITING_REASONS.contains(reason)) {
            return Optional.empty();
        }
        if (reason.equals("InvalidImageName")) {
            return Optional.of(new Cause(
                    CauseCode.IMAGE_NAME_INVALID,
                    instanceName + ": the image name " + image + " is invalid: " + KubernetesMessages.oneLine(message),
                    "Correct the microservice's name, its tag or REPOSITORY_PREFIX. Only lower-case letters, digits"
                            + " and -_./ are valid."));
        }
        if (reason.equals("ErrImageNeverPull")) {
            return Optional.of(
                    imageMissingCause(instanceName, image, "it is not on the node, and pulling is not allowed"));
        }
        // A message without ": " only reports the backoff. The reason is then in the event of the last failed pull.
        String error = message.contains(": ")
                ? message
                : pullErrors(events).reduce((earlier, later) -> later).orElse(message);
        return Optional.of(diagnosePullError(instanceName, image, error, events));
    }

    private static Stream<String> pullErrors(List<Event> events) {
        return events.stream()
                .filter(event ->
                        "Failed".equals(event.getReason()) && event.getMessage().startsWith("Failed to pull image"))
                .map(Event::getMessage);
    }

    private static Cause diagnosePullError(String instanceName, String image, String error, List<Event> events) {
        String lowerCaseError = error.toLowerCase(Locale.ROOT);
        if (ACCESS_DENIED_FRAGMENTS.stream().anyMatch(lowerCaseError::contains)) {
            return diagnoseAccessDenied(instanceName, image, error, events);
        }
        if (lowerCaseError.contains("no match for platform") || lowerCaseError.contains("no matching manifest")) {
            return imageMissingCause(instanceName, image, "it is not built for the node's architecture");
        }
        if (lowerCaseError.contains("code = notfound")
                || lowerCaseError.contains("manifest unknown")
                || lowerCaseError.contains(image.toLowerCase(Locale.ROOT) + ": not found")) {
            return imageMissingCause(instanceName, image, "the registry has no image with this name and tag");
        }
        if (UNREACHABLE_FRAGMENTS.stream().anyMatch(lowerCaseError::contains)) {
            return new Cause(
                    CauseCode.REGISTRY_UNREACHABLE,
                    instanceName + ": the registry of " + image + " can't be reached, and the node has no such image: "
                            + innermostReason(error),
                    "Check the network of the node and the registry, or copy the image to the node as a tar"
                            + " (docs/kubernetes/images.md).");
        }
        return new Cause(
                CauseCode.IMAGE_NOT_PULLED,
                instanceName + ": image " + image + " can't be pulled: " + innermostReason(error),
                "Fix the reported error, or copy the image to the node as a tar (docs/kubernetes/images.md).");
    }

    private static Cause imageMissingCause(String instanceName, String image, String reason) {
        return new Cause(
                CauseCode.IMAGE_MISSING,
                instanceName + ": there is no image " + image + ": " + reason,
                "Build and push the image, copy it to the node as a tar (docs/kubernetes/images.md), or correct its tag in"
                        + " services.yml.");
    }

    /**
     * Diagnoses denied registry access. A missing pull Secret is reported only when access was denied, because the
     * default pull Secret is optional.
     */
    private static Cause diagnoseAccessDenied(String instanceName, String image, String error, List<Event> events) {
        String missingSecrets = events.stream()
                .filter(event -> "FailedToRetrieveImagePullSecret".equals(event.getReason()))
                .map(event -> KubernetesMessages.firstGroup(PULL_SECRET_NAMES, event.getMessage()))
                .filter(names -> !names.isEmpty())
                .findFirst()
                .orElse("");
        return missingSecrets.isEmpty()
                ? new Cause(
                        CauseCode.IMAGE_REFUSED,
                        instanceName + ": the registry denies access to " + image + ": " + innermostReason(error),
                        "Put the registry's user and password into the Secret named in REGISTRY_SECRET. Some registries also deny"
                                + " access when the image does not exist.")
                : new Cause(
                        CauseCode.PULL_SECRET_MISSING,
                        instanceName + ": there is no Secret " + missingSecrets
                                + ", and without it the registry denies access to " + image + ": "
                                + innermostReason(error),
                        "Create the Secret: kubectl create secret docker-registry " + missingSecrets
                                + " --docker-server=...");
    }

    /**
     * Returns the text after {@code failed to resolve reference "IMAGE":}, if present. The text before it only repeats
     * the image name.
     */
    private static String innermostReason(String error) {
        int phraseIndex = error.lastIndexOf("failed to resolve reference");
        int separatorIndex = phraseIndex < 0 ? -1 : error.indexOf("\": ", phraseIndex);
        return KubernetesMessages.oneLine(separatorIndex < 0 ? error : error.substring(separatorIndex + 3));
    }
}
