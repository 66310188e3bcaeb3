package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.broker.runtime.NodePreload;
import io.aion.broker.runtime.Variables;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.split.ServiceImages;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.TolerationBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Builds the pod definition of a microservice. {@code position} and {@code directoryPath} are ignored: they locate the
 * files of a local process, whereas a pod has its files in its image or beside services.yml.
 */
public final class PodCompiler {

    private static final String READY_MADE_LAUNCHER = "/aion/microservices/run";
    /**
     * The default CPU request of a built-in connector. Without one, its pod would starve while AION's pods work off a
     * backlog or make a backup.
     */
    private static final String READY_MADE_CPU_REQUEST = "20m";

    /** The ID of the user that owns AION's folders. */
    private static final long USER_ID = 10010;

    /** The group {@code video}, which owns the GPU's device files on JetPack. */
    private static final long VIDEO_GROUP_ID = 44;

    private final PodSettings settings;
    private final byte[] fingerprintKey;

    /**
     * Creates a compiler.
     *
     * @param fingerprintKey the HMAC key for fingerprints. A fingerprint is a hash of a pod and its secrets. It needs a
     *     key, because anyone who can read the Deployment can see the hash
     */
    public PodCompiler(PodSettings settings, byte[] fingerprintKey) {
        this.settings = settings;
        this.fingerprintKey = fingerprintKey.clone();
    }

    /** Returns whether the pod has the script of {@link NodePreload}. */
    public static boolean hasPreload(Pod pod) {
        return pod.getMetadata().getAnnotations().containsKey(PodStorage.PRELOAD_ANNOTATION);
    }

    /** Returns why a microservice can't run on Kubernetes, or empty if it can. */
    public static Optional<String> findError(Microservice service) {
        if (service.fromFolder()
                && service.command().isEmpty()
                && service.readyMade().isEmpty()) {
            return Optional.of("'fromFolder' needs a command, as in: command: [./" + service.name() + "/run]");
        }
        return ObjectNames.findError(service).or(() -> InstanceServices.findError(service));
    }

    /**
     * Builds the pod template, Service and secrets of one instance. The microservice must have passed {@link #findError}.
     *
     * @param needsPreload whether the pod gets the script of {@link NodePreload}
     */
    public PodLaunch compile(
            ServicesFile file, Microservice service, int instanceNumber, Variables variables, boolean needsPreload) {
        PodStorage storage = new PodStorage(settings, service, needsPreload, MovableNotifiers.includes(file, service));
        PodEnvironment environment = PodEnvironment.of(
                service,
                instanceNumber,
                needsPreload ? NodePreload.withPreloadOption(variables, PodStorage.PRELOAD_FOLDER) : variables,
                storage.needsGuard());
        PodTemplateSpec template = new PodTemplateSpecBuilder()
                .withNewMetadata()
                .withLabels(Labels.of(new InstanceNumber(service.name(), instanceNumber)))
                .addToLabels(storage.labels())
                .addToAnnotations(needsPreload ? Map.of(PodStorage.PRELOAD_ANNOTATION, NodePreload.SCRIPT) : Map.of())
                .endMetadata()
                .withSpec(podSpec(service, instanceNumber, environment, storage))
                .build();
        boolean alwaysOn = service.always();
        return new PodLaunch(
                service.name(),
                instanceNumber,
                alwaysOn,
                template,
                InstanceServices.build(service, instanceNumber, settings.namespace()),
                environment.secretData(),
                variables.secrets(),
                Variables.inputQueue(service, instanceNumber),
                Fingerprint.of(fingerprintKey, alwaysOn, template, environment.secretData()));
    }

    private PodSpec podSpec(Microservice service, int instanceNumber, PodEnvironment environment, PodStorage storage) {
        var groups = new TreeSet<>(service.supplementalGroups());
        if (service.gpu() > 0 || service.runtimeClass().equals("nvidia")) {
            groups.add(VIDEO_GROUP_ID);
        }
        return new PodSpecBuilder()
                .withHostname(ObjectNames.instance(service.name(), instanceNumber))
                // Service links would set variables such as AION_STATUSKANBAN_PORT=tcp://...
                .withEnableServiceLinks(false)
                .withShareProcessNamespace(true)
                .withServiceAccountName(
                        storage.needsGuard() ? MovableNotifiers.SERVICE_ACCOUNT : service.serviceAccount())
                .withRuntimeClassName(service.runtimeClass().isEmpty() ? null : service.runtimeClass())
                .withSecurityContext(
                        groups.isEmpty()
                                ? null
                                : new PodSecurityContextBuilder()
                                        .withSupplementalGroups(List.copyOf(groups))
                                        .build())
                .withImagePullSecrets(
                        settings.registrySecret().isEmpty()
                                ? List.of()
                                : List.of(new LocalObjectReference(settings.registrySecret())))
                .withNodeSelector(storage.nodeSelector())
                .withAffinity(storage.affinity())
                .withTolerations(
                        // Don't evict pods from a node that is temporarily unreachable.
                        toleration("node.kubernetes.io/unreachable", "NoExecute"),
                        toleration("node.kubernetes.io/not-ready", "NoExecute"),
                        toleration("node-role.kubernetes.io/control-plane", "NoSchedule"))
                .withHostAliases(hostAliases())
                .withTerminationGracePeriodSeconds(
                        service.stopTimeout().map(Duration::toSeconds).orElse(settings.stopTimeoutSeconds()))
                .withContainers(container(service, instanceNumber, environment, storage))
                .withVolumes(storage.volumes())
                .build();
    }

