package io.aion.broker.kubernetes.explain;

import io.aion.broker.instances.InstanceId;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Loads objects recorded from a real Kubernetes 1.33 after a failure was injected, reduced to the relevant fields.
 * {@code explain/shared.yml} holds what the recordings have in common.
 */
final class Recorded {

    private final JsonNode shared;

    private Recorded(JsonNode shared) {
        this.shared = shared;
    }

    static PodFacts facts(String name) throws IOException {
        JsonNode all = yaml(text(name));
        Recorded recorded = new Recorded(
                yaml(text("shared").replace("$service", all.path("service").asString())));
        return new PodFacts(
                InstanceId.firstCopy("camera", 1),
                all.optional("deployment").map(patch -> recorded.load("deployment", patch, Deployment.class)),
                all.optional("job").map(patch -> recorded.load("job", patch, Job.class)),
                recorded.list("pod", all.path("pods"), Pod.class),
                recorded.list("event", all.path("events"), Event.class),
                all.optional("nodes")
                        .map(nodes -> nodes.propertyStream()
                                .map(node -> recorded.load(node.getKey(), node.getValue(), Node.class))
                                .toList()),
                "",
                Instant.parse(all.path("at").asString()));
    }

    private <T> List<T> list(String kind, JsonNode patches, Class<T> type) {
        return patches.valueStream().map(patch -> load(kind, patch, type)).toList();
    }

    private <T> T load(String kind, JsonNode patch, Class<T> type) {
        return Serialization.unmarshal(patched(shared.path(kind), patch).toString(), type);
    }

    /** Applies a merge patch (RFC 7386) to a copy. */
    private static JsonNode patched(JsonNode base, JsonNode patch) {
        if (!(base instanceof ObjectNode object) || !patch.isObject()) {
            return patch;
        }
        ObjectNode result = object.deepCopy();
        patch.forEachEntry((field, value) -> {
            if (value.isNull()) {
                result.remove(field);
            } else {
                result.set(field, patched(base.path(field), value));
            }
        });
        return result;
    }

    private static JsonNode yaml(String text) {
        return JsonMapper.shared().valueToTree(Serialization.unmarshal(text, Map.class));
    }

    private static String text(String name) throws IOException {
        try (InputStream in =
                Objects.requireNonNull(Recorded.class.getResourceAsStream("/explain/" + name + ".yml"), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
