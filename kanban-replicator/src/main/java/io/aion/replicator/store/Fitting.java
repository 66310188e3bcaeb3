package io.aion.replicator.store;

import com.mongodb.MongoException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;

/** Answers that the embedded store can hold: it refuses one of more than 16 MiB. */
final class Fitting {

    private static final int TOO_LARGE = 292;

    private Fitting() {}

    /**
     * Asks for fewer and fewer documents until the answer is not refused.
     *
     * @param query is given the limit
     * @throws MongoException the store is away, or not even one document fits
     */
    static <T> T most(int limit, IntFunction<T> query) {
        try {
            return query.apply(limit);
        } catch (MongoException e) {
            if (e.getCode() != TOO_LARGE || limit <= 1) {
                throw e;
            }
            return most(Math.max(1, limit / 8), query);
        }
    }

    /** Asks about all of these ids, in halves if the answer is refused. */
    static Set<String> all(List<String> ids, Function<List<String>, Set<String>> query) {
        try {
            return query.apply(ids);
        } catch (MongoException e) {
            if (e.getCode() != TOO_LARGE || ids.size() <= 1) {
                throw e;
            }
            Set<String> both = new HashSet<>(all(ids.subList(0, ids.size() / 2), query));
            both.addAll(all(ids.subList(ids.size() / 2, ids.size()), query));
            return both;
        }
    }
}
