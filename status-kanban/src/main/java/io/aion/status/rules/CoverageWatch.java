package io.aion.status.rules;

import io.aion.catalog.Trait;
import io.aion.lists.LimitsFile;
import io.aion.lists.LimitsReader;
import io.aion.lists.TagRanges;
import io.aion.rules.Coverage;
import io.aion.rules.LastReading;
import io.aion.rules.Rule;
import io.aion.rules.RuleState;
import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.SourceGraph;
import io.aion.spring.ServicesView;
import io.aion.status.rules.plan.RuleGroupPlanner;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes the {@link Coverage} of each alarm rule: which of its {@code limits} are actually being checked. Reports a
 * problem for a rule that has unchecked limits, or that mixes the values of several machines.
 *
 * <p>A limit is the allowed range of a tag, one measured value of a machine. A <em>reader</em> is the microservice that
 * reads the machine. A <em>blind spot</em> is a set of limits that are unchecked for one cause, such as a machine that
 * sends no values. Severe problems are reported as {@link StuckQueue}s, because that type also describes an instance's outage.
 */
public final class CoverageWatch {

    /** How long a result is cached. Dashboards poll twice a second, and each computation visits all limits. */
    private static final long CACHE_TTL_MILLIS = 3_000;

    /** How long limits may be unchecked before this is reported. Readers need time to connect after a start. */
    private static final long REPORT_AFTER_MILLIS = 30_000;

    /**
     * The cached value ranges of the tags (measured values) that a rule receives. They reveal limits that can never be
     * exceeded.
     *
     * @param version the rule's senders and the modification times of their tag lists. The lists are reloaded when it
     *     changes
     */
    private record CachedRanges(List<Object> version, TagRanges ranges) {}

    private final Map<String, CachedRanges> rangesByRule = new HashMap<>();
    private final Map<String, LimitsReader.ParsedMachines> machinesByReader = new HashMap<>();
    private final RuleHost ruleHost;
    private final ServicesView services;
    private final Clock clock;
    private final Map<String, Long> uncheckedSinceMillis = new HashMap<>();
    private final Map<String, Long> warningSinceMillis = new HashMap<>();
    private Map<String, Coverage> coverageByRule = Map.of();
    private long computedAtMillis;

    public CoverageWatch(RuleHost ruleHost, ServicesView services, Clock clock) {
        this.ruleHost = ruleHost;
        this.services = services;
        this.clock = clock;
    }

    /**
     * Returns the coverage by rule name, at most 3 s old. A rule whose state has not been loaded counts as checking
     * nothing. An alarm with {@code when} is listed only while it is blind, with one limit for each blind machine.
     */
    public synchronized Map<String, Coverage> current() {
        if (Math.abs(clock.millis() - computedAtMillis) >= CACHE_TTL_MILLIS) {
            computedAtMillis = clock.millis();
            coverageByRule = new TreeMap<>(services.current().microservices().values().stream()
                    .filter(service -> LimitsFile.configuredPath(service).isPresent())
                    .collect(Collectors.toMap(Microservice::name, this::computeCoverage)));
            blindFieldsByRule(true)
                    .forEach((rule, spots) -> coverageByRule.put(rule, new Coverage(spots.size(), spots, Set.of())));
            rangesByRule.keySet().retainAll(coverageByRule.keySet());
            machinesByReader
                    .keySet()
                    .retainAll(services.current().microservices().keySet());
            uncheckedSinceMillis.keySet().retainAll(coverageByRule.keySet());
            warningSinceMillis.keySet().retainAll(coverageByRule.keySet());
        }
        return coverageByRule;
    }

    /**
     * Returns the given stuck queues, plus an entry for each rule that has unchecked limits.
     *
     * <p>A blind spot without a tag affects a whole machine. Such a blind spot is omitted if an upstream microservice,
     * such as the machine's reader, is already listed as stuck.
     */
    public synchronized List<StuckQueue> withCoverageProblems(List<StuckQueue> stuckQueues) {
        List<StuckQueue> all = new ArrayList<>(stuckQueues);
        Set<String> stuckServices =
                stuckQueues.stream().map(StuckQueue::service).collect(Collectors.toSet());
        current().forEach((rule, coverage) -> {
            boolean hasUpstreamOutage = !stuckServices.isEmpty()
                    && RuleGroupPlanner.upstreamOf(services.current(), rule).stream()
                            .anyMatch(stuckServices::contains);
            String text = summarize(
                    coverage,
                    spot -> !coverage.isWarning(spot)
                            && !(hasUpstreamOutage && spot.tag().isEmpty()));
            long uncheckedMillis = millisSince(uncheckedSinceMillis, rule, !text.isEmpty());
            if (uncheckedMillis >= REPORT_AFTER_MILLIS && !stuckServices.contains(rule)) {
                // The service broker polls only the list of stuck queues. So report the problem there, as an outage of
                // instance 1 with no queue figures.
                all.add(new StuckQueue(
                        rule, 1, uncheckedMillis, 0, 0, 0, "", "", StuckQueue.CANNOT_JUDGE_PREFIX + text));
            }
        });
        return all;
    }

