package io.aion.services.check;

import io.aion.services.Faults;
import io.aion.services.FilePosition;
import io.aion.services.keys.ServicesKeys;
import io.aion.services.shape.IndentationCheck;
import io.aion.services.shape.IndentationRepair;
import io.aion.services.shape.Item;
import io.aion.services.shape.ShapeMatch;
import io.aion.services.yaml.InvalidYamlException;
import io.aion.services.yaml.NodeFacts;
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
public final class ForeignFile {

    private static final String KEY = "microservices";
    private static final String EMPTY_HINT = "to run nothing, write 'microservices: {}'";
    private static final String CHOOSE_HINT = "choose the file that has the key 'microservices'";

    /**
     * Matches the key {@code microservices} with at most two spaces before it, or anywhere in JSON. This excludes a
     * Kubernetes ConfigMap that embeds a services.yml, where the key is indented further.
     */
    private static final Pattern HAS_KEY = Pattern.compile("(?m)^ {0,2}'?microservices\\b|\"microservices\"\\s*:");

    private static final Pattern INDENTED_KEY = Pattern.compile("(?m)^( ++)microservices:");

    /** Matches a misspelling of {@code microservices}, which the check for unknown keys reports. */
    private static final Pattern SIMILAR_KEY =
            Pattern.compile("(?mi)^[^#\\r\\n]{0,200}micro.?serv|^services:|^mi\\w{9,13}:");

    private static final Pattern KEY_OF_MICROSERVICE = key("command|nextService|always|startup|scale|env");

    /**
     * A kind of file that users may mistake for a services.yml.
     *
     * @param signs the patterns that must all match
     */
    private record Kind(String name, String hint, List<Pattern> signs) {}

    /** The known kinds. The first match wins. */
    private static final List<Kind> KINDS = List.of(
            new Kind("a Kubernetes manifest", "apply it with kubectl", List.of(key("apiVersion"), key("kind"))),
            new Kind(
                    "a Compose file",
                    "AION lists its programs below 'microservices', with keys of its own",
                    List.of(Pattern.compile("(?m)^services:"), key("image|build"))),
            new Kind(
                    "a data-sweeper.yml",
                    "put it into AION_HOME/config",
                    List.of(key("sweepTargets|ignoreMicroservices|sweepSettings|olderThan|unusedFor|maxFiles|maxSize"
                            + "|whenFull(?!: *(wait|dropOldest))"))),
            new Kind(
                    "an avis-rules.yml",
                    "put it into AION_HOME/config",
                    List.of(Pattern.compile("(?m)^rules:"), key("pattern|field|level|from"))),
            new Kind("a script", CHOOSE_HINT, List.of(Pattern.compile("\\A#!"))),
            new Kind(
                    "JSON data",
                    "to send it as a kanban: aionctl send SERVICE -m @FILE",
                    List.of(Pattern.compile("\\A[\\s\\[]*+\\{\\s*+[\"}]"))));

    private ForeignFile() {}

    /**
     * Parses a file whose root must be a mapping.
     *
     * @throws InvalidYamlException if the root is not a mapping, or if the file is clearly not a services.yml
     */
    public static YamlDocument document(byte[] content) {
        String text = YamlText.decode(content);
        Optional<YamlDocument> document;
        try {
            document = IndentationRepair.read(content, ServicesKeys.FILE);
        } catch (InvalidYamlException e) {
            throw HAS_KEY.matcher(text).find() ? e : recognise(text).orElse(e);
        }
        Node root = document.map(YamlDocument::root)
                .filter(node -> !NodeFacts.isNull(node))
                .orElseThrow(() -> new InvalidYamlException(
                        FilePosition.START,
                        text.contains("#") ? "the file has only comments" : "the file is empty",
                        EMPTY_HINT));
        boolean hasKey = YamlNodes.tuples(root).stream().map(ShapeMatch::key).anyMatch(KEY::equals);
        Optional<InvalidYamlException> other = hasKey ? Optional.empty() : recognise(text);
        if (root instanceof MappingNode && other.isEmpty()) {
            return document.orElseThrow();
        }
        throw other.orElseGet(() -> notServices(
                "it is " + (root instanceof SequenceNode ? "a list" : "plain text"),
                "a services.yml has the key 'microservices', and below it each one by its name"));
    }

    /**
     * Explains why a text has no top-level {@code microservices}: it is another kind of file, or that line is indented
     * or missing.
     */
    private static Optional<InvalidYamlException> recognise(String text) {
        for (Kind kind : KINDS) {
            if (kind.signs().stream().allMatch(sign -> sign.matcher(text).find())) {
                return Optional.of(notServices("it seems to be " + kind.name(), kind.hint()));
            }
        }
        Matcher indented = INDENTED_KEY.matcher(text);
        if (indented.find()) {
            FilePosition at = new FilePosition(
                    YamlText.lines(text.substring(0, indented.start())).length,
                    indented.group(1).length() + 1);
            return Optional.of(new InvalidYamlException(
                    at, IndentationCheck.PREFIX + "'microservices' belongs in the top level", "indent it less"));
        }
        boolean keyMissing = KEY_OF_MICROSERVICE.matcher(text).find()
                && !SIMILAR_KEY.matcher(text).find();
        return keyMissing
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
    public static void requireMicroservices(Item.Fields fields, Faults faults) {
        FilePosition empty = fields.empty().get(KEY);
        if (empty != null) {
            faults.error(empty, "nothing follows 'microservices:', so the file seems to be unfinished", EMPTY_HINT);
        } else if (!fields.fields().containsKey(KEY)) {
            boolean hasContent = !fields.fields().isEmpty() || !fields.empty().isEmpty();
            faults.error(
                    FilePosition.START,
                    "the file has no key 'microservices', so it seems to be "
                            + (hasContent ? "unfinished" : "for another program"),
                    EMPTY_HINT);
        }
    }

    private static InvalidYamlException notServices(String what, String hint) {
        return new InvalidYamlException(FilePosition.START, "this is not a services.yml: " + what, hint);
    }

    /**
     * Returns a pattern that matches any of the keys outside a comment, at any depth of YAML or JSON. The names are
     * separated by {@code |}.
     */
    private static Pattern key(String names) {
        return Pattern.compile("(?m)^(?:[^#\\r\\n]{0,200}[\\s{,\"])?(?:" + names + ")\"?:");
    }
}
