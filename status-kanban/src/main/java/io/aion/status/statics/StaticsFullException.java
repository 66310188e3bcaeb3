package io.aion.status.statics;

/**
 * Thrown when a limit on static kanban (stored values) is reached. Nothing was stored. The message names the limit and
 * says how to make room.
 */
public final class StaticsFullException extends RuntimeException {

    StaticsFullException(String reason) {
        // Collect no stack trace, because this failure is expected.
        super(reason, null, false, false);
    }
}
