package io.aion.avis.userpages.show;

import io.aion.avis.series.Curve;
import io.aion.avis.signin.Refusal;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.pipeline.PlantWatch;
import io.aion.avis.userpages.pipeline.SeenAlarms;
import io.aion.services.ShowItem;
import io.aion.services.UserPage;
import io.aion.spring.Problem;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The entries of one page's {@code show} with their current values, and the calls that they grant. {@code Show} in clients/web has the form. */
public final class PageShow {

    /** More than a screen can list. A rule with {@code by} may have thousands. */
    private static final int MAX_ALARMS = 50;

    private final UserPage page;
    private final PipelineAccess pipeline;
    private final Clock clock;
    private final ShowControls controls;
    private final Set<String> alarmRules;
    /** A browser names a control by its index, which means another one after a change of the file. */
    private final String revision;

    public PageShow(UserPage page, PipelineAccess pipeline, Clock clock) {
        this.page = page;
        this.pipeline = pipeline;
        this.clock = clock;
        controls = new ShowControls(page, pipeline, clock);
        alarmRules = page.show().stream()
                .flatMap(item -> item instanceof ShowItem.Alarms alarms ? alarms.services().stream() : Stream.empty())
                .collect(Collectors.toSet());
        revision = Integer.toHexString(page.show().toString().hashCode());
    }

    /** Times are on AION's clock. */
    public ObjectNode current() {
        pipeline.plant().use();
        ObjectNode show = JsonMapper.shared()
                .createObjectNode()
                .put("title", page.title())
                .put("revision", revision);
        ArrayNode items = show.putArray("items");
        for (ShowItem item : page.show()) {
            int index = items.size();
            switch (item) {
                case ShowItem.Reading reading -> reading(items.addObject(), reading);
                case ShowItem.Alarms _ -> items.addObject().put("kind", "alarms");
                case ShowItem.Input input -> input(items.addObject(), input, index);
                case ShowItem.Button button ->
                    control(
                            items.addObject().put("kind", "button").put("label", button.label()),
                            button.service(),
                            index);
            }
        }
        if (alarmRules.isEmpty() || pipeline.plant().alarms().isPresent()) {
            List<PlantWatch.Alarm> raised = alarms();
            show.put("raised", raised.size());
            ArrayNode alarms = show.putArray("alarms");
            raised.stream().limit(MAX_ALARMS).forEach(alarm -> alarm(alarms.addObject(), alarm));
        }
        return show;
    }

    /** Uses a control: {@code {revision, value}}. */
    public Map<String, String> send(String index, JsonNode body, String user) throws InterruptedException {
        if (!body.path("revision").asString("").equals(revision)) {
            throw Problem.badRequest("'show' of the page has changed since this browser got it; nothing was sent");
        }
        if (!index.matches("[0-9]{1,3}")
                || Integer.parseInt(index) >= page.show().size()) {
            throw Problem.badRequest("'show' of the page has " + page.show().size() + " entries, counted from 0");
        }
        return Map.of(
                "flow",
                controls.send(Integer.parseInt(index), body.path("value").asString(""), user));
    }

    /** Records that a person has seen these of the page's alarms: {@code [id]}. One that was cleared meanwhile is passed over. */
    public void seen(JsonNode ids, String user) {
        Set<String> named = ids.valueStream().map(id -> id.asString("")).collect(Collectors.toSet());
        List<PlantWatch.Alarm> raised =
                pipeline.plant().alarms().orElseThrow(() -> Problem.unavailable("AION does not know the alarms now"));
        pipeline.plant()
                .seen()
                .add(
                        alarms().stream()
                                .filter(one -> named.contains(one.id()))
                                .toList(),
                        new SeenAlarms.Seen(clock.millis(), user),
                        page.name(),
                        raised);
        pipeline.changes().raise();
    }

    public Curve history(String service, String field, String span) {
        ShowItem.FieldPath path = new ShowItem.FieldPath(service, field);
        if (!page.curves().contains(path)) {
            throw Refusal.of(
                    HttpStatus.FORBIDDEN,
                    "'show' of the page " + page.name() + " in services.yml has no entry {curve: " + path + "}");
        }
        return pipeline.series().curve(path, span);
    }

    /** Those that nobody has seen come first, and then the newest. */
    private List<PlantWatch.Alarm> alarms() {
        return pipeline.plant().alarms().orElse(List.of()).stream()
                .filter(alarm -> alarmRules.contains(alarm.service()))
                .sorted(Comparator.comparing((PlantWatch.Alarm alarm) ->
                                pipeline.plant().seen().of(alarm).isPresent())
                        .thenComparing(PlantWatch.Alarm::since, Comparator.reverseOrder()))
                .toList();
    }

    private void alarm(ObjectNode json, PlantWatch.Alarm alarm) {
        json.put("id", alarm.id())
                .put("service", alarm.service())
                .put("text", alarm.text())
                .put("by", alarm.by())
                .put("since", Instant.parse(alarm.since()).toEpochMilli());
        pipeline.plant().seen().of(alarm).ifPresent(seen -> json.putPOJO("seen", seen));
    }

    private void reading(ObjectNode json, ShowItem.Reading reading) {
        field(json.put("kind", reading.curve() ? "curve" : "value"), reading.field(), reading.label(), reading.unit());
        reading.limit().ifPresent(limit -> json.put("limit", limit));
        reading.decimals().ifPresent(decimals -> json.put("decimals", decimals));
        boolean away = pipeline.plant().away(reading.field().service()).isPresent();
        pipeline.followed()
                .value(reading.field())
                .ifPresent(value -> json.putObject("latest")
                        .put("json", value.json())
                        .put("at", value.at())
                        .put("old", away || value.isOld(clock.millis())));
    }

    private void input(ObjectNode json, ShowItem.Input input, int index) {
        String service = input.field().service();
        field(json.put("kind", "input"), input.field(), input.label(), input.unit());
        InputRange range = InputRange.of(
                pipeline.feed().file().microservice(service), input.field().path());
        json.put("text", range.text()).put("min", range.min()).put("max", range.max());
        control(json, service, index);
    }

    private void control(ObjectNode json, String service, int index) {
        json.put("service", service).put("away", pipeline.plant().away(service).isPresent());
        controls.last(index).ifPresent(write -> json.putPOJO("write", write));
    }

    private static void field(ObjectNode json, ShowItem.FieldPath field, String label, String unit) {
        json.put("service", field.service())
                .put("field", field.path())
                .put("label", label)
                .put("unit", unit);
    }
}
