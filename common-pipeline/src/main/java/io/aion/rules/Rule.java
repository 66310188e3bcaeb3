package io.aion.rules;

import io.aion.kanban.Kanban;
import java.util.List;
import java.util.Map;

/**
 * A ready-made microservice that only computes. No method changes the rule or the state: the caller applies the {@link Step}.
 *
 * <p>There are two times, both in milliseconds since the epoch. A kanban's <em>own time</em> decides what a rule makes of it.
 * <em>Now</em> is the caller's clock, and says only how long the rule has waited: a window with 3 s left asks to be woken 3 s
 * after now. So kanban that are an hour old give the same outputs as live ones.
 */
public sealed interface Rule permits ComputeRule, WindowRule, AlarmRule, ScheduleRule {

    /**
     * Makes a rule.
     *
     * @param kind its name in {@code services.yml}
     * @param settings that match its schema
     * @throws BadSettings with all faults that the schema can't find
     */
    static Rule of(String kind, Map<String, Object> settings) {
        RuleSettings read = new RuleSettings(settings);
        Rule rule = switch (kind) {
            case "alarm" -> new AlarmRule(read);
            case "compute" -> new ComputeRule(read);
            case "schedule" -> new ScheduleRule(read);
            case "window" -> new WindowRule(read);
            default -> throw new IllegalArgumentException("there is no rule '" + kind + "'");
        };
        read.requireNoFaults();
        return rule;
    }

    /** The first step. The state is empty, or comes from a rule of the same kind, perhaps with other settings. */
    default Step start(RuleState state, long now) {
        return Step.NONE;
    }

    /**
     * Handles a kanban.
     *
     * @param time when its flow began
     * @throws Refusal if the kanban belongs in {@code dead}
     */
    Step receive(RuleState state, Kanban kanban, long time, long now);

    /** Handles the entry of the state whose time has come. The step removes it, or gives it a later time or none. */
    Step wake(RuleState state, String name, long now);

    /** The alarms that are raised in this state, oldest first. */
    default List<RaisedAlarm> raised(RuleState state) {
        return List.of();
    }
}
