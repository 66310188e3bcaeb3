package io.aion.broker.kubernetes.objects;

import io.aion.broker.runtime.NodePreload;
import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.DownwardAPIVolumeFile;
import io.fabric8.kubernetes.api.model.ObjectFieldSelector;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines the volumes of a microservice's pod, and the node placement that they require. The pod mounts AION's
 * {@code Data} folder and, if needed, the {@code config} folder with services.yml. Both folders come from the volume
 * claim if one is configured and the microservice has no {@code targetNode}. Otherwise they come from the node's disk.
 */
record PodStorage(PodSettings settings, Microservice service, boolean hasPreload, boolean isNotifier) {

    /**
     * The pod annotation that holds the script of {@link NodePreload}. The Downward API mounts it as a file, which
     * works on any node.
     */
    static final String PRELOAD_ANNOTATION = "aion.io/node-preload";

    static final String PRELOAD_FOLDER = "/var/lib/aion-preload";

    private static final String PRELOAD_VOLUME = "aion-preload";
    private static final String HOSTNAME_LABEL = "kubernetes.io/hostname";
    private static final String DATA_VOLUME = "aion-data";
    private static final String CONFIG_VOLUME = "aion-config";

    /** The Secret with the CA of the user's servers. k8s/components/cluster mounts it in AION's own pods. */
    private static final String CA_SECRET = "aion-ca";

    /** The built-in connectors that create files or folders beside services.yml. */
    private static final Set<String> WRITING_CONNECTORS = Set.of("sql", "folder");

    Map<String, String> labels() {
        if (isMovable()) {
            return MovablePods.labels(isNotifier);
        }
        return usesClaim() ? Map.of(Labels.CLAIM, settings.volumeClaim()) : Map.of();
    }

    Map<String, String> nodeSelector() {
        String node = service.targetNode().isEmpty() ? settings.node() : service.targetNode();
        return node.isEmpty() || usesClaim() ? Map.of() : Map.of(HOSTNAME_LABEL, node);
    }

    /**
     * Returns the affinity that keeps all pods that share the claim on one node, or null without a claim. It applies
     * even while that node is unreachable, as long as one of the pods remains on it. {@link MovablePods} are
     * not part of that group.
     */
    @Nullable
    Affinity affinity() {
        return !usesClaim()
                ? null
                : new AffinityBuilder()
                        .withNewPodAffinity()
                        .addNewRequiredDuringSchedulingIgnoredDuringExecution()
                        .withTopologyKey(HOSTNAME_LABEL)
                        .withNewLabelSelector()
                        .withMatchLabels(isMovable() ? MovablePods.NEIGHBOR_LABELS : labels())
                        .endLabelSelector()
                        .endRequiredDuringSchedulingIgnoredDuringExecution()
                        .endPodAffinity()
                        .build();
    }

    List<VolumeMount> mounts() {
        List<VolumeMount> mounts =
                new ArrayList<>(List.of(homeMount(DATA_VOLUME, "Data").build()));
        if (shouldMountServicesDir()) {
            // A user's own program may always write to the config folder.
            boolean isWritable =
                    service.builtInConnector().map(WRITING_CONNECTORS::contains).orElse(true);
            mounts.add(
                    homeMount(CONFIG_VOLUME, "config").withReadOnly(!isWritable).build());
        }
        List<Microservice.VolumeMount> customMounts = service.volumeMountPathList();
        for (int i = 0; i < customMounts.size(); i++) {
            String propagation = customMounts.get(i).propagation();
            mounts.add(new VolumeMountBuilder()
                    .withName("data-" + i)
                    .withMountPath(customMounts.get(i).container())
                    .withMountPropagation(propagation.isEmpty() ? null : propagation)
                    .build());
        }
        if (hasPreload) {
            mounts.add(new VolumeMountBuilder()
                    .withName(PRELOAD_VOLUME)
                    .withMountPath(PRELOAD_FOLDER)
                    .build());
        }
        if (mountsCa()) {
            mounts.add(new VolumeMountBuilder()
                    .withName(CA_SECRET)
                    .withMountPath("/etc/" + CA_SECRET)
                    .build());
        }
        return mounts;
    }

