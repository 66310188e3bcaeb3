package io.aion.status.api;

import io.aion.catalog.Trait;
import io.aion.lists.LimitsFile;
import io.aion.rules.LimitTable;
import io.aion.rules.ListedAlarm;
import io.aion.rules.MachineId;
import io.aion.rules.OperatorAction;
import io.aion.rules.OperatorAction.Kind;
import io.aion.rules.Rule;
import io.aion.rules.RuleState;
import io.aion.services.Microservice;
import io.aion.spring.CallerHeaders;
import io.aion.spring.ProblemException;
import io.aion.spring.ServicesView;
import io.aion.spring.audit.AuditFilter;
import io.aion.status.gateway.DirectSender;
import io.aion.status.rules.RuleHost;
import io.aion.status.watch.LiveBoard;
import io.aion.text.TimeSpans;
import io.aion.topology.Names.Instance;
import jakarta.servlet.http.HttpServletRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;

/**
 * Lists the alarms of this device's rules (built-in microservices) and the fields that they keep between kanban. It
 * also accepts operator actions, which it sends to the rule as kanban.
 *
 * <p>A rule's setting {@code by} names a field, such as the machine, and the rule keeps a separate state for each value
 * of it. A rule with {@code limits} has one alarm per machine, tag (a measured value) and level.
 */
@RestController
public record AlarmController(RuleHost rules, ServicesView servicesView, DirectSender sender, LiveBoard board) {

    private static final int MAX_TEXT_LENGTH = 256;
    private static final List<String> STATES_IN_LIST_ORDER = List.of("raised", "cleared", "shelved");

    /**
     * An alarm in the alarm list.
     *
     * @param service the name of the rule
     * @param number the number of the rule's instance
     * @param state {@code raised}, {@code shelved}, or {@code cleared} if it cleared before it was acknowledged
     * @param priority {@code high}, {@code normal} or {@code low}
     * @param since when the condition began to hold, as in the field {@code alarm.since} of the output
     * @param by the rule's {@code by} field and its value; empty for a rule without {@code by}
     * @param seen the acknowledgement, or null if there is none yet
     * @param shelved the shelving details, or null if the alarm is not shelved
     * @param sender the microservice whose kanban raised the alarm; empty if unknown
     * @param value the number or boolean that raised the alarm; null if there is no single valid value
     * @param measured when that value was measured, in epoch milliseconds; null unless it comes from a machine's
     *     history
     */
    public record Alarm(
            String service,
            int number,
            String state,
            String priority,
            String text,
            String since,
            Map<String, Object> by,
            ListedAlarm.@Nullable Acknowledgement seen,
            ListedAlarm.@Nullable Shelving shelved,
            String sender,
            @Nullable Object value,
            @Nullable Long measured) {}

    /**
     * Identifies the alarm that an operator action applies to.
     *
     * @param service the name of the rule; required
     * @param number the number of the rule's instance; defaults to all instances
     * @param by the alarm's {@code by}, as listed
     * @param value an alternative to {@code by}: only its value, as a string. For an alarm with {@code limits}, either
     *     a machine (for all its tags) or {@code MACHINE, TAG}
     * @param since the alarm's {@code since}, as listed. If given, the action {@code seen} does not apply to an alarm
     *     that has been raised again in the meantime
     * @param user the operator's name, used if the request has no {@code Aion-User} header
     * @param duration how long to shelve the alarm, from {@code 1s} to {@code 30d}
     * @param reason why the alarm is shelved; at most 256 characters
     */
    public record AlarmRequest(
            @Nullable String service,
            @Nullable Integer number,
            @Nullable Map<String, Object> by,
            @Nullable String value,
            @Nullable String since,
            @Nullable String user,
            @Nullable String duration,
            @Nullable String reason) {}

    /**
     * The response to an operator action.
     *
     * @param ids the IDs of the kanban that deliver the action to the rule
     */
    public record QueuedAction(List<String> ids) {}

    /**
     * The fields that one instance of a {@code compute} rule keeps for one value of {@code by}.
     *
     * @param number the number of the rule's instance
     * @param by the rule's {@code by} field and its value
     * @param changed the event time of the last kanban that changed a field
     */
    public record KeptEntry(int number, Map<String, Object> by, Map<String, @Nullable Object> fields, String changed) {}

