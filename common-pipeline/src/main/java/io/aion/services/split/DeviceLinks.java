package io.aion.services.split;

import static io.aion.services.split.Placement.MASTER;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlNodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Resolves the routes (edges) between devices. A master splits its services.yml into parts: one file for itself, and
 * one for each worker that it manages. This class sets the {@code device} of each edge, and then generates the
 * {@code devices} section of each part.
 */
final class DeviceLinks {

    private static final String DEVICE_KEY = "device";
    private static final String DEVICES_KEY = "devices";

    /** The keys of another device that are passed to a worker. They exclude the SSH password. */
    private static final Set<String> SHARED_KEYS = Set.of("addr", "aionPort", "maxRate");

    private final Node root;
    private final Placement placement;
    /**
     * Maps each device to its peers, which are the devices that it exchanges kanban with. {@code links.get(a).get(b)}
     * holds the microservices on device {@code a} that receive kanban from device {@code b}.
     */
    private final Map<String, Map<String, Set<String>>> links = new HashMap<>();

    DeviceLinks(Node root, Placement placement) {
        this.root = root;
        this.placement = placement;
    }

    /** Returns a microservice's entry with its edges resolved for the given device. */
    Node resolveEdges(Node service, String device, Faults faults) {
        return YamlNodes.find(service, "nextService")
                .map(routes ->
                        YamlNodes.mapEntries(routes, (_, entry) -> Optional.of(resolveTargets(entry, device, faults))))
                .map(routes -> YamlNodes.with(service, "nextService", routes))
                .orElse(service);
    }

    private Node resolveTargets(Node targets, String from, Faults faults) {
        if (!(targets instanceof SequenceNode)) {
            return targets;
        }
        List<Node> resolved = new ArrayList<>();
        for (Node next : YamlNodes.items(targets)) {
            for (String to : receivingDevices(next, from, faults)) {
                if (to.equals(from)) {
                    resolved.add(YamlNodes.without(next, DEVICE_KEY));
                } else {
                    addLink(from, to, next, faults);
                    resolved.add(YamlNodes.with(next, DEVICE_KEY, YamlNodes.text(nameKnownTo(from, to), next)));
                }
            }
        }
        return YamlNodes.list(targets, resolved);
    }

    /**
     * Returns the devices to which a target leads. An explicit {@code device} wins. Otherwise the kanban stays on the
     * sender's device if the target runs there or is unknown, and else goes to every device that runs the target.
     */
    private List<String> receivingDevices(Node next, String from, Faults faults) {
        String name = YamlNodes.textAt(next, "name");
        String declaredDevice = YamlNodes.textAt(next, DEVICE_KEY);
        List<String> devices = placement.devicesOf(name);
        if (declaredDevice.isEmpty()) {
            if (placement.hasService(name) && devices.isEmpty()) {
                faults.error(
                        NodeInfo.positionOf(next),
                        "no worker runs '" + name + "' yet, so kanban for it would be lost",
                        "first add a worker that matches its targetNode, with 'aionctl device join'");
            }
            return !placement.hasService(name) || devices.contains(from) ? List.of(from) : devices;
        }
        String to = declaredDevice.equals(placement.masterName()) ? MASTER : declaredDevice;
        if (isManaged(to) && !devices.contains(to)) {
            faults.error(
                    NodeInfo.positionOf(next),
                    "'" + name + "' does not run on '" + declaredDevice + "'",
                    "remove 'device', or correct the receiver's targetNode");
            return List.of();
        }
        return List.of(to);
    }

    /**
     * Records an edge between two devices. If this file also defines what runs on the receiver, checks that one of the
     * two can connect to the other.
     */
    private void addLink(String from, String to, Node next, Faults faults) {
        linksOf(from).computeIfAbsent(to, _ -> new TreeSet<>());
        if (!isManaged(to)) {
            return;
        }
        linksOf(to).computeIfAbsent(from, _ -> new TreeSet<>()).add(YamlNodes.textAt(next, "name"));
        if (runsOriginal(from) || runsOriginal(to)) {
            requireAddress(from, to, NodeInfo.positionOf(next), faults);
        } else if (!from.equals(MASTER) && !to.equals(MASTER) && !hasAddress(from) && !hasAddress(to)) {
            faults.error(
                    NodeInfo.positionOf(next),
                    "kanban go from '" + from + "' to '" + to
                            + "', but neither worker has an address that the other could connect to",
                    "give one of them an 'addr' in 'devices', or send through a microservice on the master");
        }
    }

