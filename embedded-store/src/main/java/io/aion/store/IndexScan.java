package io.aion.store;

import de.bwaldvogel.mongo.backend.KeyValue;
import de.bwaldvogel.mongo.bson.Document;
import io.aion.store.StoreIndex.Range;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * A query plan: the index and the key ranges to scan.
 *
 * @param ordered whether the index yields the documents in the requested order
 * @param backwards whether to scan the ranges in reverse
 */
record IndexScan(StoreIndex index, List<Range> ranges, boolean ordered, boolean backwards) {

    /** The maximum number of {@code $in} values that are looked up individually. */
    private static final int MAX_RANGES = 10_000;
    /** If the best index yields more candidates than this, the plan prefers an index that makes sorting unnecessary. */
    private static final int MAX_TO_SORT = 10_000;

    long count() {
        return ranges.stream().mapToLong(index::count).sum();
    }

    /**
     * Chooses the index whose ranges have the fewest entries. Prefers an index in the requested order on a tie, or if
     * there would be too many documents to sort. Returns {@code null} if no index helps and the query needs a full
     * scan.
     */
    static @Nullable IndexScan plan(List<StoreIndex> indexes, Document query, @Nullable Document orderBy) {
        Conditions conditions = Conditions.of(query);
        @Nullable IndexScan best = null;
        @Nullable IndexScan bestOrdered = null;
        long fewest = Long.MAX_VALUE;
        long fewestOrdered = Long.MAX_VALUE;
        for (StoreIndex index : indexes) {
            IndexScan scan = of(index, conditions, orderBy);
            if (scan == null) {
                continue;
            }
            long count = scan.count();
            if (count < fewest || (count == fewest && scan.ordered())) {
                best = scan;
                fewest = count;
            }
            if (scan.ordered() && count < fewestOrdered) {
                bestOrdered = scan;
                fewestOrdered = count;
            }
        }
        boolean sorts = orderBy != null && !orderBy.isEmpty();
        return sorts && fewest > MAX_TO_SORT && bestOrdered != null ? bestOrdered : best;
    }

    /**
     * Plans the scan of one index: equality conditions fix its leading fields, and bounds on the next field narrow each
     * range. Returns null if the index neither narrows the search nor provides the order.
     */
    private static @Nullable IndexScan of(StoreIndex index, Conditions conditions, @Nullable Document orderBy) {
        List<String> fields = index.fields();
        List<KeyPrefix> prefixes = List.of(new KeyPrefix(List.of()));
        int used = 0;
        while (used < fields.size()) {
            List<@Nullable Object> values = conditions.oneOf(fields.get(used));
            if (values == null
                    || (index.skipsMissing() && values.contains(null))
                    || (long) prefixes.size() * values.size() > MAX_RANGES) {
                break;
            }
            prefixes = prefixes.stream()
                    .flatMap(prefix -> values.stream().map(prefix::with))
                    .distinct()
                    .toList();
            used++;
        }
        String next = used < fields.size() ? fields.get(used) : "";
        Object low = conditions.low(next);
        Object high = conditions.high(next);
        boolean bounded = low != null || high != null;
        // A scan is ordered only if it has a single range. An index on an array (multikey) can provide only the order
        // by _id, because _id is never an array.
        Direction direction = prefixes.size() == 1 && (!index.isMultikey() || next.equals("_id"))
                ? Direction.of(orderBy, fields, used)
                : Direction.NONE;
        // A sparse index omits documents, so it can be used only with a condition on its fields.
        boolean helps = used > 0 || bounded || (direction != Direction.NONE && !index.skipsMissing());
        if (!helps) {
            return null;
        }
        List<Range> ranges =
                prefixes.stream().map(prefix -> prefix.range(low, high)).toList();
        return new IndexScan(index, ranges, direction != Direction.NONE, direction == Direction.BACKWARDS);
    }

    /** Returns the positions of the candidate documents, without duplicates. */
    Stream<Long> positions() {
        Stream<Long> all = ranges.stream().flatMap(range -> stream(index.positions(range, backwards)));
        return index.isMultikey() ? all.distinct() : all;
    }

    static Stream<Long> stream(Iterator<Long> positions) {
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(positions, 0), false);
    }

    private enum Direction {
        NONE,
        FORWARDS,
        BACKWARDS;

        /**
         * Returns the scan direction in which the fields after the fixed ones give the requested order, or
         * {@link #NONE}.
         */
        static Direction of(@Nullable Document orderBy, List<String> fields, int fixed) {
            if (orderBy == null || orderBy.isEmpty() || fixed + orderBy.size() > fields.size()) {
                return NONE;
            }
            Direction direction = NONE;
            int i = fixed;
            for (var order : orderBy.entrySet()) {
                if (!order.getKey().equals(fields.get(i++)) || !(order.getValue() instanceof Number sign)) {
                    return NONE;
                }
                Direction wanted = sign.intValue() < 0 ? BACKWARDS : FORWARDS;
                if (direction != NONE && direction != wanted) {
                    return NONE;
                }
                direction = wanted;
            }
            return direction;
        }
    }

    /** The values of the leading fields of an index key. */
    private record KeyPrefix(List<@Nullable Object> values) {

        KeyPrefix with(@Nullable Object value) {
            List<@Nullable Object> longer = new ArrayList<>(values);
            longer.add(value == null ? null : normalize(value));
            return new KeyPrefix(longer);
        }

        /**
         * Returns the keys with this prefix whose next field is within the bounds. As in MongoDB, a range with one
         * bound covers only values of that bound's type.
         */
        Range range(@Nullable Object low, @Nullable Object high) {
            if (low == null && high == null) {
                return new Range(bytes().toBytes(), bytes().end());
            }
            byte[] from = low != null ? bytes().add(low).toBytes() : bytes().startOfType(Objects.requireNonNull(high));
            byte[] to = high != null ? bytes().add(high).end() : bytes().endOfType(Objects.requireNonNull(low));
            return new Range(from, to);
        }

        private KeyBytes bytes() {
            KeyBytes bytes = new KeyBytes();
            values.forEach(bytes::add);
            return bytes;
        }

        /** Converts the numbers in a document to doubles, as mongo-java-server does for index keys. */
        private static Object normalize(Object value) {
            if (!(value instanceof Document)) {
                return value;
            }
            var wrapped = new KeyValue(value).normalized();
            return wrapped.get(0);
        }
    }
}
