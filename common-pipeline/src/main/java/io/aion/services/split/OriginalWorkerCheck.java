package io.aion.services.split;

import io.aion.services.Faults;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlNodes;
import java.util.Set;
import org.yaml.snakeyaml.nodes.Node;

/**
 * Reports the settings of a microservice that the original AION, aion-core, does not support. This check applies if the
 * microservice is placed on a worker (a managed device) that still runs aion-core.
 */
final class OriginalWorkerCheck {

    /** The keys that are sent to such a worker. */
    private static final Set<String> SUPPORTED_KEYS = Set.of(
            "command",
            "nextService",
            "scale",
            "env",
            "position",
            "always",
            "multiple",
            "startup",
            "ports",
            "directoryPath",
            "serviceAccount",
            "network",
            "tag",
            "volumeMountPathList",
            "privileged",
            "withoutKanban",
            "targetNode",
            "resources");

    private OriginalWorkerCheck() {}

    static void check(Node service, String worker, Faults faults) {
        String prefix = "'" + worker + "' runs the original AION (aion-core), which ";
        String hint = "update that worker, or change targetNode";
        YamlNodes.entries(service).forEach((key, value) -> {
            if (key.equals("readyMade")) {
                faults.error(
                        NodeInfo.positionOf(value),
                        prefix + "does not support built-in microservices ('readyMade')",
                        hint);
            } else if (!SUPPORTED_KEYS.contains(key)) {
                faults.warning(NodeInfo.positionOf(value), prefix + "ignores '" + key + "'", hint);
            }
        });
        YamlNodes.mapScalars(service, scalar -> {
            if (scalar.getValue().contains("${secret:")) {
                faults.error(NodeInfo.positionOf(scalar), prefix + "does not support secrets", hint);
            }
            return scalar;
        });
    }
}