    /**
     * Reports a receiver without an address, on a link where one device runs aion-core, AION's predecessor. On such a
     * link only the sender connects. The fault is an error if the sender runs aion-core, because aion-core drops the
     * kanban that it can't send. Otherwise it is a warning.
     */
    private void requireAddress(String from, String to, FilePosition position, Faults faults) {
        String receiver = to.equals(MASTER) ? placement.masterName() : to;
        if (hasAddress(receiver)) {
            return;
        }
        String hint = to.equals(MASTER)
                ? "give the master an 'addr' in 'devices', under its deviceName"
                : "give '" + to + "' an 'addr' in 'devices'";
        if (runsOriginal(from)) {
            faults.error(
                    position,
                    "'" + from + "' runs the original AION (aion-core), which needs the receiver's address",
                    hint);
        } else {
            faults.warning(
                    position,
                    "'" + to + "' runs the original AION (aion-core) and has no address, so kanban for it stay queued",
                    hint);
        }
    }

    /** Returns whether the device runs the original AION, aion-core. */
    private boolean runsOriginal(String device) {
        return placement.workers().get(device) instanceof Worker worker && worker.runsOriginal();
    }

    /**
     * Returns the {@code devices} section of the master's part. It lists the file's other devices, and the workers that
     * the master exchanges kanban with.
     */
    Node devicesOfMaster() {
        Node devices = YamlNodes.mapEntries(
                YamlNodes.find(root, DEVICES_KEY).orElse(YamlNodes.emptyMapping(root)),
                (name, entry) -> name.equals(placement.masterName())
                        ? Optional.empty()
                        : Optional.of(YamlNodes.without(entry, "values")));
        for (String peerName : linksOf(MASTER).keySet()) {
            if (placement.workers().containsKey(peerName)) {
                Node entry = YamlNodes.find(devices, peerName).orElse(YamlNodes.emptyMapping(root));
                devices = YamlNodes.with(devices, peerName, withAllowed(entry, MASTER, peerName));
            }
        }
        return devices;
    }

    /**
     * Returns the {@code devices} of a worker's part: the master and the devices that the worker exchanges kanban with.
     */
    Node devicesOfWorker(Worker worker) {
        Node master = sharedEntry(placement.masterName());
        if (YamlNodes.find(master, "addr").isEmpty()) {
            master = YamlNodes.with(
                    master, "addr", YamlNodes.text(worker.master().host(), root));
        }
        if (YamlNodes.find(master, "aionPort").isEmpty()) {
            master = YamlNodes.with(
                    master, "aionPort", YamlNodes.number(worker.master().port(), root));
        }
        Node devices = YamlNodes.with(
                YamlNodes.emptyMapping(root), worker.master().name(), withAllowed(master, worker.name(), MASTER));
        for (String peerName : linksOf(worker.name()).keySet()) {
            if (!peerName.equals(MASTER)) {
                Node entry = withAllowed(sharedEntry(peerName), worker.name(), peerName);
                Worker peer = placement.workers().get(peerName);
                if (peer != null && !peer.removed() && !peer.runsOriginal() && isManaged(peerName)) {
                    entry = YamlNodes.with(entry, "publicKey", YamlNodes.text(peer.publicKey(), root));
                }
                devices = YamlNodes.with(devices, peerName, entry);
            }
        }
        return devices;
    }

    /**
     * Returns the entry that describes the sender in the receiver's {@code devices}. The receiver's microservices to
     * which the sender sends are added to {@code allow}.
     */
    private Node withAllowed(Node entry, String receiver, String sender) {
        Set<String> services = linksOf(receiver).getOrDefault(sender, Set.of());
        if (services.isEmpty()) {
            return entry;
        }
        List<Node> allowed = new ArrayList<>(
                YamlNodes.find(entry, "allow").map(YamlNodes::items).orElse(List.of()));
        services.forEach(service -> allowed.add(YamlNodes.text(service, root)));
        return YamlNodes.with(entry, "allow", YamlNodes.list(root, allowed));
    }

    /** Returns a device's entry, reduced to the keys that a worker may see. */
    private Node sharedEntry(String device) {
        return YamlNodes.mapEntries(
                YamlNodes.find(root, DEVICES_KEY, device).orElse(YamlNodes.emptyMapping(root)),
                (key, value) -> SHARED_KEYS.contains(key) ? Optional.of(value) : Optional.empty());
    }

    /** Returns whether this file defines what runs on the device. Other devices have their own file. */
    private boolean isManaged(String device) {
        return device.equals(MASTER) || placement.uses(device);
    }

    private boolean hasAddress(String device) {
        return YamlNodes.find(root, DEVICES_KEY, device, "addr").isPresent();
    }

    /**
     * Returns the name by which one device knows another. A worker may still know the master by the name that the
     * master had when the worker joined.
     */
    private String nameKnownTo(String device, String peerName) {
        return peerName.equals(MASTER) && placement.workers().get(device) instanceof Worker worker
                ? worker.master().name()
                : peerName;
    }

    private Map<String, Set<String>> linksOf(String device) {
        return links.computeIfAbsent(device, _ -> new TreeMap<>());
    }
}
