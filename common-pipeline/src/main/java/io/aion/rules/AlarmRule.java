package io.aion.rules;

import io.aion.kanban.Kanban;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * {@code alarm}: for each value of {@code by} it is normal, pending or raised. A pending alarm is raised at its deadline with the
 * last kanban before it. The result is the same whether the clock or a later kanban shows that the deadline has passed.
 */
final class AlarmRule implements Rule {

    /** Kanban of several senders overtake one another by milliseconds. An older one says nothing about the present. */
    private static final long MAX_OVERTAKEN = 1_000;

    private static final String RAISED = "raised";
    private static final String CLEARED = "cleared";
    private static final String PENDING = "pending";
    private static final String NORMAL = "normal";

    private final Series series;
    private final ZoneId zone;
    private final Optional<Expression> when;
    private final Optional<Expression> until;
    /** {@code for} or {@code silence}, in milliseconds. */
    private final long delay;

    private final String text;

    AlarmRule(RuleSettings settings) {
        series = Series.of(settings);
        zone = settings.context.zone();
        when = settings.expression("when");
        until = settings.expression("until");
        boolean silence = settings.has("silence");
        delay = silence ? settings.span("silence", 1) : settings.span("for", 0);
        if (silence && delay == 0) {
            settings.fault("'silence' must be longer than 0", "as in: 30s", "silence");
        }
        String condition = silence ? "No kanban for " + settings.text("silence") : settings.text("when");
        text = settings.has("text") ? settings.text("text") : condition.strip();
    }

    /** Clears the alarms that these settings can't follow. A silence without {@code by} also counts before the first kanban. */
    @Override
    public Step start(RuleState state, long now) {
        List<Output> outputs = new ArrayList<>();
        Set<String> removed = new HashSet<>();
        state.entries().forEach((name, entry) -> {
            if (!name.startsWith(mode() + series.prefix())) {
                removed.add(name);
                Alarm alarm = new Alarm(entry.value());
                if (alarm.phase.equals(RAISED)) {
                    outputs.add(output(alarm, alarm.kanban, CLEARED, now));
                }
            }
        });
        String name = mode() + series.name(Map.of());
        if (when.isPresent() || !series.by().isEmpty() || !state.value(name).isEmpty()) {
            return new Step(outputs, Map.of(), removed);
        }
        Alarm alarm = new Alarm(Map.of());
        alarm.begin(now, delay);
        return new Step(outputs, Map.of(name, alarm.entry(now + delay)), removed);
    }

    @Override
    public Step receive(RuleState state, RuleInput input, long now) {
        Kanban kanban = input.kanban();
        long flowStart = input.time();
        Map<String, Object> group = series.group(kanban.metadata());
        long own = series.ownTime(kanban.metadata(), flowStart);
        Scope scope = new Scope(own, input.sender(), zone);
        String name = mode() + series.name(group);
        Alarm alarm = new Alarm(state.value(name));
        if (own + MAX_OVERTAKEN < alarm.latest) {
            throw new Refusal("it is late: its time is " + Times.text(own) + ", and the alarm has gone on to "
                    + Times.text(alarm.latest));
        }
        long time = Math.max(own, alarm.latest);
        List<Output> outputs = new ArrayList<>(0);
        // Before the first kanban, the deadline is on the caller's clock.
        if (alarm.phase.equals(PENDING) && alarm.latest != Long.MIN_VALUE && time >= alarm.deadline) {
            outputs.add(raise(alarm));
        }
        alarm.group = new HashMap<>(group);
        alarm.latest = time;
        if (alarm.phase.equals(RAISED)) {
            if (!isOver(kanban, scope)) {
                return state.write(name, alarm.entry(StateEntry.NEVER), outputs);
            }
            outputs.add(output(alarm, kanban, CLEARED, time));
            alarm.phase = NORMAL;
            // Where "until" and "when" both hold, this kanban must not raise what it has cleared.
            if (when.isPresent()) {
                return state.write(name, alarm.entry(StateEntry.NEVER), outputs);
            }
        }
        if (when.isPresent() && !when.get().holds(kanban.metadata(), scope)) {
            alarm.phase = NORMAL;
        } else {
            if (when.isEmpty() || alarm.phase.equals(NORMAL)) {
                alarm.begin(time, delay);
            }
            alarm.kanban = kanban;
            if (time >= alarm.deadline) {
                outputs.add(raise(alarm));
            }
        }
        return state.write(name, alarm.entry(now + alarm.deadline - time), outputs);
    }

