package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The values that a {@code compute} rule remembers from one kanban to the next. The rule's setting {@code keep} lists
 * the fields. If its setting {@code by} names a field, such as the machine, the rule remembers separate values for each
 * value of that field.
 *
 * @param by the grouping field with its value, such as {@code {machine: press1}}; empty if the rule has no {@code by}
 * @param fields the remembered values by field name
 * @param changed the time of the last change to a field: the event time of that kanban, as a UTC timestamp
 */
public record KeptFields(Map<String, Object> by, Map<String, @Nullable Object> fields, String changed) {}
