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
        Map<String, String> nodePortOwners = new HashMap<>();
        for (Microservice service : draft.file().microservices().values()) {
            Set<String> seenNames = new HashSet<>();
            Set<String> seenPorts = new HashSet<>();
            for (int i = 0; i < service.ports().size(); i++) {
                Port port = service.ports().get(i);
                if (!port.name().isEmpty() && !seenNames.add(port.name())) {
                    faults.error(
                            draft.positionOf(service, "ports", i, "name"),
                            "two ports of '" + service.name() + "' are called '" + port.name() + "'");
                }
                if (!seenPorts.add(port.port() + "/" + port.protocol())) {
                    faults.error(
                            draft.positionOf(service, "ports", i, "port"),
                            "port " + port.port() + "/" + port.protocol() + " of '" + service.name()
                                    + "' is given twice");
                }
                // A nodePort of 0 means that none is set.
                if (port.nodePort() != 0) {
                    FilePosition position = draft.positionOf(service, "ports", i, "nodePort");
                    claimNodePort(nodePortOwners, port.nodePort(), port.protocol(), service.name(), position, faults);
                    checkNodePort(draft, service, port, position, faults);
                }
            }
        }
        for (UserPage page : draft.file().pages().values()) {
            if (page.nodePort() != 0) {
                claimNodePort(
                        nodePortOwners,
                        page.nodePort(),
                        "TCP",
                        page.name(),
                        draft.positionAt("pages", page.name(), "nodePort"),
                        faults);
            }
        }
    }

    /** Records the owner of a node port, and reports an error if the port already has one. */
    private static void claimNodePort(
            Map<String, String> owners,
            int nodePort,
            String protocol,
            String owner,
            FilePosition position,
            Faults faults) {
        String previousOwner = owners.putIfAbsent(nodePort + "/" + protocol, owner);
        if (previousOwner != null) {
            faults.error(
                    position,
                    "nodePort " + nodePort + " is already taken by '" + previousOwner + "'",
                    "each port of the device can be used only once");
        }
    }

    private static void checkNodePort(
            ServicesDraft draft, Microservice service, Port port, FilePosition position, Faults faults) {
        if (service.network() != Network.NODE_PORT && draft.isValid(service, "network")) {
            faults.warning(position, "'nodePort' has an effect only with 'network: NodePort'", "");
        }
        if (port.nodePort() < NODE_PORT_MIN || port.nodePort() > NODE_PORT_MAX) {
            faults.warning(
                    position,
                    "nodePort " + port.nodePort() + " is not within " + NODE_PORT_MIN + " to " + NODE_PORT_MAX,
                    "by default, Kubernetes refuses ports outside this range");
        }
        if (service.scale() > 1) {
            faults.warning(
                    position,
                    "with 'scale: " + service.scale() + "', all instances would use nodePort " + port.nodePort(),
                    "only one instance can use that port");
        }
    }
}
