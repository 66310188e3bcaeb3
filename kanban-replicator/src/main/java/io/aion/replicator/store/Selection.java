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
 * @param from the lower bound of {@link Fields#AT}, inclusive
 * @param to the upper bound of {@link Fields#AT}, exclusive
 * @param receipts whether to include entries that have no connection key (routing key). An example is a receipt, which
 *     only records that a handler finished without an output
 * @param metadata the conditions on the metadata
 */
public record Selection(
        String flow, Set<String> services, long from, long to, boolean receipts, List<MetadataCondition> metadata) {

    /** Selects the whole log. */
    public static final Selection ALL = new Selection("", Set.of(), Long.MIN_VALUE, Long.MAX_VALUE, true, List.of());

    /** Restricts the selection to one flow. */
    public Selection ofFlow(String id) {
        return new Selection(id, services, from, to, receipts, metadata);
    }

    /** Restricts the selection to kanban that the given microservices sent. */
    public Selection ofServices(Set<String> names) {
        return new Selection(flow, Set.copyOf(names), from, to, receipts, metadata);
    }

    /** Restricts the selection to kanban at or after the given time (epoch microseconds). */
    public Selection since(long micros) {
        return new Selection(flow, services, Math.max(from, micros), to, receipts, metadata);
    }

    /** Restricts the selection to kanban before the given time (epoch microseconds). */
    public Selection before(long micros) {
        return new Selection(flow, services, from, Math.min(to, micros), receipts, metadata);
    }

    /** Excludes receipts, and any other entry that has no connection key. */
    public Selection withoutReceipts() {
        return new Selection(flow, services, from, to, false, metadata);
    }

    /** Adds a condition on the metadata. */
    public Selection with(MetadataCondition condition) {
        return new Selection(
                flow,
                services,
                from,
                to,
                receipts,
                Stream.concat(metadata.stream(), Stream.of(condition)).toList());
    }

    /**
     * Returns whether all kanban in a bucket (a group that is stored together) certainly match. Only the bucket's
     * header is checked.
     */
    boolean covers(Bucket bucket) {
        // The first test ensures that the time range is the only condition.
        return equals(ALL.since(from).before(to)) && bucket.from() >= from && bucket.latest() < to;
    }

    boolean matches(RawKanban kanban) {
        return kanban.at() >= from
                && kanban.at() < to
                && (flow.isEmpty() || flow.equals(kanban.flow()))
                && (services.isEmpty() || services.contains(kanban.service()))
                && (receipts || kanban.bson().containsKey(Fields.KEY))
                && (metadata.isEmpty() || matchesMetadata(kanban.document()));
    }

    private boolean matchesMetadata(Document kanban) {
        return metadata.stream().allMatch(condition -> condition.matches(kanban));
    }
}
