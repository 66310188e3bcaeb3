package io.aion.broker;

import io.aion.broker.explain.CauseSource;
import io.aion.broker.leadership.Leadership;
import io.aion.broker.runtime.InstanceRuntime;
import io.aion.broker.runtime.LaunchResolver;
import io.aion.broker.runtime.LaunchSettings;
import io.aion.broker.runtime.pods.PodFinder;
import io.aion.broker.runtime.pods.PublishedPorts;
import io.aion.fleet.desired.Desired;
import io.aion.fleet.desired.ServicesSource;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.ServiceLoader;

/**
 * What the service broker needs of Kubernetes. The module {@code service-broker-kubernetes} implements it. Only the images contain that
 * module, so a laptop or a device with the package carries no client of Kubernetes.
 */
public interface KubernetesSupport extends AutoCloseable {

    /** What {@link ServiceLoader} finds in the module. */
    interface Provider {

        /** @throws IllegalStateException if neither the properties nor the cluster name a namespace */
        KubernetesSupport open(ServiceBrokerProperties properties, Clock clock) throws IOException;
    }

    /** @throws IllegalStateException if this program does not contain the module */
    static KubernetesSupport open(ServiceBrokerProperties properties, Clock clock) throws IOException {
        return ServiceLoader.load(Provider.class)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("aion.service-broker asks for Kubernetes (runtime,"
                        + " leader-election or services-config-map), but only the images aion-servicebroker and"
                        + " aion-all-in-one have its client; run one of them, or remove these settings"))
                .open(properties, clock);
    }

    /** Runs instances as pods, while this service broker is the active one. */
    InstanceRuntime runtime(Leadership leadership) throws IOException;

    /** Compiles microservices into pods for the result of {@link #runtime}. */
    LaunchResolver resolver(LaunchSettings launches, InstanceRuntime runtime) throws IOException;

    /** Asks the cluster why a pod of {@link #runtime} does not run. */
    CauseSource causes(InstanceRuntime runtime);

    /** Finds the pods of AION's own services. It asks the cluster nothing before its first use. */
    PodFinder ownPods();

    /** Gives the pages of the file their Services, while this service broker is the active one. */
    PublishedPorts publish(Desired file, Leadership leadership);

    /** When a liveness probe last restarted each instance or pod of AION, if after that time. It throws if the cluster does not answer. */
    Map<String, Instant> livenessRestarts(Instant after);

    /** Elects the active service broker by a Lease. */
    Leadership leadership();

    /** Reads {@code services.yml} from the ConfigMap of that name. */
    ServicesSource services(String configMap);

    @Override
    void close();
}