    List<Volume> volumes() {
        List<Volume> volumes = new ArrayList<>();
        if (usesClaim()) {
            volumes.add(new VolumeBuilder()
                    .withName(DATA_VOLUME)
                    // The 'false' means that the claim is not read-only.
                    .withNewPersistentVolumeClaim(settings.volumeClaim(), false)
                    .build());
        } else {
            // On AION's node, `make directories` has created the folder with the right owner. On other nodes it may be
            // missing.
            String type = hasSeparateStorage() ? "DirectoryOrCreate" : "Directory";
            volumes.add(hostPath(DATA_VOLUME, settings.nodeHome() + "/Data", type));
            if (shouldMountServicesDir()) {
                volumes.add(hostPath(CONFIG_VOLUME, settings.nodeHome() + "/config", type));
            }
        }
        List<Microservice.VolumeMount> customMounts = service.volumeMountPathList();
        for (int i = 0; i < customMounts.size(); i++) {
            // No type, because services.yml does not say whether the path is a folder, a file or a device.
            volumes.add(hostPath("data-" + i, customMounts.get(i).host(), ""));
        }
        if (hasPreload) {
            var annotation = new ObjectFieldSelector("v1", "metadata.annotations['" + PRELOAD_ANNOTATION + "']");
            var script = new DownwardAPIVolumeFile(annotation, null, NodePreload.SCRIPT_FILE_NAME, null);
            volumes.add(new VolumeBuilder()
                    .withName(PRELOAD_VOLUME)
                    .withNewDownwardAPI()
                    .withItems(script)
                    .endDownwardAPI()
                    .build());
        }
        if (mountsCa()) {
            volumes.add(new VolumeBuilder()
                    .withName(CA_SECRET)
                    .withNewSecret()
                    .withSecretName(CA_SECRET)
                    .withOptional(true)
                    .endSecret()
                    .build());
        }
        return volumes;
    }

    /** Returns whether the component {@code cluster} is in use, whose servers are the user's. */
    private boolean mountsCa() {
        return settings.movesReaders();
    }

    /**
     * Returns whether the microservice's {@code targetNode} prevents it from sharing AION's folders. Without a claim,
     * only a node other than AION's prevents that. With a claim, any {@code targetNode} does, because AION may move to
     * another node.
     */
    boolean hasSeparateStorage() {
        return !service.targetNode().isEmpty()
                && (!service.targetNode().equals(settings.node())
                        || !settings.volumeClaim().isEmpty());
    }

    /** Returns whether the pod must end itself when AION replaces it. */
    boolean needsGuard() {
        return isNotifier && isMovable();
    }

    private boolean isMovable() {
        return settings.movesReaders() && usesClaim() && MovablePods.includes(service, isNotifier);
    }

    private boolean usesClaim() {
        return !settings.volumeClaim().isEmpty() && !hasSeparateStorage();
    }

    /** Returns whether to mount the folder of services.yml. A user's own mount at that path takes precedence. */
    private boolean shouldMountServicesDir() {
        return NamedFiles.isMountNeeded(service)
                && service.volumeMountPathList().stream()
                        .noneMatch(mount -> mount.container().equals(PodSettings.SERVICES_DIR));
    }

    /**
     * Mounts a folder of AION's home. With a claim, both folders use one volume, because the kubelet can't mount a
     * claim listed twice.
     */
    private VolumeMountBuilder homeMount(String volume, String folder) {
        return new VolumeMountBuilder()
                .withName(usesClaim() ? DATA_VOLUME : volume)
                .withSubPath(usesClaim() ? folder : null)
                .withMountPath(PodSettings.HOME + "/" + folder);
    }

    private static Volume hostPath(String name, String path, String type) {
        return new VolumeBuilder().withName(name).withNewHostPath(path, type).build();
    }
}
