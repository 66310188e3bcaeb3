package io.aion.broker;

import io.aion.broker.explain.CauseSource;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.broker.runtime.LaunchSettings;
import io.aion.broker.runtime.pods.PodFinder;
import io.aion.broker.runtime.pods.PublishedPorts;
import io.aion.fleet.desired.DesiredState;
import io.aion.fleet.desired.ServicesSource;
import io.aion.spring.DeviceTrouble;
import io.aion.spring.leadership.Leadership;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * The service broker's interface to Kubernetes, implemented by the module {@code service-broker-kubernetes}. Only the
 * container images include that module, so other installations do not ship a Kubernetes client.
 */
public interface KubernetesSupport extends AutoCloseable {

    /** The factory that {@link ServiceLoader} finds in the module. */
    interface Provider {

        /**
         * Creates the Kubernetes support.
         *
         * @throws IllegalStateException if the namespace is neither configured nor detectable
         */
        KubernetesSupport open(ServiceBrokerProperties properties, Clock clock) throws IOException;
    }

    /**
     * Loads the module and creates the Kubernetes support.
     *
     * @throws IllegalStateException if the module is not on the class path
     */
    static KubernetesSupport open(ServiceBrokerProperties properties, Clock clock) throws IOException {
        return ServiceLoader.load(Provider.class)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "aion.service-broker is configured for Kubernetes (runtime, leader-election or"
                                + " services-config-map), but only the images aion-servicebroker and aion-all-in-one include"
                                + " the Kubernetes client; run one of them, or remove these settings"))
                .open(properties, clock);
    }

    /** Creates a runtime that runs instances as pods while this service broker is the leader. */
    InstanceRuntime createRuntime(Leadership leadership) throws IOException;

    /** Creates a resolver that builds pod definitions for a runtime from {@link #createRuntime}. */
    LaunchResolver createResolver(LaunchSettings settings, InstanceRuntime runtime) throws IOException;

    /**
     * Creates a source that asks the cluster why a pod is not running. The runtime must come from
     * {@link #createRuntime}.
     */
    CauseSource createCauseSource(InstanceRuntime runtime);

    /** Creates a finder for the pods of AION's own services. It sends no request until it is used. */
    PodFinder createPodFinder();

    /**
     * Uses Kubernetes Services to expose the web pages that services.yml defines, while this service broker is the
     * leader.
     */
    PublishedPorts publishPorts(DesiredState desiredState, Leadership leadership);

    /**
     * Returns why and when Kubernetes restarted containers, by the name of the instance or AION service. Includes failed
     * liveness probes, and AION's services that ran out of memory, after the given time. Throws if the cluster does not
     * respond.
     */
    Map<String, String> restarts(Instant after);

    /**
     * Returns a health alert for each unreachable node that has pods of AION. Returns none without the component
     * {@code cluster}. Throws if the cluster does not respond.
     */
    List<DeviceTrouble> lostNodes();

    /** Creates a leader election that uses a Lease. */
    Leadership createLeadership();

    /** Creates a source that reads {@code services.yml} from the named ConfigMap. */
    ServicesSource createConfigMapSource(String configMap);

    @Override
    void close();
}
