package io.aion.broker.kubernetes;

import io.aion.broker.KubernetesSupport;
import io.aion.broker.ServiceBrokerProperties;
import io.aion.broker.explain.CauseSource;
import io.aion.broker.kubernetes.explain.PodExplainer;
import io.aion.broker.kubernetes.objects.EndpointDescriber;
import io.aion.broker.kubernetes.objects.PodSettings;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.broker.runtime.LaunchSettings;
import io.aion.broker.runtime.pods.PodFinder;
import io.aion.broker.runtime.pods.PublishedPorts;
import io.aion.fleet.desired.DesiredState;
import io.aion.fleet.desired.ServicesSource;
import io.aion.kubernetes.KubernetesAccess;
import io.aion.kubernetes.LeaseLeadership;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.leadership.Leadership;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The entry point of this module. Creates the runtime and the leader election, which share one Kubernetes client. */
public record KubernetesModule(
        KubernetesAccess access,
        ServiceBrokerProperties.Kubernetes settings,
        PodSettings podSettings,
        ServiceBrokerProperties.LeaderElection electionSettings,
        Clock clock)
        implements KubernetesSupport {

    /**
     * The timeout of each diagnostic request. Explaining why an instance is not running takes several requests, and
     * aionctl gives up after 10 s.
     */
    private static final Duration DIAGNOSIS_TIMEOUT = Duration.ofSeconds(3);

    /** The service provider that is registered in {@code META-INF/services}. */
    public static final class Provider implements KubernetesSupport.Provider {

        @Override
        public KubernetesSupport open(ServiceBrokerProperties properties, Clock clock) throws IOException {
            ServiceBrokerProperties.Kubernetes settings = properties.kubernetes();
            // firstPause, the delay before the first retry of a request, also serves as the reconnect delay of watches.
            KubernetesAccess access =
                    KubernetesAccess.open(settings.namespace(), settings.requestTimeout(), settings.firstPause());
            return new KubernetesModule(
                    access,
                    settings,
                    readPodSettings(settings, access.namespace()),
                    properties.leaderElection(),
                    clock);
        }
    }

    @Override
    public InstanceRuntime createRuntime(Leadership leadership) throws IOException {
        return new KubernetesRuntime(access, settings, podSettings, leadership::isLeader, clock);
    }

    @Override
    public LaunchResolver createResolver(LaunchSettings launchSettings, InstanceRuntime runtime) throws IOException {
        KubernetesRuntime kubernetesRuntime = (KubernetesRuntime) runtime;
        return new PodLaunchResolver(
                launchSettings,
                podSettings,
                kubernetesRuntime::notReadyReason,
                kubernetesRuntime.refusedNodeClients()::needsPreload);
    }

    @Override
    public CauseSource createCauseSource(InstanceRuntime runtime) {
        KubernetesRuntime kubernetesRuntime = (KubernetesRuntime) runtime;
        Duration timeout = settings.requestTimeout().compareTo(DIAGNOSIS_TIMEOUT) < 0
                ? settings.requestTimeout()
                : DIAGNOSIS_TIMEOUT;
        // settings.page() is the maximum number of objects in one list response.
        return new PodExplainer(
                access.client(timeout),
                access.namespace(),
                settings.page(),
                kubernetesRuntime::desiredService,
                kubernetesRuntime::refusal,
                kubernetesRuntime::maskSecrets,
                clock);
    }

    @Override
    public PodFinder createPodFinder() {
        return new PodDiscovery(access, DIAGNOSIS_TIMEOUT);
    }

    @Override
    public PublishedPorts publishPorts(DesiredState desiredState, Leadership leadership) {
        EndpointDescriber endpoints = new EndpointDescriber(access.namespace(), settings.nodeAddress());
        return PageServices.start(access.client(), endpoints, desiredState, leadership::isLeader);
    }

    @Override
    public Map<String, String> restarts(Instant after) {
        return new ContainerRestarts(access).findAfter(after);
    }

    @Override
    public List<DeviceTrouble> lostNodes() {
        return podSettings.movesReaders() ? new LostNodes(access).alerts() : List.of();
    }

    @Override
    public Leadership createLeadership() {
        return new LeaseLeadership(access, electionSettings.candidate(), clock);
    }

    @Override
    public ServicesSource createConfigMapSource(String configMap) {
        return new ConfigMapSource(access, configMap);
    }

    @Override
    public void close() {
        access.close();
    }

    private static PodSettings readPodSettings(ServiceBrokerProperties.Kubernetes properties, String namespace)
            throws IOException {
        // ServiceBrokerProperties.Kubernetes documents these settings. claim is the volume claim with AION's folder,
        // and restricted selects the restricted security context.
        return new PodSettings(
                namespace,
                properties.node(),
                properties.nodeHome().isEmpty() ? "/var/lib/aion/" + namespace : properties.nodeHome(),
                properties.claim(),
                properties.moveReadersAfter().isPositive(),
                properties.restricted(),
                properties.repositoryPrefix(),
                properties.readyMadeImage(),
                properties.registrySecret(),
                properties.gpuResource(),
                properties.stopLimit().toSeconds(),
                Math.toIntExact(properties.readyWithin().toSeconds()),
                HostsFile.readAliases(Path.of("/etc/hosts")));
    }
}
