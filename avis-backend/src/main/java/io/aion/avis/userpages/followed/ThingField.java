package io.aion.avis.userpages.followed;

import io.aion.services.ShowItem;
import io.aion.services.ShowItem.FieldPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A kanban field that a dashboard shows once for each {@link Thing}: the item, such as a machine, that a tile or row
 * represents.
 *
 * <p>A {@link ShowItem.Repeat} defines the entries that each tile or row shows. A {@code value} entry shows a field's
 * latest value, a {@code curve} also its history, and {@code tags} lists all of a machine's variables.
 *
 * @param by the field of the same kanban that identifies the thing
 */
public record ThingField(FieldPath field, String by) {

    /**
     * Returns the fields of all values and curves. For each {@code tags} entry, also returns the {@link #nameField}.
     */
    public static List<ThingField> of(ShowItem.Repeat repeat) {
        return Stream.concat(
                        ShowItem.ofType(ShowItem.Reading.class, repeat.show()).stream()
                                .map(reading -> new ThingField(reading.field(), repeat.by())),
                        ShowItem.ofType(ShowItem.Tags.class, repeat.show()).stream()
                                .map(tags -> nameField(tags.service(), repeat.by())))
                .distinct()
                .toList();
    }

    /**
     * Returns the field that holds a thing's name, which is the {@code by} field itself. Every kanban about a thing has
     * this field, so its last update tells when the thing last sent a kanban.
     */
    public static ThingField nameField(String service, String by) {
        return new ThingField(new FieldPath(service, by), by);
    }

    /** Returns the fields of the curves. */
    public static List<ThingField> curvesOf(ShowItem.Repeat repeat) {
        return ShowItem.ofType(ShowItem.Reading.class, repeat.show()).stream()
                .filter(ShowItem.Reading::curve)
                .map(reading -> new ThingField(reading.field(), repeat.by()))
                .toList();
    }

    /** Returns the key under which one thing's curve is stored, such as {@code reading.temp[fridge=f07]}. */
    public FieldPath curveKey(String thingName) {
        return new FieldPath(field.service(), field.path() + "[" + by + "=" + thingName + "]");
    }

    /**
     * Returns the keys that a curve may have had before microservices were renamed. A machine may be named after its
     * connector, as in {@code ovens/left}, so the name of a thing can change too.
     *
     * @param renames the current name for each former name
     */
    static Stream<FieldPath> formerCurveKeys(FieldPath key, Map<String, String> renames) {
        List<String> services = new ArrayList<>(List.of(key.service()));
        Set<String> paths = new HashSet<>(Set.of(key.path()));
        renames.forEach((former, name) -> {
            if (name.equals(key.service())) {
                services.add(former);
            }
            paths.add(key.path().replaceFirst("(?<=\\[machine\\.(name|source)=)\\Q" + name + "\\E(?=[/\\]])", former));
        });
        return services.stream().flatMap(service -> paths.stream().map(path -> new FieldPath(service, path)));
    }
}
