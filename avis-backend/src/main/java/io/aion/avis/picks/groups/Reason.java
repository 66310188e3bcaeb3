package io.aion.avis.picks.groups;

import java.util.Locale;
import java.util.Map;

/**
 * Why something is picked.
 *
 * @param values what belongs to it, by name: texts and numbers
 */
public record Reason(Code code, Map<String, Object> values) {

    /** The value with the name of the rule. */
    public static final String RULE = "rule";

    /** The kinds of reasons. Of several that hold for one group the first is shown. */
    public enum Code {
        /** It was the last that a microservice said before it ended with an error. Values: times, code. */
        BEFORE_END,
        /** A rule says so. Values: rule, text. */
        RULE,
        /** It comes far more often than ever before. Values: factor. */
        OFTEN,
        /** It is an error or a stack trace. Or it is a trouble, with the values trouble, text and since. */
        ERROR,
        /** Nothing like it was seen before. Values: since. */
        NEW,
        /** The service says nothing any more. Values: since. */
        SILENT,
        /** The service says far more than ever before. Values: factor. */
        LOUD,
        /** Fewer cycles of the microservice are on time than its goal. Values: onTime, goal, cause. */
        CYCLE,
        /** AION has stopped a roll-out. Values: text. */
        ROLLOUT,
        /** The counterpart of a ready-made is away or refuses. Values: text, since. */
        OUTAGE,
        /** The microservice runs, but handles none of the kanban that wait. Values: since. */
        STUCK;

        /** As the interface has it. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }
}