    /**
     * Lists the raised alarms, oldest first. Responds with 503 if a rule's state is unknown, because an empty list
     * would suggest that all is well.
     *
     * @param all whether to append the alarms that cleared unacknowledged, followed by the shelved alarms
     */
    @GetMapping("/api/board/alarms")
    public List<Alarm> alarms(@RequestParam(defaultValue = "false") boolean all) {
        return servicesView.current().microservices().values().stream()
                .filter(service -> service.has(Trait.RAISES_ALARMS))
                .flatMap(rule -> alarmsOf(rule, _ -> true))
                .filter(alarm -> all || alarm.state().equals("raised"))
                .sorted(Comparator.<Alarm>comparingInt(alarm -> STATES_IN_LIST_ORDER.indexOf(alarm.state()))
                        .thenComparing(Alarm::since)
                        .thenComparing(Alarm::service))
                .toList();
    }

    /**
     * Queues an operator action for a rule. Responds with 404 if there is no such alarm.
     *
     * @param action {@code seen}, {@code shelve}, {@code unshelve} or {@code forget}. {@code forget} needs no alarm and
     *     also applies to {@code window} and {@code compute} rules
     */
    @PostMapping("/api/board/alarms/{action}")
    @ResponseStatus(HttpStatus.ACCEPTED)
    public QueuedAction act(@PathVariable String action, @RequestBody AlarmRequest request, HttpServletRequest http)
            throws InterruptedException {
        Kind kind = Kind.of(action)
                .orElseThrow(() -> ProblemException.notFound(
                        "unknown alarm action; use 'seen', 'shelve', 'unshelve' or 'forget'"));
        Microservice rule = requireRule(checkedText("service", request.service()));
        String user =
                checkedText("user", CallerHeaders.user(http).isEmpty() ? request.user() : CallerHeaders.user(http));
        long shelveMillis = kind == Kind.SHELVE ? shelveMillis(request) : 0;
        List<String> ids = new ArrayList<>();
        Set<String> alarmNames = new LinkedHashSet<>();
        // Each target is an instance number (the key) and the alarm's 'by' map (the value).
        for (Map.Entry<Integer, Map<String, Object>> target : findTargets(rule, kind, request)) {
            OperatorAction operatorAction = new OperatorAction(
                    kind,
                    target.getValue(),
                    checkedText("since", request.since()),
                    user,
                    shelveMillis,
                    checkedText("reason", request.reason()));
            String id = sender.send(rule.name(), target.getKey(), operatorAction.toKanban());
            // The kanban starts a new flow, so its ID is also the flow's ID.
            board.recordManualSend(new Instance(rule.name(), target.getKey()), id, id);
            ids.add(id);
            alarmNames.add(auditName(target.getValue()));
        }
        AuditFilter.describe(
                http,
                (rule.name() + " " + String.join("; ", alarmNames)).strip() + ", flow " + String.join(", ", ids),
                "sent");
        return new QueuedAction(ids);
    }

    /** Lists the fields that a {@code compute} rule keeps. The list is empty for any other microservice. */
    @GetMapping("/api/board/kept/{service}")
    public List<KeptEntry> kept(@PathVariable String service) {
        return servicesView.current().microservice(service).filter(Microservice::isRule).stream()
                .flatMap(AlarmController::instanceNumbers)
                .flatMap(number -> readState(service, number, Rule::keptFields)
                        .map(item -> new KeptEntry(number, item.by(), item.fields(), item.changed())))
                .toList();
    }

    /**
     * Returns the alarm's name for the audit log. Fields listed in {@code personalData} are omitted, because personal
     * data can't be erased from the audit log later.
     */
    private String auditName(Map<String, Object> by) {
        Set<String> personalFields = servicesView.current().microservices().values().stream()
                .flatMap(service -> service.personalData().stream())
                .flatMap(data -> data.metadata().stream())
                .collect(Collectors.toSet());
        return by.entrySet().stream()
                .filter(field -> !personalFields.contains(field.getKey()))
                .map(field -> field.getValue().toString())
                .collect(Collectors.joining(", "));
    }

