package io.aion.services.split;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlNodes;
import io.aion.services.yaml.YamlText;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * Replaces each {@code ${value:name}} in a microservice with the entry {@code devices.<device>.values.<name>} of
 * services.yml. One definition can thus run on several devices, for example with a different PLC address on each.
 */
public final class DeviceValues {

    private static final String REFERENCE_PREFIX = "${value";
    public static final Pattern REFERENCE = Pattern.compile("\\$\\{value:([A-Za-z0-9._-]+)\\}");
    static final Pattern SECRET_REFERENCE = Pattern.compile("\\$\\{secret:([A-Za-z0-9._-]+)}");

    /**
     * The keys in which no values are substituted, because the pipeline's structure must be the same on all devices.
     */
    public static final Set<String> LITERAL_KEYS = Set.of(Placement.TARGET_NODE, "nextService");

    private final Node root;
    private final String device;
    private final Faults faults;
    private final Set<FilePosition> unresolvedPositions = new HashSet<>();
    /**
     * The number of characters that may still be substituted, so that many references to a long value can't exhaust the
     * memory.
     */
    private long remainingChars = YamlText.MAX_BYTES;

    /**
     * Creates the substitution for one device.
     *
     * @param device its name in {@code devices}; empty for a master (the managing device) that has no
     *     {@code deviceName}
     */
    DeviceValues(Node root, String device, Faults faults) {
        this.root = root;
        this.device = device;
        this.faults = faults;
    }

    /** Returns a microservice's entry with this device's values substituted. Missing values are reported. */
    Node substituteAll(Node service) {
        return YamlNodes.mapEntries(
                service,
                (key, value) -> Optional.of(
                        LITERAL_KEYS.contains(key) ? value : YamlNodes.mapScalars(value, this::substitute)));
    }

    /**
     * Returns the positions of unresolved references. Any other fault at such a position is only a consequence of the
     * missing value.
     */
    Set<FilePosition> unresolved() {
        return unresolvedPositions;
    }

    /** Returns the positions of all references in the file's microservices. */
    static Set<FilePosition> referencePositions(Node root) {
        // Substituting without any values leaves every reference unresolved, which records its position.
        DeviceValues withoutValues = new DeviceValues(YamlNodes.emptyMapping(root), "", new Faults(""));
        YamlNodes.entries(root, "microservices").values().forEach(withoutValues::substituteAll);
        return withoutValues.unresolvedPositions;
    }

    /** Reports each secret that a microservice uses and the worker does not have. */
    void requireSecrets(Node service, Set<String> availableSecrets) {
        for (String key : Set.of("env", "readyMade")) {
            YamlNodes.find(service, key)
                    .ifPresent(node -> YamlNodes.mapScalars(node, scalar -> {
                        SECRET_REFERENCE
                                .matcher(scalar.getValue())
                                .results()
                                .map(reference -> reference.group(1))
                                .filter(name -> !availableSecrets.contains(name))
                                .forEach(
                                        name -> faults.error(
                                                NodeInfo.positionOf(scalar),
                                                "'" + device + "' has no secret '" + name + "'",
                                                "write it to AION_HOME/secrets/" + name
                                                        + " on that device; a connected worker reports a new secret within seconds"));
                        return scalar;
                    }));
        }
    }

    private ScalarNode substitute(ScalarNode scalar) {
        String text = scalar.getValue();
        if (!text.contains(REFERENCE_PREFIX)) {
            return scalar;
        }
        if (REFERENCE.matcher(text).replaceAll("").contains(REFERENCE_PREFIX)) {
            return reportUnresolved(scalar, "'" + REFERENCE_PREFIX + "...' has no valid name", "as in: ${value:plc}");
        }
        Matcher reference = REFERENCE.matcher(text);
        if (reference.matches()) {
            // Use the value's own node, so that a number keeps its type and a fault points to the device's line.
            return lookUp(reference.group(1), scalar).orElse(scalar);
        }
        return YamlNodes.text(
                reference.replaceAll(match -> Matcher.quoteReplacement(
                        lookUp(match.group(1), scalar).map(ScalarNode::getValue).orElse(match.group()))),
                scalar);
    }

    private Optional<ScalarNode> lookUp(String name, ScalarNode reference) {
        if (!(YamlNodes.find(root, "devices", device, "values", name).orElse(null) instanceof ScalarNode value)) {
            String deviceKey = device.isEmpty() ? "its deviceName" : device;
            reportUnresolved(
                    reference,
                    (device.isEmpty() ? "the master" : "'" + device + "'") + " has no value '" + name + "'",
                    "add to 'devices': " + deviceKey + ": {values: {" + name + ": ...}}");
            return Optional.empty();
        }
        remainingChars -= value.getValue().length();
        if (remainingChars < 0) {
            reportUnresolved(
                    reference,
                    "the 'values' of device '" + device + "' make its configuration too large",
                    "use shorter values");
            return Optional.empty();
        }
        return Optional.of(value);
    }

    /** Reports a reference that can't be resolved, records its position, and returns the scalar unchanged. */
    private ScalarNode reportUnresolved(ScalarNode scalar, String message, String hint) {
        unresolvedPositions.add(NodeInfo.positionOf(scalar));
        faults.error(NodeInfo.positionOf(scalar), message, hint);
        return scalar;
    }
}
