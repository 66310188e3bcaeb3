package io.aion.replicator.query;

import io.aion.replicator.store.StoredKanban;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The query conditions that have no index, and must be checked on each kanban.
 *
 * @param text the text to find in the metadata, file names or IDs, ignoring case; empty for any
 * @param key the connection key; empty for any
 */
record KanbanFilter(String text, String key) {

    /** The conditions, with the text compiled to a pattern. */
    final class CompiledFilter {
        private final Pattern pattern =
                Pattern.compile(text, Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE);

        boolean matches(StoredKanban kanban) {
            return (key.isEmpty() || kanban.key().equals(key))
                    && (text.isEmpty()
                            || containsText(kanban.metadata())
                            || containsText(kanban.fileList())
                            || containsText(List.of(kanban.id(), kanban.flow())));
        }

        private boolean containsText(@Nullable Object value) {
            return switch (value) {
                case null -> false;
                case Map<?, ?> map -> containsText(map.keySet()) || containsText(map.values());
                case Collection<?> values -> values.stream().anyMatch(this::containsText);
                default -> pattern.matcher(value.toString()).find();
            };
        }
    }

    /** Returns whether there are no conditions. */
    boolean isEmpty() {
        return text.isEmpty() && key.isEmpty();
    }
}
