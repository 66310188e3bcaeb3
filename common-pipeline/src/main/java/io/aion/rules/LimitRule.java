package io.aion.rules;

import static io.aion.rules.AlarmSeries.groupOfEntry;

import io.aion.kanban.Kanban;
import io.aion.rules.AlarmEntry.Phase;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@code alarm} rule with {@code limits}, a CSV file whose rows set bounds for tags (named machine values). Each
 * combination of machine, tag and level has its own alarm. The levels are, for example, warning and trip. An alarm is
 * pending while its row's delay runs, and is then raised. Its <em>side</em> tells what is wrong with the value: low,
 * high or invalid.
 *
 * <p>The <em>sender</em> is the microservice that passes a reading to this rule. The <em>source</em> is the
 * microservice where the reading originated, usually a machine's connector.
 *
 * <p>The state has one entry per active alarm. It also has one <em>clock entry</em> per machine and sender, which holds
 * the time and status of the last reading. This class identifies each kanban's machine, and adapts the state when the
 * file changes. {@link LimitReading} evaluates the readings.
 */
final class LimitRule extends AlarmRule {

    /** The prefix of an alarm's entry name. The {@linkplain Limit#key limit's key} follows on the same line. */
    static final String ALARM_PREFIX = "limit ";

    /** The prefix of the entry with the time of a machine's last reading. The sender follows. */
    private static final String CLOCK_PREFIX = "clock ";

    static final String VALUE_FIELD = "value";

    /** How long an alarm survives the removal of its row, in case the file is only partly saved. */
    static final Expiry REMOVAL_GRACE = new Expiry(30_000);

    /** The maximum gap between readings for a sender whose sending interval is unknown. */
    private static final long DEFAULT_MAX_GAP_MILLIS = 600_000;

    /**
     * The maximum number of tags whose alarm is pending, raised or shelved (suppressed by an operator). The remaining
     * entries are reserved for each machine's clock and {@link LimitReading#OVERFLOW_LIMIT}.
     */
    static final int MAX_ACTIVE_ALARMS = RuleState.MAX_ENTRIES - 1_000;

    final LimitTable limits;
    /** The setting {@code combine}: whether different cameras or MQTT devices share their alarms. */
    private final boolean combinesDevices;

    private final boolean hasBy;
    /**
     * The grouping for kanban without a machine name. If {@code by} is set or every row names a machine, this grouping
     * rejects such kanban, and they move to the dead-letter queue.
     */
    private final SeriesGrouping unnamedSeries;

    LimitRule(RuleSettings ruleSettings) {
        super(ruleSettings);
        limits = ruleSettings.context.limits();
        combinesDevices = ruleSettings.allowsMixing();
        hasBy = ruleSettings.has("by");
        boolean needsName =
                hasBy || (!limits.byMachine().isEmpty() && !limits.byMachine().containsKey(""));
        unnamedSeries = needsName ? series : new SeriesGrouping("", series.time(), series.zone());
        for (String key : List.of("when", Expiry.SETTING)) {
            if (ruleSettings.has(key)) {
                ruleSettings.addError(
                        "'" + key + "' can't be combined with 'limits'",
                        "remove it, or move it to a separate alarm",
                        key);
            }
        }
    }

    @Override
    public long maxDelayMillis() {
        return limits.byMachine().values().stream()
                .flatMap(rows -> rows.values().stream())
                .mapToLong(limit -> limit.delayMillis() + limit.terms().clearDelayMillis())
                .max()
                .orElse(0);
    }

