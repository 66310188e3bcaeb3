package io.aion.messaging;

/**
 * Thrown by a handler whose remote system is unreachable. The client calls the handler again until it succeeds, and
 * later kanban wait in order. These calls do not count as failed attempts. The exception also takes effect as the cause
 * of another exception.
 */
public final class OutageException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /** Creates an exception. {@code aionctl explain} and the web page show the first 200 characters of the reason. */
    public OutageException(String reason) {
        super(reason);
    }

    /** Creates an exception with a cause, which is written to the log. */
    public OutageException(String reason, Throwable cause) {
        super(reason, cause);
    }
}
