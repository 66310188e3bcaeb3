package io.aion.ctl.command;

import io.aion.ctl.CommandFailedException;
import io.aion.ctl.json.Json;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Parameters;

/** Optional {@code NAME} arguments that filter a list. */
public final class NameFilter {

    @Parameters(paramLabel = "NAME", arity = "0..*", description = "Shows only the entries with these names.")
    private List<String> names = new ArrayList<>();

    /**
     * Returns the named entries in list order, or all entries if no name was given.
     *
     * @param nameField the JSON field that holds an entry's name
     * @param listCommand the command that lists all entries, which is suggested for an unknown name
     */
    public Json filter(Json entries, String nameField, String listCommand) {
        if (names.isEmpty()) {
            return entries;
        }
        for (String name : names) {
            if (entries.items().stream()
                    .noneMatch(entry -> entry.text(nameField).equals(name))) {
                throw CommandFailedException.refused(
                        "'" + name + "' was not found; 'aionctl " + listCommand + "' lists all names");
            }
        }
        return new Json.Arr(entries.items().stream()
                .filter(entry -> names.contains(entry.text(nameField)))
                .toList());
    }
}
