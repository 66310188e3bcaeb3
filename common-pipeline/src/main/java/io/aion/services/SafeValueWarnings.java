package io.aion.services;

import static io.aion.services.OriginSettings.fieldsReadBy;
import static io.aion.services.OriginSettings.isKind;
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
    private record Affected(Set<Effect> effects, @Nullable Setting setting, Set<String> causes) {}

    /** A warning whose message and hint still lack the tested fields. */
    private record Finding(Setting setting, String message, String safeValue) {}

    private final SourceGraph graph;
    private final Function<Microservice, Collection<String>> tagsOfLimits;
    private final Map<String, List<String>> fieldsByExpression = new HashMap<>();
    private final Set<List<Object>> visited = new HashSet<>();
    private final Map<Finding, Set<String>> causesByFinding = new LinkedHashMap<>();

    SafeValueWarnings(SourceGraph graph, Function<Microservice, Collection<String>> tagsOfLimits) {
        this.graph = graph;
        this.tagsOfLimits = tagsOfLimits;
    }

    List<Fault> list() {
        Collection<Microservice> services = graph.file().microservices().values();
        Set<String> read = new TreeSet<>();
        Set<String> own = new HashSet<>(Set.of("machine", "window", "alarm"));
        for (Microservice rule :
                services.stream().filter(node -> isKind(node, "compute")).toList()) {
            Stream.concat(
                            objectSetting(rule, "set").values().stream(),
                            Stream.of(rule.setting("where"), rule.setting("key")))
                    .forEach(text -> read.addAll(fieldsOf(text.toString())));
            objectSetting(rule, "set").keySet().forEach(field -> own.add(PartialReadings.rootField(field.toString())));
        }
        // A tag list may have any field that no rule computes.
        services.forEach(reader -> OriginSettings.tagsByMachine(reader)
                .filter(tags -> !tags.isEmpty()
                        || !reader.setting("read").isEmpty()
                        || OriginSettings.hasSetting(reader, "units"))
                .distinct()
                .flatMap(tags ->
                        read.stream().filter(tag -> tags.isEmpty() ? !own.contains(tag) : tags.containsKey(tag)))
                .forEach(tag -> send(reader, Map.of(tag, new Affected(Set.of(Effect.NULL), null, Set.of(tag))), null)));
        return causesByFinding.entrySet().stream()
                .map(entry -> warning(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** @param blocked the {@code key} or {@code where} that may already have rejected the reading, if any */
    private void send(Microservice sender, Map<String, Affected> fields, @Nullable Affected blocked) {
        sender.nextService().entrySet().stream()
                .filter(route -> sender.isRule() || !Set.of("offline", "online").contains(route.getKey()))
                .flatMap(route -> route.getValue().stream())
                .flatMap(next -> graph.file().microservice(next.name()).stream())
                .filter(receiver -> visited.add(List.of(receiver.name(), fields, blocked == null ? "" : blocked)))
                .forEach(receiver -> {
                    if (isKind(receiver, "compute")) {
                        compute(receiver, new HashMap<>(fields), blocked);
                    } else if (receiver.isWindow()) {
                        send(receiver, aggregate(receiver, fields), blocked);
                    } else if (receiver.has(Trait.RAISES_ALARMS)) {
                        checkAlarm(receiver, fields, blocked);
                    } else if (receiver.has(Trait.REACHES_MACHINE)) {
                        checkWrites(receiver, fields, blocked);
                    }
                });
    }

    private void compute(Microservice rule, Map<String, Affected> fields, @Nullable Affected blockedBefore) {
        Affected where = evaluate(new Setting(rule, "where", rule.setting("where")), fields);
        // A filter accepts a failed field that it only tests with $exists.
        boolean isUndecided = isUndecided(where)
                && !FieldsRead.analyze(rule.setting("where")).optional().containsAll(where.causes());
        if (!isUndecided(where) && where.effects().stream().noneMatch(Effect::isTrue)) {
            return;
        }
        objectSetting(rule, "set").forEach((field, text) -> {
            Affected result = evaluate(new Setting(rule, field.toString(), text.toString()), fields);
            fields.compute(field.toString(), (_, _) -> Effect.ANY.containsAll(result.effects()) ? null : result);
        });
        Affected key = evaluate(new Setting(rule, "key", rule.setting("key")), fields);
        if (OriginSettings.settings(rule).get("drop") instanceof List<?> dropped) {
            dropped.forEach(fields::remove);
        }
        if (!key.effects().equals(Set.of(Effect.BROKEN))) {
            send(rule, fields, isUndecided ? where : isUndecided(key) ? key : blockedBefore);
        }
    }

    private static boolean isUndecided(Affected decision) {
        return decision.effects().stream().anyMatch(effect -> effect.asCondition() == Effect.UNDECIDED);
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
        if (fieldsOf(setting.text()).stream().noneMatch(roots::contains)) {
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

    private void checkWrites(Microservice writer, Map<String, Affected> fields, @Nullable Affected blocked) {
        Set<String> written = new TreeSet<>();
        List<?> units = OriginSettings.settings(writer).get("units") instanceof List<?> list ? list : List.of();
        Stream.concat(Stream.of(OriginSettings.settings(writer)), units.stream().map(unit -> (Map<?, ?>) unit))
                .forEach(unit -> {
                    if (unit.get("write") instanceof Map<?, ?> names) {
                        names.keySet().forEach(name -> written.add(name.toString()));
                    }
                });
        report(
                blocked,
                "The reading then moves to the dead-letter queue, so the machine of '%s' keeps its last values"
                        .formatted(writer.name()),
                "");
        for (String name : written) {
            Affected field = fields.get(name);
            List<String> others =
                    written.stream().filter(other -> !other.equals(name)).toList();
            if (field != null && field.effects().contains(Effect.UNDECIDED)) {
                report(
                        field,
                        "'%s' then writes nothing, so the machine keeps its last value of '%s'"
                                        .formatted(writer.name(), name)
                                + (others.isEmpty()
                                        ? ""
                                        : ". This also blocks '%s' in the same kanban"
                                                .formatted(String.join("', '", others))),
                        "false");
            } else if (field != null && field.effects().contains(Effect.TRUE_BY_NULL) && field.setting() != null) {
                String message =
                        "'%s' of '%s' can become true while %%s is unreadable, because its null counts as false. '%s' then writes this value to the machine"
                                .formatted(name, field.setting().rule().name(), writer.name());
                causesByFinding
                        .computeIfAbsent(new Finding(field.setting(), message, "false"), _ -> new TreeSet<>())
                        .addAll(field.causes());
            }
        }
    }

    private void checkAlarm(Microservice alarm, Map<String, Affected> fields, @Nullable Affected blocked) {
        report(
                blocked,
                "The reading then moves to the dead-letter queue, so '%s' misses it".formatted(alarm.name()),
                "");
        String when = alarm.setting("when");
        fields.forEach((name, field) -> {
            // A condition takes a failed field for a reader's null, and may ring for that.
            boolean isSilenced = fieldsOf(when).contains(PartialReadings.rootField(name))
                    ? !Effect.of(when, path -> path.equals(name) ? Set.of(Effect.NULL) : Effect.ANY).stream()
                            .allMatch(Effect::isTrue)
                    : tagsOfLimits.apply(alarm).contains(name);
            if (isSilenced && field.effects().contains(Effect.UNDECIDED)) {
                report(field, "The alarm '%s' then gets null, and may not ring".formatted(alarm.name()), "true");
            }
        });
    }

    private void report(@Nullable Affected field, String consequence, String safeValue) {
        if (field != null && field.setting() instanceof Setting setting) {
            String message = "'%s' of '%s' has no value while %%s can't be computed from a broken sensor. %s"
                    .formatted(setting.name(), setting.rule().name(), consequence);
            String value = !safeValue.isEmpty() ? safeValue : setting.name().equals("key") ? "'default'" : "true";
            causesByFinding
                    .computeIfAbsent(new Finding(setting, message, value), _ -> new TreeSet<>())
                    .addAll(field.causes());
        }
    }

    private static Fault warning(Finding finding, Set<String> causes) {
        Setting setting = finding.setting();
        String test = causes.stream()
                .map(path -> (path.matches("[\\p{L}_][\\p{L}\\p{N}_.]*") ? path : "`" + path + "`") + " = null")
                .collect(Collectors.joining(" or "));
        String expression = "%s ? %s : (%s)"
                .formatted(test, finding.safeValue(), setting.text().strip().replaceAll("\\s*\\R\\s*", " "));
        return Fault.warning(
                setting.rule().line(),
                finding.message().replace("%s", "'" + String.join("' or '", causes) + "'"),
                "if %s is the safe value, write: %s: \"%s\""
                        .formatted(
                                finding.safeValue(),
                                setting.name(),
                                expression.replace("\\", "\\\\").replace("\"", "\\\"")));
    }

    private List<String> fieldsOf(String expression) {
        return fieldsByExpression.computeIfAbsent(expression, _ -> fieldsReadBy(expression));
    }
}
