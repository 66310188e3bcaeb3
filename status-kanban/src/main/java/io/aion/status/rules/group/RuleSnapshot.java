package io.aion.status.rules.group;

import io.aion.rules.StateEntry;
import io.aion.topology.Names.Instance;
import java.util.Map;

/**
 * A copy of the state of one rule instance. A rule is a built-in microservice, such as an alarm. Connected rules are
 * copied together, at a moment when no kanban is in transit between them.
 *
 * @param kind the type of rule, such as {@code alarm}
 * @param entries the state entries by name. The due times of their timers are wall-clock times
 * @param taken maps each sender ({@code service.number}) to the send time of its last kanban that this instance has
 *     consumed, in epoch microseconds. It covers only the time since the instance started
 */
public record RuleSnapshot(Instance instance, String kind, Map<String, StateEntry> entries, Map<String, Long> taken) {}
