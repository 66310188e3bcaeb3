package io.aion.spring.erase;

import io.aion.spring.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * What a service is asked to erase of what it keeps. Done twice, it is done once.
 *
 * @param person whose data go; or
 * @param span whose data go
 * @param until of a person, only what is from before
 * @param kanban ids of kanban that go in any case, with those that were made from them
 * @param dryRun whether to count only
 * @param ahead of a person, also what is dated later than this: it is from before the clock was set back. {@code null} for nothing
 */
public record Wanted(
        @Nullable Person person,
        @Nullable Span span,
        Instant until,
        List<String> kanban,
        boolean dryRun,
        @Nullable Instant ahead) {

    /** The call for static kanban. All of them take this and answer {@link Erased}. */
    public static final String STATIC = "/api/erasures/static";
    /** The call for the states of rules. */
    public static final String RULES = "/api/erasures/rules";
    /** The call for parked kanban. */
    public static final String PARKED = "/api/erasures/parked";
    /** The call for lines of logs. */
    public static final String LINES = "/api/erasures/lines";

    /** Ids in one call: a few seconds' work, in 40 kB. */
    public static final int MOST = 1_000;

    /** So far another clock may be ahead. */
    private static final Duration OTHER_CLOCKS = Duration.ofHours(1);

    public Wanted {
        kanban = Objects.requireNonNullElse(kanban, List.<String>of());
        if (until == null || kanban.size() > MOST || (person != null && span != null)) {
            throw Problem.badRequest("give until, person or span, and at most " + MOST + " kanban");
        }
    }

    /** Without anything that is dated ahead. */
    public Wanted(@Nullable Person person, @Nullable Span span, Instant until, List<String> kanban, boolean dryRun) {
        this(person, span, until, kanban, dryRun, null);
    }

    /**
     * The same with what is dated in the future at this moment. Later than an hour after {@link #until} nothing is: then a clock that is set
     * back makes the present itself the future.
     */
    public Wanted lookedAt(Instant now) {
        Instant future = now.isBefore(until.plus(OTHER_CLOCKS)) ? now.plus(OTHER_CLOCKS) : null;
        return new Wanted(person, span, until, kanban, dryRun, future);
    }

    /** Whether what is dated so is from before {@link #until}. */
    public boolean isBefore(Instant at) {
        return at.isBefore(until) || (ahead != null && at.isAfter(ahead));
    }

    /** Parts of a list, each small enough for one call. */
    public static <T> List<List<T>> pieces(List<T> all) {
        return all.stream().gather(Gatherers.windowFixed(MOST)).toList();
    }

    /** The same for these kanban alone. */
    public Wanted only(List<String> ids) {
        return new Wanted(null, null, until, ids, dryRun);
    }

    /** The same, only counted. */
    public Wanted counted() {
        return new Wanted(person, span, until, kanban, true, ahead);
    }

    /** Says of single things whether they go. For one thread. */
    public final class Choice {

        private final Person.@Nullable Search search = person == null ? null : person.new Search();

        /**
         * Whether a kanban goes.
         *
         * @param service that made it
         * @param at when
         */
        public boolean kanban(Map<String, ?> metadata, String service, Instant at) {
            return (search != null && isBefore(at) && search.in(metadata)) || span(service, at);
        }

        /** Whether a line of a log goes. */
        public boolean line(String text, String service, Instant at) {
            return (search != null && isBefore(at) && search.in(text)) || span(service, at);
        }

        private boolean span(String service, Instant at) {
            return span != null && span.service().equals(service) && span.has(at);
        }
    }
}
