package io.aion.services;

import static io.aion.services.OriginSettings.fieldsReadBy;
import static io.aion.services.OriginSettings.isCombined;
import static io.aion.services.OriginSettings.machineNames;
import static io.aion.services.OriginSettings.mayShareTags;
import static io.aion.services.OriginSettings.objectSetting;
import static io.aion.services.OriginSettings.readsSeveralMachines;

import io.aion.catalog.Trait;
import io.aion.rules.InvalidSettingsException;
import io.aion.rules.LimitTable;
import io.aion.rules.PartialReadings;
import io.aion.rules.Rule;
import io.aion.rules.RuleContext;
import io.aion.rules.RuleSources;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the {@code nextService} edges of a {@code services.yml} backwards, to find out which machines feed a
 * microservice and how often, and where a rule mixes them.
 *
 * <p>An <em>origin</em> is a microservice at which kanban enter the graph. It either has no senders, or is a
 * {@linkplain Trait#SOURCE source} that produces kanban by itself. A connector reads either one machine, or several
 * that it lists under {@code machines} or {@code units}.
 *
 * <p>A rule is a built-in microservice that only computes. It can remember fields between kanban ({@code keep}), or
 * aggregate them over time (a window). It groups that state by the field in its setting {@code by}.
 *
 * @param sendersByName the direct senders of each microservice, in file order
 */
public record SourceGraph(ServicesFile file, Map<String, List<Microservice>> sendersByName) {

    /** Indexes the edges of a file. */
    public SourceGraph(ServicesFile file) {
        this(file, file.sendersByName());
    }

    /** A warning that a rule mixes values, and what to write instead. */
    public record MixingWarning(String message, String hint) {}

    /** Returns a warning if the rule mixes origins, or anything else that is kept apart before it. */
    public Optional<MixingWarning> mixingWarning(Microservice rule) {
        return new MixingWarnings(this, rule, new InheritedGroups(this, rule)).first();
    }

    /**
     * Returns a warning for each rule that takes two machines for one, because two readers use the same name.
     *
     * @param namesInFile returns the names in a reader's file of machines
     * @param tagsInFile returns the names in a reader's tag list
     */
    public List<Fault> sharedMachineWarnings(
            Function<Microservice, Collection<String>> namesInFile,
            Function<Microservice, Collection<String>> tagsInFile) {
        return file.microservices().values().stream()
                .flatMap(rule -> new SharedMachines(this, rule).warning(namesInFile, tagsInFile).stream())
                .toList();
    }

    /**
     * Returns a warning for each rule through which a broken sensor or an unreachable machine hides or clears an alarm,
     * or affects a command to a machine.
     *
     * @param tagsOfLimits returns the tags in an alarm's list of limits
     */
    public List<Fault> badValueWarnings(Function<Microservice, Collection<String>> tagsOfLimits) {
        BadValueWarnings warnings = new BadValueWarnings(this, tagsOfLimits);
        return Stream.concat(
                        file.microservices().values().stream().flatMap(rule -> warnings.first(rule).stream()),
                        new SafeValueWarnings(this, tagsOfLimits).list().stream())
                .toList();
    }

    /** Returns the MQTT levels and inherited fields whose values each get a separate alarm from a rule without {@code by}. */
    public List<String> splittingFields(Microservice rule) {
        InheritedGroups inherited = new InheritedGroups(this, rule);
        return Stream.concat(
                        inherited
                                .originFields()
                                .filter(field -> !inherited.compared().data().contains(field))
                                .filter(field -> !field.equals("camera")
                                        || inherited.compared().all().contains(field)),
                        inherited.fields().stream().filter(field -> !field.equals(RuleSources.SENDING_ALARM)))
                .distinct()
                .toList();
    }

    /**
     * Returns the machines whose readings are expected to reach an alarm, because nothing upstream filters them. The
     * list is empty if the alarm has only one origin, or groups by a field other than the machine's name.
     *
     * @param machinesInFile returns the names in a connector's {@code machines} file
     */
    public List<String> expectedMachines(Microservice rule, Function<Microservice, List<String>> machinesInFile) {
        if (!hasManyOrigins(rule)
                || !LimitTable.MACHINE_FIELD.equals(rule.settings().getOrDefault("by", LimitTable.MACHINE_FIELD))) {
            return List.of();
        }
        List<String> names = new ArrayList<>();
        for (Microservice node : upstream(rule, service -> emitsRegularly(service) && !mergesOrigins(service))) {
            if (node.settings().get("units") instanceof List<?> units) {
                units.stream()
                        .map(unit -> (Map<?, ?>) unit)
                        .filter(unit -> unit.containsKey("read") || node.hasSetting("read"))
                        .forEach(unit ->
                                names.add(node.name() + "/" + unit.get(unit.containsKey("name") ? "name" : "unit")));
            } else if (node.has(Trait.REACHES_MACHINE) && node.hasSetting("read")) {
                names.addAll(machineNames(node, machinesInFile));
            }
        }
        return names;
    }

    /** Returns the microservices that send directly to this one. */
    public List<Microservice> senders(Microservice service) {
        return sendersByName.getOrDefault(service.name(), List.of());
    }

    /**
     * Returns the named microservice and all that feed it, back to its origins. A sender of commands to a source does
     * not feed that source. The list is empty if the name is unknown.
     */
    public List<Microservice> pathTo(String name) {
        return file.microservice(name).stream()
                .flatMap(last -> Stream.concat(
                        Stream.of(last), isOrigin(last) ? Stream.of() : upstream(last, _ -> true).stream()))
                .toList();
    }

    /** Returns the names of the {@code sparkplug} connectors that need to know when a connector's machine is gone. */
    public List<String> outageReaders(Microservice connector) {
        return file.microservices().values().stream()
                .filter(node -> connector.has(Trait.REACHES_MACHINE) && node.isKind("sparkplug"))
                .filter(node -> upstream(node, sender -> !sender.isWindow()).contains(connector))
                .map(Microservice::name)
                .toList();
    }

    /** Returns the senders of a {@code sparkplug} connector that may send nothing for a reading, as an alarm does. */
    public List<String> filteringSenders(Microservice service) {
        return senders(service).stream()
                .map(Microservice::name)
                .filter(name -> service.isKind("sparkplug")
                        && pathTo(name).stream().anyMatch(node -> !isOrigin(node) && !sendsEachChange(node)))
                .toList();
    }

    /** Returns whether a microservice is a connector that sends only changes, or a rule that passes on every kanban. */
    public boolean sendsEachChange(Microservice node) {
        return isOrigin(node) ? node.setting("onlyChanges").equals("true") : maxIntervalMillis(node) == 0;
    }

    /**
     * Returns a microservice and those that decide when it sends. A rule sends when its senders do, unless it is a
     * window. Beyond its direct senders, that applies only along rules that neither filter nor route.
     */
    public List<Microservice> timingSources(Microservice service) {
        Predicate<Microservice> forwardsAll = node -> !node.isWindow() && emitsRegularly(node);
        List<Microservice> result = new ArrayList<>(List.of(service));
        if (service.isRule() && !service.isWindow()) {
            result.addAll(upstream(service, node -> forwardsAll.test(service) && forwardsAll.test(node)));
        }
        return result;
    }

    /**
     * Returns whether this microservice feeds an alarm that has the setting {@code limits} or {@code for}, directly or
     * through rules. Such an alarm needs even the small changes that a connector's deadband would omit.
     */
    public boolean feedsAlarm(Microservice service) {
        return file.microservices().values().stream()
                .filter(node -> node.has(Trait.RAISES_ALARMS) && (node.hasSetting("limits") || node.hasSetting("for")))
                .anyMatch(alarm -> upstream(alarm, Microservice::isRule).contains(service));
    }

    /**
     * Returns whether a sink can't tell which machine a reading came from. That is so if several machines send it the
     * same tags, and no setting of the sink or of an upstream rule records the machine.
     */
    public boolean losesMachineIdentity(Microservice sink) {
        List<Microservice> upstreamServices = upstream(sink, _ -> true);
        // The sender's name identifies the machine only if each connector reads a single machine.
        String senderAlternatives = upstreamServices.stream().anyMatch(OriginSettings::readsSeveralMachines)
                ? ""
                : "|\\$sender|machine\\.source";
        // Matches a setting that records the machine, such as {machine.name}, {machine} or {$metadata}.
        Pattern machineReference = Pattern.compile("machine(\\.name|\\.unit|\\??})|\\$metadata" + senderAlternatives);
        return mayShareTags(origins(sink))
                && upstreamServices.stream().noneMatch(this::mergesOrigins)
                && upstreamServices.stream().allMatch(node -> isOrigin(node) || emitsRegularly(node))
                && Stream.concat(Stream.of(sink), upstreamServices.stream())
                        .flatMap(node -> node.settings().entrySet().stream())
                        .noneMatch(setting -> !setting.getKey().equals("by")
                                && machineReference.matcher(setting.toString()).find());
    }

    /**
     * Describes the sources upstream of a rule that keeps values or raises alarms. Returns {@link RuleSources#NONE} for any
     * other rule.
     */
    public RuleSources sourcesOf(Microservice rule) {
        boolean holdsValues = rule.isWindow() || rule.hasSetting("keep");
        List<Microservice> origins = holdsValues || rule.has(Trait.RAISES_ALARMS) ? origins(rule) : List.of();
        Map<String, String> originBySender = new HashMap<>();
        Map<String, String> formerNames = new HashMap<>();
        Map<String, Long> maxGapMillisBySender = new HashMap<>();
        Map<String, Long> intervalBySender = new HashMap<>();
        boolean hasLimits = rule.hasSetting("limits");
        if (origins.isEmpty()) {
            return RuleSources.NONE;
        }
        for (Microservice sender : senders(rule)) {
            List<Microservice> path = pathTo(sender.name());
            List<Microservice> senderOrigins = isOrigin(sender) ? List.of(sender) : origins(sender);
            if (senderOrigins.size() == 1) {
                originBySender.put(sender.name(), senderOrigins.getFirst().name());
            }
            long[] intervals = path.stream()
                    .mapToLong(SourceGraph::maxIntervalMillis)
                    .sorted()
                    .toArray();
            // An unknown interval (-1) sorts first. If all intervals are known and none of the sender's origins is a
            // rule, a machine counts as silent after twice the longest interval plus the grace time.
            if (intervals[0] >= 0 && senderOrigins.stream().noneMatch(Microservice::isRule)) {
                maxGapMillisBySender.put(sender.name(), RuleSources.maxGapOf(intervals[intervals.length - 1]));
            } else if (!hasLimits && !holdsValues && path.stream().allMatch(this::sendsEachChange)) {
                // A broken value is sent only once, so an alarm must stay blind until the next one.
                maxGapMillisBySender.put(sender.name(), Long.MAX_VALUE / 2);
            }
            if (rule.isWindow()) {
                intervalBySender.put(sender.name(), new ReadingIntervals(this).between(sender, rule));
            }
        }
        origins.stream()
                .filter(node -> !file.formerNames(node.name()).isEmpty())
                .forEach(node -> formerNames.put(
                        node.name(), file.formerNames(node.name()).getFirst()));
        return new RuleSources(
                hasManyOrigins(rule),
                groupingByField(rule),
                originBySender,
                formerNames,
                maxGapMillisBySender,
                intervalBySender,
                rule.isWindow() ? new CounterOwners(this).of(rule) : Map.of(),
                new InheritedGroups(this, rule).fields(),
                new SharedMachines(this, rule).unsharedTags());
    }

    /**
     * Returns whether more than one source, machine or camera feeds the service. A connector with a list of machines
     * counts as two, meaning "several".
     */
    public boolean hasManyOrigins(Microservice service) {
        return origins(service).stream()
                        .mapToInt(node -> readsSeveralMachines(node) ? 2 : node.isKind("camera") ? node.scale() : 1)
                        .sum()
                > 1;
    }

    /**
     * Maps each field that an upstream rule keeps or aggregates to that rule's {@code by}. It walks upstream as long as
     * each microservice has a single sender.
     */
    Map<String, String> groupingByField(Microservice rule) {
        Map<String, String> groupings = new HashMap<>();
        Predicate<Microservice> hasSingleSender = node -> senders(node).size() == 1;
        // Visit the farthest microservice first, so that nearer rules override it.
        for (Microservice node :
                hasSingleSender.test(rule) ? upstream(rule, hasSingleSender).reversed() : List.<Microservice>of()) {
            String by = node.setting("by");
            if (node.isRule()) {
                objectSetting(node, node.isWindow() ? "fields" : "keep")
                        .keySet()
                        .forEach(field -> groupings.put(PartialReadings.rootField(field.toString()), by));
                // A computed field, or an alarm's result, inherits the 'by' that all its input fields share.
                Map<?, ?> computed =
                        node.hasSetting("when") ? Map.of("alarm", node.setting("when")) : objectSetting(node, "set");
                computed.forEach((field, expression) -> {
                    List<String> inputFields = fieldsReadBy(expression.toString());
                    if (groupings.keySet().containsAll(inputFields)
                            && inputFields.stream()
                                            .map(groupings::get)
                                            .distinct()
                                            .count()
                                    == 1) {
                        groupings.putIfAbsent(
                                PartialReadings.rootField(field.toString()),
                                groupings.getOrDefault(inputFields.getFirst(), by));
                    }
                });
            }
            // With 'silence' or 'combine', the alarm's result is grouped by the alarm's own 'by' instead.
            if (node.has(Trait.RAISES_ALARMS)
                    && !node.hasSetting("limits")
                    && (node.hasSetting("silence") || isCombined(node))) {
                groupings.put("alarm", by);
            }
        }
        return groupings;
    }

    private List<Microservice> origins(Microservice service) {
        return upstream(service, _ -> true).stream().filter(this::isOrigin).toList();
    }

    boolean isOrigin(Microservice service) {
        return service.has(Trait.SOURCE) || senders(service).isEmpty();
    }

    /**
     * Returns the direct and indirect senders, nearest first. The search does not continue past a source, or past a
     * sender that fails the test. Both are still included.
     */
    List<Microservice> upstream(Microservice service, Predicate<Microservice> shouldContinuePast) {
        List<Microservice> senders = new ArrayList<>(senders(service));
        Set<String> names = senders.stream().map(Microservice::name).collect(Collectors.toSet());
        for (int i = 0; i < senders.size(); i++) {
            if (!senders.get(i).has(Trait.SOURCE) && shouldContinuePast.test(senders.get(i))) {
                // Not a stream, because a chain of 300 rules takes this step very often.
                for (Microservice node : senders(senders.get(i))) {
                    if (names.add(node.name())) {
                        senders.add(node);
                    }
                }
            }
        }
        return senders;
    }

    /**
     * Returns the maximum time between two kanban of a service for one machine. Returns 0 if the service forwards each
     * input, and -1 if the interval is unknown.
     */
    public static long maxIntervalMillis(Microservice service) {
        Map<String, Object> settings = service.settings();
        if (service.has(Trait.REACHES_MACHINE)) {
            // The fallbacks are the connectors' defaults. With 'onlyChanges', only a deadband guarantees periodic full
            // readings.
            long pollMillis = settings.get("every") instanceof Number millis ? millis.longValue() : 1_000;
            long fullReadingMillis =
                    1_000 * (settings.get("fullEvery") instanceof Number seconds ? seconds.longValue() : 60);
            return !Boolean.TRUE.equals(settings.get("onlyChanges"))
                    ? pollMillis
                    : service.hasSetting("deadband") ? pollMillis + fullReadingMillis : -1;
        }
        try {
            return service.isWindow()
                    ? Rule.of("window", settings, RuleContext.NONE).maxDelayMillis()
                    : emitsRegularly(service) ? 0 : -1;
        } catch (InvalidSettingsException e) {
            return -1; // The window's own validation reports this error.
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
                        && !service.hasSetting("where")
                        && !service.hasSetting("key"));
    }

    /** Returns whether a rule merges the values of several origins instead of grouping them by machine. */
    private boolean mergesOrigins(Microservice service) {
        return (service.isWindow() || (service.isRule() && service.hasSetting("keep")))
                && !List.<Object>of(LimitTable.MACHINE_FIELD, "machine.unit")
                        .contains(service.settings().getOrDefault("by", ""))
                && hasManyOrigins(service);
    }
}
