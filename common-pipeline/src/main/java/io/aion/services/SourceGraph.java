package io.aion.services;

import io.aion.catalog.Trait;
import io.aion.rules.InvalidSettingsException;
import io.aion.rules.Limits;
import io.aion.rules.PartialReadings;
import io.aion.rules.Rule;
import io.aion.rules.RuleContext;
import io.aion.rules.Sources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Follows the {@code nextService} edges of a {@code services.yml} backwards, to find out which machines feed a
 * microservice and how often.
 *
 * <p>A source is a built-in microservice that can start flows by itself. An origin is a source, or any microservice
 * without senders. A connector reads either one machine, or several that it lists under {@code machines} or
 * {@code units}.
 *
 * <p>A rule is a built-in microservice that only computes. It can remember fields between kanban ({@code keep}), or
 * aggregate them over time (a window). It groups that state by the field in its setting {@code by}.
 */
public record SourceGraph(ServicesFile file) {

    /**
     * Extra time before a machine counts as silent. It allows a connector to restart, or to wait for another, slow
     * unit.
     */
    private static final long GRACE_MILLIS = 15_000;

    /**
     * Returns the machines whose readings are expected to reach an alarm, because nothing upstream filters them. The
     * list is empty if the alarm has only one origin, or groups by a field other than the machine's name.
     *
     * @param listed returns the names in a connector's {@code machines} file
     */
    public List<String> machines(Microservice rule, Function<Microservice, List<String>> listed) {
        if (!hasManyOrigins(rule) || !Limits.MACHINE.equals(settings(rule).getOrDefault("by", Limits.MACHINE))) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        for (Microservice node : upstream(rule, step -> emitsRegularly(step) && !combines(step))) {
            if (settings(node).get("units") instanceof List<?> units) {
                units.stream()
                        .map(unit -> (Map<?, ?>) unit)
                        .filter(unit -> unit.containsKey("read") || has(node, "read"))
                        .forEach(unit ->
                                names.add(node.name() + "/" + unit.get(unit.containsKey("name") ? "name" : "unit")));
            } else if (node.has(Trait.REACHES_MACHINE) && has(node, "read")) {
                switch (settings(node).get("machines")) {
                    case null -> names.add(node.name());
                    case Map<?, ?> inline -> inline.keySet().forEach(name -> names.add(name.toString()));
                    default -> names.addAll(listed.apply(node));
                }
            }
        }
        return names;
    }

    /** Returns the microservices that send directly to this one. */
    public List<Microservice> senders(Microservice service) {
        return ArrivalOrderAnalysis.senders(file, service);
    }

    /**
     * Returns whether this microservice feeds an alarm that has the setting {@code limits} or {@code for}, directly or
     * through rules. Such an alarm needs even the small changes that a connector's deadband would omit.
     */
    public boolean feedsAlarm(Microservice service) {
        return file.microservices().values().stream()
                .filter(node -> node.has(Trait.RAISES_ALARMS) && (has(node, "limits") || has(node, "for")))
                .anyMatch(alarm -> upstream(alarm, Microservice::isRule).contains(service));
    }

    /**
     * Returns whether a sink can't tell which machine a reading came from. That is so if several machines send it the
     * same tags, and no setting of the sink or of an upstream rule records the machine.
     */
    public boolean losesMachine(Microservice sink) {
        List<Microservice> path = upstream(sink, _ -> true);
        // The sender's name identifies the machine only if each connector reads a single one.
        String sourceFields = path.stream().anyMatch(SourceGraph::readsMany) ? "" : "|\\$sender|machine\\.source";
        // Matches a setting that records the machine, such as {machine.name}, {machine} or {$metadata}.
        Pattern identity = Pattern.compile("machine(\\.name|\\.unit|\\??})|\\$metadata" + sourceFields);
        return OriginMixing.shareTags(origins(sink))
                && path.stream().noneMatch(this::combines)
                && path.stream().allMatch(node -> isOrigin(node) || emitsRegularly(node))
                && Stream.concat(Stream.of(sink), path.stream())
                        .flatMap(node -> settings(node).entrySet().stream())
                        .noneMatch(setting -> !setting.getKey().equals("by")
                                && identity.matcher(setting.toString()).find());
    }

    /**
     * Describes the sources upstream of a rule that keeps values or raises alarms. Returns {@link Sources#NONE} for any
     * other rule.
     */
    Sources sourcesOf(Microservice rule) {
        boolean holdsValues = rule.isWindow() || has(rule, "keep");
        List<Microservice> origins = holdsValues || rule.has(Trait.RAISES_ALARMS) ? origins(rule) : List.of();
        Map<String, String> bySender = new HashMap<>();
        Map<String, String> formerNames = new HashMap<>();
        Map<String, Long> gaps = new HashMap<>();
        boolean limits = has(rule, "limits");
        if (origins.isEmpty()) {
            return Sources.NONE;
        }
        for (Microservice sender : ArrivalOrderAnalysis.senders(file, rule)) {
            List<Microservice> roots = isOrigin(sender) ? List.of(sender) : origins(sender);
            if (roots.size() == 1) {
                bySender.put(sender.name(), roots.getFirst().name());
            }
            List<Microservice> path = isOrigin(sender) ? new ArrayList<>() : upstream(sender, _ -> true);
            path.add(sender);
            long[] intervals =
                    path.stream().mapToLong(SourceGraph::maxInterval).sorted().toArray();
            // An unknown interval (-1) sorts first. If all intervals are known, a machine counts as silent after twice
            // the longest interval plus the grace time.
            if ((limits || holdsValues) && intervals[0] >= 0 && roots.stream().noneMatch(Microservice::isRule)) {
                gaps.put(sender.name(), 2 * intervals[intervals.length - 1] + GRACE_MILLIS);
            }
        }
        origins.stream()
                .filter(node -> !file.formerNames(node.name()).isEmpty())
                .forEach(node -> formerNames.put(
                        node.name(), file.formerNames(node.name()).getFirst()));
        return new Sources(hasManyOrigins(rule), groups(rule), bySender, formerNames, gaps);
    }

