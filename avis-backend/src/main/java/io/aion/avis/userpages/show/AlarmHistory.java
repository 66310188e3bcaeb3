package io.aion.avis.userpages.show;

import io.aion.avis.userpages.followed.Thing;
import io.aion.avis.userpages.pipeline.PastConditions;
import io.aion.avis.userpages.pipeline.PlantAlarm;
import io.aion.avis.userpages.pipeline.ServiceCalls;
import io.aion.rules.Limit;
import io.aion.rules.LimitTable;
import io.aion.rules.MachineId;
import io.aion.rules.PlainComparison;
import io.aion.rules.TagValues;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.services.SourceGraph;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.ErrorResponseException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the past alarms of the given rules from the log, and links each alarm to the trend chart of its cause. A
 * "thing" is the machine or other item that an alarm is about. Times are in epoch milliseconds.
 *
 * @param mayRead tests whether the caller may see the values of a microservice's field
 */
public record AlarmHistory(ServicesFile file, List<String> rules, BiPredicate<String, String> mayRead) {

    /**
     * One page of results.
     *
     * @param events the alarm events, in no particular order
     * @param reached the earliest time that was searched; older events may exist
     * @param oldest the time of the oldest log entry
     * @param now the server's current time
     * @param raised the events {@code raised} and {@code seen} of the alarms that are raised now, however old they
     *     are. Null if the request has an end time, or if the raised alarms are unknown
     */
    public record Part(
            List<Event> events,
            long reached,
            long oldest,
            long now,
            @Nullable List<Event> raised) {}

    /**
     * A state change of an alarm. The events of one alarm have the same {@code service}, {@code by} and {@code since}.
     *
     * @param service the name of the alarm rule
     * @param by the key that distinguishes the alarms of one rule, such as a machine's name; may be empty
     * @param since the time at which the alarm was raised
     * @param at the time of this state change
     * @param state {@code raised}, {@code cleared}, {@code seen} (acknowledged), {@code shelved} (temporarily
     *     suppressed) or {@code unshelved}
     * @param trend the trend chart that shows the alarm's cause, or null
     * @param machine the first part of {@code by}, which names the machine; may be empty
     * @param priority {@code high}, {@code normal} or {@code low}
     * @param limit the limit that the value violates, such as {@code HH 95}; empty if it is unknown, or without a trend
     * @param unit the unit of the value; may be empty
     */
    public record Event(
            String id,
            String service,
            String by,
            long since,
            long at,
            String state,
            String text,
            String user,
            String reason,
            @Nullable Evidence trend,
            String machine,
            String priority,
            String limit,
            String unit) {}

    /**
     * Identifies the trend chart that shows an alarm's cause.
     *
     * @param service the microservice that sent the value
     * @param field the kanban field that holds the value
     * @param by the kanban field that identifies the machine
     * @param thing the machine's name, which is the value of the field {@code by}
     * @param raised the measurement time of the value that raised the alarm
     * @param value the value that raised the alarm, as JSON text, or empty if it is not a number
     */
    public record Evidence(String service, String field, String by, String thing, long raised, String value) {}

    /**
     * Returns the newest events in a time range. A non-empty {@code thing} omits the alarms about other machines.
     *
     * @param shownUnit returns the unit that the page gives a microservice's field, or an empty string
     */
    public Part read(ServiceCalls calls, String thing, String from, String to, BinaryOperator<String> shownUnit)
            throws InterruptedException {
        PastConditions past = calls.pastConditions();
        List<String> loggedRules = rules.stream().flatMap(this::namesOf).toList();
        Stream<String> comparedFields = past.byRevision().values().stream()
                .flatMap(conditions -> loggedRules.stream().map(rule -> conditions.getOrDefault(rule, "")))
                .flatMap(when -> comparisons(when).flatMap(test -> Stream.of(test.tag(), test.limit())));
        String fields = Stream.of(
                        Stream.of("alarm", "tag", "level", "side", "low", "high", "bit", "value", "machine.source"),
                        alarmFields().values().stream().flatMap(List::stream),
                        rules.stream().map(this::thingField),
                        comparedFields)
                .flatMap(Function.identity())
                .distinct()
                .collect(Collectors.joining(","));
        JsonNode response = calls.queryLog(
                "alarms", Map.of("rules", String.join(",", loggedRules), "fields", fields, "from", from, "to", to));
        JsonNode listed = to.matches("0?") ? listedAlarms(calls) : null;
        Map<String, JsonNode> listedUnits = new HashMap<>();
        return toPart(response, listed, past, thing, (service, field) -> {
            String unit = shownUnit.apply(service, field);
            return unit.isEmpty()
                    ? listedUnits
                            .computeIfAbsent(service, _ -> unitsOf(calls, service))
                            .path(Limit.fieldOf(field))
                            .asString("")
                    : unit;
        });
    }

