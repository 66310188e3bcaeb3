package io.aion.broker.kubernetes.objects;

import io.aion.broker.instances.InstanceId.InstanceNumber;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Network;
import io.aion.services.Microservice.Port;
import io.aion.services.ReadyMade;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Builds the Kubernetes Service of an instance that has ports. */
final class InstanceServices {

    /** A valid port name (IANA): at least one letter, and no leading, trailing or consecutive hyphens. */
    private static final Pattern PORT_NAME = Pattern.compile("(?!.*--)(?=.*[a-z])[a-z0-9]([a-z0-9-]{0,13}[a-z0-9])?");

    private InstanceServices() {}

    /** Returns an error message if a port name is invalid on Kubernetes. */
    static Optional<String> findError(Microservice service) {
        return service.ports().stream()
                .map(Port::name)
                .filter(name -> !name.isEmpty() && !PORT_NAME.matcher(name).matches())
                .findFirst()
                .map(name -> "the port name '" + name
                        + "' is invalid on Kubernetes; use at most 15 lower-case letters, digits and '-', as in: http");
    }

    static ContainerPort containerPort(Port port) {
        return new ContainerPortBuilder()
                .withName(port.name().isEmpty() ? null : port.name())
                .withContainerPort(port.port())
                .withProtocol(port.protocol())
                .build();
    }

    /**
     * Returns the ports to expose, which are normally the declared {@code ports} of services.yml. A built-in connector
     * that declares no ports exposes its {@code listen} port instead. For that, it must listen on all interfaces, and
     * its Service name must be valid: at most 63 characters, starting with a letter.
     */
    static List<Port> exposedPorts(Microservice service) {
        Map<String, Object> settings =
                service.readyMade().map(ReadyMade::settings).orElse(Map.of());
        if (service.ports().isEmpty()
                && settings.get("listen") instanceof Number port
                && settings.get("address") instanceof String address
                && isWildcardAddress(address)
                && ObjectNames.service(service.name(), 1).matches("[a-z].{0,62}")) {
            return List.of(new Port("", "TCP", port.intValue(), 0));
        }
        return service.ports();
    }

    /**
     * Returns whether the Service is of type NodePort. Only ports that services.yml declares are opened on the nodes.
     */
    static boolean isNodePort(Microservice service) {
        return service.network() == Network.NODE_PORT && !service.ports().isEmpty();
    }

    /** Returns whether the address is a wildcard, {@code 0.0.0.0} or {@code ::}. */
    static boolean isWildcardAddress(String address) {
        return address.matches("[0.:]+");
    }

    /**
     * Builds the Service, or returns empty if the microservice exposes no ports. An annotation holds the Service's
     * hash, so that changes can be detected.
     */
    static Optional<Service> build(Microservice service, int instanceNumber, String namespace) {
        if (exposedPorts(service).isEmpty()) {
            return Optional.empty();
        }
        Map<String, String> labels = Labels.of(new InstanceNumber(service.name(), instanceNumber));
        boolean usesNodePorts = isNodePort(service);
        Service withoutHash = new ServiceBuilder()
                .withNewMetadata()
                .withName(ObjectNames.service(service.name(), instanceNumber))
                .withNamespace(namespace)
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .withType(usesNodePorts ? "NodePort" : "ClusterIP")
                .withSelector(labels)
                .withPorts(exposedPorts(service).stream()
                        .map(port -> servicePort(port, usesNodePorts))
                        .toList())
                .endSpec()
                .build();
        return Optional.of(new ServiceBuilder(withoutHash)
                .editMetadata()
                .addToAnnotations(Labels.FINGERPRINT, Fingerprint.of(withoutHash))
                .endMetadata()
                .build());
    }

    private static ServicePort servicePort(Port port, boolean usesNodePorts) {
        return new ServicePortBuilder()
                // Kubernetes requires port names if a Service has several ports.
                .withName(
                        port.name().isEmpty()
                                ? port.protocol().toLowerCase(Locale.ROOT) + "-" + port.port()
                                : port.name())
                .withProtocol(port.protocol())
                .withPort(port.port())
                .withTargetPort(new IntOrString(port.port()))
                .withNodePort(usesNodePorts && port.nodePort() != 0 ? port.nodePort() : null)
                .build();
    }
}
