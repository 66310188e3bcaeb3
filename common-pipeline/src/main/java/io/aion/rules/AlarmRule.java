package io.aion.rules;

import static io.aion.rules.AlarmSeries.groupOfEntry;

import io.aion.kanban.Kanban;
import io.aion.rules.AlarmEntry.Phase;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code alarm} rule, which reports when a condition ({@code when}) has held for a time, or when no kanban has
 * arrived ({@code silence}). {@link AlarmSeries} finds the state entry for each kanban. This class passes readings to
 * {@link AlarmReading}, and timers and operator actions to {@link AlarmTransition}.
 *
 * <p>Besides its main entry, a series may have two copies of its alarm. One exists while an operator has temporarily
 * suppressed (shelved) the alarm. The other holds an alarm that cleared unacknowledged.
 */
sealed class AlarmRule implements Rule permits LimitRule {

    final AlarmSettings settings;
    final SeriesGrouping series;
    final RuleSources sources;
    final OriginResolver origins;
    final MixingDetector mixingDetector;
    private final AlarmSeries allSeries;
    private final AlarmBlindness blindness;

    AlarmRule(RuleSettings ruleSettings) {
        settings = new AlarmSettings(ruleSettings);
        series = settings.series;
        sources = ruleSettings.context.sources();
        origins = new OriginResolver(sources, settings.comparedPaths.data());
        mixingDetector = ruleSettings.createMixingDetector(settings.comparedPaths.data());
        blindness = new AlarmBlindness(settings, sources);
        allSeries = new AlarmSeries(
                settings,
                origins,
                series.by().isEmpty()
                        && !settings.isSilence()
                        && !ruleSettings.allowsMixing()
                        && !RuleSources.areMerged(settings.whenFields, sources.groupingByField()));
    }

    @Override
    public boolean canSendKey(String key) {
        return key.equals(AlarmTransition.RAISED_KEY)
                || key.equals(AlarmTransition.CLEARED_KEY)
                || AlarmTransition.OPT_IN_KEYS.contains(key);
    }

    @Override
    public List<String> alarmFields() {
        Stream<String> fields = allSeries.isPerOrigin()
                ? Stream.concat(Stream.of(LimitTable.MACHINE_FIELD), sources.inheritedFields().stream())
                : Stream.of(series.by());
        // The outputs do not name the sending alarm.
        return fields.filter(field -> !field.isEmpty() && !field.equals(RuleSources.SENDING_ALARM))
                .toList();
    }

    @Override
    public long maxDelayMillis() {
        return settings.delayMillis + settings.clearDelayMillis;
    }

    /** Clears the alarms that no longer match the settings, and adapts the timers of the others. */
    @Override
    public Step start(RuleState state, long now) {
        String prefix = allSeries.sharedName();
        Predicate<String> isCurrent = name ->
                series.by().isEmpty() && !allSeries.isPerOrigin() ? name.equals(prefix) : name.startsWith(prefix);
        Step step = allSeries.regroup(state, now);
        Predicate<String> isObsolete = name -> !isCurrent.test(name) && !blindness.restore(state, name, now);
        step.merge(dropSeries(state, isObsolete, now, AlarmTransition.REMOVED_REASON));
        Map<String, StateEntry> entries = new HashMap<>(state.entries());
        entries.keySet().removeAll(step.removed());
        entries.putAll(step.written());
        entries.forEach((name, entry) -> {
            if (isCurrent.test(name)) {
                AlarmEntry alarm = new AlarmEntry(entry.value());
                long due = alarm.adjustDelay(settings.delayMillis, settings.clearDelayMillis, entry.due(), now);
                alarm.expiry = settings.expiry.adjustedValue(entry.value(), now);
                if (due != entry.due()
                        || !Objects.equals(alarm.expiry, entry.value().get(Expiry.KEY))) {
                    step.written().put(name, alarm.toStateEntry(due));
                }
            }
        });
        // A silence alarm without 'by' starts counting before the first kanban.
        if (settings.isSilence() && series.by().isEmpty() && state.value(prefix).isEmpty()) {
            AlarmEntry alarm = new AlarmEntry(Map.of());
            alarm.startPending(now, settings.delayMillis);
            step.written().put(prefix, alarm.toStateEntry(alarm.deadline));
        }
        return step;
    }

