package io.aion.broker.dead;

/**
 * Thrown when a dead letter can't be resent. The dead letter stays in its queue. The exception's message tells the
 * operator why.
 */
public final class ResendException extends Exception {

    ResendException(String message) {
        super(message);
    }
}
