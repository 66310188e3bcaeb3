package io.aion.spring.audit;

import java.time.Instant;
import java.util.Objects;

/**
 * One entry of the audit log.
 *
 * @param at the time of the action
 * @param action the action, such as {@code sign-in}, {@code apply} or {@code set}
 * @param person the signed-in user, or the account that ran aionctl; empty if unknown
 * @param source the client and its address, such as {@code page 192.0.2.7} for the web page
 * @param subject the object of the action; may be empty
 * @param result the outcome, such as {@code done}, {@code sent} or {@code begun}. An unsuccessful action has
 *     {@code refused} or {@code failed}, followed by the cause
 */
public record AuditEntry(Instant at, String action, String person, String source, String subject, String result) {

    /** The result of an action that worked. */
    public static final String DONE = "done";

    private static final int MAX_LENGTH = 300;

    /** Truncates each text to 300 characters. */
    public AuditEntry {
        Objects.requireNonNull(at);
        action = truncate(action);
        person = truncate(person);
        source = truncate(source);
        subject = truncate(subject);
        result = truncate(result);
    }

    private static String truncate(String text) {
        return text.codePointCount(0, text.length()) <= MAX_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH - 1)) + "…";
    }
}
