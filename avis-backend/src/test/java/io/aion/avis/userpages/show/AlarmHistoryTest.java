package io.aion.avis.userpages.show;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.userpages.pipeline.PastConditions;
import io.aion.avis.userpages.pipeline.PlantAlarm;
import io.aion.services.parser.ServicesParser;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests how logged alarm events become a dashboard's alarm history. In every test, the microservice "ovens" feeds the
 * alarm rule "hot", which was renamed from "warm". An event's {@code by} is the key that distinguishes the alarms of
 * one rule, and "seen" means acknowledged.
 */
class AlarmHistoryTest {

    private static final PastConditions UNKNOWN = new PastConditions(new TreeMap<>());

    private static final String TWO_OVENS = """
            {'events': [
              {'rule': 'hot', 'fields': {'machine.name': 'oven-1', 'line': 7, 'tag': 'heat', 'level': 'trip',
                'alarm': {'state': 'raised', 'since': '2026-03-02T08:00:00Z', 'priority': 'high'}}},
              {'rule': 'hot', 'fields': {'machine.name': 'oven-2', 'line': 8, 'tag': 'heat',
                'alarm': {'state': 'cleared', 'since': '2026-03-02T08:00:00Z'}}}]}
            """;

    @Test
    void eventsUseTheSameGroupingKeysAsTheRule() {
        assertThat(groupingKeys("when: heat > 80")).containsExactly("oven-1", "oven-2");
        assertThat(groupingKeys("when: heat > 80, by: line")).containsExactly("7", "8");
        // A rule with a list of limits has an alarm for each machine, tag (measured value) and level.
        assertThat(groupingKeys("limits: limits.csv")).containsExactly("oven-1, heat, trip", "oven-2, heat");
        // With "combine" or "silence", all machines share one alarm.
        assertThat(groupingKeys("when: heat > 80, combine: true")).containsExactly("", "");
        assertThat(groupingKeys("silence: 30s")).containsExactly("", "");
    }

    @Test
    void alarmInheritsTheGroupingKeysOfTheUpstreamRule() {
        String window = "readyMade: {window: {every: 10s, by: line, fields: {heat: [max]}}}";
        assertThat(readHistory(window, "when: heat.max > 80", json(TWO_OVENS), null, "")
                        .events())
                .map(AlarmHistory.Event::by)
                .containsExactly("oven-1, 7", "oven-2, 8");
        // The field "side" marks an input that comes from a rule with a list of limits.
        JsonNode limitAlarms = json(TWO_OVENS.replace("'tag'", "'side': 'high', 'tag'"));
        assertThat(readHistory("readyMade: {alarm: {limits: a.csv}}", "when: value > 80", limitAlarms, null, "")
                        .events())
                .map(AlarmHistory.Event::by)
                .containsExactly("oven-1, heat, trip", "oven-2, heat");
    }

    @Test
    void machinesHistoryHasTheRaiseAndClearOfASharedAlarm() {
        // All machines share a "silence" alarm, so the event of oven-2 belongs to the history of oven-1 too.
        assertThat(readHistory("silence: 30s", null, "oven-1").events()).hasSize(2);
        assertThat(readHistory("when: heat > 80", null, "oven-1").events())
                .map(event -> event.machine() + " " + event.priority())
                .containsExactly("oven-1 high");
    }

