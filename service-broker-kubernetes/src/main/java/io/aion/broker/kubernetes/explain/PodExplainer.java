package io.aion.broker.kubernetes.explain;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.aion.broker.explain.CauseSource;
import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceState;
import io.aion.broker.kubernetes.objects.Containers;
import io.aion.broker.kubernetes.objects.Refusal;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** Queries Kubernetes on demand to explain why an instance is not running. It never modifies the cluster. */
public final class PodExplainer implements CauseSource {

    private static final int MAX_CAUSE_DEPTH = 10;
    /**
     * How long to wait before an unresponsive API server is queried again. Without this delay, a caller would wait for
     * one timeout per instance.
     */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);

    private final KubernetesClient client;
    private final String namespace;
    private final FactsReader reader;
    private final Function<InstanceId, Optional<Service>> desiredServices;
    private final Function<InstanceId, Optional<Refusal>> refusals;
    private final BiFunction<InstanceId, String, String> masker;
    private volatile long lastFailureNanos = System.nanoTime() - RETRY_DELAY.toNanos();
    private volatile String lastError = "";

    /**
     * Creates the explainer without sending a request.
     *
     * @param client a client with a timeout short enough for interactive use; the caller closes it
     * @param pageSize the maximum number of objects to read of each kind
     * @param desiredServices returns the desired Service of an instance, if any
     * @param refusals returns why an instance's last request to Kubernetes was refused, if it was
     * @param masker masks the secrets of an instance in a text
     */
    public PodExplainer(
            KubernetesClient client,
            String namespace,
            int pageSize,
            Function<InstanceId, Optional<Service>> desiredServices,
            Function<InstanceId, Optional<Refusal>> refusals,
            BiFunction<InstanceId, String, String> masker,
            Clock clock) {
        this.client = client;
        this.namespace = namespace;
        this.reader = new FactsReader(client, namespace, pageSize, clock);
        this.desiredServices = desiredServices;
        this.refusals = refusals;
        this.masker = masker;
    }

    @Override
    public List<Cause> causes(InstanceFacts facts) {
        return causes(
                facts.id(),
                facts.status().state() instanceof InstanceState.Starting
                        ? refusals.apply(facts.id())
                        : Optional.empty());
    }

    /**
     * Returns the causes for one instance.
     *
     * @param refusal why the last start request was refused, if it was
     */
    public List<Cause> causes(InstanceId id, Optional<Refusal> refusal) {
        if (System.nanoTime() - lastFailureNanos < RETRY_DELAY.toNanos()) {
            return List.of(unreachableCause(id, lastError));
        }
        List<Cause> causes;
        try {
            causes = switch (refusal.orElse(null)) {
                case Refusal.NameTaken(String description) ->
                    List.of(RefusalCauses.nameTaken(id.toString(), description));
                case Refusal.ByKubernetes(String message) -> diagnose(id, message);
                case null -> diagnose(id, "");
            };
        } catch (KubernetesClientException e) {
            causes = List.of(diagnoseRequestFailure(id, e));
        }
        return causes.stream()
                .map(cause -> new Cause(cause.code(), masker.apply(id, cause.problem()), cause.advice()))
                .toList();
    }

    private List<Cause> diagnose(InstanceId id, String refusal) {
        List<String> permissionErrors = new ArrayList<>();
        PodFacts facts = reader.read(id, refusal, permissionErrors);
        // Mask the output before a diagnosis shortens it, because a secret can't be found after a cut.
        facts.pods().stream()
                .flatMap(pod -> Containers.statusOf(pod).stream())
                .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(exit -> exit != null && exit.getMessage() != null)
                .forEach(exit -> exit.setMessage(masker.apply(id, exit.getMessage())));
        List<Cause> causes = PodCauses.diagnose(facts);
        if (!causes.isEmpty()) {
            return causes;
        }
        // No cause was found. A missing or pending pod could still be explained by its events, so report the missing
        // permission if reading them was forbidden.
        boolean needsEvents = facts.pods().isEmpty()
                || facts.pods().stream()
                        .anyMatch(pod -> "Pending".equals(pod.getStatus().getPhase()));
        return needsEvents && !permissionErrors.isEmpty()
                ? List.of(RefusalCauses.noPermission(id.toString(), permissionErrors.getFirst()))
                : diagnoseService(id);
    }

    /** Explains why the Service of a running instance is missing, by creating it in a dry run. */
    private List<Cause> diagnoseService(InstanceId id) {
        Optional<Service> desired = desiredServices.apply(id);
        if (desired.isEmpty()
                || client.services()
                                .inNamespace(namespace)
                                .withName(desired.get().getMetadata().getName())
                                .get()
                        != null) {
            return List.of();
        }
        try {
            client.resource(desired.get()).inNamespace(namespace).dryRun().create();
            return List.of();
        } catch (KubernetesClientException e) {
            if (isWithoutResponse(e)) {
                throw e;
            }
            return List.of(RefusalCauses.diagnose(id.toString(), messageOf(e)));
        }
    }

    private Cause diagnoseRequestFailure(InstanceId id, KubernetesClientException e) {
        if (isWithoutResponse(e)) {
            lastError = rootMessage(e);
            lastFailureNanos = System.nanoTime();
            return unreachableCause(id, lastError);
        }
        return e.getCode() == HttpURLConnection.HTTP_UNAUTHORIZED
                ? RefusalCauses.noPermission(id.toString(), "Kubernetes rejected AION's token: " + messageOf(e))
                : RefusalCauses.diagnose(id.toString(), messageOf(e));
    }

    /**
     * Returns whether no response arrived. The status code is then -1, or 0 if the exception was created without one.
     */
    private static boolean isWithoutResponse(KubernetesClientException e) {
        return e.getCode() <= 0;
    }

    /**
     * Returns the message of the root cause. Returns "no connection" for a refused connection, for which Java's HTTP
     * client gives no message.
     */
    private static String rootMessage(Throwable error) {
        Throwable cause = error;
        String message = "";
        for (int depth = 0; cause != null && depth < MAX_CAUSE_DEPTH; depth++) {
            if (cause instanceof ConnectException && cause.getMessage() == null) {
                return "no connection";
            }
            message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
            cause = cause.getCause();
        }
        return message;
    }

    private Cause unreachableCause(InstanceId id, String reason) {
        return new Cause(
                CauseCode.KUBERNETES_UNREACHABLE,
                id + ": the API server " + client.getMasterUrl() + " did not respond: "
                        + KubernetesMessages.oneLine(reason),
                "Check that the Kubernetes API server is running and reachable. Existing pods keep running, and AION resumes automatically.");
    }

    static String messageOf(KubernetesClientException e) {
        return Optional.ofNullable(e.getStatus())
                .map(Status::getMessage)
                .filter(message -> !message.isEmpty())
                .orElseGet(() -> String.valueOf(e.getMessage()));
    }
}
