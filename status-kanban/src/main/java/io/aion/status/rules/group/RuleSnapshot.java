package io.aion.status.rules.group;

import io.aion.rules.StateEntry;
import io.aion.topology.Names.Instance;
import java.util.Map;

/**
 * The state of one instance at a moment when no kanban was between two rules of its group.
 *
 * @param entries by name, with {@code due} on the wall clock
 * @param taken for each sender, as {@code service.number}: when it sent the last kanban that the instance has taken since its start, in microseconds since the epoch
 */
public record RuleSnapshot(Instance instance, String kind, Map<String, StateEntry> entries, Map<String, Long> taken) {}
