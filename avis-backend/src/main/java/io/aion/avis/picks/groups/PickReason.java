package io.aion.avis.picks.groups;

import java.util.Locale;
import java.util.Map;

/**
 * The reason why a log line was picked as important.
 *
 * @param values the details by name, as strings and numbers
 */
public record PickReason(ReasonCode code, Map<String, Object> values) {

    /** The key of the rule's name in {@code values}. */
    public static final String RULE_KEY = "rule";

    /**
     * The kinds of reasons, in order of precedence. "Values" lists the main keys of each kind's details. A reason that
     * comes from a health alert also has the keys trouble (the alert's code), subject, text, since and cause.
     */
    public enum ReasonCode {
        /** A microservice logged the entry just before it crashed. Values: times, code. */
        BEFORE_END,
        /** A user's rule matched. Values: rule, text. */
        RULE,
        /** The message occurs far more often than before. Values: factor. */
        OFTEN,
        /** An error or a stack trace. Also used for health alerts that have no reason code of their own. */
        ERROR,
        /** No similar message was seen before. Values: since. */
        NEW,
        /** The service has stopped logging. Values: since. */
        SILENT,
        /** The service logs far more than before. Values: factor. */
        LOUD,
        /** The microservice misses the on-time goal of its cycle. Values: onTime, goal, cause. */
        CYCLE,
        /** AION has stopped a roll-out. Values: text. */
        ROLLOUT,
        /** A connector's remote system is unreachable or rejects requests. Values: text, since. */
        OUTAGE,
        /** The microservice runs, but handles none of its queued kanban. Values: since. */
        STUCK;

        /** Returns the name in the HTTP API. */
        public String apiName() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
