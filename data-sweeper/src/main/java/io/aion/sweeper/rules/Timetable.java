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
public final class Timetable {

    /**
     * A larger change of the clock counts as a jump. A daily rule does not run just because a jump skipped its time.
     */
    private static final Duration JUMP = Duration.ofHours(1);

    private final ZoneId zone;
    private final Map<SweepRule, Instant> lastRun = new HashMap<>();
    private Instant lastCheck = Instant.MAX;
    /** The wall-clock time minus the monotonic time, at the last check. */
    private Duration offset = Duration.ZERO;

    /**
     * Creates a timetable.
     *
     * @param zone the time zone of daily rules
     */
    public Timetable(ZoneId zone) {
        this.zone = zone;
    }

    /**
     * Returns the indexes of the rules that are due.
     *
     * @param wall the current wall-clock time
     * @param steady the current time on a monotonic clock
     */
    public Set<Integer> due(List<SweepRule> rules, Instant wall, Instant steady) {
        Duration newOffset = Duration.between(steady, wall);
        boolean jumped = newOffset.minus(offset).abs().compareTo(JUMP) > 0;
        // Daily rules are due if their time has passed since the last check. At the first check, or after a change of
        // the clock, that period is empty.
        Instant since = jumped || lastCheck.isAfter(wall) ? wall : lastCheck;
        lastCheck = wall;
        offset = newOffset;
        lastRun.keySet().retainAll(Set.copyOf(rules));
        return IntStream.range(0, rules.size())
                .filter(rule -> rules.get(rule).limits().hasAny())
                .filter(rule -> switch (rules.get(rule).turn()) {
                    case SweepSchedule.Every(Duration pause) ->
                        !steady.isBefore(lastRun.getOrDefault(rules.get(rule), Instant.MIN)
                                .plus(pause));
                    case SweepSchedule.Daily(LocalTime at) -> passed(at, since, wall);
                })
                .boxed()
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Records that the rules have run. */
    public void markRun(Collection<SweepRule> rules, Instant steady) {
        rules.forEach(rule -> lastRun.put(rule, steady));
    }

    /** Returns whether this time of day, yesterday or today, fell between the previous check and now. */
    private boolean passed(LocalTime at, Instant since, Instant now) {
        LocalDate today = LocalDate.ofInstant(now, zone);
        return IntStream.rangeClosed(-1, 0)
                .mapToObj(day -> today.plusDays(day).atTime(at).atZone(zone).toInstant())
                .anyMatch(time -> time.isAfter(since) && !time.isAfter(now));
    }
}
