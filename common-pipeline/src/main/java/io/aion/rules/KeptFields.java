package io.aion.rules;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a {@code compute} keeps for one value of {@code by}.
 *
 * @param by the field of {@code by} with its value; empty for a rule without {@code by}
 * @param fields by their names in {@code keep}
 * @param changed the own time of the last kanban that changed one, in UTC
 */
public record KeptFields(Map<String, Object> by, Map<String, @Nullable Object> fields, String changed) {}
