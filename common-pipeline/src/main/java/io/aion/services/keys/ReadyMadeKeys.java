package io.aion.services.keys;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.services.shape.Shape.Group;

/** The settings of the ready-mades (AION's built-in connectors and rules), as keys of {@code services.yml}. */
public final class ReadyMadeKeys {

    /**
     * The value of the key {@code readyMade}: a mapping with one optional key for each ready-made. The group is strict,
     * so an unknown name is an error.
     */
    static final Group GROUP = new Group(
            "'readyMade'",
            ReadyMadeCatalog.names().stream()
                    .map(name -> schema(name).toKey(name, name, false))
                    .toList(),
            true);

    private ReadyMadeKeys() {}

    /** Returns a working example of a ready-made as one line of YAML, such as {@code folder: {path: inbox}}. */
    public static String example(String name) {
        return name + ": " + schema(name).example();
    }

    /** Returns the settings schema of a ready-made in the catalog. */
    public static SettingsSchema schema(String name) {
        return new SettingsSchema(ReadyMadeCatalog.schema(name));
    }
}
