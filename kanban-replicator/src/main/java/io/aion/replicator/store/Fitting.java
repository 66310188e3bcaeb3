package io.aion.replicator.store;

import com.mongodb.MongoException;
import java.util.function.IntFunction;
import org.springframework.dao.DataAccessException;

/** Answers that the embedded store can hold: it refuses one of more than 16 MiB. */
final class Fitting {

    private static final int TOO_LARGE = 292;

    private Fitting() {}

    /**
     * Asks for fewer and fewer documents until the answer is not refused.
     *
     * @param query is given the limit
     * @throws DataAccessException the store is away, or not even one document fits
     */
    static <T> T most(int limit, IntFunction<T> query) {
        try {
            return query.apply(limit);
        } catch (DataAccessException e) {
            if (!(e.getCause() instanceof MongoException cause && cause.getCode() == TOO_LARGE) || limit <= 1) {
                throw e;
            }
            return most(Math.max(1, limit / 8), query);
        }
    }
}
