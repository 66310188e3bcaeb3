package io.aion.services.split;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.catalog.Trait;
import io.aion.services.Faults;
import io.aion.services.check.ForeignFileDetector;
import io.aion.services.shape.TextRules;
import io.aion.services.yaml.InvalidYamlException;
import io.aion.services.yaml.Scalars;
import io.aion.services.yaml.YamlNodes;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.yaml.snakeyaml.nodes.Node;

/** Lists the container images that a {@code services.yml} needs on all its devices. */
public final class ServiceImages {

    /**
     * The image that runs all built-in connectors, and the microservices with {@code fromFolder}. The script
     * {@code scripts/images} builds this image.
     */
    public static final String READY_MADE_IMAGE = "aion-ready-made";

    private ServiceImages() {}

    /**
     * Returns the images as {@code NAME:TAG}, without the repository prefix. The file is not fully validated, since
     * that requires knowing which other devices its device manages.
     *
     * @throws IllegalArgumentException with a message for the user, if the file is not YAML, has no microservices, or
     *     has an invalid name or tag
     */
    public static SortedSet<String> of(byte[] content) {
        Node root;
        try {
            root = YamlNodes.resolveMerges(
                    ForeignFileDetector.parseDocument(content).root(), new Faults(""));
        } catch (InvalidYamlException e) {
            throw new IllegalArgumentException("line " + e.position().line() + ": " + e.getMessage(), e);
        }
        Map<String, Node> services = YamlNodes.entries(YamlNodes.find(root, "microservices")
                .orElseThrow(() -> new IllegalArgumentException("the file has no microservices")));
        SortedSet<String> images = new TreeSet<>();
        services.forEach((name, service) -> {
            if (isRule(service)) {
                return;
            }
            boolean isBuiltInConnector = YamlNodes.find(service, "readyMade").isPresent()
                    && YamlNodes.find(service, "command")
                            .map(YamlNodes::items)
                            .orElse(List.of())
                            .isEmpty();
            boolean isFromFolder = Scalars.parseBoolean(YamlNodes.textAt(service, "fromFolder"))
                    .orElse(false);
            List<String> tags = tags(root, service);
            if (tags.isEmpty() || !TextRules.SERVICE_NAME.problem(name).isEmpty()) {
                throw new IllegalArgumentException("the name or the 'tag' of the microservice '" + name
                        + "' is not valid in a container image name");
            }
            tags.forEach(tag -> images.add((isBuiltInConnector || isFromFolder ? READY_MADE_IMAGE : name) + ":" + tag));
        });
        return images;
    }

    /** Returns whether the microservice is a rule, which runs inside AION and needs no image. */
    private static boolean isRule(Node service) {
        return YamlNodes.entries(service, "readyMade").keySet().stream()
                .anyMatch(kind -> ReadyMadeCatalog.hasTrait(kind, Trait.RULE));
    }

    /**
     * Returns the valid image tags of a microservice. A tag may contain {@code ${value:name}}, so it is resolved for
     * each device, and once without a device (the empty name).
     */
    private static List<String> tags(Node root, Node service) {
        return Stream.concat(Stream.of(""), YamlNodes.entries(root, "devices").keySet().stream())
                .map(device ->
                        YamlNodes.textAt(new DeviceValues(root, device, new Faults("")).substituteAll(service), "tag"))
                .map(tag -> tag.isEmpty() ? "latest" : tag)
                .filter(tag -> TextRules.IMAGE_TAG.problem(tag).isEmpty())
                .toList();
    }
}