    /**
     * Adapts the state to the current limits. Running delays are updated now, because their tag may not be sent again
     * before they end.
     */
    @Override
    public Step start(RuleState state, long now) {
        Step dropStep = dropSeries(
                state,
                name -> !isCurrentEntry(name, CLOCK_PREFIX) && !isCurrentEntry(name, ALARM_PREFIX),
                now,
                AlarmTransition.REMOVED_REASON);
        Map<String, StateEntry> written = new HashMap<>();
        Set<String> removed = new HashSet<>(dropStep.removed());
        Map<String, Map<String, Limit>> limitsByMachine = new HashMap<>();
        Set<String> knownMachines = state.entries().keySet().stream()
                .filter(name -> isCurrentEntry(name, CLOCK_PREFIX))
                .map(name -> machineName(groupOfEntry(name)))
                .collect(Collectors.toSet());
        state.entries().forEach((name, entry) -> {
            if (!isCurrentEntry(name, ALARM_PREFIX)) {
                return;
            }
            AlarmEntry alarm = new AlarmEntry(entry.value());
            String machine = machineName(groupOfEntry(name));
            String key = name.substring(ALARM_PREFIX.length(), name.indexOf('\n'));
            Limit limit =
                    limitsByMachine.computeIfAbsent(machine, this::limitsByKey).get(key);
            Object value = alarm.kanban.metadata().get(VALUE_FIELD);
            boolean isComplete =
                    limits.isCompleteFor(String.valueOf(alarm.kanban.metadata().get("tag")));
            if (alarm.phase == Phase.RAISED) {
                // Schedule a raised alarm to expire if its row has left the file, or if its machine name is no longer
                // in use. Otherwise cancel any expiry. A row with an error does not count as removed.
                boolean isRowRemoved = isComplete
                        && (limit == null || (alarm.isMachineSpecific && !limits.hasMachineSpecificRow(machine, key)));
                boolean isNameRetired = alarm.expiry != null && !knownMachines.contains(machine);
                if (isRowRemoved || alarm.expiry != null) {
                    alarm.expiry = isRowRemoved || isNameRetired ? REMOVAL_GRACE.renewedValue(now) : null;
                    alarm.clearingKanban = null;
                    written.put(name, alarm.toStateEntry(entry.due()));
                } else if (alarm.clearingKanban != null && limit != null) {
                    // The alarm is waiting to clear. Cancel that if its last value violates the new limit.
                    if (!limit.sideOf(
                                    alarm.clearingKanban.metadata().get(VALUE_FIELD), AlarmEntry.sideOf(entry.value()))
                            .equals(Limit.OK)) {
                        alarm.clearingKanban = null;
                    }
                    written.put(
                            name,
                            alarm.toStateEntry(
                                    alarm.adjustDelay(0, limit.terms().clearDelayMillis(), entry.due(), now)));
                }
            } else if (limit != null && limit.isBoundUnknown(AlarmEntry.sideOf(entry.value()))) {
                // Another tag supplies the bound, and its value is unknown here, so the alarm stays pending.
                written.put(name, alarm.toStateEntry(alarm.adjustDelay(limit.delayMillis(), 0, entry.due(), now)));
            } else if (limit == null
                    ? isComplete
                    : !limit.sideOf(value, Limit.OK).equals(AlarmEntry.sideOf(entry.value()))) {
                // A pending alarm ends if its row is gone, or if its value no longer violates the same side.
                removed.add(name);
            } else if (limit != null && value != null) {
                // The alarm stays pending, with the row's new text, priority and delay.
                alarm.kanban = buildAlarmKanban(alarm.kanban.metadata(), limit, value, Limit.OK, alarm.sender);
                alarm.isMachineSpecific = limits.hasMachineSpecificRow(machine, key);
                written.put(name, alarm.toStateEntry(alarm.adjustDelay(limit.delayMillis(), 0, entry.due(), now)));
            }
        });
        return new Step(dropStep.outputs(), written, removed);
    }

    @Override
    public Step receive(RuleState state, RuleInput received, long now) {
        RuleInput input = withMachineName(state, received);
        Map<String, @Nullable Object> metadata = input.metadata();
        SeriesGrouping grouping = Metadata.has(metadata, series.by()) ? series : unnamedSeries;
        Map<String, Object> machineGroup = grouping.groupIn(metadata);
        if (!(OperatorAction.of(input, grouping).orElse(null) instanceof OperatorAction action)) {
            // Only a name that AION has derived, as opposed to one in the reading, can have former names.
            boolean isNameDerived = !input.sender().isEmpty()
                    && (!Metadata.has(received.metadata(), series.by())
                            || !MachineId.of(received.metadata(), "").equals(MachineId.of(metadata, "")));
            LimitReading reading = new LimitReading(
                    this,
                    state,
                    input,
                    machineGroup,
                    isNameDerived ? formerSuffixes(state, machineName(machineGroup), received) : List.of(),
                    now);
            String source = origins.machineOrSourceOf(received);
            boolean isDevice = isNameDerived && !machineGroup.isEmpty() && !source.equals(machineName(machineGroup));
            Step step = reading.checkLimits(isDevice ? source : null);
            mixingDetector.record(machineName(machineGroup), reading.tagsToCheckForMixing, received);
            return step;
        }
        // The kanban is an operator's action. FORGET without a tag applies to all entries of the machine.
        String entryPrefix = metadata.get("tag") instanceof Object tag
                ? ALARM_PREFIX + Limit.key(tag.toString(), Objects.toString(metadata.get("level"), "")) + "\n"
                : "";
        return action.kind() == OperatorAction.Kind.FORGET
                ? forget(
                        state,
                        name -> name.startsWith(entryPrefix)
                                && machineName(groupOfEntry(name)).equals(machineName(machineGroup)),
                        action,
                        input)
                : new AlarmTransition(settings, state, entryPrefix + series.entryName(machineGroup))
                        .apply(action, input.time(), now);
    }

