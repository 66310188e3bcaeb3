package io.aion.replicator.store;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.Document;

/**
 * The kanban that a question is about; all conditions must hold.
 *
 * @param flow empty for any
 * @param services empty for any
 * @param from the earliest {@link Fields#AT}
 * @param to the first {@link Fields#AT} that is too late
 * @param receipts whether entries without a connection key count too, such as those of a handler without an output
 */
public record Selection(
        String flow, Set<String> services, long from, long to, boolean receipts, List<MetadataCondition> metadata) {

    /** The whole log. */
    public static final Selection ALL = new Selection("", Set.of(), Long.MIN_VALUE, Long.MAX_VALUE, true, List.of());

    /** Only those of this flow. */
    public Selection ofFlow(String id) {
        return new Selection(id, services, from, to, receipts, metadata);
    }

    /** Only those that one of these microservices finished. */
    public Selection ofServices(Set<String> names) {
        return new Selection(flow, Set.copyOf(names), from, to, receipts, metadata);
    }

    /** Only those from this time on, in microseconds since the epoch. */
    public Selection since(long micros) {
        return new Selection(flow, services, Math.max(from, micros), to, receipts, metadata);
    }

    /** Only those before this time, in microseconds since the epoch. */
    public Selection before(long micros) {
        return new Selection(flow, services, from, Math.min(to, micros), receipts, metadata);
    }

    /** Only those with a connection key. */
    public Selection withoutReceipts() {
        return new Selection(flow, services, from, to, false, metadata);
    }

    /** Only those whose metadata meet this condition too. */
    public Selection with(MetadataCondition condition) {
        return new Selection(
                flow,
                services,
                from,
                to,
                receipts,
                Stream.concat(metadata.stream(), Stream.of(condition)).toList());
    }

    /** Whether the header alone shows that all its kanban match. */
    boolean covers(Bucket bucket) {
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
