package io.aion.avis.userpages.show;

import io.aion.avis.userpages.followed.ThingField;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.pipeline.PlantAlarm;
import io.aion.rules.Limit;
import io.aion.rules.TagValues;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves tags (a machine's measured fields) and their trends (logged histories) to a user-defined web page.
 *
 * <p>A page may read them only if its {@code show} list in services.yml has a {@code tags} entry for the microservice.
 * A {@code curve} entry is not enough, because a trend also reveals limits, individual machines and older values.
 *
 * <p>Two request parameters select a machine: {@code by} names a field, and {@code thing} is the machine's value in
 * that field.
 */
public final class ShowTrends {

    private final UserPage page;
    private final PipelineAccess pipeline;
    /** The entries of {@code show}, including those that tiles or rows repeat for each machine. */
    private final List<ShowItem> entries;
    /** The names of the rules whose alarms the page shows. */
    final List<String> rules;

    ShowTrends(UserPage page, PipelineAccess pipeline) {
        this.page = page;
        this.pipeline = pipeline;
        entries = Stream.concat(page.show().stream(), page.repeats().stream().flatMap(repeat -> repeat.show().stream()))
                .toList();
        rules = ShowAlarms.rulesIn(entries).stream().distinct().toList();
    }

    /** Returns a {@code Trend} as clients/web defines it. Rejects a field that the page may not read. */
    public JsonNode trend(String service, UnaryOperator<String> requestParam) throws InterruptedException {
        String field = requestParam.apply("field");
        Map<String, String> query = authorizedQuery(service, requestParam);
        JsonNode tagMetadata = fetchTagMetadata(service, requestParam);
        List<JsonNode> limits = limitsByField(tagMetadata).getOrDefault(Limit.fieldOf(field), List.of());
        Stream.of("field", "from", "to", "exact", "step").forEach(name -> query.put(name, requestParam.apply(name)));
        // `hold` is how long a source that sends only changes may be silent, in milliseconds.
        Stream.of("hold", "renamed", "sources")
                .forEach(name -> query.put(name, tagMetadata.path(name).asString("")));
        // The query parameter `rules` adds the alarm events of these rules to the trend. A caller that sets `step` (the
        // milliseconds per point) fetches the trend in parts, and gets the events from the alarm history instead.
        if (requestParam.apply("step").isEmpty()) {
            query.put(
                    "rules",
                    limits.stream().map(limit -> limit.path("rule").asString()).collect(Collectors.joining(",")));
        }
        return pipeline.calls()
                .queryLog("trend", query)
                .put("unit", unit(service, field, tagMetadata))
                .putPOJO("limits", limits);
    }

    /** Returns a machine's tags, as {@code MachineTags} in clients/web defines them. */
    public JsonNode tags(String service, UnaryOperator<String> requestParam) throws InterruptedException {
        Map<String, String> query = authorizedQuery(service, requestParam);
        // The log is searched backwards, so start at the machine's last reading. Otherwise the search would scan days
        // of the log for a machine that has stopped sending.
        page.repeats().stream()
                .flatMap(repeat -> ThingField.of(repeat).stream())
                .filter(ThingField.nameField(service, requestParam.apply("by"))::equals)
                .findAny()
                .map(nameField -> pipeline.followed().values(nameField).get(requestParam.apply("thing")))
                .ifPresent(lastReading ->
                        query.put("to", Long.toString(lastReading.value().at())));
        JsonNode tagMetadata = fetchTagMetadata(service, requestParam);
        query.put("renamed", tagMetadata.path("renamed").asString(""));
        ObjectNode response = pipeline.calls().queryLog("tags", query);
        Map<String, List<JsonNode>> limits = limitsByField(tagMetadata);
        var health = pipeline.plant().sources(pipeline.feed().servicesFile());
        var validity = health.validityOf(service, pipeline.followed().outages());
        String machine = response.path("machine").asString();
        for (JsonNode tag : response.path("tags")) {
            String field = tag.path("field").asString();
            ((ObjectNode) tag)
                    .put("lost", validity.isLost(tag.path("at").asLong(), machine))
                    .put("holds", tag.path("at").asLong() >= validity.holdsSince())
                    .put("unit", unit(service, field, tagMetadata))
                    .putPOJO("limits", limits.getOrDefault(Limit.fieldOf(field), List.of()));
        }
        return response;
    }

    /** Returns the past alarms of the page's rules, as {@code AlarmHistory} in clients/web defines them. */
    public AlarmHistory.Part alarms(UnaryOperator<String> requestParam) throws InterruptedException {
        return alarmHistory(this::mayReadTag)
                .read(
                        pipeline.calls(),
                        requestParam.apply("thing"),
                        requestParam.apply("from"),
                        requestParam.apply("to"),
                        (service, field) -> unit(service, field, MissingNode.getInstance()));
    }

    /** Adds the field that raised an alarm, and a link to its trend, if the page may show them. */
    void addCause(PlantAlarm alarm, ObjectNode json) {
        long measuredAt = Objects.requireNonNullElse(
                alarm.measured(), Instant.parse(alarm.since()).toEpochMilli());
        alarmHistory((service, field) -> mayReadTag(service, field)
                        || readings(service, field).findAny().isPresent())
                .evidence(
                        alarm.service(),
                        Objects.requireNonNullElse(alarm.sender(), ""),
                        alarm.by(),
                        measuredAt,
                        alarm.value())
                .ifPresent(evidence -> {
                    json.put("field", evidence.service() + "." + evidence.field())
                            .put("value", evidence.value());
                    if (mayReadTag(evidence.service(), evidence.field())) {
                        json.putPOJO("trend", evidence);
                    }
                });
    }

    private AlarmHistory alarmHistory(BiPredicate<String, String> mayRead) {
        return new AlarmHistory(pipeline.feed().servicesFile(), rules, mayRead);
    }

    private Stream<ShowItem.Reading> readings(String service, String field) {
        return ShowItem.ofType(ShowItem.Reading.class, entries).stream()
                .filter(reading -> reading.field().equals(new ShowItem.FieldPath(service, field)));
    }

    /**
     * Checks that the page may read the field, and builds the query. {@code by} must be a field that the page's rules,
     * tiles or rows use. Any other field would let a browser probe that field's values.
     */
    private Map<String, String> authorizedQuery(String service, UnaryOperator<String> requestParam) {
        String by = requestParam.apply("by");
        boolean isByAllowed = by.isEmpty()
                || Stream.concat(
                                rules.stream().map(alarmHistory(this::mayReadTag)::thingField),
                                page.repeats().stream().map(ShowItem.Repeat::by))
                        .anyMatch(by::equals);
        if (!isByAllowed) {
            throw ProblemException.forbidden("the page " + page.name() + " is not allowed to read values by the field '"
                    + by + "'. In 'by', use a field that identifies machines in the page's rules, tiles or rows.");
        }
        if (!mayReadTag(service, requestParam.apply("field"))) {
            throw ProblemException.forbidden("the page " + page.name()
                    + " is not allowed to read the recorded values of the microservice '" + service
                    + "'. To allow this, add {tags: "
                    + service + "} to the page's 'show' list in services.yml.");
        }
        return new HashMap<>(Map.of("service", service, "by", by, "thing", requestParam.apply("thing")));
    }

    /** Fetches the limits and units of the requested machine's tags. */
    private JsonNode fetchTagMetadata(String service, UnaryOperator<String> requestParam) throws InterruptedException {
        String thing = requestParam.apply("thing");
        // Build the machine's id. It is "ovens/left" for the unit "left" of the connector "ovens", and just "ovens" if
        // no machine is selected.
        String machine = requestParam.apply("by").equals("machine.unit") ? service + "/" + thing : thing;
        return pipeline.calls().tagMetadata(service, thing.isEmpty() ? service : machine);
    }

    /** Returns the limits of this page's rules, by field. */
    private Map<String, List<JsonNode>> limitsByField(JsonNode tagMetadata) {
        return tagMetadata
                .path("limits")
                .valueStream()
                .filter(limit -> rules.contains(limit.path("rule").asString()))
                .collect(Collectors.groupingBy(limit -> limit.path("field").asString()));
    }

    private String unit(String service, String field, JsonNode tagMetadata) {
        return readings(service, field)
                .filter(reading -> !reading.unit().isEmpty())
                .map(ShowItem.Reading::unit)
                .findFirst()
                .orElse(tagMetadata.path("units").path(Limit.fieldOf(field)).asString(""));
    }

    private boolean mayReadTag(String service, String field) {
        return entries.contains(new ShowItem.Tags(service)) && TagValues.isTag(field);
    }
}