    @Override
    public Step receive(RuleState state, RuleInput received, long now) {
        AlarmSeries.Match match = allSeries.find(state, received);
        RuleInput input = match.input();
        String entryName = match.entryName();
        if (OperatorAction.of(input, series).orElse(null) instanceof OperatorAction action) {
            Predicate<Map<String, @Nullable Object>> isMeant = group -> OperatorAction.matches(match.group(), group);
            if (action.kind() == OperatorAction.Kind.FORGET) {
                List<String> own = List.of(entryName, blindness.forget(match.group()));
                return forget(state, name -> own.contains(name) || isMeant.test(groupOfEntry(name)), action, input);
            }
            // An operator need not name an alarm fully if only one matches.
            List<String> listed =
                    allSeries.isPerOrigin() ? listedSeries(state, isMeant).toList() : List.of();
            return new AlarmTransition(settings, state, listed.size() == 1 ? listed.getFirst() : entryName)
                    .apply(action, input.time(), now);
        }
        if (allSeries.isPerOrigin()
                && settings.hasUntil()
                && (match.group().isEmpty() || !isWatched(state, entryName))) {
            Step reset = resetOthers(state, received, match, now);
            if (!reset.written().isEmpty()) {
                return reset;
            }
        }
        mixingDetector.record(
                entryName,
                settings.whenFields.stream()
                        .filter(received.metadata()::containsKey)
                        .toList(),
                received);
        AlarmReading reading = new AlarmReading(settings, state, entryName, input);
        // Neither a late reading nor a reset button says whether the sensor works now.
        BooleanSupplier testsSensor =
                () -> !reading.isLate && (settings.hasConditionField(input.metadata()) || !settings.isReset(input));
        Step step;
        try {
            step = reading.evaluateCondition(match.group(), now);
        } catch (RuleRefusalException e) {
            Step change = e.stateChange();
            throw testsSensor.getAsBoolean()
                    ? new RuleRefusalException(e.reason(), blindness.record(change, state, match, true, now))
                    : e;
        }
        return testsSensor.getAsBoolean() ? blindness.record(step, state, match, false, now) : step;
    }

    @Override
    public List<Coverage.BlindSpot> blindFields(long now) {
        return blindness.findings.list(now);
    }

    /**
     * Applies a reset from elsewhere, such as a common button, to the raised alarms. A machine that the rule watches
     * resets only its own alarms. Returns an empty step if the kanban resets no other series.
     */
    private Step resetOthers(RuleState state, RuleInput input, AlarmSeries.Match match, long now) {
        Step combined = Step.mutable();
        boolean hasConditionField = settings.hasConditionField(input.metadata());
        // A kanban with a value for the condition is normally its own origin's reading. An MQTT button is the
        // exception,
        // because all plain payloads arrive in the same field.
        List<String> raised = state.entries().keySet().stream()
                .filter(name -> AlarmEntry.hasPhase(state.value(name), Phase.RAISED))
                .filter(name -> !hasConditionField
                        || match.group().isEmpty()
                        || origins.haveSiblingTopics(
                                Metadata.asObject(state.value(name).get("metadata")), input.metadata()))
                .sorted()
                .toList();
        if (raised.isEmpty() || raised.equals(List.of(match.entryName())) || !settings.isReset(input)) {
            return combined;
        }
        Predicate<String> isOwn = name -> OperatorAction.matches(match.group(), groupOfEntry(name));
        boolean isCommon = origins.isFromDevice(input.metadata())
                && state.entries().keySet().stream()
                        .noneMatch(name ->
                                name.startsWith(allSeries.sharedName()) && isWatched(state, name) && isOwn.test(name));
        for (String name : raised.stream().filter(isOwn.or(_ -> isCommon)).toList()) {
            // The output must name the alarm that it clears.
            Map<String, Object> group = new AlarmEntry(state.value(name)).group;
            Map<String, @Nullable Object> metadata = new LinkedHashMap<>(input.metadata());
            group.forEach((field, value) -> Metadata.put(metadata, field, value));
            metadata.computeIfPresent(
                    "machine", (key, named) -> input.metadata().get(key) instanceof String own ? own : named);
            RuleInput reset = input.with(input.kanban().withMetadata(metadata));
            combined.merge(new AlarmReading(settings, state, name, reset).evaluateCondition(group, now));
        }
        return combined;
    }

