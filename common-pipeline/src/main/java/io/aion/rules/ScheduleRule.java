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

    private static final String NAME = "schedule";
    /** The state key for the scheduled time of the last kanban. */
    private static final String PREVIOUS = "previous";
    /** The state key for the time of the last kanban before the clock was set back. */
    private static final String BEFORE_JUMP = "beforeJump";

    /**
     * The default {@link #wait} if the schedule triggers a database query. A {@code window} rule emits its result 2 s
     * after the window's end, and the query should find that result stored.
     */
    private static final long WAIT_BEFORE_QUERY = 5_000;

    /** If the clock is set back by at most this much, the rule remembers its last kanban and does not send it twice. */
    private static final long MAX_REPEATED = Duration.ofDays(1).toMillis();

    private final Cron cron;
    private final ZoneId zone;
    /** The time between a scheduled time and the sending of its kanban. */
    private final long wait;
    /** The cron expression and time zone, which are stored in the state to detect a change. */
    private final String signature;

    ScheduleRule(RuleSettings settings) {
        // The fallback never runs, because an invalid expression makes the rule's creation fail.
        cron = settings.parsed(Cron::new, "cron").orElseGet(() -> new Cron("0 0 * * *"));
        zone = settings.parsed(ScheduleRule::zone, "timeZone").orElse(settings.context.zone());
        wait = settings.millis("wait", settings.context.beforeQuery() ? WAIT_BEFORE_QUERY : 0);
        signature = settings.text("cron") + " " + zone;
    }

    /**
     * Reschedules from now if the settings have changed or the clock was set back. The time of the last kanban is kept,
     * so that the next period starts where the last one ended.
     */
    @Override
    public Step start(RuleState state, long now) {
        Map<String, @Nullable Object> value = new HashMap<>(state.value(NAME));
        boolean unchanged = signature.equals(value.get("cron"));
        long next = cron.next(unchanged ? now - wait : now, zone);
        // Keep the stored timer unless it is later than the next scheduled time, which means that the clock was set
        // back.
        if (unchanged && state.nextTime() <= next + wait) {
            return Step.NONE;
        }
        value.putIfAbsent(PREVIOUS, cron.latest(now, zone));
        long previous = Metadata.getLong(value, PREVIOUS);
        // If the clock was set back, remember the time of the last kanban, unless that time came from a clock that had
        // lost its date, as after a power cut.
        if (previous > now && !SourceClock.isUnset(previous)) {
            value.put(BEFORE_JUMP, previous);
        }
        return step(List.of(), value, next);
    }

    @Override
    public Step receive(RuleState state, RuleInput input, long now) {
        throw new RuleRefusalException(
                "a schedule takes no kanban; send it to the microservice that follows the schedule");
    }

    /** Emits one kanban for the latest scheduled time, even if several have been missed. */
    @Override
    public Step wake(RuleState state, String name, long now) {
        Map<String, @Nullable Object> value = new HashMap<>(state.value(NAME));
        long time = cron.latest(now - wait, zone);
        long previous = Metadata.getLong(value, PREVIOUS);
        long beforeJump = Metadata.getLong(value, BEFORE_JUMP, previous);
        value.put(PREVIOUS, time);
        // This time has already fired, before the clock was set back.
        if (time == previous || time == beforeJump) {
            return step(List.of(), value, cron.next(time, zone));
        }
        // The reported period starts at the last kanban with a valid, earlier time, or else at the previous scheduled
        // time.
        long from = LongStream.of(previous, beforeJump)
                .filter(sent -> sent < time && !SourceClock.isUnset(sent))
                .max()
                .orElseGet(() -> cron.latest(time - 1, zone));
        // If the time before the jump lies far in the future, it came from a wrong clock. Forget it, so that the rule
        // fires normally when that time really comes.
        if (!SourceClock.isUnset(time) && beforeJump - time > MAX_REPEATED) {
            value.remove(BEFORE_JUMP);
        }
        Map<String, @Nullable Object> metadata = Metadata.with(Map.of(), "schedule.time", Times.text(time));
        metadata = Metadata.with(metadata, "schedule.previous", Times.text(from));
        return step(
                List.of(Output.of(Kanban.empty(), Kanban.DEFAULT_KEY, metadata, time)), value, cron.next(time, zone));
    }

    private Step step(List<Output> outputs, Map<String, @Nullable Object> value, long next) {
        return new Step(
                outputs,
                Map.of(NAME, new StateEntry(Metadata.with(value, "cron", signature), next + wait, false)),
                Set.of());
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new InvalidTextException(0, "is not a time zone", "as in: Asia/Tokyo, Europe/Berlin or UTC");
        }
    }
}
