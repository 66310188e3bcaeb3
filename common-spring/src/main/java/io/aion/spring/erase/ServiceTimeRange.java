package io.aion.spring.erase;

import java.time.Instant;

/**
 * A time range of one microservice's data.
 *
 * @param service the microservice's name
 * @param from the start, inclusive
 * @param to the end, exclusive
 */
public record ServiceTimeRange(String service, Instant from, Instant to) {

    /** Returns whether the time lies in the range. */
    public boolean contains(Instant time) {
        return !time.isBefore(from) && time.isBefore(to);
    }
}
