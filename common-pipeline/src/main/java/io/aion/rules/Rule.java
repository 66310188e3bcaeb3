package io.aion.rules;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A built-in microservice that only computes, such as {@code alarm}, {@code compute}, {@code track} or {@code window}. Its
 * methods never modify the state. They return a {@link Step} with the outputs and state changes, which the caller
 * applies.
 *
 * <p>Rules use two times, both in epoch milliseconds. A kanban's <em>event time</em> determines the result. The
 * parameter {@code now} is the current time on the caller's clock, and only drives timers. For example, a window with 3
 * s left sets its timer to {@code now} plus 3 s. Kanban that are an hour old therefore produce the same outputs as live
 * ones.
 */
public interface Rule {

    /**
     * Creates a rule.
     *
     * @param kind the rule's type in {@code services.yml}
     * @param settings settings that are valid according to its schema
     * @throws InvalidSettingsException with all problems that the schema can't detect
     */
    static Rule of(String kind, Map<String, Object> settings, RuleContext context) {
        return of(kind, new RuleSettings(settings, context));
    }

    /**
     * Returns warnings about settings that are probably unintended.
     *
     * @throws InvalidSettingsException if the settings are invalid
     */
    static List<InvalidSettingsException.Problem> warnings(
            String kind, Map<String, Object> settings, RuleContext context) {
        RuleSettings parsed = new RuleSettings(settings, context);
        of(kind, parsed);
        return parsed.warnings();
    }

    private static Rule of(String kind, RuleSettings parsed) {
        Rule rule = switch (kind) {
            case "alarm" -> parsed.has("limits") ? new LimitRule(parsed) : new AlarmRule(parsed);
            case "compute" -> new ComputeRule(parsed);
            case "schedule" -> new ScheduleRule(parsed);
            case "track" -> new TrackRule(parsed);
            case "window" -> new WindowRule(parsed);
            default -> throw new IllegalArgumentException("there is no rule '" + kind + "'");
        };
        parsed.throwIfInvalid();
        return rule;
    }

    /** Erases personal data from the state of a removed rule, whose settings are no longer known. */
    static Step eraseStateOfRemoved(String kind, RuleState state, ErasureFilter erasure) {
        // Erasing needs no real settings. Only an alarm uses "text", to replace a message that contained erased data.
        return of(kind, Map.of("text", "(erased)"), RuleContext.NONE).erase(state, erasure);
    }

    /** Returns a variant of this rule that waits for pending results of the {@code window} rules that feed it. */
    default Rule withUpstream(UpstreamWindows upstream) {
        return this;
    }

    /** Returns whether an output can have the given connection key. It is never called for {@code default}. */
    default boolean canSendKey(String key) {
        return false;
    }

    /**
     * Returns whether the rule is stateful. The steps of a stateless rule contain only outputs, so the caller may pass
     * it any empty state.
     */
    default boolean keepsState() {
        return true;
    }

    /**
     * Returns how many milliseconds may pass before a kanban affects an output, such as a window's length or an alarm's
     * delays.
     */
    default long maxDelayMillis() {
        return 0;
    }

    /**
     * Initializes or adapts the state. The state is either empty, or comes from a rule of the same kind whose settings
     * may have been different. For a rule that follows the wall clock, call this again whenever that clock has been set
     * back.
     */
    default Step start(RuleState state, long now) {
        return Step.NONE;
    }

    /**
     * Handles a kanban.
     *
     * @throws RuleRefusalException if the kanban must move to the dead-letter queue
     */
    Step receive(RuleState state, RuleInput input, long now);

    /**
     * Handles a state entry whose timer is due. The returned step must remove the entry, postpone its timer or cancel
     * its timer.
     */
    Step wake(RuleState state, String name, long now);

    /** Erases the matching personal data. The step has no outputs, and names only the entries that it changes. */
    default Step erase(RuleState state, ErasureFilter erasure) {
        return Step.NONE;
    }

    /** Returns the fields that a {@code compute} remembers with {@code keep}, ordered by the value of {@code by}. */
    default List<KeptFields> keptFields(RuleState state) {
        return List.of();
    }

    /** Returns the raised, unacknowledged and shelved alarms whose {@link ListedAlarm#by} matches, oldest first. */
    default List<ListedAlarm> alarmsOf(RuleState state, Predicate<Map<String, @Nullable Object>> groupFilter) {
        return List.of();
    }

    /**
     * Returns the latest reading of each machine, from which the {@link Coverage} of an alarm with {@code limits} is
     * computed.
     */
    default List<LastReading> lastReadings(RuleState state) {
        return List.of();
    }

    /**
     * Returns, for each machine or other subject, the bad fields of an alarm's {@code when}, or the fields that a
     * {@code compute} can't compute from an unreadable value. An alarm also lists each subject whose last reading it has
     * rejected. {@code now} is the wall clock.
     */
    default List<Coverage.BlindSpot> blindFields(long now) {
        return List.of();
    }

    /**
     * Returns the text of a health alert if the rule has mixed values from two origins, such as two machines.
     * {@code now} is the wall clock.
     */
    default Optional<String> mixingAlert(long now) {
        return Optional.empty();
    }

    /** Returns the text of a health alert about the rule's inputs. {@code now} is the wall clock. */
    default Optional<String> healthAlert(RuleState state, long now) {
        return mixingAlert(now);
    }

    /**
     * Returns the fields of an alarm rule's outputs that tell its alarms apart, besides a limit's tag and level. The
     * first names the machine or other subject. The list is empty if all inputs share one alarm.
     */
    default List<String> alarmFields() {
        return List.of();
    }

    /**
     * Returns the connection keys of a rule type that are routed only if {@code nextService} in services.yml names
     * them. They never fall back to the entry {@code default}.
     */
    static Set<String> optInKeys(String kind) {
        return switch (kind) {
            case "alarm" -> AlarmTransition.OPT_IN_KEYS;
            case "window" -> Set.of(WindowSettings.INTERIM_KEY);
            default -> Set.of();
        };
    }
}
