package io.aion.spring.erase;

import io.aion.spring.ProblemException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * The criteria for the data that a service should erase. Requests are idempotent.
 *
 * @param person the person whose data to erase, or {@code null}. Must not be combined with {@code span}
 * @param span the microservice and time range to erase, or {@code null}
 * @param until the cutoff: a person's data matches if it is dated before this time
 * @param kanban the IDs of kanban to erase in any case, together with the kanban derived from them
 * @param dryRun whether to only count
 * @param ahead the threshold for future timestamps, or {@code null}. A person's data also matches if it is dated after
 *     this time. Such a date shows that the data was written before the clock was set back, or
 *     by a clock that is ahead
 */
public record ErasureCriteria(
        @Nullable Person person,
        @Nullable ServiceTimeRange span,
        Instant until,
        List<String> kanban,
        boolean dryRun,
        @Nullable Instant ahead) {

    /**
     * The HTTP path for erasing static kanban (values stored under a topic). Like the following paths, it takes this
     * record and returns {@link ErasureResponse}.
     */
    public static final String STATIC_KANBAN_PATH = "/api/erasures/static";
    /** The path for erasing the stored states of rules, which are built-in microservices such as alarms. */
    public static final String RULE_STATES_PATH = "/api/erasures/rules";
    /** The path for erasing dead and unrouted kanban. */
    public static final String PARKED_PATH = "/api/erasures/parked";
    /** The path for erasing log lines. */
    public static final String LOG_LINES_PATH = "/api/erasures/lines";

    /** The maximum number of IDs per request. A request with that many IDs is 40 kB long, and takes a few seconds. */
    public static final int MAX_IDS = 1_000;

    /** The tolerance for other clocks that run ahead. */
    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    public ErasureCriteria {
        kanban = Objects.requireNonNullElse(kanban, List.<String>of());
        if (until == null || kanban.size() > MAX_IDS || (person != null && span != null)) {
            throw ProblemException.badRequest(
                    "an erase request needs 'until'. It may have 'person' or 'span', but not both, and may list at most "
                            + MAX_IDS + " kanban");
        }
    }

    /** Creates criteria that do not match data dated in the future. */
    public ErasureCriteria(
            @Nullable Person person,
            @Nullable ServiceTimeRange span,
            Instant until,
            List<String> kanban,
            boolean dryRun) {
        this(person, span, until, kanban, dryRun, null);
    }

    /**
     * Returns a copy that also matches data dated more than an hour in the future. Such data was written before the
     * clock was set back.
     *
     * <p>This applies only during the first hour after {@link #until}. Later, data with a future date may have been
     * written after the erasure was requested, and must stay.
     */
    public ErasureCriteria includingFuture(Instant now) {
        Instant futureThreshold = now.isBefore(until.plus(CLOCK_SKEW)) ? now.plus(CLOCK_SKEW) : null;
        return ahead != null ? this : new ErasureCriteria(person, span, until, kanban, dryRun, futureThreshold);
    }

    /**
     * Returns a copy that matches a person's data of any date. Use it for data that arrived before the request, because
     * the sender's clock may be ahead.
     */
    public ErasureCriteria ofAnyDate() {
        return new ErasureCriteria(person, span, until, kanban, dryRun, Instant.EPOCH);
    }

    /** Returns whether data with this timestamp counts as written before {@link #until}. */
    public boolean isBeforeCutoff(Instant timestamp) {
        return timestamp.isBefore(until) || (ahead != null && timestamp.isAfter(ahead));
    }

    /** Splits a list into parts that each fit one request. */
    public static <T> List<List<T>> batches(List<T> items) {
        return items.stream().gather(Gatherers.windowFixed(MAX_IDS)).toList();
    }

    /** Returns criteria that match only the given kanban. */
    public ErasureCriteria forKanban(List<String> ids) {
        return new ErasureCriteria(null, null, until, ids, dryRun);
    }

    /** Returns a dry-run copy. */
    public ErasureCriteria asDryRun() {
        return new ErasureCriteria(person, span, until, kanban, true, ahead);
    }

    /** Tests single items against the criteria. Not thread-safe. */
    public final class ItemMatcher {

        private final Person.@Nullable Search search = person == null ? null : person.new Search();

        /**
         * Returns whether a kanban matches.
         *
         * @param service the microservice that produced it
         * @param timestamp its timestamp
         */
        public boolean matchesKanban(Map<String, ?> metadata, String service, Instant timestamp) {
            return (search != null && isBeforeCutoff(timestamp) && search.isFoundIn(metadata))
                    || isInSpan(service, timestamp);
        }

        /** Returns whether a log line matches. */
        public boolean matchesLine(String text, String service, Instant timestamp) {
            return (search != null && isBeforeCutoff(timestamp) && search.isFoundIn(text))
                    || isInSpan(service, timestamp);
        }

        private boolean isInSpan(String service, Instant timestamp) {
            return span != null && span.service().equals(service) && span.contains(timestamp);
        }
    }
}
