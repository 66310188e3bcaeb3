package io.aion.services.split;

import io.aion.services.At;
import io.aion.services.Faults;
import io.aion.services.yaml.NodeFacts;
import io.aion.services.yaml.YamlNodes;
import io.aion.services.yaml.YamlText;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Fills in {@code ${value:name}} from the {@code values} of one device. */
public final class DeviceValues {

    private static final String START = "${value";
    public static final Pattern REFERENCE = Pattern.compile("\\$\\{value:([A-Za-z0-9._-]+)\\}");
    static final Pattern SECRET = Pattern.compile("\\$\\{secret:([A-Za-z0-9._-]+)}");

    /** The shape of the pipeline is the same on all devices. */
    public static final Set<String> FIXED = Set.of(Placement.TARGET_NODE, "nextService");

    private final Node root;
    private final String device;
    private final Faults faults;
    private final Set<At> unfilled = new HashSet<>();
    /** Characters that may still be filled in: a few references to a long value must not fill the memory. */
    private long room = YamlText.MAX_BYTES;

    /** @param device its name in {@code devices} */
    DeviceValues(Node root, String device, Faults faults) {
        this.root = root;
        this.device = device;
        this.faults = faults;
    }

    /** The entry of a microservice with this device's values. A missing one is reported. */
    Node fill(Node service) {
        return YamlNodes.mapEntries(
                service,
                (key, value) -> Optional.of(FIXED.contains(key) ? value : YamlNodes.mapScalars(value, this::filled)));
    }

    /** Places of references that stayed as they were. Other faults there only follow from that. */
    Set<At> unfilled() {
        return unfilled;
    }

    /** Places of all references in these microservices. */
    static Set<At> references(Node root) {
        DeviceValues none = new DeviceValues(YamlNodes.emptyMapping(root), "", new Faults(""));
        YamlNodes.find(root, "microservices")
                .ifPresent(services -> YamlNodes.entries(services).values().forEach(none::fill));
        return none.unfilled;
    }

    /** Reports each secret of a filled microservice that the worker lacks. */
    void requireSecrets(Node service, Set<String> secrets) {
        for (String key : Set.of("env", "readyMade")) {
            YamlNodes.find(service, key)
                    .ifPresent(node -> YamlNodes.mapScalars(node, scalar -> {
                        SECRET.matcher(scalar.getValue())
                                .results()
                                .map(reference -> reference.group(1))
                                .filter(name -> !secrets.contains(name))
                                .forEach(name -> faults.error(
                                        NodeFacts.at(scalar),
                                        "'" + device + "' has no secret '" + name + "'",
                                        "write it to AION_HOME/secrets/" + name
                                                + " there; a connected worker reports it within seconds"));
                        return scalar;
                    }));
        }
    }

    private ScalarNode filled(ScalarNode scalar) {
        String text = scalar.getValue();
        if (!text.contains(START)) {
            return scalar;
        }
        if (REFERENCE.matcher(text).replaceAll("").contains(START)) {
            return unfilled(scalar, "'" + START + "...' has no valid name", "as in: ${value:plc}");
        }
        Matcher reference = REFERENCE.matcher(text);
        if (reference.matches()) {
            // The value itself, so that a number stays one, and a fault names the line of the device.
            return value(reference.group(1), scalar).orElse(scalar);
        }
        return YamlNodes.text(
                reference.replaceAll(found -> Matcher.quoteReplacement(
                        value(found.group(1), scalar).map(ScalarNode::getValue).orElse(found.group()))),
                scalar);
    }

    private Optional<ScalarNode> value(String name, ScalarNode use) {
        if (!(YamlNodes.find(root, "devices", device, "values", name).orElse(null) instanceof ScalarNode value)) {
            String entry = device.isEmpty() ? "its deviceName" : device;
            unfilled(
                    use,
                    (device.isEmpty() ? "the master" : "'" + device + "'") + " has no value '" + name + "'",
                    "add to 'devices': " + entry + ": {values: {" + name + ": ...}}");
            return Optional.empty();
        }
        room -= value.getValue().length();
        if (room < 0) {
            unfilled(use, "the values of '" + device + "' make its part too large", "use shorter ones");
            return Optional.empty();
        }
        return Optional.of(value);
    }

    private ScalarNode unfilled(ScalarNode scalar, String message, String hint) {
        unfilled.add(NodeFacts.at(scalar));
        faults.error(NodeFacts.at(scalar), message, hint);
        return scalar;
    }
}
