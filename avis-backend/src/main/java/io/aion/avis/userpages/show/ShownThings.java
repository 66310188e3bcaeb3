package io.aion.avis.userpages.show;

import io.aion.avis.userpages.followed.FieldValue;
import io.aion.avis.userpages.followed.Thing;
import io.aion.avis.userpages.followed.ThingField;
import io.aion.avis.userpages.followed.ThingValues;
import io.aion.avis.userpages.pipeline.PipelineAccess;
import io.aion.avis.userpages.pipeline.PlantAlarm;
import io.aion.rules.LimitTable;
import io.aion.rules.MachineId;
import io.aion.services.Microservice;
import io.aion.services.ShowItem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A snapshot of one {@code tiles} or {@code rows} entry of a page: every {@link Thing} that has a value or an alarm. A
 * thing is the item, such as a machine, that one tile or row shows.
 */
public final class ShownThings {

    private final ShowItem.Repeat repeat;
    private final PipelineAccess pipeline;
    private final Map<String, Thing> thingsByName = new TreeMap<>();
    private final Map<ShowItem.FieldPath, Map<String, ThingValues.Entry>> valuesByField = new HashMap<>();
    private final Map<String, List<PlantAlarm>> alarmsByThing = new HashMap<>();

    /**
     * Takes the snapshot.
     *
     * @param allAlarms the current alarms, most urgent first; those of rules that the entry does not list are ignored
     */
    public ShownThings(ShowItem.Repeat repeat, PipelineAccess pipeline, List<PlantAlarm> allAlarms) {
        this.repeat = repeat;
        this.pipeline = pipeline;
        for (ThingField field : ThingField.of(repeat)) {
            Map<String, ThingValues.Entry> entries = pipeline.followed().values(field);
            valuesByField.put(field.field(), entries);
            entries.values().forEach(entry -> add(entry.thing()));
        }
        List<String> rules = ShowAlarms.rulesIn(repeat.show());
        allAlarms.stream().filter(alarm -> rules.contains(alarm.service())).forEach(this::add);
    }

    /** Returns the things, sorted by name. */
    public List<Thing> all() {
        return List.copyOf(thingsByName.values());
    }

    public Optional<Thing> find(String name) {
        return Optional.ofNullable(thingsByName.get(name));
    }

    /** Returns a thing's latest value across all fields. */
    public Optional<FieldValue> latestValue(Thing thing) {
        return valuesByField.keySet().stream()
                .flatMap(field -> value(thing, field).stream())
                .max(Comparator.comparingLong(FieldValue::at));
    }

    /** Returns the microservices that have sent a value for the thing. */
    public Stream<String> senders(Thing thing) {
        return valuesByField.keySet().stream()
                .filter(field -> value(thing, field).isPresent())
                .map(ShowItem.FieldPath::service);
    }

    /**
     * Removes a thing's values. Also removes the thing from the entry's alarm rules, which would otherwise report it as
     * silent.
     */
    public void forget(Thing thing, String user) throws InterruptedException {
        ObjectNode body = JsonMapper.shared()
                .createObjectNode()
                .put("value", thing.name())
                .put("user", user);
        for (String rule : ShowAlarms.rulesIn(repeat.show())) {
            if (hasStatePerThing(rule)) {
                pipeline.calls().sendAlarmAction("forget", body.put("service", rule));
            }
        }
        pipeline.followed().forget(repeat, thing.name());
    }

    /**
     * Returns whether an alarm rule keeps separate state for each thing, as it does with {@code by} or a limits file.
     */
    private boolean hasStatePerThing(String rule) {
        return pipeline.microservice(rule)
                .flatMap(Microservice::readyMade)
                .filter(alarm ->
                        alarm.settings().containsKey("by") || alarm.settings().containsKey("limits"))
                .isPresent();
    }

    boolean isFull() {
        return thingsByName.size() >= ThingValues.MAX_THINGS;
    }

    Optional<FieldValue> value(Thing thing, ShowItem.FieldPath field) {
        return Optional.ofNullable(valuesByField.getOrDefault(field, Map.of()).get(thing.name()))
                .map(ThingValues.Entry::value);
    }

    List<PlantAlarm> alarms(Thing thing) {
        return alarmsByThing.getOrDefault(thing.name(), List.of());
    }

    private void add(Thing thing) {
        if (!isFull()) {
            thingsByName.putIfAbsent(thing.name(), thing);
        }
    }

    /**
     * Assigns an alarm to its thing. If the thing has no values yet, adds it, but only if the alarm's rule identifies
     * things by the same field as this entry. For example, an entry with the field {@code fridge} adds no thing for an
     * alarm that is keyed by {@code mqtt.levels.fridge}.
     */
    private void add(PlantAlarm alarm) {
        if (thingNameOf(alarm.by(), thingsByName.keySet()).isEmpty()) {
            Thing.of(alarm.by().path(repeat.by())).ifPresent(this::add);
        }
        thingNameOf(alarm.by(), thingsByName.keySet())
                .ifPresent(name -> alarmsByThing
                        .computeIfAbsent(name, _ -> new ArrayList<>())
                        .add(alarm));
    }

    /**
     * Returns the name of the thing that an alarm is about, or empty if that name is not in {@code knownNames}. The
     * name is the first value of {@code by}, which holds the alarm's grouping fields. A rule may prefix a machine's
     * name with its connector, as in {@code broker/press1}. That name also matches the thing {@code press1}.
     */
    static Optional<String> thingNameOf(JsonNode by, Set<String> knownNames) {
        return by.valueStream()
                .findFirst()
                .flatMap(Thing::of)
                .map(Thing::name)
                .map(name ->
                        by.has(LimitTable.MACHINE_FIELD) && !knownNames.contains(name) ? MachineId.unitOf(name) : name)
                .filter(knownNames::contains);
    }
}