    @Test
    void aRaisedAlarmHasTheSameIdentityInTheLogAndInTheList() {
        String alarm = """
                {'service': '%s', 'number': 1, 'state': '%s', 'priority': 'high', 'text': 'Too hot', 'value': 95.5,
                 'since': '2026-03-02T08:00:00Z', 'by': {'machine.name': 'oven-1', 'tag': 'heat', 'level': 'trip'},
                 'seen': {'user': 'kim', 'at': '2026-03-02T08:01:00Z'}, 'sender': 'ovens'}
                """;
        // Only the first of these current alarms counts. The second is cleared, and the third belongs to another rule.
        JsonNode listed = json("[" + alarm.formatted("hot", "raised") + "," + alarm.formatted("hot", "cleared") + ","
                + alarm.formatted("hidden", "raised") + "]");
        AlarmHistory.Part part = readHistory("limits: limits.csv", listed, "");
        AlarmHistory.Event logged = part.events().getFirst();
        assertThat(logged.by())
                .isEqualTo(JsonMapper.shared()
                        .treeToValue(listed.get(0), PlantAlarm.class)
                        .subject());
        // Each text is "state user milliseconds-since-raised".
        assertThat(part.raised())
                .allMatch(event -> event.by().equals(logged.by()) && event.since() == logged.since())
                .allMatch(
                        event -> event.trend() != null && event.trend().value().equals("95.5"))
                .map(event -> event.state() + " " + event.user() + " " + (event.at() - event.since()))
                .containsExactly("raised  0", "seen kim 60000");
        // Without the list of current alarms, the raised ones are unknown.
        assertThat(readHistory("limits: limits.csv", null, "").raised()).isNull();
    }

    @Test
    void anAlarmFromBeforeARenameHasTheCurrentNames() {
        JsonNode logged = json("""
                {'events': [{'rule': 'warm', 'fields': {'machine.name': 'kilns/left', 'machine.source': 'kilns',
                  'alarm': {'state': 'raised', 'since': '2026-03-02T08:00:00Z'}}}]}
                """);
        assertThat(readHistory("renamedFrom: kilns", "when: heat > 80", logged, null, "ovens/left")
                        .events())
                .singleElement()
                .extracting("service", "machine", "trend.service", "trend.thing")
                .containsExactly("hot", "ovens/left", "ovens", "ovens/left");
    }

    @Test
    void aMachineWithANameOfItsOwnKeepsItThroughARename() {
        // The machine is named in machines.csv, and only happens to have the microservice's old name.
        JsonNode logged = json(TWO_OVENS.replace("oven-1", "kilns"));
        String reader = "renamedFrom: kilns, readyMade: {modbus: {machines: machines.csv, read: {heat: 40001 INT}}}";
        assertThat(readHistory(reader, "when: heat > 80", logged, null, "").events())
                .map(AlarmHistory.Event::machine)
                .containsExactly("kilns", "oven-2");
    }

    @Test
    void anEventNamesTheViolatedLimitAndTheUnit() {
        // H is a high limit, L a low limit, and HH a high limit at the trip level.
        String limits = "limits: limits.csv";
        assertThat(limitLabel(limits, "'side': 'high', 'level': 'trip', 'low': 1, 'high': 95.0"))
                .isEqualTo("HH 95 °C");
        assertThat(limitLabel(limits, "'side': 'low', 'low': 100.5")).isEqualTo("L 100.5 °C");
        assertThat(limitLabel(limits, "'side': 'ok', 'high': 100")).isEqualTo("°C");
        // A test for equality has no limit to show.
        assertThat(limitLabel(limits, "'side': 'high', 'level': '= 99', 'high': 99"))
                .isEqualTo("°C");
    }

    @Test
    void anAlarmKeepsItsLimitThroughAnEditAndARename(@TempDir Path folder) {
        store(folder, "20260301T000000000Z", "warm", "heat < 5 or heat >= 99");
        store(folder, "20260302T090000000Z", "hot", "heat > 60");
        PastConditions past = PastConditions.read(folder);

        assertThat(causeOf("heat > 60", past, "08:00", "08:00", "'heat': 99")).isEqualTo("heat 99 H 99");
        assertThat(causeOf("heat > 60", past, "10:00", "10:00", "'heat': 99")).isEqualTo("heat 99 H 60");
        // The rule judged a backlog after the edit.
        assertThat(causeOf("heat > 60", past, "08:00", "10:00", "'heat': 99")).isEqualTo("heat 99 H 60");
        assertThat(causeOf("rpm > 1", past, "08:00", "08:00", "'heat': 2, 'rpm': 7"))
                .isEqualTo("heat 2 L 5");
    }

