package io.aion.messaging;

import io.aion.cache.CacheException;
import io.aion.cache.Payload;
import io.aion.cache.PayloadGone;
import io.aion.cache.PayloadReference;
import io.aion.kanban.Kanban;
import io.aion.kanban.Trail;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The context of one handler call: the input kanban, and the methods that emit outputs. Use it only on the handler's
 * thread.
 */
public interface Work {

    /**
     * Returns the input. Its {@code processNumber} is this instance's number, and its {@code nextDeviceName} is this
     * device.
     */
    Kanban kanban();

    /**
     * Returns the metadata with an exact {@link java.math.BigDecimal} in place of each {@code Double}. Each call parses
     * the body again.
     */
    default Map<String, @Nullable Object> exactMetadata() {
        return kanban().metadata();
    }

    /** Returns the kanban's ID, origin and timing. */
    Trail trail();

    /**
     * Returns whether the message body was third-party data instead of a kanban. Such a body appears in the metadata.
     */
    boolean foreign();

    /** Returns whether this is a redelivery, so that the kanban may have been handled before. */
    boolean repeated();

    /** Returns the number of this attempt, starting at 1. */
    int attempt();

    /**
     * Returns the event time, which is when the first kanban of this flow was created. For a timer, returns its
     * scheduled time.
     */
    default Instant time() {
        return trail().time(Clock.systemUTC());
    }

    /** Returns the name of the timer that triggered this call, or an empty string. A timer call has an empty kanban. */
    default String timer() {
        return "";
    }

    /** Returns this instance's durable state, which is committed atomically with the outputs. */
    default State state() {
        throw new UnsupportedOperationException(
                "this implementation of Work does not support state. In a test, run the handler with the class Simulation");
    }

    /**
     * Schedules one call of the handler, in which {@link #timer()} returns the name. The timer replaces any with the
     * same name, and is stored with the state.
     *
     * @throws KanbanRefused if the time is before 1970 or, during a timer call, is not later than the time of the timer
     *     that fired
     */
    default void setTimer(String name, Instant time) {
        throw new UnsupportedOperationException(
                "this implementation of Work does not support timers. In a test, run the handler with the class Simulation");
    }

    /** Removes the timer of this name, if there is one. */
    default void cancelTimer(String name) {
        throw new UnsupportedOperationException(
                "this implementation of Work does not support timers. In a test, run the handler with the class Simulation");
    }

    /**
     * Reports progress to the live status, without waiting for a confirm. Reports beyond two per second are dropped.
     *
     * @param done the completed fraction, from 0 to 1
     * @param text describes the current activity, in at most {@link Progress#MAX_TEXT} characters
     */
    void progress(double done, String text) throws InterruptedException;

    /**
     * Reads a payload, which is binary data that this kanban refers to by name. Each call reads it again.
     *
     * @throws IllegalArgumentException if the kanban has no such payload
     * @throws PayloadGone if the payload no longer exists or its reference is malformed. Unless caught, this moves the
     *     kanban to the dead-letter queue
     * @throws CacheException if the cache does not respond
     */
    byte[] payload(String name);

    /**
     * Returns this kanban's payload references by name, which an output can forward. A forwarded payload is freed after
     * the next handler. All other payloads are freed when this kanban is handled.
     *
     * @throws PayloadGone if a reference is malformed
     */
    Map<String, PayloadReference> payloads();

    /**
     * Adds an output, which is routed by its connection key after the handler returns. If a handler adds no output,
     * AION's log records only that the input was handled.
     *
     * @throws KanbanRefused if the output exceeds 1 MiB or another limit, or its {@code processNumber} is not an
     *     instance of this microservice
     * @throws IllegalStateException if there are too many outputs (1,000 by default), or the handler has already
     *     returned
     */
    void finish(Kanban output);

    /**
     * Adds an output with named payloads. They are written after the handler returns: small ones to the cache, and
     * larger ones to files. A failed write counts as a failed attempt.
     *
     * @throws KanbanRefused as for {@link #finish(Kanban)}, and if a payload is too large or has an invalid name
     */
    void finish(Kanban output, Map<String, ? extends Payload> payloads);
}
