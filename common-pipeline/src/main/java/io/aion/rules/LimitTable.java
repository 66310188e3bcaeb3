package io.aion.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parsed rows of an alarm's {@code limits} file. Each row sets bounds for a tag (a named value), either of one
 * machine or of all machines. Instances with the same rows are equal. Thread-safe.
 */
public final class LimitTable {

    /** The metadata field that names the machine, unless the alarm's setting {@code by} chooses another. */
    public static final String MACHINE_FIELD = "machine.name";

    /** The field in a limit alarm's kanban that says which limit is violated, such as {@code high}. */
    public static final String SIDE_FIELD = "side";

    /** The limits of a file that has not been read. */
    public static final LimitTable NONE = new LimitTable(Map.of(), List.of(), false);

    /**
     * A row with an error, which can't raise its alarm.
     *
     * @param machine empty if the row applies to all machines
     * @param error the file, the line and the message
     */
    public record InvalidRow(String machine, String tag, String error) {

        /** Returns a text that identifies the row in other versions of the file, in which its line may differ. */
        public String id() {
            return id(machine, tag);
        }

        /** Returns the {@link #id()} of a machine's rows for a tag. */
        public static String id(String machine, String tag) {
            return machine + ", " + tag;
        }
    }

    private final Map<String, Map<String, Limit>> byMachine;
    private final List<InvalidRow> invalidRows;
    private final Set<String> invalidTags;
    private final boolean isComplete;
    /**
     * The cached limits of each machine. The key is the list of the machine's {@linkplain #namesOf names} that occur in
     * the file.
     */
    private final Map<List<String>, Rows> rowsCache = new ConcurrentHashMap<>();

    /** Creates the limits. The maps must not be modified afterwards. */
    public LimitTable(Map<String, Map<String, Limit>> byMachine, List<InvalidRow> invalidRows, boolean isComplete) {
        this.byMachine = byMachine;
        this.invalidRows = invalidRows;
        invalidTags = invalidRows.stream().map(InvalidRow::tag).collect(Collectors.toSet());
        this.isComplete = isComplete;
    }

    /**
     * Returns the limits by machine and {@link Limit#key}. The rows for all machines are under the empty machine name.
     */
    public Map<String, Map<String, Limit>> byMachine() {
        return byMachine;
    }

    /** Returns the tag of each limit. */
    public List<String> tags() {
        return byMachine.values().stream()
                .flatMap(rows -> rows.values().stream())
                .map(Limit::tag)
                .toList();
    }

    /** Returns the rows with errors, in the order in which they were found. */
    public List<InvalidRow> invalidRows() {
        return invalidRows;
    }

    /** Returns false if the file as a whole has an error, so that any row may be missing. */
    public boolean isComplete() {
        return isComplete;
    }

    /** Returns whether all rows of a tag could be read. Otherwise a missing row is unintended, so its alarm is kept. */
    boolean isCompleteFor(String tag) {
        return isComplete && !invalidTags.contains(tag);
    }

    /** Returns a copy in which each tag that has only invalid rows keeps its limits from an earlier version. */
    public LimitTable withFallback(LimitTable earlier) {
        Map<String, Map<String, Limit>> merged = new HashMap<>(byMachine);
        for (String machine : invalidRows.stream().map(InvalidRow::machine).collect(Collectors.toSet())) {
            Map<String, Limit> rows = new LinkedHashMap<>(rowsNaming(machine));
            Set<String> lostTags = invalidRows.stream()
                    .filter(row -> row.machine().equals(machine))
                    .map(InvalidRow::tag)
                    .collect(Collectors.toCollection(HashSet::new));
            rows.values().forEach(limit -> lostTags.remove(limit.tag()));
            earlier.rowsNaming(machine).values().stream()
                    .filter(limit -> lostTags.contains(limit.tag()))
                    .forEach(limit -> rows.put(limit.key(), limit));
            if (!rows.isEmpty()) {
                merged.put(machine, rows);
            }
        }
        return new LimitTable(merged, invalidRows, isComplete);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LimitTable that
                && isComplete == that.isComplete
                && byMachine.equals(that.byMachine)
                && invalidRows.equals(that.invalidRows);
    }

    @Override
    public int hashCode() {
        return Objects.hash(byMachine, invalidRows, isComplete);
    }

    /**
     * Returns the limits in effect for a {@link MachineId}, without disabled ones. The machine's own rows for a tag
     * replace the rows for all machines.
     */
    public List<Limit> limitsOf(String machine) {
        List<Limit> limits = new ArrayList<>();
        // Go from the most specific name to the rows for all machines. The first name that has a tag wins.
        for (String name :
                Stream.concat(Stream.of(""), namesOf(machine)).toList().reversed()) {
            Set<String> coveredTags = limits.stream().map(Limit::tag).collect(Collectors.toSet());
            rowsNaming(name).values().stream()
                    .filter(row -> !coveredTags.contains(row.tag()))
                    .forEach(limits::add);
        }
        limits.removeIf(Limit::isOff);
        return limits;
    }

    /**
     * The limits of one machine with their hash code. Both are cached, because computing them costs more than checking
     * a reading.
     */
    record Rows(List<Limit> limits, int hash) {}

    /** Returns the cached limits of a machine. Machines that the file does not name share one entry. */
    Rows rowsOf(String machine) {
        List<String> namesInFile =
                namesOf(machine).filter(byMachine::containsKey).toList();
        return rowsCache.computeIfAbsent(namesInFile, _ -> {
            List<Limit> limits = limitsOf(machine);
            // Hash only strings: the result is stored, and an enum's hash code differs from run to run.
            return new Rows(
                    limits,
                    limits.stream()
                            .mapToInt(row -> Objects.hash(row.key(), row.triggerText()))
                            .reduce(0, (hash, rowHash) -> 31 * hash + rowHash));
        });
    }

    boolean hasMachineSpecificRow(String machine, String key) {
        return namesOf(machine).anyMatch(name -> rowsNaming(name).containsKey(key));
    }

    /**
     * Returns the names under which a row can refer to a machine, least specific first. For the unit {@code left} of
     * the connector {@code ovens}, they are {@code ovens}, {@code left} and {@code ovens/left}.
     */
    static Stream<String> namesOf(String machine) {
        return Stream.of(MachineId.connectorOf(machine), MachineId.unitOf(machine), machine)
                .filter(name -> !name.isEmpty())
                .distinct();
    }

    private Map<String, Limit> rowsNaming(String machine) {
        return byMachine.getOrDefault(machine, Map.of());
    }
}
