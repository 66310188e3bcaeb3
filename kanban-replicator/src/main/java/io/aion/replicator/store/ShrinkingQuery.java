package io.aion.replicator.store;

import com.mongodb.MongoException;
import java.util.function.IntFunction;
import org.springframework.dao.DataAccessException;

/** Shrinks queries to fit the embedded store, which rejects results larger than 16 MiB. */
final class ShrinkingQuery {

    private static final int RESULT_TOO_LARGE_CODE = 292;

    private ShrinkingQuery() {}

    /**
     * Runs a query, reducing its limit until the result is accepted.
     *
     * @param query runs the query with a given limit
     * @throws DataAccessException if the store is unreachable or even one document is too large
     */
    static <T> T run(int limit, IntFunction<T> query) {
        try {
            return query.apply(limit);
        } catch (DataAccessException e) {
            if (!(e.getCause() instanceof MongoException cause && cause.getCode() == RESULT_TOO_LARGE_CODE)
                    || limit <= 1) {
                throw e;
            }
            return run(Math.max(1, limit / 8), query);
        }
    }
}
