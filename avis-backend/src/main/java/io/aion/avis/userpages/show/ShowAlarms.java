package io.aion.avis.userpages.show;

import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.pipeline.PlantAlarm;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.spring.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import org.springframework.web.ErrorResponseException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lists, acknowledges and shelves the alarms that one page displays. Shelving suppresses an alarm temporarily.
 *
 * <p>The page's {@code show} setting describes a dashboard, and names the alarm rules whose alarms appear on it. A tile
 * or table row of the dashboard stands for one "thing", such as a machine.
 */
public final class ShowAlarms {

    /**
     * The maximum number of listed alarms. It is more than fit on a screen, but a rule that raises an alarm per machine
     * may have thousands. The limit applies twice: to the alarms that belong to a tile or row, and to all others.
     */
    private static final int MAX_LISTED_ALARMS = 50;

    /** Acknowledgements run in parallel, because each waits for RabbitMQ's disk and an alarm flood has hundreds. */
    private static final int MAX_PARALLEL_ACKS = 8;

    private final PipelineAccess pipeline;
    private final List<String> rules;
    final ShowTrends trends;

    ShowAlarms(UserPage page, PipelineAccess pipeline) {
        this.pipeline = pipeline;
        trends = new ShowTrends(page, pipeline);
        rules = trends.rules;
    }

    /**
     * Acknowledges the alarms in an array of ids. Skips unknown and already acknowledged ("seen") ones. An alarm that
     * ends during the call counts as acknowledged.
     *
     * @return the acknowledged ids
     */
    public List<String> acknowledge(JsonNode ids, String user) {
        Set<String> requestedIds = ids.valueStream().map(id -> id.asString("")).collect(Collectors.toSet());
        List<PlantAlarm> unacknowledged = requireAlarms()
                .filter(alarm -> alarm.seen() == null && requestedIds.contains(alarm.id()))
                .toList();
        return unacknowledged.stream()
                .gather(Gatherers.mapConcurrent(MAX_PARALLEL_ACKS, alarm -> acknowledgeOne(alarm, user)))
                .toList();
    }

    private String acknowledgeOne(PlantAlarm alarm, String user) {
        try {
            pipeline.calls().sendAlarmAction("seen", alarm.actionBody(user));
        } catch (ErrorResponseException e) {
            // NOT_FOUND means that the alarm has ended meanwhile.
            if (e.getStatusCode() != HttpStatus.NOT_FOUND) {
                throw e;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw ProblemException.unavailable("AION is stopping");
        }
        return alarm.id();
    }

    /** Shelves an alarm. The body is {@code {id, minutes, reason}}, and 0 minutes unshelves it. */
    public void shelve(JsonNode body, String user) throws InterruptedException {
        ObjectNode request = requireAlarms()
                .filter(alarm -> alarm.id().equals(body.path("id").asString("")))
                .findFirst()
                .orElseThrow(() -> ProblemException.notFound("no such alarm is currently shown on this page"))
                .actionBody(user);
        String minutes = body.path("minutes").asString("");
        if (minutes.equals("0")) {
            pipeline.calls().sendAlarmAction("unshelve", request);
        } else {
            pipeline.calls()
                    .sendAlarmAction(
                            "shelve",
                            request.put("duration", minutes + "m")
                                    .put("reason", body.path("reason").asString("")));
        }
    }

    /** Returns the page's alarms, most urgent first, or an empty optional if they are unknown. */
    Optional<List<PlantAlarm>> current() {
        return rules.isEmpty()
                ? Optional.of(List.of())
                : pipeline.plant()
                        .alarms()
                        .map(allAlarms -> allAlarms.stream()
                                .filter(alarm -> rules.contains(alarm.service()))
                                .toList());
    }

    /**
     * Adds the alarms and the {@code coverage} to a dashboard's JSON. The coverage tells which limits each rule can
     * currently check.
     *
     * @param thingNames for each alarm that belongs to a tile or row, that tile's or row's name
     */
    void addToJson(ObjectNode dashboard, List<PlantAlarm> alarms, Map<PlantAlarm, String> thingNames) {
        ArrayNode raised = dashboard.putArray("alarms");
        ArrayNode inactive = dashboard.putArray("inactive");
        int countWithThing = 0;
        int countWithoutThing = 0;
        for (PlantAlarm alarm : alarms) {
            String thing = thingNames.get(alarm);
            ArrayNode list = alarm.isRaised() ? raised : inactive;
            if (thing != null && countWithThing++ < MAX_LISTED_ALARMS) {
                list.add(toJson(alarm).put("thing", thing));
            } else if (thing == null && countWithoutThing++ < MAX_LISTED_ALARMS) {
                list.add(toJson(alarm));
            }
        }
        dashboard
                .put("raised", alarms.stream().filter(PlantAlarm::isRaised).count())
                .put("unlisted", Math.max(0, countWithoutThing - MAX_LISTED_ALARMS));
        pipeline.plant().coverage().stream()
                .filter(rule -> rules.contains(rule.path("service").asString()))
                .map(JsonNode::deepCopy)
                .forEach(dashboard.putArray("coverage")::add);
        // For a machine that has stopped sending, replace the reason with a fixed text. The original comes from the
        // machine's connector, and may reveal the machine's address.
        dashboard.path("coverage").findParents("cause").stream()
                .filter(node -> node.path("cause").asString().equals("silent"))
                .forEach(node -> ((ObjectNode) node).put("reason", "its readings have stopped"));
        // A rule is "blind" while it can't evaluate its readings.
        ArrayNode blind = dashboard.putArray("blind");
        for (String rule : rules) {
            pipeline.plant()
                    .blindReason(rule)
                    .ifPresent(reason -> blind.addObject()
                            .put("service", rule)
                            .put("reason", reason)
                            .put("cause", pipeline.plant().blindCause(rule)));
        }
    }

    ObjectNode toJson(PlantAlarm alarm) {
        ObjectNode json = JsonMapper.shared()
                .createObjectNode()
                .put("id", alarm.id())
                .put("service", alarm.service())
                .put("text", alarm.text())
                .put("by", alarm.subject())
                .put("priority", alarm.priority())
                .put("cleared", alarm.state().equals("cleared"))
                .put("since", Instant.parse(alarm.since()).toEpochMilli());
        PlantAlarm.Acknowledgement ack = alarm.seen();
        if (ack != null) {
            json.putObject("seen").put("at", ack.at().toEpochMilli()).put("user", ack.user());
        }
        PlantAlarm.Shelving shelving = alarm.shelved();
        if (shelving != null) {
            json.putObject("shelved")
                    .put("to", shelving.until().toEpochMilli())
                    .put("user", shelving.user())
                    .put("reason", shelving.reason());
        }
        trends.addCause(alarm, json);
        return json;
    }

    static List<String> rulesIn(List<ShowItem> show) {
        return ShowItem.ofType(ShowItem.Alarms.class, show).stream()
                .flatMap(alarms -> alarms.services().stream())
                .toList();
    }

    private Stream<PlantAlarm> requireAlarms() {
        return current()
                .orElseThrow(() -> ProblemException.unavailable("the state of the alarms is currently unknown"))
                .stream();
    }
}
