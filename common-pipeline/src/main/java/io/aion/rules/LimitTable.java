package io.aion.rules;

import java.util.ArrayList;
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

    /** The limits of a file that has not been read. */
    public static final LimitTable NONE = new LimitTable(Map.of(), false);

    private final Map<String, Map<String, Limit>> byMachine;
    private final boolean isComplete;
    /**
     * The cached limits of each machine. The key is the list of the machine's {@linkplain #namesOf names} that occur in
     * the file.
     */
    private final Map<List<String>, Rows> rowsCache = new ConcurrentHashMap<>();

    /** Creates the limits. The maps must not be modified afterwards. */
    public LimitTable(Map<String, Map<String, Limit>> byMachine, boolean isComplete) {
        this.byMachine = byMachine;
        this.isComplete = isComplete;
    }

    /**
     * Returns the limits by machine and {@link Limit#key}. The rows for all machines are under the empty machine name.
     */
    public Map<String, Map<String, Limit>> byMachine() {
        return byMachine;
    }

    /** Returns false if the file has errors. A missing row may then be unintended, so its alarm is kept. */
    public boolean isComplete() {
        return isComplete;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LimitTable that && isComplete == that.isComplete && byMachine.equals(that.byMachine);
    }

    @Override
    public int hashCode() {
        return Objects.hash(byMachine, isComplete);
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