    /**
     * Returns whether more than one source, machine or camera feeds the service. A connector with a list of machines
     * counts as two, meaning "several".
     */
    private boolean hasManyOrigins(Microservice service) {
        return origins(service).stream()
                        .mapToInt(node -> readsMany(node) ? 2 : OriginMixing.isKind(node, "camera") ? node.scale() : 1)
                        .sum()
                > 1;
    }

    /**
     * Maps each field that an upstream rule keeps or aggregates to that rule's {@code by}. It walks upstream as long as
     * each microservice has a single sender.
     */
    Map<String, String> groups(Microservice rule) {
        Map<String, String> groups = new HashMap<>();
        Predicate<Microservice> singleSender =
                node -> ArrivalOrderAnalysis.senders(file, node).size() == 1;
        for (Microservice node :
                singleSender.test(rule) ? upstream(rule, singleSender).reversed() : List.<Microservice>of()) {
            String by = node.setting("by");
            if (node.isRule()) {
                object(node, node.isWindow() ? "fields" : "keep")
                        .keySet()
                        .forEach(field -> groups.put(PartialReadings.tag(field.toString()), by));
                // A computed field, or an alarm's result, inherits the 'by' that all its input fields share.
                Map<?, ?> computed = has(node, "when") ? Map.of("alarm", node.setting("when")) : object(node, "set");
                computed.forEach((field, expression) -> {
                    List<String> read = OriginMixing.fieldsOf(expression.toString());
                    if (groups.keySet().containsAll(read)
                            && read.stream().map(groups::get).distinct().count() == 1) {
                        groups.putIfAbsent(
                                PartialReadings.tag(field.toString()), groups.getOrDefault(read.getFirst(), by));
                    }
                });
            }
            // With 'silence' or 'combine', the alarm's result is grouped by the alarm's own 'by' instead.
            if (node.has(Trait.RAISES_ALARMS)
                    && !has(node, "limits")
                    && (has(node, "silence") || node.setting("combine").equals("true"))) {
                groups.put("alarm", by);
            }
        }
        return groups;
    }

    static Map<?, ?> object(Microservice service, String key) {
        return settings(service).get(key) instanceof Map<?, ?> map ? map : Map.of();
    }

    private List<Microservice> origins(Microservice service) {
        return upstream(service, _ -> true).stream().filter(this::isOrigin).toList();
    }

    private boolean isOrigin(Microservice service) {
        return service.has(Trait.SOURCE)
                || ArrivalOrderAnalysis.senders(file, service).isEmpty();
    }

    /**
     * Returns the direct and indirect senders, nearest first. The search does not continue past a source, or past a
     * sender that fails the test. Both are still included.
     */
    List<Microservice> upstream(Microservice service, Predicate<Microservice> through) {
        List<Microservice> found = new ArrayList<>(ArrivalOrderAnalysis.senders(file, service));
        for (int i = 0; i < found.size(); i++) {
            if (!found.get(i).has(Trait.SOURCE) && through.test(found.get(i))) {
                ArrivalOrderAnalysis.senders(file, found.get(i)).stream()
                        .filter(node -> !found.contains(node))
                        .forEach(found::add);
            }
        }
        return found;
    }

    /**
     * Returns the maximum time between two kanban of a service for one machine. Returns 0 if the service forwards each
     * input, and -1 if the interval is unknown.
     */
    private static long maxInterval(Microservice service) {
        Map<String, Object> settings = settings(service);
        if (service.has(Trait.REACHES_MACHINE)) {
            // The fallbacks are the connectors' defaults. With 'onlyChanges', only a deadband guarantees periodic full
            // readings.
            long every = settings.get("every") instanceof Number millis ? millis.longValue() : 1_000;
            long full = 1_000 * (settings.get("fullEvery") instanceof Number seconds ? seconds.longValue() : 60);
            return !Boolean.TRUE.equals(settings.get("onlyChanges"))
                    ? every
                    : has(service, "deadband") ? every + full : -1;
        }
        try {
            return service.isWindow()
                    ? Rule.of("window", settings, RuleContext.NONE).maxDelay()
                    : emitsRegularly(service) ? 0 : -1;
        } catch (InvalidSettingsException e) {
            return -1; // the window's own check reports it
        }
    }

    /**
     * Returns whether a steady input gives a steady output: true for a window, and for a rule that neither filters nor
     * routes.
     */
    private static boolean emitsRegularly(Microservice service) {
        return service.isWindow()
                || (service.isRule()
                        && service.has(Trait.HANDS_ON_EACH)
                        && !has(service, "where")
                        && !has(service, "key"));
    }

    /** Returns whether a rule merges the values of several origins instead of grouping them by machine. */
    private boolean combines(Microservice service) {
        return (service.isWindow() || (service.isRule() && has(service, "keep")))
                && !List.<Object>of(Limits.MACHINE, "machine.unit")
                        .contains(settings(service).getOrDefault("by", ""))
                && hasManyOrigins(service);
    }

    private static boolean readsMany(Microservice service) {
        return has(service, "machines") || has(service, "units");
    }

    private static boolean has(Microservice service, String key) {
        return settings(service).containsKey(key);
    }

    static Map<String, Object> settings(Microservice service) {
        return service.readyMade().map(ReadyMade::settings).orElse(Map.of());
    }
}