    private Stream<String> namesOf(String rule) {
        return Stream.concat(Stream.of(rule), file.formerNames(rule).stream());
    }

    /** Returns the units of a microservice's tag list by field, or none if status-kanban does not answer. */
    private static JsonNode unitsOf(ServiceCalls calls, String service) {
        try {
            return calls.tagMetadata(service, service).path("units");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return MissingNode.getInstance();
        } catch (ErrorResponseException e) {
            return MissingNode.getInstance();
        }
    }

    /** Returns the list of current alarms, or null if status-kanban does not answer. The log is useful without it. */
    private static @Nullable JsonNode listedAlarms(ServiceCalls calls) throws InterruptedException {
        try {
            return calls.alarms();
        } catch (ErrorResponseException e) {
            return null;
        }
    }

    /** Converts the log's response and the list of current alarms. */
    Part toPart(
            JsonNode response,
            @Nullable JsonNode listed,
            PastConditions past,
            String thing,
            BinaryOperator<String> unitOf) {
        Map<String, List<String>> alarmFields = alarmFields();
        Function<Stream<JsonNode>, List<Event>> toEvents = entries -> entries.map(this::withCurrentNames)
                .filter(logged -> alarmFields.containsKey(logged.path("rule").asString()))
                .flatMap(logged -> toEvent(logged, alarmFields, past, thing, unitOf).stream())
                .toList();
        return new Part(
                toEvents.apply(response.path("events").valueStream()),
                response.path("reached").asLong(),
                response.path("oldest").asLong(),
                response.path("now").asLong(),
                listed == null
                        ? null
                        : toEvents.apply(listed.valueStream()
                                .map(alarm -> JsonMapper.shared().treeToValue(alarm, PlantAlarm.class))
                                .filter(PlantAlarm::isRaised)
                                .flatMap(this::asLogged)));
    }

    /** Returns a logged event with the current names of its rule, its sender, and a machine that is named after that. */
    private JsonNode withCurrentNames(JsonNode logged) {
        JsonNode event = logged.deepCopy();
        JsonNode fields = event.path("fields");
        // The entries of 'machines' keep their names.
        rename(
                fields,
                LimitTable.MACHINE_FIELD,
                reader -> reader.setting("machines").isEmpty());
        rename(fields, MachineId.SOURCE_FIELD, _ -> true);
        rename(fields.path("alarm"), "source", _ -> true);
        rename(event, "rule", _ -> true);
        return event;
    }

    private void rename(JsonNode parent, String field, Predicate<Microservice> applies) {
        String name = asName(parent.path(field));
        String former = MachineId.connectorOf(name);
        file.microservice(file.renames().latestNames().getOrDefault(former, ""))
                .filter(applies)
                .ifPresent(
                        service -> ((ObjectNode) parent).put(field, service.name() + name.substring(former.length())));
    }

    /** Returns each rule's identifying fields. Only the rule knows whether its machines share one alarm. */
    private Map<String, List<String>> alarmFields() {
        return file.microservices().values().stream()
                .filter(service -> rules.contains(service.name()))
                .collect(Collectors.toMap(
                        Microservice::name, service -> file.createRule(service).alarmFields()));
    }

    /** Returns the events of a raised alarm in the form of the log, so that both get the same identity. */
    private Stream<JsonNode> asLogged(PlantAlarm alarm) {
        JsonNode raised = asLogged(alarm, "raised", Instant.parse(alarm.since()), "");
        return alarm.seen() instanceof PlantAlarm.Acknowledgement(String user, Instant at)
                ? Stream.of(raised, asLogged(alarm, "seen", at, user))
                : Stream.of(raised);
    }

