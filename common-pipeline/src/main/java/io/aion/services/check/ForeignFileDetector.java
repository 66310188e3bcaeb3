package io.aion.services.check;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.keys.ServicesKeys;
import io.aion.services.shape.IndentationCheck;
import io.aion.services.shape.IndentationRepair;
import io.aion.services.shape.ParsedItem;
import io.aion.services.shape.ShapeMatcher;
import io.aion.services.yaml.InvalidYamlException;
import io.aion.services.yaml.NodeInfo;
import io.aion.services.yaml.YamlDocument;
import io.aion.services.yaml.YamlNodes;
import io.aion.services.yaml.YamlText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Recognizes files that are not a {@code services.yml}, since applying one would stop all microservices. It matches the
 * raw text, because some of these files are not YAML or have several documents.
 */
public final class ForeignFileDetector {

    private static final String MICROSERVICES_KEY = "microservices";
    private static final String EMPTY_HINT = "to run nothing, write 'microservices: {}'";
    private static final String CHOOSE_HINT = "choose the file that has the key 'microservices'";

    /**
     * Matches the key {@code microservices} with at most two spaces before it, or anywhere in JSON. This excludes a
     * Kubernetes ConfigMap that embeds a services.yml, where the key is indented further.
     */
    private static final Pattern TOP_LEVEL_KEY =
            Pattern.compile("(?m)^ {0,2}'?microservices\\b|\"microservices\"\\s*:");

    private static final Pattern INDENTED_KEY = Pattern.compile("(?m)^( ++)microservices:");

    /** Matches a misspelling of {@code microservices}. Such a key is left to the check for unknown keys. */
    private static final Pattern MISSPELLED_KEY =
            Pattern.compile("(?mi)^[^#\\r\\n]{0,200}micro.?serv|^services:|^mi\\w{9,13}:");

    private static final Pattern KEY_OF_MICROSERVICE = keyPattern("command|nextService|always|startup|scale|env");

    /**
     * A kind of file that users may mistake for a services.yml.
     *
     * @param patterns the patterns that must all match
     */
    private record FileKind(String name, String hint, List<Pattern> patterns) {}

    /** The known kinds. The first match wins. */
    private static final List<FileKind> KINDS = List.of(
            new FileKind(
                    "a Kubernetes manifest",
                    "apply it with kubectl",
                    List.of(keyPattern("apiVersion"), keyPattern("kind"))),
            new FileKind(
                    "a Compose file",
                    "a services.yml lists programs below 'microservices', and uses different keys",
                    List.of(Pattern.compile("(?m)^services:"), keyPattern("image|build"))),
            new FileKind(
                    "a data-sweeper.yml",
                    "put it into AION_HOME/config",
                    List.of(keyPattern(
                            "sweepTargets|ignoreMicroservices|sweepSettings|olderThan|unusedFor|maxFiles|maxSize"
                                    + "|whenFull(?!: *(wait|dropOldest))"))),
            new FileKind(
                    "an avis-rules.yml",
                    "put it into AION_HOME/config",
                    List.of(Pattern.compile("(?m)^rules:"), keyPattern("pattern|field|level|from"))),
            new FileKind("a script", CHOOSE_HINT, List.of(Pattern.compile("\\A#!"))),
            new FileKind(
                    "JSON data",
                    "to send it as a kanban: aionctl send SERVICE -m @FILE",
                    List.of(Pattern.compile("\\A[\\s\\[]*+\\{\\s*+[\"}]"))));

    private ForeignFileDetector() {}

    /**
     * Parses a file whose root must be a mapping.
     *
     * @throws InvalidYamlException if the root is not a mapping, or if the file is clearly not a services.yml
     */
    public static YamlDocument parseDocument(byte[] content) {
        String text = YamlText.decode(content);
        Optional<YamlDocument> document;
        try {
            document = IndentationRepair.read(content, ServicesKeys.FILE);
        } catch (InvalidYamlException e) {
            throw TOP_LEVEL_KEY.matcher(text).find() ? e : diagnose(text).orElse(e);
        }
        Node root = document.map(YamlDocument::root)
                .filter(node -> !NodeInfo.isNull(node))
                .orElseThrow(() -> new InvalidYamlException(
                        FilePosition.START,
                        text.contains("#") ? "the file has only comments" : "the file is empty",
                        EMPTY_HINT));
        boolean hasMicroservices =
                YamlNodes.tuples(root).stream().map(ShapeMatcher::keyOf).anyMatch(MICROSERVICES_KEY::equals);
        Optional<InvalidYamlException> diagnosis = hasMicroservices ? Optional.empty() : diagnose(text);
        if (root instanceof MappingNode && diagnosis.isEmpty()) {
            return document.orElseThrow();
        }
        throw diagnosis.orElseGet(() -> notServicesError(
                "it is " + (root instanceof SequenceNode ? "a list" : "plain text"),
                "a services.yml lists its microservices by name below the key 'microservices'"));
    }

    /**
     * Explains why a text has no top-level {@code microservices}: it is another kind of file, or that line is indented
     * or missing.
     */
    private static Optional<InvalidYamlException> diagnose(String text) {
        for (FileKind kind : KINDS) {
            if (kind.patterns().stream()
                    .allMatch(pattern -> pattern.matcher(text).find())) {
                return Optional.of(notServicesError("it seems to be " + kind.name(), kind.hint()));
            }
        }
        Matcher indented = INDENTED_KEY.matcher(text);
        if (indented.find()) {
            FilePosition position = new FilePosition(
                    YamlText.lines(text.substring(0, indented.start())).length,
                    indented.group(1).length() + 1);
            return Optional.of(new InvalidYamlException(
                    position,
                    IndentationCheck.MESSAGE_PREFIX + "'microservices' belongs at the top level",
                    "indent it less"));
        }
        boolean isKeyMissing = KEY_OF_MICROSERVICE.matcher(text).find()
                && !MISSPELLED_KEY.matcher(text).find();
        return isKeyMissing
                ? Optional.of(new InvalidYamlException(
                        FilePosition.START,
                        "the line 'microservices:' seems to be missing",
                        "write it before the first microservice, and indent all of them below it"))
                : Optional.empty();
    }

    /**
     * Reports a missing or unfinished key {@code microservices}. Running nothing requires an explicit
     * {@code microservices: {}}.
     */
    public static void requireMicroservices(ParsedItem.Fields fields, Faults faults) {
        FilePosition emptyKeyPosition = fields.emptyKeys().get(MICROSERVICES_KEY);
        if (emptyKeyPosition != null) {
            faults.error(
                    emptyKeyPosition,
                    "nothing follows 'microservices:', so the file seems to be unfinished",
                    EMPTY_HINT);
        } else if (!fields.fields().containsKey(MICROSERVICES_KEY)) {
            boolean hasContent =
                    !fields.fields().isEmpty() || !fields.emptyKeys().isEmpty();
            faults.error(
                    FilePosition.START,
                    "the file has no key 'microservices', so it seems to be "
                            + (hasContent ? "unfinished" : "for another program"),
                    EMPTY_HINT);
        }
    }

    private static InvalidYamlException notServicesError(String reason, String hint) {
        return new InvalidYamlException(FilePosition.START, "this is not a services.yml: " + reason, hint);
    }

    /**
     * Returns a pattern that matches any of the keys outside a comment, at any depth of YAML or JSON. The names are
     * separated by {@code |}.
     */
    private static Pattern keyPattern(String names) {
        return Pattern.compile("(?m)^(?:[^#\\r\\n]{0,200}[\\s{,\"])?(?:" + names + ")\"?:");
    }
}
