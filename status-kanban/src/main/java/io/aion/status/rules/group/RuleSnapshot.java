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
 * @param taken the consumer position for each sender: the send time of the last kanban consumed from that sender, in
 *     epoch microseconds. The key is {@code service.number}. Only kanban consumed since this instance started are
 *     considered
 */
public record RuleSnapshot(Instance instance, String kind, Map<String, StateEntry> entries, Map<String, Long> taken) {}
