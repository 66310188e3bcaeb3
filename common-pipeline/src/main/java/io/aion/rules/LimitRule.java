package io.aion.rules;

import io.aion.kanban.Kanban;
import io.aion.rules.LimitEntryKey.Kind;
import io.aion.rules.LimitEntryKey.Machine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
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
 * the time and status of the last reading. This class identifies each kanban's machine. {@link LimitReading} evaluates
 * the readings, and {@link LimitChanges} adapts the state when the file changes.
 */
final class LimitRule extends AlarmRule {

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

    /** Clears the alarms of other {@code by} and {@code time} settings, and adapts the others to the current limits. */
    @Override
    public Step start(RuleState state, long now) {
        Step step = new LimitChanges(this, state, now).adaptAlarms();
        step.merge(dropSeries(state, name -> currentKey(name).isEmpty(), now, AlarmTransition.REMOVED_REASON));
        return step;
    }

    @Override
    public Step receive(RuleState state, RuleInput received, long now) {
        RuleInput input = withMachineName(state, received);
        Map<String, @Nullable Object> metadata = input.metadata();
        SeriesGrouping grouping = Metadata.has(metadata, series.by()) ? series : unnamedSeries;
        Map<String, Object> machineGroup = grouping.groupIn(metadata);
        if (OperatorAction.of(input, grouping).orElse(null) instanceof OperatorAction action) {
            return applyAction(state, action, input, machineGroup, now);
        }
        // Only a name that AION has derived, as opposed to one in the reading, can have former names.
        boolean isNameDerived = !input.sender().isEmpty()
                && (!Metadata.has(received.metadata(), series.by())
                        || !MachineId.of(received.metadata(), "").equals(MachineId.of(metadata, "")));
        String machine = machineName(machineGroup);
        LimitReading reading = new LimitReading(
                this,
                state,
                input,
                machineGroup,
                isNameDerived ? formerKeys(state, machine, received) : List.of(),
                now);
        String source = origins.machineOrSourceOf(received);
        boolean isDevice = isNameDerived && !machineGroup.isEmpty() && !source.equals(machine);
        Step step = reading.checkLimits(isDevice ? source : null);
        mixingDetector.record(machine, reading.tagsToCheckForMixing, received);
        return step;
    }

    /** Applies an operator's action to the alarm of one tag. Without a tag, only FORGET applies: to the whole machine. */
    private Step applyAction(
            RuleState state, OperatorAction action, RuleInput input, Map<String, Object> machineGroup, long now) {
        Optional<String> limitKey = Optional.ofNullable(input.metadata().get("tag"))
                .map(tag -> Limit.key(
                        tag.toString(), Objects.toString(input.metadata().get("level"), "")));
        if (action.kind() != OperatorAction.Kind.FORGET) {
            Machine machine = Machine.of(series, machineGroup);
            String name = limitKey.map(key -> machine.alarm(key).name()).orElse(machine.seriesName());
            return new AlarmTransition(settings, state, name).apply(action, input.time(), now);
        }
        Predicate<LimitEntryKey> isMeant = key -> machineName(key).equals(machineName(machineGroup))
                && (limitKey.isEmpty() || key.equals(key.machine().alarm(limitKey.get())));
        return forget(state, name -> currentKey(name).filter(isMeant).isPresent(), action, input);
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
        String machine = machineName(AlarmSeries.groupOfEntry(name));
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
        return keysOf(state, Kind.CLOCK)
                .filter(key -> state.value(key.name()).containsKey(LastReading.KEY))
                .map(key -> LastReading.of(machineName(key), state.value(key.name())))
                .toList();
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
        return state.entries()
                .containsKey(Machine.named(series, machineId).clock(input).name());
    }

    /** Returns the keys that this machine may have had before: under an old connector name, a shorter name, or none. */
    private List<Machine> formerKeys(RuleState state, String machineId, RuleInput received) {
        String source = origins.machineOrSourceOf(received);
        Stream<String> names = machineId.isEmpty()
                ? Stream.of()
                : Stream.of(sources.formerName(machineId), origins.deviceAndGroupOf(received), source, "");
        if (!hasClockEntry(state, received, machineId)) {
            Stream<String> knownNames = keysOf(state, Kind.CLOCK)
                    .filter(key -> key.equals(key.machine().clock(received)))
                    .map(this::machineName);
            names = Stream.concat(names, knownNames.filter(origins.formerNameTest(received.metadata())));
        }
        return names.distinct()
                .filter(formerName -> !formerName.equals(machineId))
                .map(formerName -> Machine.named(series, formerName))
                .toList();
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

    /** Returns the keys of one kind that were created with the current {@code by} and {@code time} settings. */
    Stream<LimitEntryKey> keysOf(RuleState state, Kind kind) {
        return state.entries().keySet().stream()
                .filter(kind::mayName)
                .map(this::currentKey)
                .flatMap(Optional::stream);
    }

    private Optional<LimitEntryKey> currentKey(String name) {
        return LimitEntryKey.parse(name).filter(key -> key.machine().belongsTo(series));
    }

    String machineName(LimitEntryKey key) {
        return machineName(key.machine().group());
    }

    String machineName(Map<String, Object> machineGroup) {
        return Metadata.toText(Objects.requireNonNullElse(machineGroup.get(series.by()), ""));
    }
}
