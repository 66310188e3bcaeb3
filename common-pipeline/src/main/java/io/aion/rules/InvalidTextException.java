package io.aion.rules;

/**
 * Thrown when an expression, cron line or other setting can't be parsed. The message is written to follow the setting's
 * name, as in "'cron' needs 5 fields".
 */
final class InvalidTextException extends RuntimeException {

    /** The character position of the problem, from 0. */
    final int offset;

    /** Advice on how to fix the problem; may be empty. */
    final String hint;

    InvalidTextException(int offset, String message, String hint) {
        super(message);
        this.offset = offset;
        this.hint = hint;
    }
}
