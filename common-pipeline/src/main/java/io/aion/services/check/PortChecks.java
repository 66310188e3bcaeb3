package io.aion.services.check;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.Microservice;
import io.aion.services.Microservice.Network;
import io.aion.services.Microservice.Port;
import io.aion.services.UserPage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Finds conflicting and unusable ports. */
public final class PortChecks implements ServicesCheck {

    private static final int NODE_PORT_MIN = 30_000;
    private static final int NODE_PORT_MAX = 32_767;

    @Override
    public void check(ServicesDraft draft, Faults faults) {
        Map<String, String> nodePorts = new HashMap<>();
        for (Microservice service : draft.file().microservices().values()) {
            Set<String> names = new HashSet<>();
            Set<String> ports = new HashSet<>();
            for (int i = 0; i < service.ports().size(); i++) {
                Port port = service.ports().get(i);
                if (!port.name().isEmpty() && !names.add(port.name())) {
                    faults.error(
                            draft.of(service, "ports", i, "name"),
                            "two ports of '" + service.name() + "' are called '" + port.name() + "'");
                }
                if (!ports.add(port.port() + "/" + port.protocol())) {
                    faults.error(
                            draft.of(service, "ports", i, "port"),
                            "port " + port.port() + "/" + port.protocol() + " of '" + service.name()
                                    + "' is given twice");
                }
                // A nodePort of 0 means that none is set.
                if (port.nodePort() != 0) {
                    FilePosition at = draft.of(service, "ports", i, "nodePort");
                    claim(nodePorts, port.nodePort(), port.protocol(), service.name(), at, faults);
                    checkNodePort(draft, service, port, at, faults);
                }
            }
        }
        for (UserPage page : draft.file().pages().values()) {
            if (page.nodePort() != 0) {
                claim(
                        nodePorts,
                        page.nodePort(),
                        "TCP",
                        page.name(),
                        draft.at("pages", page.name(), "nodePort"),
                        faults);
            }
        }
    }

    /** Records the owner of a node port, and reports an error if the port already has one. */
    private static void claim(
            Map<String, String> taken, int nodePort, String protocol, String user, FilePosition at, Faults faults) {
        String other = taken.putIfAbsent(nodePort + "/" + protocol, user);
        if (other != null) {
            faults.error(
                    at,
                    "nodePort " + nodePort + " is already taken by '" + other + "'",
                    "a port of the device can be used once");
        }
    }

    private static void checkNodePort(
            ServicesDraft draft, Microservice service, Port port, FilePosition at, Faults faults) {
        if (service.network() != Network.NODE_PORT && draft.isValid(service, "network")) {
            faults.warning(at, "'nodePort' has an effect only with 'network: NodePort'", "");
        }
        if (port.nodePort() < NODE_PORT_MIN || port.nodePort() > NODE_PORT_MAX) {
            faults.warning(
                    at,
                    "nodePort " + port.nodePort() + " is not within " + NODE_PORT_MIN + " to " + NODE_PORT_MAX,
                    "Kubernetes refuses others by default");
        }
        if (service.scale() > 1) {
            faults.warning(
                    at,
                    "with 'scale: " + service.scale() + "' each instance needs nodePort " + port.nodePort(),
                    "only one gets it");
        }
    }
}
