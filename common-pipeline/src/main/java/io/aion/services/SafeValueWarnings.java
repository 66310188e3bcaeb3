package io.aion.services;

import static io.aion.services.OriginSettings.fieldsReadBy;
import static io.aion.services.OriginSettings.objectSetting;

import io.aion.catalog.Trait;
import io.aion.rules.PartialReadings;
import io.aion.rules.jsonata.Effect;
import io.aion.rules.jsonata.FieldsRead;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a safe value where a broken sensor stops a command, switches it on, or silences an alarm. It assumes that one
 * tag at a time is unreadable, and follows the {@linkplain Effect effects} from its reader through the rules.
 */
final class SafeValueWarnings {

    /** An expression of a rule. The name is a field of {@code set}, {@code key} or {@code where}. */
    private record Setting(Microservice rule, String name, String text) {}

    /** The possible values of an affected field, the expression that computes it, and the fields to test there. */
    private record Affected(Set<Effect> effects, @Nullable Setting setting, Set<String> causes) {

        boolean isUndecided() {
            return effects.stream().anyMatch(effect -> effect.asCondition() == Effect.UNDECIDED);
        }

        /** Identifies the value without hashing the whole rule. */
        List<?> key() {
            return List.of(effects, setting == null ? "" : setting.rule().name() + " " + setting.name());
        }
    }

    /** A warning in whose message {@code %s} stands for the fields to test. */
    private record Finding(Setting setting, String message, String safeValue) {}

    /** Replaces the suggested value in a route, a filter or a kept field, where a wrong guess can start a machine. */
    private static final String PLACEHOLDER = "SAFE";

    private static final String NO_VALUE = "has no value while %s can't be computed from a broken sensor. ";

    private final SourceGraph graph;
    private final Function<Microservice, Collection<String>> tagsOfLimits;
    /** The fields that rules set or keep. */
    private final Set<String> ownFields = new HashSet<>();
    /** For the current tag, the effects with which each microservice has been visited. */
    private final Set<List<?>> visited = new HashSet<>();

    private final Map<Finding, Set<String>> causesByFinding = new LinkedHashMap<>();

    SafeValueWarnings(SourceGraph graph, Function<Microservice, Collection<String>> tagsOfLimits) {
        this.graph = graph;
        this.tagsOfLimits = tagsOfLimits;
    }

