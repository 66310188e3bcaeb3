package io.aion.rules;

import io.aion.kanban.Kanban;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code schedule}: begins a flow at the times of a cron line. Its caller's clock must be the wall clock. */
final class ScheduleRule implements Rule {

    private static final String NAME = "schedule";

    private final Cron cron;
    private final ZoneId zone;
    /** Tells whether the state is of these settings. */
    private final String written;

    ScheduleRule(RuleSettings settings) {
        // Without a valid line there is a fault, and nobody gets this rule.
        cron = settings.parsed(Cron::new, "cron").orElseGet(() -> new Cron("0 0 * * *"));
        zone = settings.parsed(ScheduleRule::zone, "timeZone").orElse(settings.context.zone());
        written = settings.text("cron") + " " + zone;
    }

    /** A changed schedule counts from now. It keeps the time of its last kanban, so that reports leave no gap. */
    @Override
    public Step start(RuleState state, long now) {
        Map<String, @Nullable Object> value = state.value(NAME);
        if (written.equals(value.get("cron"))) {
            return Step.NONE;
        }
        long previous = value.isEmpty() ? cron.latest(now, zone) : Metadata.whole(value, "previous");
        return step(List.of(), previous, cron.next(Math.max(now, previous), zone));
    }

    @Override
    public Step receive(RuleState state, RuleInput input, long now) {
        throw new Refusal("a schedule takes no kanban; send it to the microservice that follows the schedule");
    }

    /** Of several times that have passed, only the last one gives a kanban. */
    @Override
    public Step wake(RuleState state, String name, long now) {
        long time = cron.latest(now, zone);
        Map<String, @Nullable Object> metadata = Metadata.with(Map.of(), "schedule.time", Times.text(time));
        metadata =
                Metadata.with(metadata, "schedule.previous", Times.text(Metadata.whole(state.value(NAME), "previous")));
        return step(List.of(Output.of(Kanban.empty(), Kanban.DEFAULT_KEY, metadata, time)), time, cron.next(now, zone));
    }

    private Step step(List<Output> outputs, long previous, long due) {
        Map<String, @Nullable Object> value = new HashMap<>();
        value.put("cron", written);
        value.put("previous", previous);
        return new Step(outputs, Map.of(NAME, new StateEntry(value, due, false)), Set.of());
    }

    private static ZoneId zone(String name) {
        try {
            return ZoneId.of(name);
        } catch (DateTimeException e) {
            throw new BadText(0, "is not a time zone", "as in: Asia/Tokyo, Europe/Berlin or UTC");
        }
    }
}
