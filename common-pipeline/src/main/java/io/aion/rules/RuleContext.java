package io.aion.rules;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * The information from the rest of {@code services.yml} that a rule depends on. A rule is a built-in processing step,
 * such as an alarm. The rule must be recreated when this information changes.
 *
 * @param timeZone the file's time zone, if any
 * @param triggersQuery whether the rule's output triggers a database query. If so, a {@code schedule} rule delays its
 *     output by default, so that the latest results of other rules are stored first
 * @param mayFeedCompute whether the rule's output may reach a {@code compute} rule, which must know its failed fields
 * @param limits the content of the rule's {@code limits} file
 * @param arrivalOrder how an alarm treats out-of-order kanban
 * @param sources the microservices and machines from which the rule's input originates
 */
public record RuleContext(
        Optional<ZoneId> timeZone,
        boolean triggersQuery,
        boolean mayFeedCompute,
        LimitTable limits,
        ArrivalOrder arrivalOrder,
        RuleSources sources) {

    /** The context of a rule outside any pipeline. */
    public static final RuleContext NONE =
            new RuleContext(Optional.empty(), false, false, LimitTable.NONE, ArrivalOrder.BY_TIME, RuleSources.NONE);

    ZoneId zone() {
        return timeZone.orElse(ZoneOffset.UTC);
    }
}