    @Test
    void anAlarmFromAnUnknownRevisionShowsOnlyALimitThatItsKanbanHas() {
        assertThat(causeOf("heat > 60", UNKNOWN, "08:00", "08:00", "'heat': 99"))
                .isEqualTo("heat 99");
        String when = "most != null and heat > most and $not(door or defrost)";
        assertThat(causeOf(when, UNKNOWN, "08:00", "08:00", "'heat': 9.5, 'most': -18"))
                .isEqualTo("heat 9.5 H -18");
        assertThat(causeOf(when, UNKNOWN, "08:00", "08:00", "'heat': 9.5, 'most': null"))
                .isEqualTo("heat 9.5");
        assertThat(causeOf("rpm > 9 or heat > most", UNKNOWN, "08:00", "08:00", "'rpm': 1, 'heat': 9, 'most': 7"))
                .isEqualTo("heat 9 H 7");
    }

    private static void store(Path folder, String time, String rule, String when) {
        String text = "microservices: {%s: {readyMade: {alarm: {when: %s}}}}".formatted(rule, when);
        var parsed = ServicesParser.parse(text.getBytes(StandardCharsets.UTF_8), "services.yml");
        PastConditions.store(folder, time + "-0123456789ab.yml", parsed.file().orElseThrow());
    }

    /** Returns the "tag value limit" of an alarm that began at one time of March 2, and was logged at another. */
    private static String causeOf(String when, PastConditions past, String since, String sent, String fields) {
        JsonNode logged =
                json("""
                {'events': [{'rule': 'hot', 'sent': %d, 'fields': {%s,
                  'alarm': {'state': 'raised', 'since': '2026-03-02T%s:00Z'}}}]}
                """.formatted(Instant.parse("2026-03-02T" + sent + ":00Z").toEpochMilli(), fields, since));
        AlarmHistory.Event event = historyOf("always: yes", "when: " + when)
                .toPart(logged, null, past, "", (_, _) -> "")
                .events()
                .getFirst();
        AlarmHistory.Evidence trend = Objects.requireNonNull(event.trend());
        return (trend.field() + " " + trend.value() + " " + event.limit()).strip();
    }

    /** Returns the "limit unit" label of an event with the value 99 and these fields, under the given rule settings. */
    private static String limitLabel(String settings, String fields) {
        JsonNode logged = json("""
                {'events': [{'rule': 'hot', 'fields': {'tag': 'heat', 'value': 99, %s,
                  'alarm': {'state': 'raised', 'since': '2026-03-02T08:00:00Z'}}}]}
                """.formatted(fields));
        AlarmHistory.Event event =
                readHistory("always: yes", settings, logged, null, "").events().getFirst();
        return (event.limit() + " " + event.unit()).strip();
    }

    /** Returns the grouping keys of the events in {@code TWO_OVENS}, under the given rule settings. */
    private static List<String> groupingKeys(String settings) {
        return readHistory(settings, null, "").events().stream()
                .map(AlarmHistory.Event::by)
                .toList();
    }

    private static AlarmHistory.Part readHistory(String settings, @Nullable JsonNode listed, String thing) {
        return readHistory("always: yes", settings, json(TWO_OVENS), listed, thing);
    }

    /**
     * Builds the history.
     *
     * @param sender the YAML settings of "ovens"
     * @param settings the YAML settings of the alarm rule
     * @param logged the events in the log
     * @param listed the current alarms, or null if unknown
     * @param thing the machine to filter by, or empty for all
     */
    private static AlarmHistory.Part readHistory(
            String sender, String settings, JsonNode logged, @Nullable JsonNode listed, String thing) {
        return historyOf(sender, settings)
                .toPart(
                        logged,
                        listed,
                        UNKNOWN,
                        thing,
                        (service, field) -> (service + "." + field).equals("ovens.heat") ? "°C" : "");
    }

    private static AlarmHistory historyOf(String sender, String settings) {
        String file = """
                microservices:
                  ovens: {%s, nextService: {default: [{name: hot}]}}
                  hot: {renamedFrom: warm, readyMade: {alarm: {%s}}}
                """.formatted(sender, settings);
        var parsed = ServicesParser.parse(file.getBytes(StandardCharsets.UTF_8), "services.yml");
        return new AlarmHistory(parsed.file().orElseThrow(), List.of("hot"), (_, _) -> true);
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text.replace('\'', '"'));
    }
}
