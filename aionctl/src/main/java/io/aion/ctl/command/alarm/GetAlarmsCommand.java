package io.aion.ctl.command.alarm;

import io.aion.ctl.api.AionApi;
import io.aion.ctl.command.DeviceAnswers;
import io.aion.ctl.command.DeviceOption;
import io.aion.ctl.command.ShowCommand;
import io.aion.ctl.json.Json;
import io.aion.ctl.output.Ages;
import io.aion.ctl.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the alarms of a device, or of a master and all its workers. */
@Command(
        name = "alarms",
        description =
                "Lists the alarms that are raised, cleared but unacknowledged, or shelved. On a master, includes the workers.")
public final class GetAlarmsCommand extends ShowCommand {

    private static final String PATH = "/api/board/alarms?all=true";
    private static final String COVERAGE = "/api/board/coverage";
    /** Sorts by state, then unacknowledged ("seen" is null) before acknowledged, then by priority and age. */
    private static final Comparator<Json> URGENT_FIRST = byOrder("state", "raised", "cleared", "shelved")
            .thenComparing(alarm -> !alarm.at("seen").isNull())
            .thenComparing(byOrder("priority", "high", "normal", "low"))
            .thenComparing(alarm -> alarm.text("since"));

    @Mixin
    private final DeviceOption device = new DeviceOption();

    /** The latest responses of a master and its workers. Empty if only one device was queried. */
    private DeviceAnswers devices = DeviceAnswers.NONE;
    /**
     * For each alarm rule: how many of its limits it checks, and which it can't check for lack of valid readings. The
     * API calls those limits "blind".
     */
    private List<Json> coverage = List.of();

    @Override
    protected Json fetch(AionApi api) {
        devices = device.askAll(api, PATH);
        Stream<Json> alarms = devices.isEmpty() ? device.target(api).get(PATH).items().stream() : devices.items();
        // Older versions of AION do not have this endpoint.
        coverage = devices.isEmpty()
                ? device.target(api).getOrNull(COVERAGE).items()
                : device.askAll(api, COVERAGE).items().toList();
        return new Json.Arr(
                alarms.map(GetAlarmsCommand::withDefaults).sorted(URGENT_FIRST).toList());
    }

    @Override
    protected List<String> lines(Json answer, int width) {
        Table table = new Table("DEVICE", "RULE", "VALUE", "STATE", "PRIORITY", "AGE", "SEEN", "TEXT");
        // "service" is the rule's name. "by" identifies the monitored value, for example by machine and tag.
        for (Json alarm : answer.items()) {
            table.row(
                    alarm.text("device"),
                    alarm.text("service"),
                    alarm.at("by").fields().values().stream()
                            .map(Json::text)
                            .reduce((machine, tag) -> machine + ", " + tag)
                            .orElse("-"),
                    alarm.text("state"),
                    alarm.text("priority"),
                    Ages.since(alarm.text("since"), env().clock().instant()),
                    seen(alarm.at("seen")),
                    alarm.text("text") + shelved(alarm.at("shelved")));
        }
        List<String> lines =
                new ArrayList<>(table.keepIf(!devices.isEmpty(), "DEVICE").linesOr("none is listed", width));
        coverage.forEach(rule -> lines.addAll(coverageLines(rule, width)));
        return lines;
    }

    private static List<String> coverageLines(Json rule, int width) {
        String sentence = String.format(
                Locale.ROOT,
                "%s %s: %,.0f of %,.0f limits are checked",
                rule.text("device"),
                rule.text("service"),
                rule.at("checked").number(0),
                rule.at("limits").number(0));
        List<String> lines = new ArrayList<>(List.of("", Table.printable(sentence.strip())));
        Table table = new Table("MACHINE", "TAG", "BLIND", "REASON");
        for (Json item : rule.items("blind")) {
            table.row(item.text("machine"), item.text("tag"), item.text("limits"), item.text("reason"));
        }
        lines.addAll(rule.items("blind").isEmpty() ? List.of() : table.lines(width));
        return lines;
    }

    @Override
    public String warning(AionApi api) {
        return devices.warning();
    }

    /** Adds the default state and priority. Older workers list only raised alarms, and omit these fields. */
    private static Json withDefaults(Json alarm) {
        return alarm.at("state").isNull()
                ? alarm.with("state", Json.of("raised")).with("priority", Json.of("normal"))
                : alarm;
    }

    /** Returns who acknowledged the alarm, "yes" if the user is unknown, or "no" if nobody did. */
    private static String seen(Json seen) {
        String user = seen.text("user");
        return seen.isNull() ? "no" : user.isEmpty() ? "yes" : user;
    }

    private static String shelved(Json shelved) {
        return shelved.isNull() ? "" : " (until " + shelved.text("until") + ": " + shelved.text("reason") + ")";
    }

    private static Comparator<Json> byOrder(String field, String... order) {
        return Comparator.comparingInt(alarm -> List.of(order).indexOf(alarm.text(field)));
    }
}