    private Microservice requireRule(String name) {
        return servicesView
                .current()
                .microservice(name)
                .filter(service -> service.isRule() && !service.has(Trait.SOURCE))
                .orElseThrow(
                        () -> ProblemException.notFound("this device has no rule '" + name + "' that receives kanban"
                                + (servicesView.current().microservices().containsKey(name)
                                        ? ""
                                        : servicesView.current().suggestionFor(name))));
    }

    /**
     * Returns the affected alarms, each as an instance number and a {@code by} map. For a listed alarm, the map is the
     * instance's own, so that its values have the types that the instance uses.
     */
    private List<Map.Entry<Integer, Map<String, Object>>> findTargets(
            Microservice rule, Kind kind, AlarmRequest request) {
        // Without 'by', an alarm with 'when' inherits fields such as the tag from the rules before it.
        boolean hasAlarmPerTag = LimitsFile.configuredPath(rule).isPresent()
                || (!rule.setting("when").isEmpty() && rule.setting("by").isEmpty() && hasRequestedValue(request));
        // Unless it names a single tag, 'forget' needs no listed alarm and goes to every instance. Any other request
        // goes only to the instances that list a matching alarm.
        boolean goesToAllInstances = kind == Kind.FORGET && !(hasAlarmPerTag && selectsSingleTag(rule, request));
        Map<String, Object> by = hasAlarmPerTag && !goesToAllInstances ? Map.of() : requestedGroup(rule, request);
        Stream<Map.Entry<Integer, Map<String, Object>>> candidates = goesToAllInstances
                ? instanceNumbers(rule).map(number -> Map.entry(number, by))
                : alarmsOf(rule, hasAlarmPerTag ? tagFilter(request) : group -> OperatorAction.matches(by, group))
                        .filter(alarm -> kind != Kind.UNSHELVE || alarm.shelved() != null)
                        .map(alarm -> Map.entry(alarm.number(), alarm.by()));
        List<Map.Entry<Integer, Map<String, Object>>> targets = candidates
                .filter(target -> request.number() == null || target.getKey().equals(request.number()))
                .toList();
        if (targets.isEmpty()) {
            throw ProblemException.notFound(
                    "'" + rule.name() + "' has no such " + (kind == Kind.UNSHELVE ? "shelved " : "")
                            + "alarm on this device; 'aionctl get alarms' lists all alarms");
        }
        return targets;
    }

    /** Returns whether the request selects a single tag rather than a whole machine. */
    private boolean selectsSingleTag(Microservice rule, AlarmRequest request) {
        String machineField = rule.setting("by").isEmpty() ? LimitTable.MACHINE_FIELD : rule.setting("by");
        if (request.by() != null || request.value() == null) {
            return request.by() != null
                    && !Set.of(machineField).containsAll(request.by().keySet());
        }
        // An alarm's 'by' lists the machine first, if it has one. The requested value selects a tag if it is not
        // exactly the machine of a matching alarm.
        return alarmsOf(rule, tagFilter(request))
                .map(alarm -> alarm.by().entrySet().iterator().next())
                .anyMatch(firstField -> !firstField.getKey().equals(machineField)
                        || !firstField.getValue().toString().equals(request.value()));
    }

    /** Returns the test that selects the requested alarms of a rule with {@code limits}, by machine, tag and level. */
    private static Predicate<Map<String, @Nullable Object>> tagFilter(AlarmRequest request) {
        if (request.by() instanceof Map<String, Object> by && !by.isEmpty() && !by.containsValue(null)) {
            return group -> OperatorAction.matches(by, group)
                    && (!by.containsKey("tag") || Objects.equals(by.get("level"), group.get("level")));
        }
        if (request.value() == null) {
            throw ProblemException.badRequest(
                    "specify a machine, or a machine and a tag, for example: \"press-1, heat\"");
        }
        // The value must match whole names at the start of "machine, tag, level". It may also omit the machine, or give
        // only the machine's connector. For example, "press-1", "press-1, heat" and "heat" all match "press-1, heat,
        // high".
        return group -> {
            String names = group.values().stream().map(value -> value + ", ").collect(Collectors.joining());
            String machine = group.get(LimitTable.MACHINE_FIELD) instanceof Object name ? name + ", " : "";
            String withoutMachine = names.substring(machine.length());
            return Stream.of(names, withoutMachine, MachineId.connectorOf(machine) + ", " + withoutMachine)
                    .anyMatch(candidate -> candidate.startsWith(request.value() + ", "));
        };
    }

