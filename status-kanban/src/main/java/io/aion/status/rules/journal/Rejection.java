package io.aion.status.rules.journal;

/**
 * Why a rule moves a kanban to the dead-letter queue.
 *
 * @param reason the explanation for a person
 * @param cause the code for programs, such as {@code late}; empty for most rejections
 */
public record Rejection(String reason, String cause) {

    /** Stands for a kanban that is not rejected. */
    static final Rejection NONE = new Rejection("");

    /** Creates a rejection without a code. */
    public Rejection(String reason) {
        this(reason, "");
    }
}
