package io.aion.rules;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@code window} rule, which aggregates the kanban of each time span. Kanban with the same value in the field
 * {@code by} form a series, which has its own entry in the state.
 *
 * <p>Windows are measured in event time, which comes from the kanban. {@link #receive} advances a series to each
 * kanban's time. Between kanban, a timer calls {@link #wake} to advance it. Both emit the windows that have become due.
 * The parameter {@code now} and a timer's due time are on the caller's clock instead. {@link WindowEntry#wakeAt} is the
 * same due time in event time.
 *
 * <p>The windows from {@link WindowEntry#closedFrom} to {@link WindowEntry#closedUntil} are <em>closed</em>: their
 * results have been sent, so a kanban for them is <em>late</em>.
 */
final class WindowRule implements Rule {

    /**
     * The name prefix of a separate series for the kanban that are older than a series' first window. Such kanban occur
     * when a data logger's files arrive newest first.
     */
    static final String EARLIER = "earlier\n";

    /**
     * The maximum number of such earlier series for one value of {@code by}. Each repeats the prefix {@link #EARLIER}
     * once more.
     */
    private static final int MAX_EARLIER = 31;

    private final WindowSettings settings;
    private final Series series;

    private final UpstreamWindows upstream;

    WindowRule(RuleSettings settings) {
        this(new WindowSettings(settings), UpstreamWindows.NONE);
    }

    private WindowRule(WindowSettings settings, UpstreamWindows upstream) {
        this.settings = settings;
        this.upstream = upstream;
        series = settings.series;
    }

    @Override
    public Rule withUpstream(UpstreamWindows windows) {
        return new WindowRule(settings, windows);
    }

    @Override
    public Step start(RuleState state, long now) {
        return new WindowStart(settings, state, now).step();
    }

    @Override
    public boolean sends(String key) {
        return settings.soFar > 0 && key.equals(WindowSettings.SO_FAR);
    }

    @Override
    public long maxDelay() {
        return settings.spans.lengths().getMax();
    }

    @Override
    public Step receive(RuleState state, RuleInput received, long now) {
        RuleInput input = series.withIdentity(received);
        Optional<OperatorAction> action = OperatorAction.of(input, series);
        // An operator's command is not aggregated. "Forget" removes the matching series, and other commands have no
        // effect.
        if (action.isPresent()) {
            return state.rewrite(
                    (_, entry) -> action.get().forgets(Metadata.object(entry.get("by"))) ? Map.of() : entry);
        }
        return add(state, settings.prefix + series.name(series.group(input.metadata())), input, now);
    }

    @Override
    public Optional<String> mixingAlert(long now) {
        return settings.origins.report(now);
    }

    @Override
    public Step wake(RuleState state, String name, long now) {
        WindowStep step = new WindowStep(settings, upstream, state, name);
        // Count the next timer from when this one was due, so that a late caller causes no drift.
        long due = state.due(name);
        // Skip to the present if catching up would emit too many empty windows or interim results.
        long skipped = step.isLongGap(now - due) ? now - due : 0;
        step.advance(step.windows.wakeAt + skipped);
        if (step.waits()) {
            // A window waits for an upstream rule. Skip to the present, since checking each second until now would give
            // the same answer.
            skipped = now - due;
            step.advance(step.windows.wakeAt + skipped);
        }
        long reached = step.windows.wakeAt + skipped;
        return new Step(step.outputs, Map.of(name, step.entry(reached, due + skipped)), Set.of());
    }

    @Override
    public Step erase(RuleState state, Erasure erasure) {
        return state.rewrite((_, entry) -> {
            WindowEntry windows = new WindowEntry(entry, settings.wait);
            if (!windows.group.isEmpty() && erasure.covers(Metadata.nested(windows.group), windows.latest)) {
                return Map.of();
            }
            windows.erase(erasure);
            // If nothing was erased, return the stored entry itself, so that it is not rewritten.
            return windows.value().equals(new WindowEntry(entry, settings.wait).value()) ? entry : windows.value();
        });
    }

    /**
     * Adds a kanban to its series, and emits the windows that are due by its time. Rejects a kanban that is late or in
     * the future.
     */
    private Step add(RuleState state, String name, RuleInput input, long now) {
        WindowStep step = new WindowStep(settings, upstream, state, name);
        WindowEntry windows = step.windows;
        SourceClock clock = new SourceClock(state.value(name));
        long time = series.eventTime(input, windows.latest);
        if (clock.jumpedAhead(time, windows.latest, input)) {
            throw new RuleRefusalException(
                    "its time, " + Times.text(time)
                            + ", is in the future; check the clock and the time zone of its source",
                    state.update(name, SourceClock.KEY, clock.value()));
        }
        boolean late = time < windows.closedUntil;
        // An old time has three possible causes. The source's clock was set back. Or the time comes from the kanban's
        // own field and precedes the first window, so the kanban goes to a separate, earlier series. Or the kanban is
        // late.
        if ((late || time + SourceClock.MAX_REORDER < windows.latest)
                && clock.wasSetBack(time, Math.max(windows.latest, windows.closedUntil), input)) {
            time = afterSetBack(step, time, state.due(name) - now);
        } else if (time < windows.closedFrom
                && !series.time().isEmpty()
                && !name.startsWith(EARLIER.repeat(MAX_EARLIER))) {
            return add(state, EARLIER + name, input, now);
        } else if (late) {
            throw new RuleRefusalException(
                    "it is late: its time is " + Times.text(time) + ", and the windows until "
                            + Times.text(windows.closedUntil) + " are closed. A longer 'wait' keeps them open",
                    state.update(name, SourceClock.KEY, clock.value()));
        }
        windows.group = new HashMap<>(series.group(input.metadata()));
        Map<String, @Nullable Object> info = MachineId.info(input.metadata());
        // Add the connector's name to the outputs if nothing else identifies the machine. That is so if the rule groups
        // by unit (one of a connector's devices), or if its only machine has no name.
        if (info.get("source") instanceof String source
                && (series.by().equals(MachineId.UNIT)
                        || !(settings.sources.several() || info.containsKey("name") || info.containsKey("unit")))) {
            windows.group.put(MachineId.SOURCE, source);
        }
        windows.clock = clock.value();
        step.advance(time);
        try {
            windows.add(PartialReadings.withMinor(input.metadata()), time, settings);
        } catch (RuleRefusalException e) {
            // With a deadband, a tag that a reading omits keeps its previous (held) value. This reading is refused, so
            // clear those values. They would otherwise stay in use, even for a tag that is no longer read.
            boolean holds = PartialReadings.usesDeadband(input.metadata())
                    && !state.value(name).isEmpty();
            throw holds ? new RuleRefusalException(e.reason(), state.update(name, "held", Map.of())) : e;
        }
        // Watch for values of different machines being mixed. This applies only without 'by', so the series needs no
        // name.
        settings.origins.record("", settings.aggregated, input);
        // Held values expire after the sender's maximum gap; 0 means never. This applies only to real readings, which
        // have machine.time, because a test may send one kanban for a whole hour.
        windows.maxGap = info.containsKey("time") ? settings.sources.maxGaps().getOrDefault(input.sender(), 0L) : 0;
        // The kanban may have opened a window that is already over.
        step.advance(windows.latest);
        step.recheckNow();
        return state.withEvictions(new Step(step.outputs, Map.of(name, step.entry(windows.latest, now)), Set.of()));
    }

    /**
     * Moves the series back after its source's clock was set back, and returns the event time at which to count the
     * kanban. It avoids reopening a closed window if possible, because a second output for the same span would
     * overwrite the first in a database table.
     *
     * @param dueIn the time until the timer of the series is due
     */
    private long afterSetBack(WindowStep step, long time, long dueIn) {
        WindowEntry windows = step.windows;
        if (SourceClock.isUnset(time) && !SourceClock.isUnset(windows.latest) && !windows.open.isEmpty()) {
            // The source has lost its time, as after a power cut. Continue at the time that the series' timer has
            // reached.
            long continued = Math.max(windows.latest, windows.wakeAt - dueIn);
            if (windows.at(continued).isPresent()) {
                return continued;
            }
        }
        // If the clock went back only into the window that has just closed, count the kanban in the next one.
        boolean justClosed = time < windows.closedUntil
                && settings.spans.end(time) == windows.closedUntil
                && windows.latest < settings.spans.end(windows.closedUntil);
        long counted = justClosed ? windows.closedUntil : time;
        step.setBack(counted);
        return counted;
    }
}