    /**
     * Handles a timer. If the timer is the expiry of an alarm whose row was removed, drops that alarm. The expiry is
     * postponed while another row gets no values, because the user may only have mistyped the row's tag or machine
     * name.
     */
    @Override
    public Step wake(RuleState state, String name, long now) {
        if (Expiry.expiresAt(state.value(name)) == StateEntry.NEVER) {
            return super.wake(state, name, now);
        }
        List<LastReading> readings = lastReadings(state);
        long latestArrival =
                readings.stream().mapToLong(LastReading::receivedAt).max().orElse(now);
        String machine = machineName(groupOfEntry(name));
        // Look for a "blind" row, which is one that gets no values. Skip the causes that show that
        // the tag is not misspelt. The cause "unheard" means that a machine has sent no reading,
        // and "missing" that its readings lack the tag.
        boolean shouldKeep = Coverage.of(limits, readings, List.of(), _ -> List.of(), latestArrival).blind().stream()
                .filter(blind -> !List.of("invalid", "impossible", "unreadable").contains(blind.cause()))
                .anyMatch(blind -> blind.machine().equals(machine)
                        || blind.cause().equals("unheard")
                        || (machine.isEmpty() && !blind.cause().equals("missing")));
        return shouldKeep
                ? state.planUpdate(name, Expiry.KEY, REMOVAL_GRACE.renewedValue(now))
                : dropSeries(state, name::equals, now, AlarmTransition.REMOVED_REASON);
    }

    @Override
    public List<LastReading> lastReadings(RuleState state) {
        return state.entries().keySet().stream()
                .filter(name ->
                        isCurrentEntry(name, CLOCK_PREFIX) && state.value(name).containsKey(LastReading.KEY))
                .map(name -> LastReading.of(machineName(groupOfEntry(name)), state.value(name)))
                .toList();
    }

    /**
     * Returns the first line of the clock entry's name. It includes the source, because two connectors may send
     * different tags of one machine.
     */
    static String clockEntryPrefix(RuleInput input) {
        String source = MachineId.sourceOf(input.metadata(), input.sender());
        return CLOCK_PREFIX
                + (source.equals(input.sender()) ? source : input.sender() + " " + source).replace('\n', ' ');
    }

    /**
     * Returns the time without a reading after which a machine counts as silent. The setting {@code silence}, held in
     * {@link AlarmSettings#delayMillis}, overrides the value derived from the sender's sending interval.
     */
    long maxGapMillis(RuleInput input) {
        return settings.delayMillis > 0
                ? settings.delayMillis
                : sources.maxGapMillisBySender().getOrDefault(input.sender(), DEFAULT_MAX_GAP_MILLIS);
    }

    /**
     * Adds the machine's name to an input. If only one machine feeds the rule, that machine stays unnamed, unless the
     * limits file or the existing state names it.
     */
    private RuleInput withMachineName(RuleState state, RuleInput input) {
        if (hasBy || Metadata.has(input.metadata(), LimitTable.MACHINE_FIELD)) {
            Stream<String> tags = Stream.of(MachineId.of(input.metadata(), ""))
                    .flatMap(machine -> limits.rowsOf(machine).limits().stream())
                    .map(row -> Limit.fieldOf(TagValues.wordOf(row.tag())));
            return series.withIdentity(hasBy || combinesDevices ? input : origins.withReader(input, tags));
        }
        String machineId = origins.machineOrSourceOf(input);
        String device = combinesDevices ? "" : origins.deviceAndGroupOf(input);
        boolean isInLimitsFile = limits.byMachine().containsKey(machineId);
        if (!device.isEmpty() && !device.equals(machineId) && !sources.isOnlyOrigin(device)) {
            // For a camera or MQTT device, use "source/device" where needed, so that the source's rows still apply and
            // equal names on two MQTT brokers stay distinct.
            String qualifiedName = machineId + "/" + device;
            boolean needsQualifiedName = isInLimitsFile
                    || hasClockEntry(state, input, qualifiedName)
                    || Set.copyOf(sources.sourceBySender().values()).size() > 1;
            return input.with(
                    LimitTable.MACHINE_FIELD, needsQualifiedName && !machineId.isEmpty() ? qualifiedName : device);
        }
        boolean needsName = sources.hasSeveralOrigins()
                || (MachineId.isReading(input.metadata()) && !sources.isOnlyOrigin(machineId))
                || isInLimitsFile
                || hasClockEntry(state, input, machineId);
        return needsName && !machineId.isEmpty() ? input.with(LimitTable.MACHINE_FIELD, machineId) : input;
    }

