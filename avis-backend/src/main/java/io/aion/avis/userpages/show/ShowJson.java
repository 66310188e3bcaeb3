package io.aion.avis.userpages.show;

import io.aion.avis.userpages.followed.FieldValue;
import io.aion.avis.userpages.followed.PictureKanban;
import io.aion.avis.userpages.followed.Thing;
import io.aion.avis.userpages.followed.ThingField;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.pipeline.PlantAlarm;
import io.aion.avis.userpages.pipeline.SourceHealth;
import io.aion.services.ShowItem;
import io.aion.services.SourceGraph;
import io.aion.services.UserPage;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serializes the current state of a page's {@code show} entries, which define its dashboard. A {@code Repeat} entry has
 * one tile or row for each "thing", such as a machine. The type {@code Show} in clients/web describes the format.
 *
 * <p>{@link SourceHealth} knows whether a value is {@code lost}, or holds at any age. Any other value is {@code old} if
 * the next one is late: after three update intervals, but not before 5 s. See {@link FieldValue#isStale} and, for
 * tiles and rows, {@link FieldValue#isOverdue}. A window's result is never late before twice the window's length.
 */
final class ShowJson {

    private final PipelineAccess pipeline;
    private final ShowControls controls;
    private final ShowAlarms alarms;
    /** The page's alarms, or an empty optional if they are unknown. */
    private final Optional<List<PlantAlarm>> currentAlarms;

    private final SourceHealth sources;
    /** For each microservice, the facts about values whose machine is known, and about the others. */
    private final Map<String, SourceHealth.Validity> validities = new HashMap<>();

    private final Map<String, Long> windowMillis = new HashMap<>();
    private final long now;
    /** The name of the thing that each alarm belongs to. It is filled while the things are serialized. */
    private final Map<PlantAlarm, String> thingNamesByAlarm = new HashMap<>();

    ShowJson(PipelineAccess pipeline, ShowControls controls, ShowAlarms alarms, long now) {
        this.pipeline = pipeline;
        this.controls = controls;
        this.alarms = alarms;
        this.now = now;
        currentAlarms = alarms.current();
        sources = pipeline.plant().sources(pipeline.feed().servicesFile());
    }

    ObjectNode render(UserPage page) {
        ObjectNode dashboard = JsonMapper.shared().createObjectNode().put("title", page.title());
        pipeline.feed().servicesFile().timeZone().ifPresent(zone -> dashboard.put("timeZone", zone.getId()));
        ArrayNode items = dashboard.putArray("items");
        ArrayNode panels = dashboard.putArray("panels");
        for (ShowItem item : inIndexOrder(page)) {
            int index = items.size() + panels.size();
            ObjectNode json = isPanel(item) ? panels.addObject().put("index", index) : items.addObject();
            describe(json, item);
            if (item instanceof ShowItem.Reading reading) {
                pipeline.followed()
                        .value(reading.field())
                        .ifPresent(value -> putLatest(json, reading.field().service(), "", value, value.isStale(now)));
            } else {
                putLastWrite(json, ShowControls.Control.standalone(item));
            }
        }
        ShowItem.ofType(ShowItem.Tags.class, page.show())
                .forEach(tags -> describe(dashboard.withArray("tags").addObject(), tags));
        currentAlarms.ifPresent(pageAlarms -> alarms.addToJson(dashboard, pageAlarms, thingNamesByAlarm));
        List<String> feeding = page.show().stream()
                .flatMap(ShowJson::shownServices)
                .flatMap(name -> sources.graph().pathTo(name).stream().map(node -> node.name()))
                .toList();
        if (!sources.runningSince().isEmpty()) {
            ArrayNode unreachable = dashboard.putArray("unreachable");
            sources.outagesOf(feeding).forEach(outage -> unreachable.add(outage.subject()));
        }
        // Send only each alert's short text. Its detailed reason may quote the output of microservices.
        ArrayNode troubles = dashboard.putArray("troubles");
        ArrayNode health = dashboard.putArray("health");
        sources.troubles().stream()
                .filter(trouble -> sources.concerns(trouble, feeding) || sources.concerns(trouble, page.receivers()))
                .forEach(trouble -> {
                    troubles.add(trouble.text());
                    health.addObject()
                            .put("code", trouble.code())
                            .put("subject", trouble.subject())
                            .put("text", trouble.text())
                            .putPOJO("figures", trouble.figures());
                });
        return dashboard;
    }

    /** Returns the microservices whose values, pictures or alarms an entry shows. */
    private static Stream<String> shownServices(ShowItem item) {
        return switch (item) {
            case ShowItem.Reading reading -> Stream.of(reading.field().service());
            case ShowItem.Tags tags -> Stream.of(tags.service());
            case ShowItem.Picture picture -> Stream.of(picture.service());
            case ShowItem.Alarms list -> list.services().stream();
            case ShowItem.Repeat repeat -> repeat.show().stream().flatMap(ShowJson::shownServices);
            case ShowItem.Input _, ShowItem.Button _, ShowItem.Lookup _ -> Stream.empty();
        };
    }

    /**
     * Returns the entries in the order of the indexes that browsers use. Lookups and pictures ("panels") come last.
     * Panels have a separate JSON list, because users' existing scripts do not expect them in the list {@code items}.
     */
    static List<ShowItem> inIndexOrder(UserPage page) {
        return withoutTags(page.show()).stream()
                .sorted(Comparator.comparing(ShowJson::isPanel))
                .toList();
    }

    /**
     * Omits the {@code tags} entries, which list all fields of a machine. They have a separate JSON list, because
     * users' existing scripts do not expect them among the other entries.
     */
    static List<ShowItem> withoutTags(List<ShowItem> show) {
        return show.stream().filter(item -> !(item instanceof ShowItem.Tags)).toList();
    }

    private static boolean isPanel(ShowItem item) {
        return item instanceof ShowItem.Lookup || item instanceof ShowItem.Picture;
    }

    private void describe(ObjectNode json, ShowItem item) {
        switch (item) {
            case ShowItem.Reading reading -> {
                putField(
                        json.put("kind", reading.curve() ? "curve" : "value"),
                        reading.field(),
                        reading.label(),
                        reading.unit());
                reading.limit().ifPresent(limit -> json.put("limit", limit));
                reading.decimals().ifPresent(decimals -> json.put("decimals", decimals));
            }
            case ShowItem.Tags tags -> json.put("service", tags.service());
            case ShowItem.Alarms _ -> json.put("kind", "alarms");
            case ShowItem.Input input -> {
                String service = input.field().service();
                putField(json.put("kind", "input"), input.field(), input.label(), input.unit());
                InputRange range = InputRange.of(pipeline.feed().servicesFile().microservice(service), input);
                // "away" means that the microservice is down or can't reach its machine.
                json.put("text", range.isText())
                        .put("min", range.min())
                        .put("max", range.max())
                        .put("away", isDown(service));
            }
            case ShowItem.Button button ->
                json.put("kind", "button")
                        .put("label", button.label())
                        .put("service", button.service())
                        .put("away", isDown(button.service()));
            case ShowItem.Lookup lookup -> {
                ArrayNode fields =
                        json.put("kind", "lookup").put("label", lookup.label()).putArray("fields");
                lookup.fields()
                        .forEach((name, label) ->
                                fields.addObject().put("name", name).put("label", label));
            }
            case ShowItem.Picture picture -> putPicture(json, picture);
            case ShowItem.Repeat repeat -> putRepeat(json, repeat);
        }
    }

    private void putPicture(ObjectNode json, ShowItem.Picture picture) {
        json.put("kind", "picture").put("label", picture.label());
        picture.button().ifPresent(button -> describe(json.putObject("button"), button));
        pipeline.followed()
                .latestKanban(picture.service())
                .ifPresent(newest -> json.set("shown", new PictureKanban(newest.kanban()).toJson(picture.caption())));
    }

    private void putRepeat(ObjectNode json, ShowItem.Repeat repeat) {
        ShownThings things = new ShownThings(repeat, pipeline, currentAlarms.orElse(List.of()));
        json.put("kind", repeat.kind())
                .put("field", repeat.by())
                .put("label", repeat.label())
                .put("full", things.isFull());
        ArrayNode items = json.putArray("items");
        withoutTags(repeat.show()).forEach(item -> describe(items.addObject(), item));
        ArrayNode thingList = json.putArray("things");
        things.all().forEach(thing -> putThing(thingList.addObject(), repeat, things, thing));
    }

    private void putThing(ObjectNode json, ShowItem.Repeat repeat, ShownThings things, Thing thing) {
        String machine = repeat.by().matches("machine\\.(name|unit)") ? thing.name() : "";
        ArrayNode states = json.put("name", thing.name()).putArray("states");
        for (ShowItem item : withoutTags(repeat.show())) {
            ObjectNode state = states.addObject();
            if (item instanceof ShowItem.Reading reading) {
                things.value(thing, reading.field())
                        .ifPresent(value ->
                                putLatest(state, reading.field().service(), machine, value, value.isOverdue(now)));
            } else {
                putLastWrite(state, new ShowControls.Control(item, Map.of(repeat.by(), thing)));
            }
        }
        for (ShowItem.Tags tags : ShowItem.ofType(ShowItem.Tags.class, repeat.show())) {
            // Every kanban about a thing contains the thing's name. The name field's time is therefore the time of the
            // thing's last kanban.
            String service = tags.service();
            var name = things.value(
                    thing, ThingField.nameField(service, repeat.by()).field());
            if (name.isPresent()) {
                ObjectNode entry = json.withArray("tags").addObject().put("service", service);
                putLatest(entry, service, machine, name.get(), name.get().isOverdue(now));
            }
        }
        ArrayNode alarmList = json.putArray("alarms");
        for (PlantAlarm alarm : things.alarms(thing)) {
            alarmList.add(alarms.toJson(alarm));
            thingNamesByAlarm.put(alarm, thing.name());
        }
    }

    private void putLatest(ObjectNode json, String service, String machine, FieldValue value, boolean isLate) {
        SourceHealth.Validity validity = validities.computeIfAbsent(
                service + machine.isEmpty(),
                _ -> sources.validityOf(
                        service,
                        machine.isEmpty() ? List.of() : pipeline.followed().outages()));
        boolean isOld =
                isLate && Math.abs(now - value.at()) > 2 * windowMillis.computeIfAbsent(service, this::windowOf);
        json.putObject("latest")
                .put("json", value.json())
                .put("at", value.at())
                .put("lost", validity.isLost(value.at(), machine))
                .put("old", value.at() <= validity.lostUntil() || (isOld && value.at() < validity.holdsSince()));
    }

    /** Returns the length of the longest window that sets a microservice's pace, in milliseconds, or 0 without one. */
    private long windowOf(String service) {
        SourceGraph graph = sources.graph();
        return graph.file().microservice(service).map(graph::timingSources).orElse(List.of()).stream()
                .mapToLong(
                        node -> node.isWindow() ? graph.file().createRule(node).maxDelayMillis() : 0)
                .max()
                .orElse(0);
    }

    private void putLastWrite(ObjectNode json, ShowControls.Control control) {
        controls.lastWrite(control).ifPresent(write -> json.putPOJO("write", write));
    }

    private boolean isDown(String service) {
        return pipeline.plant()
                .outageReason(service, pipeline.feed().servicesFile())
                .isPresent();
    }

    private static void putField(ObjectNode json, ShowItem.FieldPath field, String label, String unit) {
        json.put("service", field.service())
                .put("field", field.path())
                .put("label", label)
                .put("unit", unit);
    }
}
