package io.aion.rules;

import io.aion.rules.AlarmEntry.Phase;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one reading for the alarm of one series, such as one machine. This class first checks whether the reading
 * is late or its source's clock has jumped. It then decides whether the reading starts or ends the alarm.
 *
 * <p>An alarm is normal until its condition holds, then pending until its delay has passed, and then raised. Clearing
 * may have a delay too, during which {@link AlarmEntry#clearing} is set. For an alarm on a {@link Limit}, a value's
 * side says whether it is too high, too low, invalid or OK. The parameter {@code group} holds the fields that identify
 * the series.
 *
 * <p>A reading may be older than the latest one for three reasons. If its source's clock was set back, the alarm
 * follows that clock. If the reading took a slower path through the pipeline, it was overtaken, and must not end an
 * alarm. Otherwise it is late, and is rejected.
 *
 * <p>Deadlines are in event time, the time of the readings, while timers use the caller's clock {@code now}. A timer is
 * therefore set to {@code now} plus the event time that remains until the deadline.
 */
final class AlarmReading {

    /**
     * The position of a reading on its machine's clock.
     *
     * @param clock the clock state to store for the next reading
     * @param time the effective time of the reading
     * @param jumped whether the machine's clock jumped with this reading
     * @param overtaken whether newer readings have already arrived on another path through the pipeline
     */
    record MachineTime(StateEntry clock, long time, boolean jumped, boolean overtaken) {}

    /**
     * How long a sensor fault must last to raise the alarm. This delay ignores a single failed reading. It replaces the
     * limit's own delay, which may be long.
     */
    private static final long FAULT_DELAY = 5_000;

    private final AlarmSettings settings;
    private final RuleState state;
    private final String name;
    private final RuleInput input;
    private final AlarmStep step;
    private final AlarmEntry alarm;

    AlarmReading(AlarmSettings settings, RuleState state, String name, RuleInput input) {
        this.settings = settings;
        this.state = state;
        this.name = name;
        this.input = input;
        step = new AlarmStep(settings, state, name);
        alarm = step.alarm;
    }

    /**
     * Evaluates the reading against the setting {@code when} (an expression) or {@code silence} (how long readings may
     * be absent).
     */
    Step byCondition(Map<String, Object> group, long now) {
        long eventTime = settings.series.eventTime(input, alarm.latest);
        if (followClock(eventTime) && (alarm.phase != Phase.NORMAL || settings.isSilence())) {
            // An overtaken reading must not end an alarm that a newer reading started.
            return step.toStep(state.due(name));
        }
        long time = advance(eventTime, group, now);
        try {
            evaluate(new Scope(eventTime, input.sender(), settings.context.zone(), new Budget()), time);
        } catch (RuleRefusalException e) {
            // The condition could not be evaluated, so it may still hold. Cancel any running clear delay.
            if (alarm.clearing == null) {
                throw e;
            }
            throw new RuleRefusalException(e.reason(), state.update(name, "clearing", null));
        }
        return state.withEvictions(step.toStep(now + alarm.deadline - time));
    }

    /**
     * Advances an entry that only tracks a machine's clock, and returns the reading's position on that clock. Rejects a
     * late reading.
     */
    MachineTime machineTime() {
        long before = alarm.latest;
        long eventTime = settings.series.eventTime(input, before);
        boolean overtaken = followClock(eventTime);
        boolean jumped = alarm.latest != before;
        alarm.latest = Math.max(eventTime, alarm.latest);
        return new MachineTime(alarm.entry(StateEntry.NEVER), alarm.latest, jumped, overtaken);
    }

    /**
     * Evaluates one tag (machine value) against its limit, using the small kanban that {@link LimitRule} builds for
     * that tag. The caller must check the state's size limit.
     *
     * @param ownRow whether the limit is specific to this machine
     * @param value null if the reading lacks the tag, in which case only time advances
     */
    Step byLimit(
            Limit limit,
            boolean ownRow,
            @Nullable Object value,
            Map<String, Object> group,
            MachineTime machine,
            long now) {
        // A reading that is older than the tag's last value either comes from another sender, or follows a clock that
        // was set back. In the first case, it must not change an active alarm.
        boolean behind = machine.time() + SourceClock.MAX_REORDER < alarm.latest;
        boolean otherPath = !input.sender().equals(alarm.latestSender) && alarm.latest <= input.arrived();
        if (alarm.phase != Phase.NORMAL && (machine.overtaken() || (behind && otherPath))) {
            return Step.NONE;
        }
        if (behind || machine.jumped()) {
            alarm.jumpTo(machine.time());
        }
        // Outputs are dated no earlier than the last operator action, so do not let that time lie in the future.
        alarm.actedAt = Math.min(alarm.actedAt, input.arrived());
        long time = advance(machine.time(), group, now);
        alarm.ownRow = ownRow;
        if (value != null) {
            evaluate(limit, value, time);
        }
        return step.toStep(now + alarm.deadline - time);
    }

    /** Tracks jumps of the source clock, and returns whether the kanban was overtaken by newer ones on another path. */
    private boolean followClock(long eventTime) {
        SourceClock clock = new SourceClock(state.value(name));
        boolean ahead = clock.jumpedAhead(eventTime, alarm.latest, input);
        // Detect that the source's clock was unset until now, and has just been set.
        boolean wasSet =
                alarm.latest != Long.MIN_VALUE && SourceClock.isUnset(alarm.latest) && !SourceClock.isUnset(eventTime);
        boolean behind = eventTime + SourceClock.MAX_REORDER < alarm.latest;
        boolean overtaken = behind && !clock.wasSetBack(eventTime, alarm.latest, input);
        boolean samePath = !input.rerouted() && !alarm.isOtherSender(input.sender());
        if (overtaken && samePath && settings.context.arrival() == ArrivalOrder.BY_TIME) {
            throw new RuleRefusalException(
                    "it is late: its time is " + Times.text(eventTime) + ", and the alarm has gone on to "
                            + Times.text(alarm.latest),
                    state.update(name, SourceClock.KEY, clock.value()));
        }
        if (ahead || wasSet || (behind && !overtaken)) {
            alarm.jumpTo(eventTime);
        }
        alarm.actedAt = Math.min(alarm.actedAt, input.arrived());
        alarm.clock = clock.value();
        // With JOINED, an upstream compute rule has added the fields that it remembers. Such a kanban is always the
        // newest state, whatever its time.
        return overtaken && !(samePath && settings.context.arrival() == ArrivalOrder.JOINED);
    }

    /** Processes the deadlines that passed before the reading, and returns the reading's effective time. */
    private long advance(long eventTime, Map<String, Object> group, long now) {
        alarm.latestSender = eventTime < alarm.latest ? alarm.latestSender : input.sender();
        long time = Math.max(eventTime, alarm.latest);
        step.passDeadlines(time, input.time());
        alarm.group = group;
        alarm.latest = time;
        alarm.expiry = settings.expiry.renewed(now);
        return time;
    }

    /** Applies the condition. With {@code silence}, each kanban clears the alarm and restarts its delay. */
    private void evaluate(Scope scope, long time) {
        if (alarm.phase == Phase.RAISED) {
            if (!settings.clears(input.metadata(), scope)) {
                alarm.clearing = null;
                return;
            }
            clear(time, settings.clearAfter);
            if (!settings.isSilence()) {
                return;
            }
        }
        if (!settings.holds(input.metadata(), scope)) {
            alarm.phase = Phase.NORMAL;
            return;
        }
        if (settings.isSilence() || alarm.phase == Phase.NORMAL) {
            alarm.startPending(time, settings.delay);
        }
        raiseIfDue(time);
    }

    /** Evaluates a value. A jump from beyond one limit to beyond the other clears the alarm and starts a new one. */
    private void evaluate(Limit limit, Object value, long time) {
        String before = String.valueOf(alarm.kanban.metadata().get(AlarmEntry.SIDE));
        if (alarm.phase == Phase.RAISED) {
            String current = limit.side(value, before);
            if (current.equals(before) || current.equals(Limit.INVALID)) {
                alarm.clearing = null;
                return;
            }
            // The clear delay applies only if a valid value returns into range, not to a disabled limit or a repaired
            // sensor.
            boolean delayed = current.equals(Limit.OK) && !limit.isOff() && !before.equals(Limit.INVALID);
            if (!delayed) {
                alarm.clearing = null;
            }
            clear(time, delayed ? limit.terms().clearDelay() : 0);
            if (delayed) {
                return;
            }
        }
        String side = limit.side(value, Limit.OK);
        if (side.equals(Limit.OK)) {
            alarm.phase = Phase.NORMAL;
            return;
        }
        long delay = value instanceof Limit.Unknown ? FAULT_DELAY : limit.delay();
        boolean invalid = side.equals(Limit.INVALID);
        if (alarm.phase == Phase.NORMAL || (!invalid && !side.equals(alarm.initialSide))) {
            alarm.startPending(time, delay);
            alarm.initialSide = side;
        } else if (!side.equals(before)) {
            // A value that turns invalid waits for its own delay. When it is valid again, the original delay resumes.
            alarm.deadline = invalid ? time + delay : Math.max(time, alarm.since + delay);
        }
        raiseIfDue(time);
    }

    /** Starts or continues the clear delay, and clears the alarm once that has passed. */
    private void clear(long time, long delay) {
        if (alarm.clearing == null) {
            alarm.clearingSince = time;
            alarm.deadline = time + delay;
        }
        alarm.clearing = input.kanban();
        if (time >= alarm.deadline) {
            step.reachDeadline();
        }
    }

    private void raiseIfDue(long time) {
        alarm.kanban = input.kanban();
        alarm.sender = input.sender();
        if (time >= alarm.deadline) {
            step.reachDeadline();
        }
    }
}
