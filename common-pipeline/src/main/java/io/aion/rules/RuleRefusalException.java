package io.aion.rules;

/** Thrown when a rule rejects a kanban. The message becomes the reason in the dead-letter queue. */
public final class RuleRefusalException extends RuntimeException {

    private final transient Step stateChange;
    private final String code;

    RuleRefusalException(String reason) {
        this(reason, Step.NONE);
    }

    RuleRefusalException(String reason, Step stateChange) {
        this(reason, stateChange, "");
    }

    private RuleRefusalException(String reason, Step stateChange, String code) {
        // No suppressed exceptions and no stack trace: a rejection is an expected outcome.
        super(reason, null, false, false);
        this.stateChange = stateChange;
        this.code = code;
    }

    /** Rejects a kanban whose time the rule has already passed, so that sending it again can't succeed. */
    static RuleRefusalException late(String reason, Step stateChange) {
        return new RuleRefusalException(reason, stateChange, "late");
    }

    /** Returns the code that the dead letter records as its cause, or an empty string. */
    public String code() {
        return code;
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
