package io.aion.sweeper.erase;

import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored state of a request to erase the data of a person, or of a microservice in a time range. A person's ID is
 * stored only as a keyed hash. If both {@code person} and {@code span} are null, the erasure is for kanban that another
 * device has erased.
 *
 * @param asked the request time
 * @param person the hashed ID of the person
 * @param span the microservice and time range
 * @param devices the other devices that received affected kanban, and were told to erase their copies
 * @param gone the counts of the data erased so far
 * @param waits the retry reasons, which say why another attempt is needed; empty once the erasure is complete
 * @param tried the time of the last attempt; null before the first
 * @param done the completion time, at which nothing erasable was left; null while the erasure is open
 * @param remains descriptions of the unerasable data, which may remain because AION cannot erase it
 */
public record Erasure(
        String id,
        Instant asked,
        @Nullable HashedId person,
        @Nullable ServiceTimeRange span,
        Set<String> devices,
        ErasedCounts gone,
        List<String> waits,
        @Nullable Instant tried,
        @Nullable Instant done,
        List<String> remains) {

    public Erasure {
        remains = Objects.requireNonNullElse(remains, List.<String>of());
        devices = Objects.requireNonNullElse(devices, Set.<String>of());
    }

    /**
     * The hashed ID of a person.
     *
     * @param hash see {@link Person}
     * @param length length of the ID in characters
     * @param keyMark fingerprint of the key used for the hash
     */
    public record HashedId(String hash, int length, String keyMark) {

        static HashedId of(String personId, String key) {
            Person person = Person.of(key, personId, List.of());
            return new HashedId(person.hash(), person.length(), Person.fingerprint(key));
        }

        private boolean usesKey(String key) {
            return keyMark.equals(Person.fingerprint(key));
        }
    }

    /**
     * Derives the hash key for one erasure. The key is sent to other services, and on Kubernetes it crosses a network
     * that others may read. Each erasure therefore has its own key, which is useless for other erasures.
     *
     * @param deviceKey the device's secret key. It is sent directly only for erasures that an earlier release created
     */
    static String hashKey(String erasureId, String deviceKey) {
        return Person.derivedKey(deviceKey, erasureId);
    }

    /** Returns the key that was used for a stored hash. Earlier releases hashed with the device's key directly. */
    private static String hashKey(HashedId hashedId, String erasureId, String deviceKey) {
        return hashedId.usesKey(deviceKey) ? deviceKey : hashKey(erasureId, deviceKey);
    }

    static Erasure of(String id, Instant requestedAt, @Nullable HashedId person, @Nullable ServiceTimeRange span) {
        return new Erasure(
                id, requestedAt, person, span, Set.of(), ErasedCounts.ZERO, List.of(), null, null, List.of());
    }

    /**
     * Builds the request that is sent to the other services.
     *
     * @param deviceKey the device's key
     * @param fields the metadata fields that currently identify a person
     */
    ErasureCriteria toCriteria(String deviceKey, List<String> fields, boolean dryRun) {
        Person subject = person == null
                ? null
                : new Person(hashKey(person, id, deviceKey), person.hash(), person.length(), fields);
        return new ErasureCriteria(subject, span, asked, List.of(), dryRun);
    }

    /** Returns a copy that covers no data later than the given time. */
    Erasure cappedAt(Instant limit) {
        ServiceTimeRange cappedSpan = span == null
                ? null
                : new ServiceTimeRange(span.service(), earlier(span.from(), limit), earlier(span.to(), limit));
        return new Erasure(id, earlier(asked, limit), person, cappedSpan, devices, gone, waits, tried, done, remains);
    }

    private static Instant earlier(Instant first, Instant second) {
        return first.isBefore(second) ? first : second;
    }

    /** Returns whether the person can no longer be found, because the ID was hashed with a different key. */
    boolean isKeyLost(String deviceKey) {
        return person != null && !person.usesKey(hashKey(person, id, deviceKey));
    }

    /** Returns a copy that includes the result of another attempt. */
    Erasure withAttempt(
            Instant now,
            Set<String> notifiedDevices,
            ErasedCounts erased,
            List<String> retryReasons,
            List<String> unerasable) {
        return new Erasure(
                id,
                asked,
                person,
                span,
                notifiedDevices,
                gone.plus(erased),
                retryReasons,
                now,
                retryReasons.isEmpty() ? now : null,
                Stream.concat(remains.stream(), unerasable.stream()).distinct().toList());
    }

    /** Returns a reopened copy, for use after a restore or a further notice from another device. */
    Erasure reopened(String reason) {
        return new Erasure(id, asked, person, span, devices, gone, List.of(reason), null, null, List.of());
    }

    /** Describes the data to erase, for display. */
    public String description() {
        if (person == null && span == null) {
            return "local copies of kanban that another device has erased";
        }
        return span == null
                ? "a person"
                : "service " + span.service() + (span.from().equals(Instant.EPOCH) ? "" : " from " + span.from())
                        + " to " + span.to();
    }
}
