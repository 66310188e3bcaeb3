package io.aion.log;

import java.time.Instant;

/** What a {@link LogFollower} is doing. */
public sealed interface LogState {

    /** Connected, and handing on what comes. */
    record Reading(Instant since) implements LogState {}

    /**
     * Waiting for its next attempt.
     *
     * @param reason why, for a person
     */
    record Waiting(Instant since, String reason) implements LogState {}

    /** Not started, or ended. */
    record Stopped() implements LogState {}
}