    private JsonNode asLogged(PlantAlarm alarm, String state, Instant at, String user) {
        ObjectNode logged = JsonMapper.shared()
                .createObjectNode()
                .put("id", alarm.id() + " " + state)
                .put("rule", alarm.service())
                .put("at", at.toEpochMilli())
                .put("measured", alarm.measured());
        logged.putObject("fields")
                .setAll(alarm.by().asObject())
                .set("side", alarm.by().get("tag"))
                .set(listedTag(alarm.service()), alarm.value())
                .putObject("alarm")
                .put("state", state)
                .put("since", alarm.since())
                .put("text", alarm.text())
                .put("priority", alarm.priority())
                .put("source", alarm.sender())
                .put("user", user);
        return logged;
    }

    /** Converts a logged event. Returns empty if a thing is requested and the event is about another thing. */
    private Optional<Event> toEvent(
            JsonNode logged,
            Map<String, List<String>> alarmFields,
            PastConditions past,
            String requestedThing,
            BinaryOperator<String> unitOf) {
        String rule = logged.path("rule").asString();
        JsonNode fields = logged.path("fields");
        JsonNode alarm = fields.path("alarm");
        // If all machines share one alarm, its outputs name whichever machine sent last. That name identifies nothing.
        List<String> names = alarmFields.getOrDefault(rule, List.of()).stream()
                .map(field -> asName(fields.path(field)))
                .toList();
        String thing = names.isEmpty() ? "" : names.getFirst();
        // Find the machine's connector (the microservice that reads the machine). The alarm or the reading may name it.
        // Otherwise it is the first part of a name such as "broker/press1".
        String sender = selectSender(
                rule,
                alarm.path("source").asString(fields.path("machine.source").asString(thing.replaceFirst("/.*", ""))));
        // A request may name the machine as "broker/press1" or just "press1". An alarm without a thing is always kept.
        if (!requestedThing.isEmpty()
                && !thing.isEmpty()
                && !requestedThing.equals(thing)
                && !requestedThing.equals(MachineId.unitOf(thing))) {
            return Optional.empty();
        }
        long raisedAt = Instant.parse(alarm.path("since").asString()).toEpochMilli();
        // The time of the reading if it comes from a machine's history, and otherwise 0.
        long measuredAt = logged.path("measured").asLong();
        // The key is the subject in the list of raised alarms. It omits values that are a part of the machine's name. A
        // rule with limits has an alarm for each tag and level. So has a rule behind it, whose inputs have a "side".
        boolean isPerTag = hasLimitsFile(rule)
                || (fields.hasNonNull("side")
                        && !names.isEmpty()
                        && setting(rule, "by").isEmpty());
        String alarmKey = Stream.of(
                        Stream.of(thing),
                        names.stream().skip(1).filter(name -> !("/" + thing + "/").contains("/" + name + "/")),
                        Stream.of("tag", "level").filter(_ -> isPerTag).map(field -> asName(fields.path(field))))
                .flatMap(Function.identity())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        // The rule judged by the services.yml of the time at which it sent "raised", even if it worked off a backlog.
        String state = asName(alarm.path("state"));
        var conditions = past.at(state.equals("raised") ? logged.path("sent").asLong(raisedAt) : raisedAt);
        Optional<String> when =
                namesOf(rule).filter(conditions::containsKey).findFirst().map(conditions::get);
        // Prefer the comparison that has raised the alarm.
        ToDoubleFunction<String> numberOf =
                field -> fields.path(field).isNumber() ? fields.path(field).asDouble() : Double.NaN;
        Optional<PlainComparison> compared = comparisons(when.orElse(setting(rule, "when")))
                .max(Comparator.comparing(test -> test.violatedLimit(numberOf).isPresent()));
        String tag = compared.map(PlainComparison::tag).orElse(comparedTag(rule, fields));
        JsonNode value = fields.path(compared.isPresent() ? tag : "value");
        Optional<Evidence> cause = evidence(rule, sender, tag, fields, measuredAt > 0 ? measuredAt : raisedAt, value);
        // A number in today's condition says nothing about an alarm of the past.
        String limit = compared.filter(test -> when.isPresent() || !test.hasFixedLimit())
                .flatMap(test ->
                        test.violatedLimit(numberOf).map(bound -> limitLabel(test.isUpper() ? "H" : "L", bound)))
                .orElse(compared.isEmpty() && value.isNumber() ? listedLimit(fields, value.asDouble()) : "");
        return Optional.of(new Event(
                logged.path("id").asString(),
                rule,
                alarmKey,
                raisedAt,
                logged.path("at").asLong(),
                state,
                alarm.path("text").asString(""),
                asName(alarm.path("user")),
                alarm.path("reason").asString(""),
                cause.orElse(null),
                thing,
                alarm.path("priority").asString("normal"),
                cause.isPresent() ? limit : "",
                cause.map(trend -> unitOf.apply(trend.service(), trend.field())).orElse("")));
    }