    private boolean hasClockEntry(RuleState state, RuleInput input, String machineId) {
        return state.entries().containsKey(clockEntryPrefix(input) + entrySuffix(machineId));
    }

    /**
     * Returns the entry name suffixes that this machine may have had before: under an old connector name, a shorter
     * name, or none.
     */
    private List<String> formerSuffixes(RuleState state, String machineId, RuleInput received) {
        String source = origins.machineOrSourceOf(received);
        Stream<String> names = machineId.isEmpty()
                ? Stream.of()
                : Stream.of(sources.formerName(machineId), origins.deviceAndGroupOf(received), source, "");
        if (!hasClockEntry(state, received, machineId)) {
            Stream<String> knownNames = state.entries().keySet().stream()
                    .filter(name -> name.startsWith(clockEntryPrefix(received) + "\n"))
                    .map(name -> machineName(groupOfEntry(name)));
            names = Stream.concat(names, knownNames.filter(origins.formerNameTest(received.metadata())));
        }
        return names.distinct()
                .filter(formerName -> !formerName.equals(machineId))
                .map(this::entrySuffix)
                .toList();
    }

    private String entrySuffix(String machineId) {
        return "\n" + series.entryName(machineId.isEmpty() ? Map.of() : Map.of(series.by(), machineId));
    }

    /**
     * Builds the small kanban that an alarm stores and sends for a reading. It includes the row's text and priority, so
     * that they survive the row's removal.
     */
    Kanban buildAlarmKanban(
            Map<String, @Nullable Object> reading,
            Limit limit,
            @Nullable Object value,
            String raisedSide,
            String sender) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (String path : Stream.concat(Stream.of(series.by(), series.time()), sources.inheritedFields().stream())
                .toList()) {
            if (!path.isEmpty() && Metadata.has(reading, path)) {
                Metadata.put(fields, path, Metadata.get(reading, path));
            }
        }
        String machinePrefix = Metadata.has(fields, series.by()) ? machineName(series.groupIn(fields)) + ", " : "";
        String side = limit.sideOf(value, raisedSide);
        fields.putAll(limit.identifyingFields());
        // A text or a list may be large, so only its type is kept.
        fields.put(
                VALUE_FIELD,
                value == null || value instanceof Limit.Unknown
                        ? null
                        : Double.isNaN(Limit.toDouble(value)) ? Metadata.describeType(value) : value);
        fields.put(LimitTable.SIDE_FIELD, side);
        fields.put(Limit.LOW, Double.isFinite(limit.low()) ? limit.low() : null);
        fields.put(Limit.HIGH, Double.isFinite(limit.high()) ? limit.high() : null);
        if (limit.path().word() instanceof TagPath word
                && (value instanceof Boolean || limit.terms().isDiscrete())) {
            fields.put("word", word.tag());
            fields.put("bit", (long) limit.path().bit());
        }
        if (limit.isOff()) {
            Metadata.put(fields, "alarm.reason", "suppressed");
        }
        String text = machinePrefix + limit.tag() + limit.describeViolation(value, side);
        String template = limit.text().isEmpty() ? settings.text : limit.text();
        if (!side.equals(Limit.INVALID) && (settings.hasText || !limit.text().isEmpty())) {
            text = AlarmSettings.fillPlaceholders(template, fields, sender);
        }
        // Store these under 'alarm'. Under 'machine', they would make receivers mistake the alarm for a reading.
        if (TagValues.measurementTime(reading) instanceof Long time) {
            Metadata.put(fields, "alarm.measured", RuleTimeFormat.format(time));
        }
        if (MachineId.machineInfo(reading).getOrDefault("source", TagValues.valueAt(reading, "alarm.source"))
                instanceof String source) {
            Metadata.put(fields, "alarm.source", source);
        }
        Metadata.put(fields, "alarm.text", text);
        Metadata.put(fields, "alarm.priority", limit.priority().isEmpty() ? settings.priority : limit.priority());
        return Kanban.of(fields);
    }

    /**
     * Returns whether an entry name has the given prefix and was created with the current {@code by} and {@code time}
     * settings.
     */
    private boolean isCurrentEntry(String name, String prefix) {
        return name.startsWith(prefix) && name.startsWith(series.entryPrefix(), name.indexOf('\n') + 1);
    }

    private Map<String, Limit> limitsByKey(String machine) {
        return Stream.concat(limits.limitsOf(machine).stream(), Stream.of(LimitReading.OVERFLOW_LIMIT))
                .collect(Collectors.toMap(Limit::key, row -> row, (first, _) -> first));
    }

    String machineName(Map<String, Object> machineGroup) {
        return Metadata.toText(Objects.requireNonNullElse(machineGroup.get(series.by()), ""));
    }
}
