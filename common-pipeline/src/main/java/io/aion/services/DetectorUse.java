package io.aion.services;

import java.util.ArrayList;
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
                        .filter(node -> OriginSettings.isKind(node, kind))
                        .toList();
    }

    /**
     * Returns what a running {@code model} must know, as values for JSON, or an empty map. {@code tracks} has the lines
     * and zones of each {@code track} rule behind the model.
     */
    public Map<String, List<?>> forModel(Microservice model) {
        List<Map<Object, Object>> tracks = new ArrayList<>();
        for (Microservice rule : file.microservices().values()) {
            if (OriginSettings.isKind(rule, "track")
                    && connectorsBefore(rule, "model").contains(model)) {
                tracks.add(new LinkedHashMap<>(OriginSettings.objectSetting(rule, "zones")));
                tracks.getLast().putAll(OriginSettings.objectSetting(rule, "lines"));
            }
        }
        List<WantedLabel> labels = labelsWantedFrom(model);
        // The order is fixed, because a changed variable restarts the model.
        return tracks.isEmpty() && labels.isEmpty()
                ? Map.of()
                : new TreeMap<>(Map.of("labels", labels, "tracks", tracks));
    }

    /** Returns the labels that rules look for in the boxes of a model. It omits a rule that gets other boxes too. */
    public List<WantedLabel> labelsWantedFrom(Microservice model) {
        List<WantedLabel> wanted = new ArrayList<>();
        for (Microservice rule : file.microservices().values()) {
            if (rule.isRule() && getsBoxesOnlyFrom(rule, model)) {
                rule.readyMade()
                        .orElseThrow()
                        .scalarValues()
                        .forEach((path, text) -> wanted.addAll(labelsIn(rule, path, text)));
            }
        }
        return wanted;
    }

    private boolean getsBoxesOnlyFrom(Microservice rule, Microservice model) {
        List<Microservice> senders = new SourceGraph(file).upstream(rule, Microservice::isRule);
        return senders.contains(model)
                && senders.stream()
                        .allMatch(node -> node.isRule()
                                ? !(OriginSettings.settings(node).get("set") instanceof Map<?, ?> fields
                                        && fields.keySet().toString().contains("boxes"))
                                : Stream.of("file", "folder", "name")
                                        .allMatch(key -> node.setting(key).equals(model.setting(key))));
    }

    private static List<WantedLabel> labelsIn(Microservice rule, String path, String text) {
        if (OriginSettings.isKind(rule, "track")) {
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
