package io.aion.status.api;

import io.aion.catalog.Trait;
import io.aion.lists.TagList;
import io.aion.rules.TagValues;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import io.aion.spring.ServicesView;
import io.aion.status.rules.RuleHost;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves the limits and units of a microservice's tags (its measured values) for trend charts. They come from
 * {@code services.yml} and the lists that it names.
 */
@RestController
public record TagController(RuleHost rules, ServicesView servicesView) {

    private static final Duration MAX_SILENCE = Duration.ofDays(7);

    /**
     * The information that a trend chart needs in addition to the values.
     *
     * @param limits the current limits of the alarm rules that receive the microservice's kanban directly
     * @param units the unit of each field, from the tag list
     * @param hold the maximum gap between readings over which the last value stays valid, in milliseconds. It is 0
     *     unless the readings are sent only on a change (the setting {@code onlyChanges})
     * @param renamed the former names of all microservices, as comma-separated pairs such as {@code old=new}
     * @param sources the comma-separated connectors whose outages interrupt the values
     */
    record TagFacts(List<TagLimit> limits, Map<String, String> units, long hold, String renamed, String sources) {}

    /**
     * The limits of one alarm.
     *
     * @param rule the name of the alarm rule
     * @param field the name of the checked field, with dots replaced by underscores
     * @param low the lower limit, or null if there is none
     * @param high the upper limit, or null if there is none
     * @param level empty for the ordinary limits (L and H). It starts with {@code trip} for the outer ones (LL and HH)
     */
    record TagLimit(
            String rule,
            String field,
            @Nullable Double low,
            @Nullable Double high,
            String level) {}

    /** Returns the limits and units of one machine's tags. */
    @GetMapping("/api/board/tags/{service}")
    TagFacts tags(@PathVariable String service, @RequestParam(defaultValue = "") String machine) {
        ServicesFile servicesFile = servicesView.currentWithRenames();
        if (!(servicesFile.microservice(service).orElse(null) instanceof Microservice source)) {
            return new TagFacts(List.of(), Map.of(), 0, "", "");
        }
        SourceGraph graph = new SourceGraph(servicesFile);
        List<TagLimit> limits = servicesFile.microservices().values().stream()
                .filter(rule ->
                        rule.has(Trait.RAISES_ALARMS) && graph.senders(rule).contains(source))
                .flatMap(rule -> limitsOf(rule, machine))
                .toList();
        // Only the microservice's own tag list counts. A rule does not inherit the units of its senders, because it may
        // have converted the values.
        Map<String, String> units = source.readyMade()
                .map(connector -> TagList.readUnits(rules.servicesDir(), connector))
                .orElse(Map.of());
        List<Microservice> senders = graph.timingSources(source);
        long maxSilenceMillis = senders.stream()
                .mapToLong(TagController::maxSilenceMillis)
                .max()
                .orElse(0);
        var connectors = senders.stream().filter(node -> node.has(Trait.SOURCE)).map(Microservice::name);
        String renamed = servicesFile.servicesByFormerName().entrySet().stream()
                .map(former -> former.getKey() + "=" + former.getValue().name())
                .collect(Collectors.joining(","));
        return new TagFacts(limits, units, maxSilenceMillis, renamed, connectors.collect(Collectors.joining(",")));
    }

    /** Returns the ranges in an alarm rule's limit list, and the comparisons in its {@code when} condition. */
    private Stream<TagLimit> limitsOf(Microservice rule, String machine) {
        return Stream.concat(
                        rules.limits(rule.name()).limitsOf(machine).stream()
                                .filter(limit -> !limit.terms().isDiscrete()),
                        TagValues.limitsInCondition(rule.setting("when")).stream())
                .map(limit -> new TagLimit(
                        rule.name(),
                        limit.field(),
                        finiteOrNull(limit.low()),
                        finiteOrNull(limit.high()),
                        limit.level()));
    }

    /**
     * Returns how long a source with {@code onlyChanges} may be silent, in milliseconds, or 0 for any other source.
     * With a deadband, the source sends a full reading every {@code fullEvery} seconds, and twice that time is allowed.
     * Without a deadband, it is silent until a value changes, so {@link #MAX_SILENCE} is allowed.
     */
    private static long maxSilenceMillis(Microservice source) {
        long interval = SourceGraph.maxIntervalMillis(source);
        return !source.setting("onlyChanges").equals("true") ? 0 : interval < 0 ? MAX_SILENCE.toMillis() : 2 * interval;
    }

    private static @Nullable Double finiteOrNull(double limit) {
        return Double.isFinite(limit) ? limit : null;
    }
}