    /** Names the limit that a value violates, from the fields that a rule with a list of limits sends. */
    private static String listedLimit(JsonNode fields, double value) {
        String side = asName(fields.path("side"));
        String level = asName(fields.path("level"));
        // A bit has no limit. A test with = or != logs its operand as the high limit.
        boolean isBeyond = fields.path(side).isNumber()
                && (side.equals("low")
                        ? value <= fields.path(side).asDouble()
                        : value >= fields.path(side).asDouble());
        return isBeyond && !fields.has("bit") && !level.matches("(trip )?!?= .*")
                ? limitLabel(
                        (side.equals("low") ? "L" : "H").repeat(level.startsWith("trip") ? 2 : 1),
                        fields.path(side).asDouble())
                : "";
    }

    private static String limitLabel(String name, double limit) {
        return name + " " + BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString();
    }

    /** Returns the trend that shows the cause of a current alarm with these fields, if the caller may see it. */
    Optional<Evidence> evidence(
            String rule, String sender, JsonNode fields, long measuredAt, @Nullable JsonNode value) {
        JsonNode ownValue = listedTag(rule).isEmpty() ? null : value;
        return evidence(rule, sender, comparedTag(rule, fields), fields, measuredAt, ownValue);
    }

    private Optional<Evidence> evidence(
            String rule, String sender, String tag, JsonNode fields, long measuredAt, @Nullable JsonNode value) {
        String number = value != null && value.isNumber() ? value.toString() : "";
        String by = thingField(rule);
        return Optional.of(new Evidence(sender, tag, by, asName(fields.path(by)), measuredAt, number))
                .filter(_ -> !sender.isEmpty() && !tag.isEmpty() && mayRead.test(sender, tag));
    }

    /**
     * Returns the microservice that sends readings to the rule. If several do, it must be the machine's connector, or a
     * microservice that this connector sends to. Returns an empty string unless exactly one qualifies.
     */
    private String selectSender(String rule, String connector) {
        List<String> candidates = sendersTo(rule);
        List<String> matching = candidates.stream()
                .filter(candidate -> candidates.size() == 1
                        || candidate.equals(connector)
                        || sendersTo(candidate).contains(connector))
                .toList();
        return matching.size() == 1 ? matching.getFirst() : "";
    }

    private List<String> sendersTo(String receiver) {
        return file.microservice(receiver).map(new SourceGraph(file)::senders).orElse(List.of()).stream()
                .map(Microservice::name)
                .toList();
    }

    /** Returns the field that identifies a rule's things, which defaults to the machine's name. */
    String thingField(String rule) {
        return setting(rule, "by").isEmpty() ? LimitTable.MACHINE_FIELD : setting(rule, "by");
    }

    /**
     * Returns the field of the value in the list of current alarms. It is empty if the rule's first limit is a field,
     * because the list has only values that are compared with numbers.
     */
    private String listedTag(String rule) {
        return comparisons(setting(rule, "when"))
                .findFirst()
                .map(first -> first.hasFixedLimit() ? first.tag() : "")
                .orElse("value");
    }

    /** Returns the tag of an alarm from a list of limits, or else the first tag in today's condition. May be empty. */
    private String comparedTag(String rule, JsonNode fields) {
        return hasLimitsFile(rule)
                ? asName(fields.path("tag"))
                : comparisons(setting(rule, "when"))
                        .map(PlainComparison::tag)
                        .findFirst()
                        .orElse("");
    }

    /** Returns the comparisons of tags in a condition. Omits one with a number on the left, which is not a tag. */
    private static Stream<PlainComparison> comparisons(String when) {
        return PlainComparison.in(when).stream()
                .filter(test ->
                        !test.tag().matches("[0-9.]+") && TagValues.isTag(test.tag()) && TagValues.isTag(test.limit()));
    }

    private boolean hasLimitsFile(String rule) {
        return !setting(rule, "limits").isEmpty();
    }

    private String setting(String rule, String key) {
        return file.microservice(rule).map(service -> service.setting(key)).orElse("");
    }

    private static String asName(JsonNode value) {
        return Thing.of(value).map(Thing::name).orElse("");
    }
}
