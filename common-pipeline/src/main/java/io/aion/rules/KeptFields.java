package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The values that a {@code compute} rule, a built-in calculation step, remembers from one kanban to the next. Its
 * setting {@code keep} lists them. If its setting {@code by} names a field, such as the machine, the rule remembers
 * separate values for each value of that field.
 *
 * @param by the {@code by} field with its value; empty for a rule without {@code by}
 * @param fields the values by their names in {@code keep}
 * @param changed the event time of the last kanban that changed a field, in UTC
 */
public record KeptFields(Map<String, Object> by, Map<String, @Nullable Object> fields, String changed) {}
