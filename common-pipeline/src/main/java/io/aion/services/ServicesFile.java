package io.aion.services;

import io.aion.catalog.Trait;
import io.aion.rules.LimitTable;
import io.aion.rules.Rule;
import io.aion.rules.RuleContext;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A parsed and valid {@code services.yml}. A master is a device that manages other devices, its workers. It gives each
 * worker a part, which is a {@code services.yml} with that worker's microservices.
 *
 * @param deviceName the name of this device, or empty if the file has none
 * @param debug whether microservices are told to be verbose
 * @param timeZone the plant's time zone, if any
 * @param devices the other devices by name, in file order
 * @param microservices the microservices by name, in file order
 * @param pages the user's web pages by name, in file order
 * @param aionArchives the master's folder with the AION release for its workers; empty if the workers keep their
 *     installed release
 * @param trouble the recipients of health alerts
 * @param programs in a worker's part, the version ID of each folder from the master ({@link ProgramPins}); otherwise
 *     empty
 * @param renames the microservice renames in this file and in its {@linkplain #withRenamesOf earlier versions}
 */
public record ServicesFile(
        String deviceName,
        boolean debug,
        Optional<ZoneId> timeZone,
        Map<String, Device> devices,
        Map<String, Microservice> microservices,
        Map<String, UserPage> pages,
        String aionArchives,
        TroubleTargets trouble,
        Map<String, String> programs,
        Renames renames) {

    /** The environment variable that passes {@link #timeZone} to programs, if the file has one. */
    public static final String TIME_ZONE_VARIABLE = "AION_TIME_ZONE";

    private static final Pattern INSTANCE_NAME = Pattern.compile("(.+)-([0-9]{3})");
    private static final ServicesFile EMPTY = new ServicesFile("", false, Map.of(), Map.of());

    public ServicesFile {
        devices = OrderedMaps.copy(devices);
        microservices = OrderedMaps.copy(microservices);
        pages = OrderedMaps.copy(pages);
        programs = OrderedMaps.copy(programs);
        renames = renames.afterApplying(microservices);
    }

    /** Creates a file without a history of renames. */
    public ServicesFile(
            String deviceName,
            boolean debug,
            Optional<ZoneId> timeZone,
            Map<String, Device> devices,
            Map<String, Microservice> microservices,
            Map<String, UserPage> pages,
            String aionArchives,
            TroubleTargets trouble,
            Map<String, String> programs) {
        this(deviceName, debug, timeZone, devices, microservices, pages, aionArchives, trouble, programs, Renames.NONE);
    }

    /** Creates a file without a time zone, pages or pinned programs. */
    public ServicesFile(
            String deviceName, boolean debug, Map<String, Device> devices, Map<String, Microservice> microservices) {
        this(deviceName, debug, Optional.empty(), devices, microservices, Map.of(), "", TroubleTargets.NONE, Map.of());
    }

    /** Returns a file without any microservices. */
    public static ServicesFile empty() {
        return EMPTY;
    }

    /**
     * Returns a copy with the given pins (version IDs by folder) as its {@link #programs}, omitting folders that this
     * file does not use.
     */
    public ServicesFile withPrograms(Map<String, String> pins) {
        Map<String, String> used = new TreeMap<>();
        microservices.values().forEach(service -> used.putAll(ProgramFolders.pinsOf(service, pins)));
        releaseFolder()
                .filter(folder -> !pins.getOrDefault(folder, ProgramPins.NONE).equals(ProgramPins.NONE))
                .ifPresent(folder -> used.put(folder, pins.get(folder)));
        return new ServicesFile(
                deviceName, debug, timeZone, devices, microservices, pages, aionArchives, trouble, used, renames);
    }

    /**
     * Returns a copy that continues the renames of the previous file, so that returning to a former name counts as a
     * rename.
     */
    public ServicesFile withRenamesOf(ServicesFile previous) {
        return new ServicesFile(
                deviceName,
                debug,
                timeZone,
                devices,
                microservices,
                pages,
                aionArchives,
                trouble,
                programs,
                previous.renames);
    }

    /** Returns the renamed microservices by each of their former names, most recent first. */
    public Map<String, Microservice> servicesByFormerName() {
        Map<String, Microservice> services = new LinkedHashMap<>();
        renames.latestNames()
                .forEach((former, name) -> microservice(name).ifPresent(service -> services.put(former, service)));
        return services;
    }

    /** Returns the former names of a microservice, most recent first. */
    public List<String> formerNames(String name) {
        return renames.latestNames().keySet().stream()
                .filter(former -> name.equals(renames.latestNames().get(former)))
                .toList();
    }

    /** Returns {@link #aionArchives} as a folder name of {@link ProgramFolders}. */
    public Optional<String> releaseFolder() {
        return aionArchives.isEmpty() ? Optional.empty() : Optional.of("./" + aionArchives);
    }

    /** Returns the version ID of {@link #releaseFolder} in a worker's part, if the master delivers that folder. */
    public Optional<String> releaseId() {
        return releaseFolder().map(programs::get);
    }

    /** Returns the microservice with the given name, if any. */
    public Optional<Microservice> microservice(String name) {
        return Optional.ofNullable(microservices.get(name));
    }

    /** Returns whether a microservice with the given name exists and meets the condition. */
    public boolean hasMicroservice(String name, Predicate<Microservice> condition) {
        return microservice(name).filter(condition).isPresent();
    }

    /**
     * Returns the microservices of this file that a sender lists under the accepted connection keys. The result is not
     * a stream, because recursing inside one would overflow the stack in a long chain.
     */
    public List<Microservice> receivers(Microservice sender, Predicate<String> acceptsKey) {
        return sender.nextService().entrySet().stream()
                .filter(route -> acceptsKey.test(route.getKey()))
                .flatMap(route -> route.getValue().stream())
                .flatMap(next -> microservice(next.name()).stream())
                .toList();
    }

    /** Returns the microservices that send directly to each name, in file order. */
    Map<String, List<Microservice>> sendersByName() {
        Map<String, List<Microservice>> senders = new HashMap<>();
        for (Microservice sender : microservices.values()) {
            Set<String> targets = new HashSet<>();
            sender.nextService().values().forEach(entry -> entry.forEach(next -> targets.add(next.name())));
            targets.forEach(name ->
                    senders.computeIfAbsent(name, _ -> new ArrayList<>()).add(sender));
        }
        return senders;
    }

    /** Creates the rule for a microservice, which must {@linkplain Microservice#isRule be a rule}. */
    public Rule createRule(Microservice service) {
        return createRule(service, LimitTable.NONE);
    }

    /** Creates the rule for a microservice, with the content of its {@code limits} file. */
    public Rule createRule(Microservice service, LimitTable limits) {
        ReadyMade readyMade = service.readyMade().orElseThrow();
        return Rule.of(readyMade.name(), readyMade.settings(), ruleContext(service, limits));
    }

    /** Returns the context that this file provides to one of its rules. */
    public RuleContext ruleContext(Microservice service, LimitTable limits) {
        return ruleContext(service, limits, new SourceGraph(this));
    }

    /** Like {@link #ruleContext(Microservice, LimitTable)}, for callers that reuse this file's graph for many rules. */
    public RuleContext ruleContext(Microservice service, LimitTable limits, SourceGraph graph) {
        boolean triggersQuery = receivers(service, _ -> true).stream().anyMatch(next -> next.hasSetting("query"));
        return new RuleContext(
                timeZone,
                triggersQuery,
                mayFeedCompute(service, new HashSet<>()),
                limits,
                ArrivalOrderAnalysis.analyze(graph, service),
                graph.sourcesOf(service));
    }

    /** A receiver on another device counts, because its settings are unknown here. */
    private boolean mayFeedCompute(Microservice service, Set<String> visited) {
        return service.nextService().values().stream()
                .flatMap(List::stream)
                .anyMatch(next -> microservice(next.name())
                        .filter(_ -> next.device().isEmpty())
                        .map(receiver -> receiver.isKind("compute")
                                || (!receiver.has(Trait.SOURCE)
                                        && visited.add(receiver.name())
                                        && mayFeedCompute(receiver, visited)))
                        .orElse(true));
    }

    /**
     * Returns a hint to append to a message about an unknown microservice, or an empty string. The hint starts with a
     * space. It suggests a similar name, or explains an instance name such as {@code camera-002}.
     */
    public String suggestionFor(String name) {
        Matcher instance = INSTANCE_NAME.matcher(name);
        if (instance.matches() && microservices.containsKey(instance.group(1))) {
            return " (it is number " + Integer.parseInt(instance.group(2)) + " of " + instance.group(1) + ")";
        }
        return Spelling.suggestion(name, microservices.keySet());
    }
}
