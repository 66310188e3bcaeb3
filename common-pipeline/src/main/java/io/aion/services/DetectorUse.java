package io.aion.services;

import com.dashjoin.jsonata.Parser.Symbol;
import io.aion.rules.jsonata.SyntaxTree;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out what the rules of a file expect from the cameras and detectors before them. */
public record DetectorUse(ServicesFile file) {

    /** Matches {@code label = 'x'}, {@code $lowercase(label) = 'x'} and {@code 'x' in boxes.label}. */
    private static final Pattern LABEL_TEST = Pattern.compile(
            "(?:(\\$(?:lower|upper)case)\\(label\\)|(?:boxes\\.|(?<![\\w.$]))label)\\s*=\\s*['\"]([^'\"]+)['\"]"
                    + "|['\"]([^'\"]+)['\"]\\s+in\\s+boxes\\.label\\b");

    /**
     * A label that a rule looks for.
     *
     * @param setting the path of the setting that names the label, such as {@code set.people}
     */
    public record WantedLabel(String rule, String setting, String label, boolean anyCase) {}

    /** Returns the connectors of a kind, such as {@code camera}, that feed a rule through built-in microservices. */
    public List<Microservice> connectorsBefore(Microservice rule, String kind) {
        return new SourceGraph(file)
                .upstream(rule, node -> node.readyMade().isPresent()).stream()
                        .filter(node -> node.isKind(kind))
                        .toList();
    }

    /**
     * Returns what a running {@code model} must know, as values for JSON, or an empty map. {@code tracks} has the lines
     * and zones of each {@code track} rule behind the model. {@code accepted} has the labels of every form of
     * test, such as {@code label in ['car', 'bus']}. They only show that a rule works although a label is missing.
     */
    public Map<String, List<?>> forModel(Microservice model) {
        List<Map<Object, Object>> tracks = new ArrayList<>();
        for (Microservice rule : file.microservices().values()) {
            if (rule.isKind("track") && connectorsBefore(rule, "model").contains(model)) {
                tracks.add(new LinkedHashMap<>(OriginSettings.objectSetting(rule, "zones")));
                tracks.getLast().putAll(OriginSettings.objectSetting(rule, "lines"));
            }
        }
        List<WantedLabel> labels = labelsWantedFrom(model);
        // The order is fixed, because a changed variable restarts the model.
        Map<String, List<?>> use = new TreeMap<>(Map.of("labels", labels, "tracks", tracks));
        List<WantedLabel> accepted = labels.stream()
                .map(WantedLabel::rule)
                .distinct()
                .flatMap(this::acceptedBy)
                .toList();
        if (!labels.containsAll(accepted)) {
            use.put("accepted", accepted);
        }
        return tracks.isEmpty() && labels.isEmpty() ? Map.of() : use;
    }

    /** Returns the labels that rules look for in the boxes of a model. It omits a rule that gets other boxes too. */
    public List<WantedLabel> labelsWantedFrom(Microservice model) {
        List<WantedLabel> wanted = new ArrayList<>();
        for (Microservice rule : file.microservices().values()) {
            if (rule.isRule() && getsBoxesOnlyFrom(rule, model)) {
                rule.scalarSettings().forEach((path, text) -> wanted.addAll(labelsIn(rule, path, text)));
            }
        }
        return wanted;
    }

    private Stream<WantedLabel> acceptedBy(String rule) {
        return file.microservice(rule).orElseThrow().scalarSettings().entrySet().stream()
                .flatMap(setting -> OriginSettings.syntaxOf(setting.getValue()).stream()
                        .flatMap(root -> SyntaxTree.subtree(root).stream())
                        .filter(node -> SyntaxTree.operator(node).matches("=|in")
                                || SyntaxTree.calledName(node).equals("contains"))
                        .map(test -> SyntaxTree.children(test, "lhs", "rhs", "arguments"))
                        .flatMap(operands -> acceptedIn(rule, setting.getKey(), operands)))
                .sorted(Comparator.comparing(WantedLabel::toString));
    }

    private static Stream<WantedLabel> acceptedIn(String rule, String setting, List<Symbol> operands) {
        boolean testsLabel =
                operands.stream().flatMap(OriginSettings::pathsIn).anyMatch(Set.of("label", "boxes.label")::contains);
        boolean anyCase = SyntaxTree.subtree(operands).stream()
                .anyMatch(node -> SyntaxTree.calledName(node).endsWith("case"));
        return operands.stream()
                .flatMap(operand ->
                        Stream.concat(Stream.of(operand), SyntaxTree.children(operand, "expressions").stream()))
                .filter(node -> testsLabel && SyntaxTree.type(node).equals("string"))
                .map(text -> new WantedLabel(rule, setting, SyntaxTree.value(text), anyCase));
    }

    private boolean getsBoxesOnlyFrom(Microservice rule, Microservice model) {
        List<Microservice> senders = new SourceGraph(file).upstream(rule, Microservice::isRule);
        return senders.contains(model)
                && senders.stream()
                        .allMatch(node -> node.isRule()
                                ? !(node.settings().get("set") instanceof Map<?, ?> fields
                                        && fields.keySet().toString().contains("boxes"))
                                : Stream.of("file", "folder", "name")
                                        .allMatch(key -> node.setting(key).equals(model.setting(key))));
    }

    private static List<WantedLabel> labelsIn(Microservice rule, String path, String text) {
        if (rule.isKind("track")) {
            return path.startsWith("label") ? List.of(new WantedLabel(rule.name(), "label", text, true)) : List.of();
        }
        if (!text.contains("boxes") || path.equals("text")) {
            return List.of();
        }
        Map<Boolean, Set<String>> labelsByAnyCase = LABEL_TEST
                .matcher(text)
                .results()
                .collect(Collectors.partitioningBy(
                        match -> match.group(1) != null,
                        Collectors.mapping(match -> match.group(match.group(2) == null ? 3 : 2), Collectors.toSet())));
        List<WantedLabel> wanted = new ArrayList<>();
        // An expression with two spellings of a label is written for several models.
        labelsByAnyCase.forEach((anyCase, labels) -> labels.stream()
                .sorted()
                .forEach(label -> wanted.add(new WantedLabel(
                        rule.name(),
                        path,
                        label,
                        anyCase
                                || labels.stream()
                                                .filter(label::equalsIgnoreCase)
                                                .count()
                                        > 1))));
        return wanted;
    }
}