    @Override
    public Step wake(RuleState state, String name, long now) {
        Alarm alarm = new Alarm(state.value(name));
        return new Step(List.of(raise(alarm)), Map.of(name, alarm.entry(StateEntry.NEVER)), Set.of());
    }

    @Override
    public List<ListedAlarm> alarms(RuleState state) {
        return state.entries().values().stream()
                .filter(entry -> RAISED.equals(entry.value().get("phase")))
                .map(entry -> new Alarm(entry.value()))
                .map(alarm -> new ListedAlarm(
                        RAISED, NORMAL, alarm.text, Times.text(alarm.since), Map.copyOf(alarm.group), null, null))
                .sorted(Comparator.comparing(ListedAlarm::since)
                        .thenComparing(alarm -> alarm.by().toString()))
                .toList();
    }

    private String mode() {
        return when.isPresent() ? "when\n" : "silence\n";
    }

    private boolean isOver(Kanban kanban, Scope scope) {
        return until.isPresent()
                ? until.get().holds(kanban.metadata(), scope)
                : when.isEmpty() || !when.get().holds(kanban.metadata(), scope);
    }

    private Output raise(Alarm alarm) {
        alarm.phase = RAISED;
        alarm.text = text;
        return output(alarm, alarm.kanban, RAISED, alarm.deadline);
    }

    private static Output output(Alarm alarm, Kanban decided, String key, long time) {
        Map<String, @Nullable Object> metadata = Metadata.with(decided.metadata(), "alarm.state", key);
        metadata = Metadata.with(metadata, "alarm.text", alarm.text);
        metadata = Metadata.with(metadata, "alarm.since", Times.text(alarm.since));
        return Output.of(decided, key, metadata, time);
    }

    /** A working copy of one entry. Stored states have these names, so they must stay. */
    private static final class Alarm {
        String phase = NORMAL;
        Map<String, @Nullable Object> group = Map.of();
        /** The own time of the last kanban. */
        long latest = Long.MIN_VALUE;

        long since;
        long deadline;
        /** The text with which it was raised. */
        String text = "";
        /** The last kanban before the deadline. */
        Kanban kanban = Kanban.empty();

        Alarm(Map<String, @Nullable Object> value) {
            if (value.isEmpty()) {
                return;
            }
            phase = String.valueOf(value.get("phase"));
            latest = Metadata.whole(value, "latest");
            if (!phase.equals(NORMAL)) {
                group = Metadata.object(value.get("by"));
                since = Metadata.whole(value, "since");
                deadline = Metadata.whole(value, "deadline");
                text = String.valueOf(value.get("text"));
                List<?> files = value.get("files") instanceof List<?> list ? list : List.of();
                kanban = Kanban.of(Metadata.object(value.get("metadata")))
                        .withFiles(
                                String.valueOf(value.get("dataPath")),
                                files.stream().map(Object::toString).toList());
            }
        }

        void begin(long time, long delay) {
            phase = PENDING;
            since = time;
            deadline = time + delay;
        }

        /** @param due counts only while it is pending */
        StateEntry entry(long due) {
            Map<String, @Nullable Object> value = new HashMap<>();
            value.put("phase", phase);
            value.put("latest", latest);
            if (!phase.equals(NORMAL)) {
                value.put("by", group);
                value.put("since", since);
                value.put("deadline", deadline);
                value.put("text", text);
                value.put("metadata", kanban.metadata());
                value.put("dataPath", kanban.dataPath());
                value.put("files", kanban.fileList());
            }
            return new StateEntry(value, phase.equals(PENDING) ? due : StateEntry.NEVER, phase.equals(NORMAL));
        }
    }
}
