package io.aion.ctl.command.alarm;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Table;
import io.aion.ctl.output.TimeText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** Lists the alarms of a device, or of a master and all its workers. */
@Command(
        name = "alarms",
        description =
                "Lists the alarms that are raised, cleared but unacknowledged, or shelved. On a master, includes the workers.")
public final class GetAlarmsCommand extends DeviceShowCommand {

    private static final String ALARMS_PATH = "/api/board/alarms?all=true";
    private static final String COVERAGE_PATH = "/api/board/coverage";
    /**
     * Sorts by state, then unacknowledged ("seen" is null) before acknowledged, then by priority and age. A shelved
     * alarm is one that an operator has suppressed for a time.
     */
    private static final Comparator<Json> URGENT_FIRST = comparingField("state", "raised", "cleared", "shelved")
            .thenComparing(alarm -> alarm.has("seen"))
            .thenComparing(comparingField("priority", "high", "normal", "low"))
            .thenComparing(alarm -> alarm.text("since"));

    /**
     * For each alarm rule: how many of its limits it checks, and which limits it can't check for lack of valid
     * readings. The API calls the unchecked limits "blind".
     */
    private List<Json> coverage = List.of();

    @Override
    protected Json fetch(AionApi api) {
        fleetResponses = deviceOption.queryFleet(api, ALARMS_PATH);
        Stream<Json> alarms = fleetResponses.isEmpty()
                ? deviceOption.targetApi(api).get(ALARMS_PATH).items().stream()
                : fleetResponses.items();
        // Older versions of AION do not have this endpoint.
        coverage = fleetResponses.isEmpty()
                ? deviceOption.targetApi(api).getOrNull(COVERAGE_PATH).items()
                : deviceOption.queryFleet(api, COVERAGE_PATH).items().toList();
        return new Json.Arr(
                alarms.map(GetAlarmsCommand::withDefaults).sorted(URGENT_FIRST).toList());
    }

    @Override
    protected List<String> formatLines(Json response, int width) {
        // "service" is the rule's name. "by" identifies the monitored value, for example by machine and tag.
        Table table = new Table(response.items())
                .column("DEVICE", "device")
                .column("RULE", "service")
                .column(
                        "VALUE",
                        alarm -> alarm.at("by").fields().values().stream()
                                .map(Json::text)
                                .reduce((machine, tag) -> machine + ", " + tag)
                                .orElse("-"))
                .column("STATE", "state")
                .column("PRIORITY", "priority")
                .column("AGE", alarm -> TimeText.age(alarm.text("since"), env().now()))
                .column("SEEN", alarm -> acknowledgedBy(alarm.at("seen")))
                .column("TEXT", alarm -> alarm.text("text") + shelvingNote(alarm.at("shelved")));
        List<String> lines = new ArrayList<>(
                table.keepColumnsIf(!fleetResponses.isEmpty(), "DEVICE").linesOr("none is listed", width));
        coverage.forEach(rule -> lines.addAll(coverageLines(rule, width)));
        return lines;
    }

    private static List<String> coverageLines(Json rule, int width) {
        String headline = String.format(
                Locale.ROOT,
                "%s %s: %,.0f of %,.0f limits are checked",
                rule.text("device"),
                rule.text("service"),
                rule.number("checked"),
                rule.number("limits"));
        List<String> lines = new ArrayList<>(List.of("", Table.printable(headline.strip())));
        Table table = new Table(rule.items("blind"))
                .column("MACHINE", "machine")
                .column("TAG", "tag")
                .column("BLIND", "limits")
                .column("REASON", "reason");
        lines.addAll(rule.items("blind").isEmpty() ? List.of() : table.lines(width));
        return lines;
    }

    /** Adds the default state and priority. Older workers list only raised alarms, and omit these fields. */
    private static Json withDefaults(Json alarm) {
        return alarm.at("state").isNull() ? alarm.with("state", "raised").with("priority", "normal") : alarm;
    }

    /** Returns who acknowledged the alarm, "yes" if the user is unknown, or "no" if nobody did. */
    private static String acknowledgedBy(Json acknowledgement) {
        String user = acknowledgement.text("user");
        return acknowledgement.isNull() ? "no" : user.isEmpty() ? "yes" : user;
    }

    private static String shelvingNote(Json shelving) {
        return shelving.isNull() ? "" : " (until " + shelving.text("until") + ": " + shelving.text("reason") + ")";
    }

    private static Comparator<Json> comparingField(String field, String... valuesInOrder) {
        return Comparator.comparingInt(alarm -> List.of(valuesInOrder).indexOf(alarm.text(field)));
    }
}