    List<Fault> list() {
        Collection<Microservice> services = graph.file().microservices().values();
        Set<String> read = new TreeSet<>();
        Set<String> noTags = new HashSet<>(Set.of("machine", "window", "alarm"));
        for (Microservice rule :
                services.stream().filter(node -> node.isKind("compute")).toList()) {
            Stream.concat(
                            objectSetting(rule, "set").values().stream(),
                            Stream.of(rule.setting("where"), rule.setting("key")))
                    .forEach(text -> read.addAll(fieldsReadBy(text.toString())));
            objectSetting(rule, "set").forEach((field, text) -> {
                if (!fieldsReadBy(text.toString()).contains(field.toString())
                        || objectSetting(rule, "keep").containsKey(field)) {
                    noTags.add(PartialReadings.rootField(field.toString()));
                }
            });
            Stream.of("set", "keep")
                    .flatMap(setting -> objectSetting(rule, setting).keySet().stream())
                    .forEach(field -> ownFields.add(PartialReadings.rootField(field.toString())));
        }
        for (Microservice reader : services) {
            // A tag list may have any field that no rule computes.
            OriginSettings.tagsByMachine(reader)
                    .filter(_ -> reader.hasSetting("read") || reader.hasSetting("units"))
                    .distinct()
                    .flatMap(tags ->
                            read.stream().filter(tag -> tags.isEmpty() ? !noTags.contains(tag) : tags.containsKey(tag)))
                    .forEach(tag -> {
                        visited.clear();
                        send(reader, Map.of(tag, new Affected(Set.of(Effect.NULL), null, Set.of(tag))), null);
                    });
        }
        return causesByFinding.entrySet().stream()
                .map(entry -> warning(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** @param decision the last {@code key} or {@code where} on the way that the null affects, if any */
    private void send(Microservice sender, Map<String, Affected> fields, @Nullable Affected decision) {
        Set<String> skippedKeys = sender.isRule() ? Set.of() : Set.of("offline", "online");
        for (Microservice receiver : graph.file().receivers(sender, key -> !skippedKeys.contains(key))) {
            if (!bringsNewEffect(receiver, fields, decision)) {
                continue;
            }
            if (receiver.isKind("compute")) {
                compute(receiver, new HashMap<>(fields), decision);
            } else if (receiver.isWindow()) {
                send(receiver, aggregate(receiver, fields), decision);
            } else if (receiver.has(Trait.RAISES_ALARMS)) {
                checkAlarm(receiver, fields, decision);
                send(receiver, fields, null);
            } else if (receiver.has(Trait.REACHES_MACHINE)) {
                checkWrites(receiver, fields, decision);
            }
        }
    }

    /** Looks at each field alone, because branches that join again would multiply the combinations. */
    private boolean bringsNewEffect(Microservice receiver, Map<String, Affected> fields, @Nullable Affected decision) {
        int before = visited.size();
        fields.forEach((name, field) -> visited.add(List.of(receiver.name(), name, field.key())));
        visited.add(List.of(receiver.name(), decision == null ? "" : decision.key()));
        return visited.size() > before;
    }

    private void compute(Microservice rule, Map<String, Affected> fields, @Nullable Affected earlierDecision) {
        Affected where = evaluate(new Setting(rule, "where", rule.setting("where")), fields);
        // A filter accepts a failed field that it only tests with $exists.
        boolean decides = where.isUndecided()
                ? !FieldsRead.analyze(rule.setting("where")).optional().containsAll(where.causes())
                : where.effects().contains(Effect.TRUE_BY_NULL);
        if (!where.isUndecided() && where.effects().stream().noneMatch(Effect::isTrue)) {
            return;
        }
        objectSetting(rule, "set").forEach((field, text) -> {
            Affected result = evaluate(new Setting(rule, field.toString(), text.toString()), fields);
            if (objectSetting(rule, "keep").containsKey(field)
                    && fieldsReadBy(text.toString()).contains(field.toString())) {
                checkLatch(result, text.toString());
            }
            fields.compute(field.toString(), (_, _) -> Effect.ANY.containsAll(result.effects()) ? null : result);
        });
        Affected key = evaluate(new Setting(rule, "key", rule.setting("key")), fields);
        if (rule.settings().get("drop") instanceof List<?> dropped) {
            dropped.forEach(fields::remove);
        }
        if (!key.effects().equals(Set.of(Effect.BROKEN))) {
            send(rule, fields, decides ? where : key.isUndecided() ? key : earlierDecision);
        }
    }

    private static Map<String, Affected> aggregate(Microservice window, Map<String, Affected> fields) {
        Map<String, Affected> results = new HashMap<>();
        objectSetting(window, "fields").forEach((field, functions) -> {
            if (fields.get(field.toString()) instanceof Affected input && functions instanceof List<?> names) {
                names.stream()
                        .filter(name -> !Set.of("count", "list", "seconds").contains(name.toString()))
                        .forEach(name -> results.put(field + "." + name, input));
            }
        });
        return results;
    }

    private Affected evaluate(Setting setting, Map<String, Affected> fields) {
        Set<String> roots =
                fields.keySet().stream().map(PartialReadings::rootField).collect(Collectors.toSet());
        if (fieldsReadBy(setting.text()).stream().noneMatch(roots::contains)) {
            return new Affected(Effect.ANY, setting, Set.of());
        }
        Set<String> causes = new TreeSet<>();
        Set<Effect> effects = Effect.of(setting.text(), path -> {
            Affected field = fields.getOrDefault(path, fields.get(PartialReadings.rootField(path)));
            if (field == null) {
                return Effect.ANY;
            }
            // Assume that a field that may fail does fail, so that a test of it protects the other branch.
            boolean hasFailed = field.effects().stream().anyMatch(Effect::isFailure);
            causes.addAll(hasFailed || field.effects().contains(Effect.NULL) ? Set.of(path) : field.causes());
            return !hasFailed
                    ? field.effects()
                    : Set.of(field.effects().contains(Effect.UNDECIDED) ? Effect.UNDECIDED : Effect.FAILED_FIELD);
        });
        return new Affected(effects, setting, causes);
    }

    private void checkWrites(Microservice writer, Map<String, Affected> fields, @Nullable Affected decision) {
        Set<String> written = new TreeSet<>();
        List<?> units = writer.settings().get("units") instanceof List<?> list ? list : List.of();
        Stream.concat(Stream.of(writer.settings()), units.stream().map(unit -> (Map<?, ?>) unit))
                .forEach(unit -> {
                    if (unit.get("write") instanceof Map<?, ?> names) {
                        names.keySet().forEach(name -> written.add(name.toString()));
                    }
                });
        String writes = "'" + writer.name() + "' then writes ";
        if (decision != null && !decision.isUndecided()) {
            report(
                    decision,
                    "passes a reading while %s is unreadable, because its null counts as false. " + writes
                            + "the values of that reading",
                    "false");
        }
        checkDecision(decision, "the machine of '" + writer.name() + "' keeps its last values");
        for (String name : written) {
            Affected field = fields.get(name);
            if (field == null || field.setting() == null) {
                continue;
            }
            String off = Effect.offValue(field.setting().text());
            if (field.effects().contains(Effect.UNDECIDED)) {
                String others = written.stream()
                        .filter(other -> !other.equals(name) && ownFields.contains(other))
                        .collect(Collectors.joining("', '"));
                report(
                        field,
                        NO_VALUE + writes + "nothing, so the machine keeps its last value of '" + name + "'"
                                + (others.isEmpty() ? "" : ". This also blocks '" + others + "' in the same kanban"),
                        off);
            } else if (field.effects().contains(Effect.TRUE_BY_NULL)) {
                // If a rule has replaced the tag under its own name, only that expression can test it.
                Affected first = field.causes().stream()
                        .map(fields::get)
                        .filter(cause -> cause != null
                                && cause.setting() != null
                                && !cause.effects().contains(Effect.NULL))
                        .findFirst()
                        .orElse(field);
                report(
                        first,
                        "counts %s as false while the tag is unreadable, so '" + name + "' can become true. " + writes
                                + "this value to the machine",
                        first.effects().contains(Effect.TRUE_BY_NULL) ? off : "true");
            }
        }
    }

    /** Reports a latch that a broken sensor would trip or release if a failed field counted as false. */
    private void checkLatch(Affected latch, String expression) {
        if (latch.effects().contains(Effect.UNDECIDED)
                && Effect.offValue(expression).equals("false")) {
            Set<Effect> withNull =
                    Effect.of(expression, path -> latch.causes().contains(path) ? Set.of(Effect.NULL) : Effect.ANY);
            if (withNull.contains(Effect.TRUE_BY_NULL) || !withNull.contains(Effect.TRUE)) {
                report(
                        latch,
                        NO_VALUE + "The rule then keeps the last value, and neither trips nor releases this latch",
                        PLACEHOLDER);
            }
        }
    }

    private void checkDecision(@Nullable Affected decision, String consequence) {
        if (decision != null && decision.isUndecided()) {
            report(
                    decision,
                    NO_VALUE + "The reading then moves to the dead-letter queue, so " + consequence,
                    PLACEHOLDER);
        }
    }

    private void checkAlarm(Microservice alarm, Map<String, Affected> fields, @Nullable Affected decision) {
        checkDecision(decision, "'" + alarm.name() + "' misses it");
        String when = alarm.setting("when");
        fields.forEach((name, field) -> {
            if (!field.effects().contains(Effect.UNDECIDED) || !(field.setting() instanceof Setting setting)) {
                return;
            }
            if (tagsOfLimits.apply(alarm).contains(name)) {
                report(
                        field,
                        NO_VALUE + "The alarm '" + alarm.name() + "' then can't check its limit",
                        Effect.offValue(setting.text()).replace("false", "true"));
            }
            // A condition takes a failed field for a reader's null, and may ring for that.
            if (fieldsReadBy(when).contains(PartialReadings.rootField(name))
                    && !Effect.of(when, path -> path.equals(name) ? Set.of(Effect.NULL) : Effect.ANY).stream()
                            .allMatch(Effect::isTrue)) {
                report(
                        new Affected(Effect.ANY, new Setting(alarm, "when", when), Set.of(name)),
                        "gets null while %s can't be computed from a broken sensor, so the alarm may not ring",
                        "true");
            }
        });
    }

    private void report(Affected field, String message, String safeValue) {
        if (field.setting() instanceof Setting setting) {
            boolean isKept = objectSetting(setting.rule(), "keep").containsKey(setting.name());
            causesByFinding
                    .computeIfAbsent(
                            new Finding(setting, message, isKept ? PLACEHOLDER : safeValue), _ -> new TreeSet<>())
                    .addAll(field.causes());
        }
    }

    private static Fault warning(Finding finding, Set<String> causes) {
        Setting setting = finding.setting();
        String test = causes.stream()
                .map(path -> (path.matches("[\\p{L}_][\\p{L}\\p{N}_.]*") ? path : "`" + path + "`") + " = null")
                .collect(Collectors.joining(" or "));
        String expression = "%s %s (%s)"
                .formatted(
                        test,
                        finding.safeValue().equals("true") ? "or" : "? " + finding.safeValue() + " :",
                        setting.text().strip().replaceAll("\\s*\\R\\s*", " "));
        return Fault.warning(
                setting.rule().line(),
                "'" + setting.name() + "' of '" + setting.rule().name() + "' "
                        + finding.message().replace("%s", "'" + String.join("' or '", causes) + "'"),
                "%s, write: %s: \"%s\""
                        .formatted(
                                finding.safeValue().equals(PLACEHOLDER)
                                        ? "with the safe value in place of " + PLACEHOLDER
                                        : "if " + finding.safeValue() + " is the safe value",
                                setting.name(),
                                expression.replace("\\", "\\\\").replace("\"", "\\\"")));
    }
}