    /**
     * Pairs the rule's grouping field with the requested value. An alarm rule with {@code when} or {@code limits}
     * groups by machine unless it sets {@code by}. Returns an empty map if no grouping field applies.
     */
    private Map<String, Object> requestedGroup(Microservice rule, AlarmRequest request) {
        boolean groupsByMachine = LimitsFile.configuredPath(rule).isPresent()
                || !rule.setting("when").isEmpty();
        String defaultField = hasRequestedValue(request) && groupsByMachine ? LimitTable.MACHINE_FIELD : null;
        if (!(rule.settings().getOrDefault("by", defaultField) instanceof String field)) {
            if (request.value() != null) {
                throw ProblemException.badRequest(
                        "'" + rule.name()
                                + "' does not group its state by a field (it has no 'by' setting), so do not specify a field value");
            }
            return Map.of();
        }
        Object value = request.by() == null ? request.value() : request.by().get(field);
        return switch (value) {
            case String text -> Map.of(field, checkedText(field, text));
            case Number _, Boolean _ -> Map.of(field, value);
            case null, default ->
                throw ProblemException.badRequest(
                        "'" + rule.name() + "' keeps a separate state for each value of the field '" + field
                                + "'; specify the value of that field in the request");
        };
    }

    private static boolean hasRequestedValue(AlarmRequest request) {
        return request.by() == null ? request.value() != null : !request.by().isEmpty();
    }

    private static long shelveMillis(AlarmRequest request) {
        String text = checkedText("duration", request.duration());
        Duration duration = TimeSpans.FORMAT.problem(text).isEmpty() ? TimeSpans.parse(text) : Duration.ZERO;
        if (duration.isZero()
                || duration.compareTo(OperatorAction.MAX_SHELVE_DURATION) > 0
                || checkedText("reason", request.reason()).isBlank()) {
            throw ProblemException.badRequest(
                    "shelving (temporarily suppressing) an alarm needs a 'reason', and a 'duration' such as 30m or 8h, up to "
                            + TimeSpans.format(OperatorAction.MAX_SHELVE_DURATION));
        }
        return duration.toMillis();
    }

    private Stream<Alarm> alarmsOf(Microservice rule, Predicate<Map<String, @Nullable Object>> groupFilter) {
        return instanceNumbers(rule)
                .flatMap(number -> readState(rule.name(), number, (logic, state) -> logic.alarmsOf(state, groupFilter))
                        .map(item -> new Alarm(
                                rule.name(),
                                number,
                                item.state(),
                                item.priority(),
                                item.text(),
                                item.since(),
                                item.by(),
                                item.seen(),
                                item.shelved(),
                                item.sender(),
                                item.value(),
                                item.measured())));
    }

    private <T> Stream<T> readState(String service, int number, BiFunction<Rule, RuleState, List<T>> reader) {
        return rules
                .readState(new Instance(service, number), reader)
                .orElseThrow(() -> ProblemException.unavailable("the state of '" + service
                        + "' has not been read from Redis yet; if this lasts, check that Redis runs"))
                .stream();
    }

    private static Stream<Integer> instanceNumbers(Microservice service) {
        return IntStream.rangeClosed(1, service.scale()).boxed();
    }

    /** Checks the length of a request field and returns it, or an empty string if it is absent. */
    private static String checkedText(String name, @Nullable String value) {
        if (value != null && value.length() > MAX_TEXT_LENGTH) {
            throw ProblemException.badRequest("'" + name + "' has more than " + MAX_TEXT_LENGTH + " characters");
        }
        return Objects.requireNonNullElse(value, "");
    }
}
