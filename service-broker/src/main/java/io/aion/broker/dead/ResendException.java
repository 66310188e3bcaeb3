package io.aion.broker.dead;

/**
 * Thrown when a dead letter can't be resent. The dead letter stays in its queue. The exception's message says why, and
 * what to do.
 */
public final class ResendException extends Exception {

    ResendException(String message) {
        super(message);
    }
}
