package io.aion.broker.kubernetes.objects;

import io.aion.services.Microservice;
import io.aion.services.UserPage;
import java.util.stream.Stream;

/**
 * Describes to the operator where the user's web pages and the microservices' ports can be reached on Kubernetes, in
 * one line each.
 *
 * @param nodeAddress the address of a node, at which node ports are reachable
 */
public record EndpointDescriber(String namespace, String nodeAddress) {

    /** Describes the address of a page. */
    public String describe(UserPage page) {
        String prefix = "page " + page.name() + ": " + (page.certificate().isEmpty() ? "http://" : "https://");
        if (page.nodePort() != 0) {
            return prefix + nodeEndpoint(page.nodePort());
        }
        String address = InstanceServices.isWildcardAddress(page.listen())
                ? PageResources.serviceName(page) + "." + namespace + ":" + page.port() + " in its namespace"
                : "localhost:" + page.port() + " after `kubectl -n " + namespace + " port-forward deployment/aion-avis "
                        + page.port() + "`";
        return prefix + address
                + ". To reach this web page from other machines, give it a node port in services.yml, such as `nodePort: 30810`";
    }

    /**
     * Describes the exposed ports of a microservice. With {@code network: NodePort}, these are the {@code ports} that
     * it declares in services.yml. Otherwise only the {@code listen} port of a built-in connector is described, which
     * AION exposes automatically. The declared ports are then omitted, because only other microservices use them.
     */
    public Stream<String> describe(Microservice service) {
        String serviceName = ObjectNames.service(service.name(), 1);
        if (InstanceServices.isNodePort(service)) {
            return service.ports().stream()
                    .map(port -> service.name() + ", port " + port.port() + ": "
                            + (port.nodePort() == 0
                                    ? "see `kubectl -n " + namespace + " get service " + serviceName + "`"
                                    : nodeEndpoint(port.nodePort())));
        }
        return InstanceServices.exposedPorts(service).stream()
                .filter(port -> !service.ports().contains(port))
                .map(port -> service.name() + ": " + serviceName + "." + namespace + ":" + port.port()
                        + " in the cluster. To reach it from other machines, add `network: NodePort` and `ports: [{port: "
                        + port.port() + ", nodePort: 30820}]`");
    }

    private String nodeEndpoint(int port) {
        return (nodeAddress.contains(":") ? "[" + nodeAddress + "]" : nodeAddress) + ":" + port;
    }
}
