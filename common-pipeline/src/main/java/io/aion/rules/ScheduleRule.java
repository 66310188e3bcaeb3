package io.aion.rules;

import io.aion.kanban.Kanban;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code schedule} rule, which sends a kanban at the times of a cron expression. Its state is a single entry with a
 * timer: {@link #start} sets the timer, and {@link #wake} sends the kanban and sets the timer again. The argument
 * {@code now} must be the wall clock's time.
 *
 * <p>Each kanban names a period, from {@code schedule.previous} to {@code schedule.time}, on which the next
 * microservice can report.
 */
final class ScheduleRule implements Rule {

    private static final String ENTRY_NAME = "schedule";
    /** The state key for the scheduled time of the last kanban. */
    private static final String PREVIOUS_KEY = "previous";
    /** The state key for the scheduled time of the last kanban that was sent before the clock was set back. */
    private static final String BEFORE_JUMP_KEY = "beforeJump";

    /**
     * The default {@link #delayMillis} if the schedule triggers a database query. A {@code window} rule emits its result 2 s
     * after the window's end, and the query should find that result stored.
     */
    private static final long QUERY_DELAY_MILLIS = 5_000;

    /** If the clock is set back by at most this much, the rule remembers its last kanban and does not send it twice. */
    private static final long MAX_SETBACK_MILLIS = Duration.ofDays(1).toMillis();

    private final Cron cron;
    private final ZoneId zone;
    /** The time between a scheduled time and the sending of its kanban. */
    private final long delayMillis;
    /** The cron expression and time zone, which are stored in the state to detect a change. */
    private final String signature;

    ScheduleRule(RuleSettings settings) {
        // The fallback never runs, because an invalid expression makes the rule's creation fail.
        cron = settings.parse(Cron::new, "cron").orElseGet(() -> new Cron("0 0 * * *"));
        zone = settings.parse(ScheduleRule::parseZone, "timeZone").orElse(settings.context.zone());
        delayMillis = settings.millis("wait", settings.context.triggersQuery() ? QUERY_DELAY_MILLIS : 0);
        signature = settings.text("cron") + " " + zone;
    }

    /**
     * Reschedules from now if the settings have changed or the clock was set back. The time of the last kanban is kept,
     * so that the next period starts where the last one ended.
     */
    @Override
    public Step start(RuleState state, long now) {
        Map<String, @Nullable Object> stored = new HashMap<>(state.value(ENTRY_NAME));
        boolean settingsUnchanged = signature.equals(stored.get("cron"));
        long nextScheduled = cron.next(settingsUnchanged ? now - delayMillis : now, zone);
        // Keep the stored timer unless it is later than the next scheduled time, which means that the clock was set
        // back.
        if (settingsUnchanged && state.nextDueTime() <= nextScheduled + delayMillis) {
            return Step.NONE;
        }
        stored.putIfAbsent(PREVIOUS_KEY, cron.latest(now, zone));
        long previousTime = Metadata.getLong(stored, PREVIOUS_KEY);
        // If the clock was set back, remember the time of the last kanban, unless that time came from a clock that had
        // lost its date, as after a power cut.
        if (previousTime > now && !SourceClock.isUnset(previousTime)) {
            stored.put(BEFORE_JUMP_KEY, previousTime);
        }
        return stepWithTimer(List.of(), stored, nextScheduled);
    }

    @Override
    public Step receive(RuleState state, RuleInput input, long now) {
        throw new RuleRefusalException(
                "a schedule does not accept kanban; send the kanban directly to a microservice in the schedule's 'nextService'");
    }

    /** Emits one kanban for the latest scheduled time, even if several have been missed. */
    @Override
    public Step wake(RuleState state, String name, long now) {
        Map<String, @Nullable Object> stored = new HashMap<>(state.value(ENTRY_NAME));
        long scheduledTime = cron.latest(now - delayMillis, zone);
        long previousTime = Metadata.getLong(stored, PREVIOUS_KEY);
        long timeBeforeJump = Metadata.getLong(stored, BEFORE_JUMP_KEY, previousTime);
        stored.put(PREVIOUS_KEY, scheduledTime);
        // This time has already fired, before the clock was set back.
        if (scheduledTime == previousTime || scheduledTime == timeBeforeJump) {
            return stepWithTimer(List.of(), stored, cron.next(scheduledTime, zone));
        }
        // The reported period starts at the last kanban with a valid, earlier time, or else at the previous scheduled
        // time.
        long periodStart = LongStream.of(previousTime, timeBeforeJump)
                .filter(sentTime -> sentTime < scheduledTime && !SourceClock.isUnset(sentTime))
                .max()
                .orElseGet(() -> cron.latest(scheduledTime - 1, zone));
        // If the time before the jump lies far in the future, it came from a wrong clock. Forget it, so that the rule
        // fires normally when that time really comes.
        if (!SourceClock.isUnset(scheduledTime) && timeBeforeJump - scheduledTime > MAX_SETBACK_MILLIS) {
            stored.remove(BEFORE_JUMP_KEY);
        }
        Map<String, @Nullable Object> metadata =
                Metadata.with(Map.of(), "schedule.time", RuleTimeFormat.format(scheduledTime));
        metadata = Metadata.with(metadata, "schedule.previous", RuleTimeFormat.format(periodStart));
        return stepWithTimer(
                List.of(RuleOutput.of(Kanban.empty(), Kanban.DEFAULT_KEY, metadata, scheduledTime)),
                stored,
                cron.next(scheduledTime, zone));
    }

    private Step stepWithTimer(List<RuleOutput> outputs, Map<String, @Nullable Object> stored, long nextScheduled) {
        return new Step(
                outputs,
                Map.of(
                        ENTRY_NAME,
                        new StateEntry(Metadata.with(stored, "cron", signature), nextScheduled + delayMillis, false)),
                Set.of());
    }

    static ZoneId parseZone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new InvalidTextException(0, "is not a time zone", "as in: Asia/Tokyo, Europe/Berlin or UTC");
        }
    }
}
