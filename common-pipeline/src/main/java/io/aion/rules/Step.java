package io.aion.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of one call of a rule. The outputs and state changes must be applied atomically.
 *
 * @param outputs the outputs, in sending order
 * @param written the new or replaced state entries, by name
 * @param removed the names of the entries to remove
 */
public record Step(List<RuleOutput> outputs, Map<String, StateEntry> written, Set<String> removed) {

    static final Step NONE = new Step(List.of(), Map.of(), Set.of());

    /** Returns an empty, mutable step into which {@link #merge} merges other steps. */
    static Step mutable() {
        return new Step(new ArrayList<>(), new HashMap<>(), new HashSet<>());
    }

    void merge(Step other) {
        outputs.addAll(other.outputs);
        written.keySet().removeAll(other.removed);
        written.putAll(other.written);
        removed.addAll(other.removed);
    }
}
