package io.aion.status.rules.journal;

import java.util.Map;
import java.util.Set;

/**
 * Changes of the stored fields of one instance. The host stores all of them or none.
 *
 * @param version of the stored fields that it builds on; the store refuses it if it has another one
 * @param written new or replaced fields; a journal's changes include the next {@link RuleJournal#VERSION}
 * @param removed names of fields that go
 */
public record Commit(long version, Map<String, String> written, Set<String> removed) {}