    private static boolean isWatched(RuleState state, String name) {
        AlarmEntry alarm = new AlarmEntry(state.value(name));
        return alarm.isWatched || alarm.phase != Phase.NORMAL;
    }

    /** Returns the entry names of the series that are in the alarm list and whose group matches the filter. */
    private static Stream<String> listedSeries(RuleState state, Predicate<Map<String, @Nullable Object>> groupFilter) {
        return state.entries().keySet().stream()
                .filter(name -> AlarmEntry.isListed(state.value(name))
                        && groupFilter.test(Metadata.asObject(state.value(name).get("by"))))
                .map(AlarmTransition::seriesNameOf)
                .distinct();
    }

    /** Removes the matching series at an operator's request, and reports their raised alarms as cleared. */
    Step forget(RuleState state, Predicate<String> nameFilter, OperatorAction action, RuleInput input) {
        return dropSeries(state, nameFilter, input.time(), Map.of("user", action.user(), "reason", "forgotten"));
    }

    @Override
    public Optional<String> mixingAlert(long now) {
        return mixingDetector.currentAlert(now);
    }

    @Override
    public Step wake(RuleState state, String name, long now) {
        return new AlarmTransition(settings, state, name).wake(name);
    }

    /**
     * Erases a person's data. Deletes the alarms whose {@code by} value is that person. Other alarms stay, but lose the
     * kanban and text that name the person.
     */
    @Override
    public Step erase(RuleState state, ErasureFilter erasure) {
        blindness.findings.clear();
        return state.planRewrite((name, entry) -> {
            AlarmEntry alarm = new AlarmEntry(entry);
            Map<String, @Nullable Object> group = Metadata.nest(groupOfEntry(AlarmTransition.seriesNameOf(name)));
            if (entry.containsKey(BlindFields.KEY)
                    || (!group.isEmpty()
                            && erasure.sentBy(alarm.latestSender).matches(group, Math.max(0, alarm.latestEventTime)))) {
                return Map.of();
            }
            if (alarm.clearingKanban != null
                    && erasure.sentBy(alarm.latestSender)
                            .matches(alarm.clearingKanban.metadata(), alarm.latestEventTime)) {
                alarm.clearingKanban = Kanban.of(group);
            }
            if (alarm.phase != Phase.NORMAL
                    && erasure.sentBy(alarm.sender).matches(alarm.kanban.metadata(), alarm.conditionSince)) {
                alarm.kanban = Kanban.of(group);
                alarm.text = settings.formatText(group, alarm.sender);
            }
            // If nothing was erased, return the stored entry itself, so that it is not rewritten.
            return alarm.toStoredValue().equals(new AlarmEntry(entry).toStoredValue()) ? entry : alarm.toStoredValue();
        });
    }

    @Override
    public List<ListedAlarm> alarmsOf(RuleState state, Predicate<Map<String, @Nullable Object>> groupFilter) {
        return listedSeries(state, groupFilter)
                .flatMap(name -> new AlarmTransition(settings, state, name).toListedAlarm().stream())
                .sorted(Comparator.comparing(ListedAlarm::since)
                        .thenComparing(alarm -> alarm.by().toString()))
                .toList();
    }

    /**
     * Removes all entries of the matching series, and reports their raised alarms as cleared.
     *
     * @param extraFields additional fields for those outputs, such as the reason
     */
    Step dropSeries(RuleState state, Predicate<String> nameFilter, long time, Map<String, String> extraFields) {
        Set<String> removed = state.entries().keySet().stream()
                .filter(name -> nameFilter.test(AlarmTransition.seriesNameOf(name)))
                .collect(Collectors.toSet());
        List<RuleOutput> outputs = removed.stream()
                .map(AlarmTransition::seriesNameOf)
                .distinct()
                .sorted()
                .flatMap(name -> new AlarmTransition(settings, state, name).drop(time, extraFields).stream())
                .toList();
        return new Step(outputs, Map.of(), removed);
    }
}
