package io.aion.services.change;

import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.parser.ServicesParser;
import io.aion.services.shape.TextRules;
import io.aion.services.yaml.TextEncoding;
import io.aion.services.yaml.YamlDocument;
import io.aion.services.yaml.YamlReader;
import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Appends a microservice to a {@code services.yml} without changing any existing byte. */
public final class MicroserviceAppender {

    /** Matches the scalars that YAML 1.1 might not read as strings. */
    private static final String NEEDS_QUOTES = "(?i)y|n|yes|no|on|off|true|false|null|[0-9.].*";

    /** The indentation to use if the file has no microservice yet. */
    private static final int DEFAULT_INDENT = 2;

    private MicroserviceAppender() {}

    /** Returns why a microservice name is invalid and what is allowed, or an empty string if it is valid. */
    public static String nameProblem(String name) {
        String problem = TextRules.SERVICE_NAME.problem(name);
        String allowed = TextRules.SERVICE_NAME.description();
        // Some problem texts already end with what is allowed. Do not repeat it.
        boolean isComplete = problem.isEmpty() || problem.endsWith(allowed.replaceFirst("^a name ", ""));
        return isComplete ? problem : problem + "; it must be " + allowed;
    }

    /** Formats a name as a YAML key, quoted if it would otherwise be read as a number or boolean. */
    public static String toYamlKey(String name) {
        return name.matches(NEEDS_QUOTES) ? "'" + name + "'" : name;
    }

    /**
     * Appends a microservice to a file.
     *
     * @param content a valid file
     * @param name the name of the new microservice
     * @param entryLines the microservice's YAML lines, starting with its unindented name
     * @return the new content, or empty if appending does not work: {@code microservices} is not the last key or not in
     *     block style, or anything else in the file would change
     */
    public static Optional<byte[]> append(byte[] content, String name, List<String> entryLines) {
        Optional<ServicesFile> before =
                ServicesParser.parseAccepted(content, "").file();
        return before.flatMap(file -> findIndent(content))
                .map(indent -> appendLines(content, entryLines, indent))
                .filter(result -> isAddition(
                        before.get(), ServicesParser.parse(result, "").file(), name));
    }

    /** Returns whether the new file equals the old one plus exactly this microservice. */
    private static boolean isAddition(ServicesFile before, Optional<ServicesFile> after, String name) {
        if (after.isEmpty() || before.microservices().containsKey(name)) {
            return false;
        }
        Map<String, Microservice> otherServices =
                new LinkedHashMap<>(after.get().microservices());
        return otherServices.remove(name) != null
                && before.equals(new ServicesFile(
                        after.get().deviceName(),
                        after.get().debug(),
                        after.get().timeZone(),
                        after.get().devices(),
                        otherServices,
                        after.get().pages(),
                        after.get().aionArchives(),
                        after.get().trouble(),
                        after.get().programs()));
    }

    /**
     * Returns the indentation for the new microservice's name, or empty if the file's layout does not allow appending.
     */
    private static Optional<Integer> findIndent(byte[] content) {
        Optional<Node> root = YamlReader.read(content).map(YamlDocument::root);
        if (root.isEmpty() || !(root.get() instanceof MappingNode file) || file.getFlowStyle() == FlowStyle.FLOW) {
            return Optional.empty();
        }
        NodeTuple lastEntry = file.getValue().getLast();
        if (!(lastEntry.getKeyNode() instanceof ScalarNode key)
                || !key.getValue().equals("microservices")) {
            return Optional.empty();
        }
        return switch (lastEntry.getValueNode()) {
            case MappingNode services
            when services.getFlowStyle() != FlowStyle.FLOW ->
                Optional.of(services.getValue()
                        .getFirst()
                        .getKeyNode()
                        .getStartMark()
                        .getColumn());
            case ScalarNode emptyValue -> Optional.of(key.getStartMark().getColumn() + DEFAULT_INDENT);
            default -> Optional.empty();
        };
    }

    private static byte[] appendLines(byte[] content, List<String> entryLines, int indent) {
        Charset charset = TextEncoding.detect(content);
        String text = new String(content, charset);
        String lineEnd = text.contains("\r\n") ? "\r\n" : "\n";
        StringBuilder addedText = new StringBuilder(text.endsWith("\n") ? "" : lineEnd);
        entryLines.forEach(
                line -> addedText.append(" ".repeat(indent)).append(line).append(lineEnd));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(content);
        out.writeBytes(addedText.toString().getBytes(charset));
        return out.toByteArray();
    }
}
