package io.aion.rules;

/** A rule gives a kanban up. The message is the reason that {@code dead} shows. The state stays as it was. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1;

    Refusal(String reason) {
        super(reason, null, false, false);
    }

    /** The reason, for a person. */
    public String reason() {
        return String.valueOf(getMessage());
    }
}
