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
 * A query plan: the index and the key ranges to scan. A scan yields positions, which are the keys under which a
 * collection stores its documents.
 *
 * @param isOrdered whether the index yields the documents in the requested order
 * @param isReversed whether to scan the ranges in reverse
 */
record IndexScan(StoreIndex index, List<Range> ranges, boolean isOrdered, boolean isReversed) {

    /**
     * The maximum number of key ranges. A scan has one range for each combination of the {@code $in} values of the
     * index's leading fields.
     */
    private static final int MAX_RANGES = 10_000;
    /** If the best index yields more candidates than this, the plan prefers an index that makes sorting unnecessary. */
    private static final int MAX_CANDIDATES_TO_SORT = 10_000;

    long countEntries() {
        return ranges.stream().mapToLong(index::count).sum();
    }

    /**
     * Chooses the index whose ranges have the fewest entries. Prefers an index in the requested order on a tie, or if
     * there would be too many documents to sort. Returns {@code null} if no index helps and the query needs a full
     * scan.
     */
    static @Nullable IndexScan plan(List<StoreIndex> indexes, Document query, @Nullable Document orderBy) {
        IndexConditions conditions = IndexConditions.of(query);
        @Nullable IndexScan best = null;
        @Nullable IndexScan bestOrdered = null;
        long bestCount = Long.MAX_VALUE;
        long bestOrderedCount = Long.MAX_VALUE;
        for (StoreIndex index : indexes) {
            IndexScan scan = of(index, conditions, orderBy);
            if (scan == null) {
                continue;
            }
            long count = scan.countEntries();
            if (count < bestCount || (count == bestCount && scan.isOrdered())) {
                best = scan;
                bestCount = count;
            }
            if (scan.isOrdered() && count < bestOrderedCount) {
                bestOrdered = scan;
                bestOrderedCount = count;
            }
        }
        boolean needsOrder = orderBy != null && !orderBy.isEmpty();
        return needsOrder && bestCount > MAX_CANDIDATES_TO_SORT && bestOrdered != null ? bestOrdered : best;
    }

    /**
     * Plans the scan of one index: equality conditions fix its leading fields, and bounds on the next field narrow each
     * range. Returns null if the index neither narrows the search nor provides the order.
     */
    private static @Nullable IndexScan of(StoreIndex index, IndexConditions conditions, @Nullable Document orderBy) {
        List<String> fields = index.fields();
        List<KeyPrefix> prefixes = List.of(new KeyPrefix(List.of()));
        int fixedFieldCount = 0;
        while (fixedFieldCount < fields.size()) {
            List<@Nullable Object> values = conditions.allowedValues(fields.get(fixedFieldCount));
            if (values == null
                    || (index.isSparseIndex() && values.contains(null))
                    || (long) prefixes.size() * values.size() > MAX_RANGES) {
                break;
            }
            prefixes = prefixes.stream()
                    .flatMap(prefix -> values.stream().map(prefix::with))
                    .distinct()
                    .toList();
            fixedFieldCount++;
        }
        // If equality conditions fix all fields, the empty name is used, for which there are no bounds.
        String nextField = fixedFieldCount < fields.size() ? fields.get(fixedFieldCount) : "";
        Object lowerBound = conditions.lowerBound(nextField);
        Object upperBound = conditions.upperBound(nextField);
        boolean hasBound = lowerBound != null || upperBound != null;
        // A scan is ordered only if it has a single range. An index on an array (multikey) can provide only the order
        // by _id, because _id is never an array.
        Direction direction = prefixes.size() == 1 && (!index.isMultikey() || nextField.equals("_id"))
                ? Direction.of(orderBy, fields, fixedFieldCount)
                : Direction.NONE;
        // A sparse index omits documents, so it can be used only with a condition on its fields.
        boolean isUseful = fixedFieldCount > 0 || hasBound || (direction != Direction.NONE && !index.isSparseIndex());
        if (!isUseful) {
            return null;
        }
        List<Range> ranges = prefixes.stream()
                .map(prefix -> prefix.range(lowerBound, upperBound))
                .toList();
        return new IndexScan(index, ranges, direction != Direction.NONE, direction == Direction.BACKWARDS);
    }

    /** Returns the positions of the candidate documents, without duplicates. */
    Stream<Long> positions() {
        Stream<Long> positions = ranges.stream().flatMap(range -> stream(index.positions(range, isReversed)));
        return index.isMultikey() ? positions.distinct() : positions;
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
        static Direction of(@Nullable Document orderBy, List<String> fields, int fixedFieldCount) {
            if (orderBy == null || orderBy.isEmpty() || fixedFieldCount + orderBy.size() > fields.size()) {
                return NONE;
            }
            Direction direction = NONE;
            int i = fixedFieldCount;
            for (var order : orderBy.entrySet()) {
                if (!order.getKey().equals(fields.get(i++)) || !(order.getValue() instanceof Number sign)) {
                    return NONE;
                }
                Direction fieldDirection = sign.intValue() < 0 ? BACKWARDS : FORWARDS;
                if (direction != NONE && direction != fieldDirection) {
                    return NONE;
                }
                direction = fieldDirection;
            }
            return direction;
        }
    }

    /** The values of the leading fields of an index key. */
    private record KeyPrefix(List<@Nullable Object> values) {

        KeyPrefix with(@Nullable Object value) {
            List<@Nullable Object> extended = new ArrayList<>(values);
            extended.add(value == null ? null : normalize(value));
            return new KeyPrefix(extended);
        }

        /**
         * Returns the keys with this prefix whose next field is within the bounds. As in MongoDB, a range with one
         * bound covers only values of that bound's type.
         */
        Range range(@Nullable Object lowerBound, @Nullable Object upperBound) {
            if (lowerBound == null && upperBound == null) {
                return new Range(encode().toBytes(), encode().endOfPrefix());
            }
            byte[] from = lowerBound != null
                    ? encode().add(lowerBound).toBytes()
                    : encode().startOfType(Objects.requireNonNull(upperBound));
            byte[] to = upperBound != null
                    ? encode().add(upperBound).endOfPrefix()
                    : encode().endOfType(Objects.requireNonNull(lowerBound));
            return new Range(from, to);
        }

        private KeyBytes encode() {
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