    /** Returns the findings that only warn, by rule: mixed origins, fields that can't be computed, and {@linkplain Coverage#isWarning some blind spots}. */
    public synchronized Map<String, String> warnings() {
        Map<String, String> warnings = new TreeMap<>();
        // The setting 'by' names the field that tells machines apart. Only a rule without it can mix their values.
        services.current().microservices().values().stream()
                .filter(rule -> rule.isRule() && rule.setting("by").isEmpty())
                .forEach(rule -> findMixingAlert(rule).ifPresent(text -> warnings.put(rule.name(), text)));
        blindFieldsByRule(false)
                .forEach((rule, spots) -> warnings.merge(
                        rule,
                        "an input has no valid value, so these fields are null: "
                                + spots.stream()
                                        .limit(3)
                                        .map(spot ->
                                                spot.tag() + (spot.machine().isEmpty() ? "" : " of " + spot.machine()))
                                        .collect(Collectors.joining("; "))
                                + ". Check the sensor; machine.faults in the rule's kanban has the reason",
                        (mixing, blind) -> mixing + ". " + blind));
        current().forEach((rule, coverage) -> {
            String text = summarize(coverage, coverage::isWarning);
            if (millisSince(warningSinceMillis, rule, !text.isEmpty()) >= REPORT_AFTER_MILLIS) {
                warnings.merge(rule, text, (mixing, blind) -> mixing + ". " + blind);
            }
        });
        return warnings;
    }

    /** Returns the {@linkplain Rule#blindFields blind fields} of either the alarms or the other rules that have some. */
    private Map<String, List<Coverage.BlindSpot>> blindFieldsByRule(boolean ofAlarms) {
        Map<String, List<Coverage.BlindSpot>> spots = new TreeMap<>();
        services.current().microservices().values().stream()
                .filter(rule -> rule.isRule() && rule.has(Trait.RAISES_ALARMS) == ofAlarms)
                .forEach(rule -> spots.put(
                        rule.name(),
                        readInstances(rule, (logic, _) -> logic.blindFields(clock.millis()))
                                .flatMap(List::stream)
                                .toList()));
        spots.values().removeIf(List::isEmpty);
        return spots;
    }

    private <T> Stream<T> readInstances(Microservice rule, BiFunction<Rule, RuleState, T> reader) {
        return IntStream.rangeClosed(1, rule.scale())
                .boxed()
                .flatMap(number -> ruleHost.readState(new Instance(rule.name(), number), reader).stream());
    }

    /** Names up to three matching blind spots that deserve a health alert. Returns an empty text if there is none. */
    private static String summarize(Coverage coverage, Predicate<Coverage.BlindSpot> filter) {
        String spots = coverage.blind().stream()
                .filter(filter.and(Coverage.BlindSpot::trouble))
                .limit(3)
                .map(Coverage.BlindSpot::text)
                .collect(Collectors.joining(". "));
        return spots.isEmpty()
                ? ""
                : "%d of %d limits are checked. %s. See: aionctl get alarms"
                        .formatted(coverage.checkedCount(), coverage.limits(), spots);
    }

    /** Returns how long a rule's problem has lasted, or 0 if it is over. */
    private static long millisSince(Map<String, Long> startTimes, String rule, boolean isPresent) {
        long nowMillis = System.nanoTime() / 1_000_000;
        startTimes.compute(rule, (_, start) -> isPresent ? Objects.requireNonNullElse(start, nowMillis) : null);
        return nowMillis - startTimes.getOrDefault(rule, nowMillis);
    }

    /** Returns a warning if an instance of the rule mixes the values of several machines, or gets too few frames. */
    private Optional<String> findMixingAlert(Microservice rule) {
        return readInstances(rule, (logic, state) -> logic.healthAlert(state, clock.millis()))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Coverage computeCoverage(Microservice rule) {
        List<LastReading> readings =
                readInstances(rule, Rule::lastReadings).flatMap(List::stream).toList();
        List<String> expectedMachines = new SourceGraph(services.current())
                .expectedMachines(
                        rule,
                        reader -> LimitsReader.readMachineNames(ruleHost.servicesDir(), reader, machinesByReader));
        return Coverage.of(ruleHost.limits(rule.name()), readings, expectedMachines, tagRanges(rule), computedAtMillis);
    }

    private TagRanges tagRanges(Microservice rule) {
        List<Microservice> senders = new SourceGraph(services.current()).senders(rule);
        List<Object> version = new ArrayList<>(senders);
        senders.forEach(sender -> NamedFiles.ofSettings(sender)
                .forEach(tagFile -> version.add(
                        ruleHost.servicesDir().resolve(tagFile).toFile().lastModified())));
        return rangesByRule
                .compute(
                        rule.name(),
                        (_, cached) -> cached != null && cached.version().equals(version)
                                ? cached
                                : new CachedRanges(
                                        version, TagRanges.of(ruleHost.servicesDir(), services.current(), rule)))
                .ranges();
    }
}
