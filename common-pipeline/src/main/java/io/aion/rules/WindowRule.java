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
     * The name prefix of an <em>earlier series</em>: a separate series for the kanban that are older than the first
     * window of their own series. Such kanban occur when a data logger's files arrive newest first.
     */
    static final String EARLIER_PREFIX = "earlier\n";

    /**
     * The maximum number of earlier series for one value of {@code by}. An earlier series can have an earlier series of
     * its own, whose name repeats {@link #EARLIER_PREFIX} once more.
     */
    private static final int MAX_EARLIER_SERIES = 31;

    private final WindowSettings settings;
    private final SeriesGrouping series;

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
        return new WindowStateMigration(settings, state, now).migrate();
    }

    @Override
    public boolean canSendKey(String key) {
        return settings.interimIntervalMillis > 0 && key.equals(WindowSettings.INTERIM_KEY);
    }

    @Override
    public long maxDelayMillis() {
        return settings.boundaries.lengthStatistics().getMax();
    }

    @Override
    public Step receive(RuleState state, RuleInput received, long now) {
        RuleInput input = series.withIdentity(received);
        Optional<OperatorAction> action = OperatorAction.of(input, series);
        // An operator's command is not aggregated. "Forget" removes the matching series, and other commands have no
        // effect.
        if (action.isPresent()) {
            return state.planRewrite(
                    (_, entry) -> action.get().forgets(Metadata.asObject(entry.get("by"))) ? Map.of() : entry);
        }
        return addToSeries(
                state, settings.entryPrefix + series.entryName(series.groupIn(input.metadata())), input, now);
    }

    @Override
    public Optional<String> mixingAlert(long now) {
        return settings.mixingDetector.currentAlert(now);
    }

    @Override
    public Step wake(RuleState state, String name, long now) {
        WindowStep step = new WindowStep(settings, upstream, state, name);
        // Count the next timer from when this one was due, so that a late caller causes no drift.
        long due = state.dueTime(name);
        // Skip to the present if catching up would emit too many empty windows or interim results.
        long skippedMillis = step.isLongGap(now - due) ? now - due : 0;
        step.advance(step.windows.wakeAt + skippedMillis);
        if (step.isWaitingForUpstream()) {
            // A window waits for an upstream rule. Skip to the present, since checking each second until now would give
            // the same answer.
            skippedMillis = now - due;
            step.advance(step.windows.wakeAt + skippedMillis);
        }
        long reachedEventTime = step.windows.wakeAt + skippedMillis;
        return new Step(step.outputs, Map.of(name, step.toStateEntry(reachedEventTime, due + skippedMillis)), Set.of());
    }

    @Override
    public Step erase(RuleState state, ErasureFilter erasure) {
        return state.planRewrite((_, entry) -> {
            WindowEntry windows = new WindowEntry(entry, settings.waitMillis);
            if (!windows.group.isEmpty() && windows.isSeriesErased(erasure)) {
                return Map.of();
            }
            windows.erase(erasure);
            // If nothing was erased, return the stored entry itself, so that it is not rewritten.
            return windows.toStoredValue().equals(new WindowEntry(entry, settings.waitMillis).toStoredValue())
                    ? entry
                    : windows.toStoredValue();
        });
    }

    /**
     * Adds a kanban to its series, and emits the windows that are due by its time. Rejects a kanban that is late or in
     * the future.
     */
    private Step addToSeries(RuleState state, String entryName, RuleInput input, long now) {
        WindowStep step = new WindowStep(settings, upstream, state, entryName);
        WindowEntry windows = step.windows;
        SourceClock clock = new SourceClock(state.value(entryName));
        long time = series.eventTime(input, windows.latestEventTime);
        if (clock.detectJumpAhead(time, windows.latestEventTime, input)) {
            throw new RuleRefusalException(
                    "the kanban's time, " + RuleTimeFormat.format(time)
                            + ", is in the future; check the clock and the time zone of its source",
                    state.planUpdate(entryName, SourceClock.KEY, clock.stateToStore()));
        }
        boolean isLate = time < windows.closedUntil;
        // An old time has three possible causes. First, the source's clock was set back. Second, the time comes from
        // the kanban's own field and precedes the first window; the kanban then goes to a separate, earlier series.
        // Third, the kanban is late.
        if ((isLate || time + SourceClock.MAX_REORDER_MILLIS < windows.latestEventTime)
                && clock.detectSetBack(time, Math.max(windows.latestEventTime, windows.closedUntil), input)) {
            time = handleSetBack(step, time, state.dueTime(entryName) - now);
        } else if (time < windows.closedFrom
                && !series.time().isEmpty()
                && !entryName.startsWith(EARLIER_PREFIX.repeat(MAX_EARLIER_SERIES))) {
            return addToSeries(state, EARLIER_PREFIX + entryName, input, now);
        } else if (isLate) {
            throw RuleRefusalException.late(
                    "the kanban is late: its time is " + RuleTimeFormat.format(time) + ", but the time windows up to "
                            + RuleTimeFormat.format(windows.closedUntil)
                            + " are closed. To allow a longer delay, increase the rule's 'wait' setting",
                    state.planUpdate(entryName, SourceClock.KEY, clock.stateToStore()));
        }
        windows.group = new HashMap<>(series.groupIn(input.metadata()));
        Map<String, @Nullable Object> machineInfo = MachineId.machineInfo(input.metadata());
        // Add the connector's name to the outputs if nothing else identifies the machine. That is so if the rule groups
        // by unit (one of a connector's devices), or if its only machine has no name.
        if (machineInfo.get("source") instanceof String source
                && (series.by().equals(MachineId.UNIT_FIELD)
                        || !(settings.sources.hasSeveralOrigins()
                                || machineInfo.containsKey("name")
                                || machineInfo.containsKey("unit")))) {
            windows.group.put(MachineId.SOURCE_FIELD, source);
        }
        windows.clockState = clock.stateToStore();
        step.advance(time);
        try {
            windows.add(PartialReadings.withMinorChanges(input.metadata()), input.sender(), time, settings);
        } catch (RuleRefusalException e) {
            // With a deadband, a tag that a reading omits keeps its previous (held) value. This reading is refused, so
            // clear those values. They would otherwise stay in use, even for a tag that is no longer read.
            boolean hasHeldValues = PartialReadings.usesDeadband(input.metadata())
                    && !state.value(entryName).isEmpty();
            throw hasHeldValues
                    ? new RuleRefusalException(e.reason(), state.planUpdate(entryName, "held", Map.of()))
                    : e;
        }
        // Watch for values of different machines being mixed. This applies only without 'by', so the series needs no
        // name.
        settings.mixingDetector.record("", settings.aggregatedFields, input);
        // Held values expire after the sender's maximum gap between readings; 0 means never. Only real readings, which
        // have machine.time, get this limit. A test may send a single kanban to represent a whole hour.
        windows.maxGapMillis = machineInfo.containsKey("time")
                ? settings.sources.maxGapMillisBySender().getOrDefault(input.sender(), 0L)
                : 0;
        Map<String, StateEntry> written = new HashMap<>(step.presence.record(windows, input, time));
        // The kanban may have opened a window that is already over.
        step.advance(windows.latestEventTime);
        step.recheckNow();
        written.put(entryName, step.toStateEntry(windows.latestEventTime, now));
        state.requireBudgetFor(entryName);
        return state.withEvictions(new Step(step.outputs, written, Set.of()));
    }

    /**
     * Moves the series back after its source's clock was set back, and returns the event time at which to count the
     * kanban. It avoids reopening a closed window if possible, because a second output for the same span would
     * overwrite the first in a database table.
     *
     * @param dueInMillis the time until the timer of the series is due
     */
    private long handleSetBack(WindowStep step, long time, long dueInMillis) {
        WindowEntry windows = step.windows;
        if (SourceClock.isUnset(time)
                && !SourceClock.isUnset(windows.latestEventTime)
                && !windows.openWindows.isEmpty()) {
            // The source has lost its time, as after a power cut. Continue at the time that the series' timer has
            // reached.
            long continuedTime = Math.max(windows.latestEventTime, windows.wakeAt - dueInMillis);
            if (windows.windowAt(continuedTime).isPresent()) {
                return continuedTime;
            }
        }
        // If the clock went back only into the window that has just closed, count the kanban in the next one.
        boolean isInLastClosedWindow = time < windows.closedUntil
                && settings.boundaries.end(time) == windows.closedUntil
                && windows.latestEventTime < settings.boundaries.end(windows.closedUntil);
        long effectiveTime = isInLastClosedWindow ? windows.closedUntil : time;
        step.setBack(effectiveTime);
        return effectiveTime;
    }
}
