package io.aion.status.rules.journal;

import java.util.Map;
import java.util.Set;

/**
 * An atomic set of changes to the stored fields of one instance of a rule (a built-in microservice, such as an alarm).
 *
 * @param version the stored version that the changes are based on; the store rejects them if its version differs
 * @param writtenFields the new or replaced fields; a regular commit includes {@link RuleJournal#VERSION_FIELD} with the next
 *     version
 * @param removedFields the names of the fields to delete
 */
public record JournalCommit(long version, Map<String, String> writtenFields, Set<String> removedFields) {}
