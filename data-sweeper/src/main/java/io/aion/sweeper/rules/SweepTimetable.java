package io.aion.sweeper.rules;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Determines which deletion rules are due. Not thread-safe. */
public final class SweepTimetable {

    /**
     * A larger change of the clock counts as a jump. A daily rule does not run just because a jump skipped its time.
     */
    private static final Duration JUMP_THRESHOLD = Duration.ofHours(1);

    private final ZoneId zone;
    private final Map<SweepRule, Instant> lastRun = new HashMap<>();
    private Instant lastCheck = Instant.MAX;
    /** The wall-clock time minus the monotonic time, at the last check. */
    private Duration clockOffset = Duration.ZERO;

    /**
     * Creates a timetable.
     *
     * @param zone the time zone of daily rules
     */
    public SweepTimetable(ZoneId zone) {
        this.zone = zone;
    }

    /**
     * Returns the indexes of the rules that are due. A rule without an age, count or size limit is never due.
     *
     * @param wallNow the current wall-clock time
     * @param monotonicNow the current time on a monotonic clock
     */
    public Set<Integer> dueRules(List<SweepRule> rules, Instant wallNow, Instant monotonicNow) {
        Duration newOffset = Duration.between(monotonicNow, wallNow);
        boolean hasJumped = newOffset.minus(clockOffset).abs().compareTo(JUMP_THRESHOLD) > 0;
        // A daily rule is due if its time of day lies between the last check and now. That period is empty at the first
        // check, after a jump, and if the clock now shows a time before the last check.
        Instant since = hasJumped || lastCheck.isAfter(wallNow) ? wallNow : lastCheck;
        lastCheck = wallNow;
        clockOffset = newOffset;
        lastRun.keySet().retainAll(Set.copyOf(rules));
        return IntStream.range(0, rules.size())
                .filter(index -> rules.get(index).limits().hasAny())
                .filter(index -> switch (rules.get(index).schedule()) {
                    case SweepSchedule.FixedDelay(Duration delay) ->
                        !monotonicNow.isBefore(lastRun.getOrDefault(rules.get(index), Instant.MIN)
                                .plus(delay));
                    case SweepSchedule.Daily(LocalTime timeOfDay) -> hasPassed(timeOfDay, since, wallNow);
                })
                .boxed()
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Records that the rules have run. */
    public void markRun(Collection<SweepRule> rules, Instant monotonicNow) {
        rules.forEach(rule -> lastRun.put(rule, monotonicNow));
    }

    /** Returns whether this time of day, yesterday or today, fell between the previous check and now. */
    private boolean hasPassed(LocalTime timeOfDay, Instant since, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        return IntStream.rangeClosed(-1, 0)
                .mapToObj(day ->
                        today.plusDays(day).atTime(timeOfDay).atZone(zone).toInstant())
                .anyMatch(time -> time.isAfter(since) && !time.isAfter(now));
    }
}
