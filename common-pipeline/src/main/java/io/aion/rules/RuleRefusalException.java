package io.aion.rules;

/** Thrown when a rule rejects a kanban. The message becomes the reason in the dead-letter queue. */
public final class RuleRefusalException extends RuntimeException {

    private final transient Step stateChange;

    RuleRefusalException(String reason) {
        this(reason, Step.NONE);
    }

    RuleRefusalException(String reason, Step stateChange) {
        // No suppressed exceptions and no stack trace: a rejection is an expected outcome.
        super(reason, null, false, false);
        this.stateChange = stateChange;
    }

    /**
     * Returns a step without outputs that the caller must apply despite the rejection, for example to record a possible
     * clock jump.
     */
    public Step stateChange() {
        return stateChange;
    }

    /** Returns the reason for the operator. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
