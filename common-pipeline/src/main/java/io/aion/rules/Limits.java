package io.aion.rules;

import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of an alarm's {@code limits}.
 *
 * @param byMachine by machine and tag. The rows for all machines have an empty name. Nobody changes the maps
 * @param complete false if the file has an error. A row that is missing may then not be meant, so its alarm stays
 */
public record Limits(Map<String, Map<String, Limit>> byMachine, boolean complete) {

    /** The field with the name of the machine, unless the alarm has {@code by}. */
    public static final String MACHINE = "machine.name";

    /** Of a file that nobody has read. */
    public static final Limits NONE = new Limits(Map.of(), false);

    /** A machine's own row replaces that for all machines. */
    @Nullable
    Limit of(String machine, String tag) {
        return rows(machine).getOrDefault(tag, rows("").get(tag));
    }

    Collection<Limit> of(String machine) {
        Map<String, Limit> own = rows(machine);
        if (rows("").isEmpty()) {
            return own.values();
        }
        Stream<Limit> shared = rows("").values().stream().filter(row -> !own.containsKey(row.tag()));
        return own.isEmpty()
                ? rows("").values()
                : Stream.concat(own.values().stream(), shared).toList();
    }

    private Map<String, Limit> rows(String machine) {
        return byMachine.getOrDefault(machine, Map.of());
    }
}
