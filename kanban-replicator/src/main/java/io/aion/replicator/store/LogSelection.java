package io.aion.replicator.store;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * The criteria of a log query. A kanban must meet all of them.
 *
 * @param flow the ID of a flow (a chain of kanban that derive from each other), or empty for any flow
 * @param services the microservices, or empty for any
 * @param from the earliest {@linkplain KanbanFields#AT timestamp} in epoch microseconds, inclusive
 * @param to the end of the time range in epoch microseconds, exclusive
 * @param includesReceipts whether to include receipts, and any other entry that has no connection key. A receipt only
 *     records that a handler finished without an output
 * @param metadataConditions the conditions on the metadata
 */
public record LogSelection(
        String flow,
        Set<String> services,
        long from,
        long to,
        boolean includesReceipts,
        List<MetadataCondition> metadataConditions) {

    /** Selects the whole log. */
    public static final LogSelection ALL =
            new LogSelection("", Set.of(), Long.MIN_VALUE, Long.MAX_VALUE, true, List.of());

    /** Restricts the selection to one flow. */
    public LogSelection ofFlow(String id) {
        return new LogSelection(id, services, from, to, includesReceipts, metadataConditions);
    }

    /** Restricts the selection to kanban that the given microservices sent. */
    public LogSelection ofServices(Set<String> names) {
        return new LogSelection(flow, Set.copyOf(names), from, to, includesReceipts, metadataConditions);
    }

    /** Restricts the selection to kanban at or after the given time (epoch microseconds). */
    public LogSelection since(long micros) {
        return new LogSelection(flow, services, Math.max(from, micros), to, includesReceipts, metadataConditions);
    }

    /** Restricts the selection to kanban before the given time (epoch microseconds). */
    public LogSelection before(long micros) {
        return new LogSelection(flow, services, from, Math.min(to, micros), includesReceipts, metadataConditions);
    }

    /** Excludes receipts, and any other entry that has no connection key. */
    public LogSelection withoutReceipts() {
        return new LogSelection(flow, services, from, to, false, metadataConditions);
    }

    /** Adds a condition on the metadata. */
    public LogSelection with(MetadataCondition condition) {
        return new LogSelection(
                flow,
                services,
                from,
                to,
                includesReceipts,
                Stream.concat(metadataConditions.stream(), Stream.of(condition)).toList());
    }

    /**
     * Returns whether all kanban in a bucket (a group that is stored together) certainly match. Only the bucket's
     * header is checked.
     */
    boolean covers(Bucket bucket) {
        // The first test ensures that the time range is the only condition.
        return equals(ALL.since(from).before(to)) && bucket.from() >= from && bucket.latestMicros() < to;
    }

    boolean matches(RawKanban kanban) {
        return kanban.at() >= from
                && kanban.at() < to
                && (flow.isEmpty() || flow.equals(kanban.flow()))
                && (services.isEmpty() || services.contains(kanban.service()))
                && (includesReceipts || kanban.bson().containsKey(KanbanFields.KEY))
                && (metadataConditions.isEmpty() || matchesMetadata(kanban.decode()));
    }

    private boolean matchesMetadata(Document kanban) {
        return metadataConditions.stream().allMatch(condition -> condition.matches(kanban));
    }
}