    private static Toleration toleration(String taint, String effect) {
        return new TolerationBuilder()
                .withKey(taint)
                .withOperator("Exists")
                .withEffect(effect)
                .build();
    }

    private List<HostAlias> hostAliases() {
        return new TreeMap<>(settings.hostAliases())
                .entrySet().stream()
                        .map(host -> new HostAlias(host.getValue(), host.getKey()))
                        .toList();
    }

    private Container container(
            Microservice service, int instanceNumber, PodEnvironment environment, PodStorage storage) {
        boolean isReadyMade = service.builtInConnector().isPresent();
        String image = image(service);
        ContainerBuilder container = new ContainerBuilder()
                .withName(ObjectNames.instance(service.name(), instanceNumber))
                .withImage(image)
                // Never pull the built-in connectors' image if it has the default prefix. On Docker Hub, that prefix
                // belongs to someone else.
                .withImagePullPolicy(
                        image.startsWith("latonaio/" + ServiceImages.READY_MADE_IMAGE + ":") ? "Never" : "IfNotPresent")
                .withCommand(command(service, instanceNumber))
                .withLivenessProbe(isReadyMade ? HeartbeatProbe.build() : null)
                .withEnv(environment.variables())
                .withPorts(service.ports().stream()
                        .map(InstanceServices::containerPort)
                        .toList())
                .withVolumeMounts(storage.mounts())
                // Makes the last log lines part of the termination status.
                .withTerminationMessagePolicy("FallbackToLogsOnError")
                .withNewResources()
                .withRequests(requests(service))
                .withLimits(limits(service))
                .endResources();
        if (service.privileged()) {
            container.withNewSecurityContext().withPrivileged(true).endSecurityContext();
        } else if (settings.restricted() || (isReadyMade && service.tag().equals("latest"))) {
            // By default, only the `latest` image of a built-in connector is restricted. Other images may need root or
            // a forbidden system call.
            container.withSecurityContext(restrictedSecurityContext());
        }
        return container.build();
    }

    /**
     * Returns the image name, normally {@code PREFIX/SERVICE:TAG}. Built-in connectors ("ready-mades") and
     * {@code fromFolder} programs share one image of AION. For them, the tag {@code latest} selects the image that was
     * built with this AION, unless another prefix is configured.
     */
    private String image(Microservice service) {
        boolean usesSharedImage = service.builtInConnector().isPresent() || service.fromFolder();
        if (usesSharedImage
                && service.tag().equals("latest")
                && settings.readyMadeImage().startsWith(settings.repositoryPrefix() + "/")) {
            return settings.readyMadeImage();
        }
        return settings.repositoryPrefix() + "/" + (usesSharedImage ? ServiceImages.READY_MADE_IMAGE : service.name())
                + ":" + service.tag();
    }

    private static SecurityContext restrictedSecurityContext() {
        return new SecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(USER_ID)
                .withRunAsGroup(USER_ID)
                .withAllowPrivilegeEscalation(false)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .withNewSeccompProfile(null, "RuntimeDefault")
                .build();
    }

    /**
     * Returns the container's command. Kubernetes expands {@code $(NAME)} itself, so no secret appears in the pod
     * definition.
     */
    private static List<String> command(Microservice service, int instanceNumber) {
        if (service.builtInConnector().isPresent()) {
            return List.of(READY_MADE_LAUNCHER, service.builtInConnector().get());
        }
        if (!service.fromFolder()) {
            return service.command();
        }
        List<String> command = new ArrayList<>(service.command());
        String program = command.getFirst();
        // Resolve a relative path against the folder of services.yml.
        if (program.contains("/") && !program.startsWith("/") && !program.startsWith("$(")) {
            command.set(0, PodSettings.SERVICES_DIR + "/" + program);
        }
        // Create and enter the working directory in a shell. With workingDir, a missing directory would be created with
        // root as its owner.
        String directory = PodSettings.HOME + "/Data/" + service.name() + "_" + instanceNumber;
        command.addAll(0, List.of("sh", "-c", "mkdir -p \"$0\" && cd \"$0\" && exec \"$@\"", directory));
        return command;
    }

    private static Map<String, Quantity> requests(Microservice service) {
        Map<String, Quantity> requests = quantities(service.resources().requests());
        requests.keySet().removeIf(PodCompiler::isDeviceResource);
        if (service.builtInConnector().isPresent()
                && !service.resources().limits().containsKey("cpu")) {
            requests.putIfAbsent("cpu", new Quantity(READY_MADE_CPU_REQUEST));
        }
        return requests;
    }

    /** Returns the resource limits. Kubernetes requires a limit for a device, and uses it as the request too. */
    private Map<String, Quantity> limits(Microservice service) {
        Map<String, Quantity> limits = quantities(service.resources().requests());
        limits.keySet().removeIf(resource -> !isDeviceResource(resource));
        limits.putAll(quantities(service.resources().limits()));
        if (service.gpu() > 0) {
            limits.put(settings.gpuResource(), new Quantity(Integer.toString(service.gpu())));
        }
        return limits;
    }

    /** Returns whether a resource is provided by a device plugin. */
    static boolean isDeviceResource(String resource) {
        return resource.contains("/");
    }

    private static Map<String, Quantity> quantities(Map<String, String> amountTexts) {
        Map<String, Quantity> amounts = new LinkedHashMap<>();
        amountTexts.forEach((resource, amount) -> amounts.put(resource, new Quantity(amount)));
        return amounts;
    }
}
