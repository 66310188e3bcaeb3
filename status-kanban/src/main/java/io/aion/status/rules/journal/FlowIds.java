package io.aion.status.rules.journal;

import io.aion.kanban.KanbanId;
import io.aion.rules.RuleOutput;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Generates the IDs of the flows that a rule instance starts. A flow is a first kanban and all kanban derived from it.
 * An ID is derived from the output's content, so an output that is recomputed after a crash gets the same ID and is
 * deduplicated.
 */
final class FlowIds {

    private static final int MAX_RECENT_IDS = 256;

    /**
     * A unique value that is stored with the rule instance, so that equal outputs of different instances get different
     * IDs.
     */
    private final String seed;
    /**
     * The most recent IDs. An alarm that is raised, cleared and raised again at the same event time produces equal
     * outputs, which need distinct IDs.
     */
    private final SequencedSet<String> recentIds = new LinkedHashSet<>();

    FlowIds(String seed) {
        this.seed = seed;
    }

    /**
     * Returns a UUIDv7 that encodes the output's event time. The next rule and the template placeholder {@code {$time}}
     * read the time from this ID.
     */
    String next(RuleOutput output) {
        String content = output.key() + '\n' + output.time() + canonicalText(output.metadata());
        // Raise the ordinal until the ID differs from all recent ones.
        for (int ordinal = 0; ; ordinal++) {
            UUID hash = UUID.fromString(KanbanId.derive(content, seed, 0, ordinal));
            // 48 bits of time, version 7, and bits of the hash in place of the random ones.
            long highBits = (output.time() << 16) | 0x7000L | (hash.getMostSignificantBits() & 0x0FFFL);
            String id = new UUID(highBits, hash.getLeastSignificantBits()).toString();
            if (recentIds.add(id)) {
                if (recentIds.size() > MAX_RECENT_IDS) {
                    recentIds.removeFirst();
                }
                return id;
            }
        }
    }

    /** Formats a value with sorted keys, because storing an object may change the order of its members. */
    private static String canonicalText(@Nullable Object value) {
        return switch (value) {
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .map(member -> member.getKey() + "=" + canonicalText(member.getValue()))
                        .sorted()
                        .toList()
                        .toString();
            case List<?> list ->
                list.stream().map(FlowIds::canonicalText).toList().toString();
            case String text -> '"' + text + '"';
            case null, default -> String.valueOf(value);
        };
    }
}
