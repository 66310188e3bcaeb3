package io.aion.status.rules;

import io.aion.lists.LimitsFile;
import io.aion.lists.LimitsReader;
import io.aion.lists.TagRanges;
import io.aion.rules.Coverage;
import io.aion.rules.LastReading;
import io.aion.rules.Rule;
import io.aion.services.Microservice;
import io.aion.services.NamedFiles;
import io.aion.services.SourceGraph;
import io.aion.spring.ServicesView;
import io.aion.status.rules.plan.RuleGroups;
import io.aion.topology.Names.Instance;
import io.aion.topology.StuckQueue;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Computes the {@link Coverage} of each alarm rule: which of its {@code limits} are actually being checked. Reports a
 * problem for a rule that has unchecked ("blind") limits, or that mixes the values of several machines.
 *
 * <p>A limit is the allowed range of a tag, one measured value of a machine. A <em>reader</em> is the microservice that
 * reads the machine. A <em>gap</em> is a set of limits that are unchecked for one cause, such as a machine that sends
 * no values. Problems are reported as {@link StuckQueue}s, because that type also describes an instance's outage.
 */
public final class CoverageWatch {

    /** How long a result is cached. Dashboards poll twice a second, and each computation visits all limits. */
    private static final long MAX_AGE = 3_000;

    /** How long limits may be unchecked before this is reported. Readers need time to connect after a start. */
    private static final long TROUBLE_AFTER = 30_000;

    /**
     * The cached value ranges of the tags (measured values) that a rule receives. They reveal limits that can never be
     * exceeded.
     *
     * @param version the rule's senders and the modification times of their tag lists. The lists are reloaded when it
     *     changes
     */
    private record Ranges(List<Object> version, TagRanges tags) {}

    private final Map<String, Ranges> ranges = new HashMap<>();
    private final RuleHost rules;
    private final ServicesView file;
    private final Clock clock;
    private final Map<String, Long> blindSince = new HashMap<>();
    private Map<String, Coverage> latest = Map.of();
    private long computedAt;

    public CoverageWatch(RuleHost rules, ServicesView file, Clock clock) {
        this.rules = rules;
        this.file = file;
        this.clock = clock;
    }

    /**
     * Returns the coverage by rule name, at most 3 s old. A rule whose state has not been loaded counts as checking
     * nothing.
     */
    public synchronized Map<String, Coverage> current() {
        if (Math.abs(clock.millis() - computedAt) >= MAX_AGE) {
            computedAt = clock.millis();
            latest = new TreeMap<>(file.current().microservices().values().stream()
                    .filter(service -> LimitsFile.configuredPath(service).isPresent())
                    .collect(Collectors.toMap(Microservice::name, this::compute)));
            ranges.keySet().retainAll(latest.keySet());
            blindSince.keySet().retainAll(latest.keySet());
        }
        return latest;
    }

    /**
     * Returns the given stuck queues, plus an entry for each rule that has unchecked limits or mixes machines.
     *
     * <p>A gap without a tag affects a whole machine. Such a gap is omitted if an upstream microservice, such as the
     * machine's reader, is already listed as stuck.
     */
    public synchronized List<StuckQueue> addTo(List<StuckQueue> stuck) {
        List<StuckQueue> all = new ArrayList<>(stuck);
        Set<String> stuckServices = stuck.stream().map(StuckQueue::service).collect(Collectors.toSet());
        long now = System.nanoTime() / 1_000_000;
        current().forEach((rule, coverage) -> {
            boolean outage = !stuckServices.isEmpty()
                    && RuleGroups.upstreamOf(file.current(), rule).stream().anyMatch(stuckServices::contains);
            String summary = coverage.blind().stream()
                    .filter(gap -> gap.trouble() && !(outage && gap.tag().isEmpty()))
                    .limit(3)
                    .map(Coverage.Blind::text)
                    .collect(Collectors.joining(". "));
            long duration = now - blindSince.computeIfAbsent(rule, _ -> now);
            if (summary.isEmpty()) {
                blindSince.remove(rule);
            } else if (duration >= TROUBLE_AFTER && !stuckServices.contains(rule)) {
                // The service broker polls only the list of stuck queues. So report the problem there, as an outage of
                // instance 1 with no queue figures.
                String text = "%d of %d limits are checked. %s. See: aionctl get alarms"
                        .formatted(coverage.checkedCount(), coverage.limits(), summary);
                all.add(new StuckQueue(rule, 1, duration, 0, 0, 0, "", "", StuckQueue.CANNOT_JUDGE_PREFIX + text));
            }
        });
        // The setting 'by' names the field that tells machines apart. Only a rule without it can mix their values.
        Set<String> reported = all.stream().map(StuckQueue::service).collect(Collectors.toSet());
        file.current().microservices().values().stream()
                .filter(rule -> rule.isRule() && rule.setting("by").isEmpty() && !reported.contains(rule.name()))
                .forEach(rule -> mixing(rule)
                        .ifPresent(text -> all.add(new StuckQueue(
                                rule.name(), 1, TROUBLE_AFTER, 0, 0, 0, "", "", StuckQueue.CANNOT_JUDGE_PREFIX + text))));
        return all;
    }

    /** Returns a warning if an instance of the rule mixes the values of several machines. */
    private Optional<String> mixing(Microservice rule) {
        return IntStream.rangeClosed(1, rule.scale())
                .boxed()
                .flatMap(
                        number -> rules
                                .read(new Instance(rule.name(), number), (impl, _) -> impl.mixingAlert(clock.millis()))
                                .stream())
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Coverage compute(Microservice rule) {
        List<LastReading> readings = IntStream.rangeClosed(1, rule.scale())
                .mapToObj(number -> rules.read(new Instance(rule.name(), number), Rule::lastReadings))
                .flatMap(read -> read.orElse(List.of()).stream())
                .toList();
        List<String> expected = new SourceGraph(file.current())
                .expectedMachines(rule, reader -> LimitsReader.readMachineNames(rules.servicesDir(), reader));
        return Coverage.of(rules.limits(rule.name()), readings, expected, ranges(rule)::unreachableSides, computedAt);
    }

    private TagRanges ranges(Microservice rule) {
        List<Microservice> senders = new SourceGraph(file.current()).senders(rule);
        List<Object> version = new ArrayList<>(senders);
        senders.forEach(sender -> NamedFiles.ofSettings(sender)
                .forEach(list ->
                        version.add(rules.servicesDir().resolve(list).toFile().lastModified())));
        return ranges.compute(
                        rule.name(),
                        (_, known) -> known != null && known.version().equals(version)
                                ? known
                                : new Ranges(version, TagRanges.of(rules.servicesDir(), file.current(), rule)))
                .tags();
    }
}
