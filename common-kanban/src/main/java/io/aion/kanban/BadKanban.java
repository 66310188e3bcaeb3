package io.aion.kanban;

/**
 * Thrown if a kanban is invalid: it exceeds a limit, does not match its content type, or has a field of the wrong type.
 * The message is meant for users, and never quotes the body.
 */
public class BadKanban extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception.
     *
     * @param reason the error and its location
     */
    public BadKanban(String reason) {
        // Omit the stack trace: it adds nothing, and a flood of invalid bodies must be cheap to reject.
        super(reason, null, false, false);
    }

    /** Returns the error and its location. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
