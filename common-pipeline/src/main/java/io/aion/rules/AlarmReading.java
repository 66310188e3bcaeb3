package io.aion.rules;

import io.aion.rules.AlarmEntry.Phase;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one reading for the alarm of one series, such as one machine. This class first checks whether the reading
 * is late or its source's clock has jumped. It then decides whether the reading starts or ends the alarm. A parameter
 * named {@code group} holds the fields that identify the series.
 *
 * <p>An alarm is normal until its condition holds, then pending until its delay has passed, and then raised. Clearing
 * may have a delay too, during which {@link AlarmEntry#clearingKanban} is set. For an alarm on a {@link Limit}, each
 * value is classified as too high, too low, invalid or OK. That result is called the value's <em>side</em>.
 *
 * <p>A reading may be older than the latest one for three reasons. If its source's clock was set back, the alarm
 * follows that clock. If the reading took a slower path through the pipeline, it was overtaken, and must not end an
 * alarm. Otherwise it is late, and is rejected.
 *
 * <p>Deadlines are in event time, which comes from the readings. Timers use the caller's clock, whose current time is
 * {@code now}. A timer is therefore set to {@code now} plus the event time that remains until the deadline.
 */
final class AlarmReading {

    /**
     * The position of a reading on its machine's clock.
     *
     * @param clockEntry the clock state to store for the next reading
     * @param time the effective time of the reading
     * @param clockJumped whether the machine's clock jumped with this reading
     * @param isOvertaken whether newer readings have already arrived on another path through the pipeline
     */
    record MachineTime(StateEntry clockEntry, long time, boolean clockJumped, boolean isOvertaken) {}

    /**
     * How long a sensor fault must last to raise the alarm. A single failed reading thus raises no alarm if the next
     * good reading follows within this time. This delay replaces the limit's own delay, which may be long.
     */
    private static final long SENSOR_FAULT_DELAY_MILLIS = 5_000;

    private final AlarmSettings settings;
    private final RuleState state;
    private final String entryName;
    private final RuleInput input;
    private final AlarmTransition transition;
    private final AlarmEntry alarm;
    /** Whether the reading was rejected or skipped because newer ones have arrived. */
    boolean isLate;

    AlarmReading(AlarmSettings settings, RuleState state, String entryName, RuleInput input) {
        this.settings = settings;
        this.state = state;
        this.entryName = entryName;
        this.input = input;
        transition = new AlarmTransition(settings, state, entryName);
        alarm = transition.alarm;
    }

    /**
     * Evaluates the reading against the setting {@code when} (an expression) or {@code silence} (how long readings may
     * be absent).
     */
    Step evaluateCondition(Map<String, Object> group, long now) {
        long eventTime = settings.series.eventTime(input, alarm.latestEventTime);
        if (trackClock(eventTime) && (alarm.phase != Phase.NORMAL || settings.isSilence())) {
            // An overtaken reading must not end an alarm that a newer reading started.
            isLate = true;
            return transition.toStep(state.dueTime(entryName));
        }
        long time = advance(eventTime, group, now);
        try {
            evaluate(new ExpressionScope(eventTime, input.sender(), settings.context.zone(), new WorkBudget()), time);
        } catch (RuleRefusalException e) {
            // The condition could not be evaluated, so it may still hold. The new exception carries a state update that
            // cancels the clear delay. A machine with a broken sensor is still there, so 'forgetAfter' restarts too.
            boolean renewsExpiry =
                    alarm.expiry != null && !BadValues.all(input.metadata()).isEmpty();
            if (state.value(entryName).isEmpty() || (alarm.clearingKanban == null && !renewsExpiry)) {
                throw e;
            }
            Step update = state.planUpdate(entryName, "clearing", null);
            if (renewsExpiry) {
                RuleState updated = new RuleState();
                updated.apply(update);
                update = updated.planUpdate(entryName, Expiry.KEY, alarm.expiry);
            }
            throw new RuleRefusalException(e.reason(), update);
        }
        alarm.isWatched = alarm.isWatched
                || alarm.phase != Phase.NORMAL
                || (settings.hasConditionField(input.metadata()) && !settings.isReset(input));
        return state.withEvictions(transition.toStep(now + alarm.deadline - time));
    }

    /**
     * Advances an entry that only tracks a machine's clock, and returns the reading's position on that clock. Rejects a
     * late reading.
     */
    MachineTime advanceMachineClock() {
        long previousTime = alarm.latestEventTime;
        long eventTime = settings.series.eventTime(input, previousTime);
        boolean isOvertaken = trackClock(eventTime);
        boolean clockJumped = alarm.latestEventTime != previousTime;
        alarm.latestEventTime = Math.max(eventTime, alarm.latestEventTime);
        return new MachineTime(alarm.toStateEntry(StateEntry.NEVER), alarm.latestEventTime, clockJumped, isOvertaken);
    }

    /**
     * Evaluates one tag (machine value) against its limit, using the small kanban that {@link LimitRule} builds for
     * that tag. The caller must check the state's size limit.
     *
     * @param isMachineSpecific whether the limit is specific to this machine
     * @param value null if the reading lacks the tag, in which case only time advances
     */
    Step evaluateLimit(
            Limit limit,
            boolean isMachineSpecific,
            @Nullable Object value,
            Map<String, Object> group,
            MachineTime machineTime,
            long now) {
        // A reading that is older than the tag's last value either comes from another sender, or follows a clock that
        // was set back. In the first case, it must not change an active alarm.
        boolean isBehind = machineTime.time() + SourceClock.MAX_REORDER_MILLIS < alarm.latestEventTime;
        boolean isFromOtherSender =
                !input.sender().equals(alarm.latestSender) && alarm.latestEventTime <= input.arrivedAt();
        if (alarm.phase != Phase.NORMAL && (machineTime.isOvertaken() || (isBehind && isFromOtherSender))) {
            return Step.NONE;
        }
        if (isBehind || machineTime.clockJumped()) {
            alarm.jumpTo(machineTime.time());
        }
        // Outputs are dated no earlier than the last operator action, so do not let that time lie in the future.
        alarm.lastActionTime = Math.min(alarm.lastActionTime, input.arrivedAt());
        long time = advance(machineTime.time(), group, now);
        alarm.isMachineSpecific = isMachineSpecific;
        if (value != null) {
            evaluate(limit, value, time);
        }
        return transition.toStep(now + alarm.deadline - time);
    }

    /** Tracks jumps of the source clock, and returns whether the kanban was overtaken by newer ones on another path. */
    private boolean trackClock(long eventTime) {
        SourceClock clock = new SourceClock(state.value(entryName));
        boolean jumpedAhead = clock.detectJumpAhead(eventTime, alarm.latestEventTime, input);
        // Detect that the source's clock was unset until now, and has just been set.
        boolean wasJustSet = alarm.latestEventTime != Long.MIN_VALUE
                && SourceClock.isUnset(alarm.latestEventTime)
                && !SourceClock.isUnset(eventTime);
        boolean isBehind = eventTime + SourceClock.MAX_REORDER_MILLIS < alarm.latestEventTime;
        boolean isOvertaken = isBehind && !clock.detectSetBack(eventTime, alarm.latestEventTime, input);
        boolean isSamePath = !input.rerouted() && !alarm.latestSenderDiffersFrom(input.sender());
        if (isOvertaken && isSamePath && settings.context.arrivalOrder() == ArrivalOrder.BY_TIME) {
            isLate = true;
            throw RuleRefusalException.late(
                    "the kanban is late: its time is " + RuleTimeFormat.format(eventTime)
                            + ", but the alarm has already processed readings up to "
                            + RuleTimeFormat.format(alarm.latestEventTime),
                    state.planUpdate(entryName, SourceClock.KEY, clock.stateToStore()));
        }
        if (jumpedAhead || wasJustSet || (isBehind && !isOvertaken)) {
            alarm.jumpTo(eventTime);
        }
        alarm.lastActionTime = Math.min(alarm.lastActionTime, input.arrivedAt());
        alarm.clockState = clock.stateToStore();
        // With JOINED, an upstream compute rule has merged the kanban with its remembered fields. The kanban thus holds
        // the newest values whatever its time, and does not count as overtaken.
        return isOvertaken && !(isSamePath && settings.context.arrivalOrder() == ArrivalOrder.JOINED);
    }

    /** Processes the deadlines that passed before the reading, and returns the reading's effective time. */
    private long advance(long eventTime, Map<String, Object> group, long now) {
        alarm.latestSender = eventTime < alarm.latestEventTime ? alarm.latestSender : input.sender();
        long time = Math.max(eventTime, alarm.latestEventTime);
        transition.processPassedDeadlines(time, input.time());
        alarm.group = group;
        alarm.latestEventTime = time;
        alarm.expiry = settings.expiry.renewedValue(now);
        return time;
    }

    /** Applies the condition. With {@code silence}, each kanban clears the alarm and restarts its delay. */
    private void evaluate(ExpressionScope scope, long time) {
        if (alarm.phase == Phase.RAISED) {
            if (!settings.shouldClear(input.metadata(), scope)) {
                alarm.clearingKanban = null;
                return;
            }
            clearAfterDelay(time, settings.clearDelayMillis);
            if (!settings.isSilence()) {
                return;
            }
        }
        Verdict verdict = settings.judge(input.metadata(), scope);
        if (!verdict.holds()) {
            // A bad value does not restart the delay.
            alarm.phase = verdict == Verdict.FALSE ? Phase.NORMAL : alarm.phase;
            return;
        }
        if (settings.isSilence() || alarm.phase == Phase.NORMAL) {
            alarm.startPending(time, settings.delayMillis);
        }
        raiseIfDue(time);
    }

    /** Evaluates a value. A jump from beyond one limit to beyond the other clears the alarm and starts a new one. */
    private void evaluate(Limit limit, Object value, long time) {
        String previousSide = String.valueOf(alarm.kanban.metadata().get(LimitTable.SIDE_FIELD));
        if (alarm.phase == Phase.RAISED) {
            String currentSide = limit.sideOf(value, previousSide);
            if (currentSide.equals(previousSide) || currentSide.equals(Limit.INVALID)) {
                alarm.clearingKanban = null;
                return;
            }
            // The clear delay applies only if a valid value returns into range, not to a disabled limit or a repaired
            // sensor.
            boolean hasClearDelay =
                    currentSide.equals(Limit.OK) && !limit.isOff() && !previousSide.equals(Limit.INVALID);
            if (!hasClearDelay) {
                alarm.clearingKanban = null;
            }
            clearAfterDelay(time, hasClearDelay ? limit.terms().clearDelayMillis() : 0);
            if (hasClearDelay) {
                return;
            }
        }
        String side = limit.sideOf(value, Limit.OK);
        if (side.equals(Limit.OK)) {
            alarm.phase = Phase.NORMAL;
            return;
        }
        long delayMillis = value instanceof Limit.Unknown ? SENSOR_FAULT_DELAY_MILLIS : limit.delayMillis();
        boolean isInvalid = side.equals(Limit.INVALID);
        if (alarm.phase == Phase.NORMAL || (!isInvalid && !side.equals(alarm.initialSide))) {
            alarm.startPending(time, delayMillis);
            alarm.initialSide = side;
        } else if (!side.equals(previousSide)) {
            // A value that turns invalid waits for its own delay. When it is valid again, the original delay resumes.
            alarm.deadline = isInvalid ? time + delayMillis : Math.max(time, alarm.conditionSince + delayMillis);
        }
        raiseIfDue(time);
    }

    /** Starts or continues the clear delay, and clears the alarm once that has passed. */
    private void clearAfterDelay(long time, long delayMillis) {
        if (alarm.clearingKanban == null) {
            alarm.clearingSince = time;
            alarm.deadline = time + delayMillis;
        }
        alarm.clearingKanban = input.kanban();
        if (time >= alarm.deadline) {
            transition.completeDelay();
        }
    }

    private void raiseIfDue(long time) {
        alarm.kanban = input.kanban();
        alarm.sender = input.sender();
        if (time >= alarm.deadline) {
            transition.completeDelay();
        }
    }
}
