package io.aion.rules;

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
 * machine, tag and level (such as warning or trip) has its own alarm. An alarm is pending while its row's delay runs,
 * and is then raised. Its side tells what is wrong with the value: low, high or invalid.
 *
 * <p>The sender is the microservice that passes a reading to this rule. The source is the one where the reading
 * originated, usually a machine's connector.
 *
 * <p>The state has one entry per active alarm, and one clock entry per machine and sender, which describes the last
 * reading. This class identifies each kanban's machine, and adapts the state when the file changes.
 * {@link LimitReading} evaluates the readings.
 */
final class LimitRule extends AlarmRule {

    /** The prefix of an alarm's entry name. The {@linkplain Limit#key limit's key} follows on the same line. */
    static final String PREFIX = "limit ";

    /** The prefix of the entry with the time of a machine's last reading. The sender follows. */
    private static final String CLOCK = "clock ";

    static final String VALUE = "value";

    /** How long an alarm survives the removal of its row, in case the file is only partly saved. */
    static final Expiry REMOVAL = new Expiry(30_000);

    /** The maximum gap between readings for a sender whose sending interval is unknown. */
    private static final long UNKNOWN_GAP = 600_000;

    /**
     * The maximum number of tags whose alarm is pending, raised or shelved (suppressed by an operator). The remaining
     * entries are reserved for each machine's clock and {@link LimitReading#OVERFLOW}.
     */
    static final int MAX_TAGS = RuleState.MAX_ENTRIES - 1_000;

    final Limits limits;
    /** The setting {@code combine}: whether different cameras or MQTT devices share their alarms. */
    private final boolean combines;

    private final boolean hasBy;
    /**
     * The grouping for kanban without a machine name. If {@code by} is set or every row names a machine, this grouping
     * rejects such kanban, and they move to the dead-letter queue.
     */
    private final Series unnamed;

    LimitRule(RuleSettings written) {
        super(written);
        limits = written.context.limits();
        combines = written.combines();
        hasBy = written.has("by");
        boolean needsName =
                hasBy || (!limits.byMachine().isEmpty() && !limits.byMachine().containsKey(""));
        unnamed = needsName ? series : new Series("", series.time(), series.zone());
        for (String key : List.of("when", Expiry.SETTING)) {
            if (written.has(key)) {
                written.fault(
                        "'" + key + "' does not go with 'limits'", "remove it, or give it an alarm of its own", key);
            }
        }
    }

    @Override
    public long maxDelay() {
        return limits.byMachine().values().stream()
                .flatMap(rows -> rows.values().stream())
                .mapToLong(limit -> limit.delay() + limit.terms().clearDelay())
                .max()
                .orElse(0);
    }

    /**
     * Adapts the state to the current limits. Running delays are updated now, because their tag may not be sent again
     * before they end.
     */
    @Override
    public Step start(RuleState state, long now) {
        Step dropped = drop(state, name -> !isEntry(name, CLOCK) && !isEntry(name, PREFIX), now, AlarmStep.REMOVED);
        Map<String, StateEntry> written = new HashMap<>();
        Set<String> removed = new HashSet<>(dropped.removed());
        Map<String, Map<String, Limit>> rows = new HashMap<>();
        Set<String> known = state.entries().keySet().stream()
                .filter(name -> isEntry(name, CLOCK))
                .map(name -> name(group(name)))
                .collect(Collectors.toSet());
        state.entries().forEach((name, entry) -> {
            if (!isEntry(name, PREFIX)) {
                return;
            }
            AlarmEntry alarm = new AlarmEntry(entry.value());
            String machine = name(group(name));
            String key = name.substring(PREFIX.length(), name.indexOf('\n'));
            Limit limit = rows.computeIfAbsent(machine, this::byKey).get(key);
            Object value = alarm.kanban.metadata().get(VALUE);
            if (alarm.phase == Phase.RAISED) {
                // Schedule a raised alarm to expire if its row has left the file, or if its machine name is no longer
                // in use. Otherwise cancel any expiry. While the file has errors, no row counts as removed.
                boolean gone =
                        limits.complete() && (limit == null || (alarm.ownRow && !limits.hasOwnRow(machine, key)));
                boolean retired = alarm.expiry != null && !known.contains(machine);
                if (gone || alarm.expiry != null) {
                    alarm.expiry = gone || retired ? REMOVAL.renewed(now) : null;
                    alarm.clearing = null;
                    written.put(name, alarm.entry(entry.due()));
                } else if (alarm.clearing != null && limit != null) {
                    // The alarm is waiting to clear. Cancel that if its last value violates the new limit.
                    if (!limit.side(alarm.clearing.metadata().get(VALUE), AlarmEntry.side(entry.value()))
                            .equals(Limit.OK)) {
                        alarm.clearing = null;
                    }
                    written.put(
                            name, alarm.entry(alarm.adjustWait(0, limit.terms().clearDelay(), entry.due(), now)));
                }
            } else if (limit != null && limit.lacksBound(AlarmEntry.side(entry.value()))) {
                // Another tag supplies the bound, and its value is unknown here, so the alarm stays pending.
                written.put(name, alarm.entry(alarm.adjustWait(limit.delay(), 0, entry.due(), now)));
            } else if (limit == null
                    ? limits.complete()
                    : !limit.side(value, Limit.OK).equals(AlarmEntry.side(entry.value()))) {
                // A pending alarm ends if its row is gone, or if its value no longer violates the same side.
                removed.add(name);
            } else if (limit != null && value != null) {
                // The alarm stays pending, with the row's new text, priority and delay.
                alarm.kanban = alarmKanban(alarm.kanban.metadata(), limit, value, Limit.OK, alarm.sender);
                alarm.ownRow = limits.hasOwnRow(machine, key);
                written.put(name, alarm.entry(alarm.adjustWait(limit.delay(), 0, entry.due(), now)));
            }
        });
        return new Step(dropped.outputs(), written, removed);
    }

    @Override
    public Step receive(RuleState state, RuleInput received, long now) {
        RuleInput input = withMachineName(state, received);
        Map<String, @Nullable Object> metadata = input.metadata();
        Series chosen = Metadata.has(metadata, series.by()) ? series : unnamed;
        Map<String, Object> machine = chosen.group(metadata);
        if (!(OperatorAction.of(input, chosen).orElse(null) instanceof OperatorAction action)) {
            // Only a name that AION has derived, as opposed to one in the reading, can have former names.
            boolean derived =
                    !input.sender().isEmpty() && !Metadata.has(received.metadata(), series.by()) && !machine.isEmpty();
            LimitReading reading = new LimitReading(
                    this, state, input, machine, derived ? formerSuffixes(name(machine), received) : List.of(), now);
            Step step = reading.step();
            origins.record(name(machine), reading.watchedTags, received);
            return step;
        }
        // The kanban is an operator's action. FORGET without a tag applies to all entries of the machine.
        String entryPrefix = metadata.get("tag") instanceof Object tag
                ? PREFIX + Limit.key(tag.toString(), Objects.toString(metadata.get("level"), "")) + "\n"
                : "";
        return action.kind() == OperatorAction.Kind.FORGET
                ? forget(
                        state,
                        name -> name.startsWith(entryPrefix)
                                && name(group(name)).equals(name(machine)),
                        action,
                        input)
                : new AlarmStep(settings, state, entryPrefix + series.name(machine)).apply(action, input.time(), now);
    }

    /**
     * Handles a timer. An alarm whose row was removed is kept as long as another row gets no values. That other row may
     * be the removed row with a misspelt name.
     */
    @Override
    public Step wake(RuleState state, String name, long now) {
        if (Expiry.expiresAt(state.value(name)) == StateEntry.NEVER) {
            return super.wake(state, name, now);
        }
        List<LastReading> readings = lastReadings(state);
        long latest = readings.stream().mapToLong(LastReading::heard).max().orElse(now);
        String machine = name(group(name));
        // Look for a row that gets no values. The causes "invalid" and "impossible" show that the tag exists, so it is
        // not misspelt. "unheard" means that a machine has sent no reading, and "missing" that its readings lack the
        // tag.
        boolean keep = Coverage.of(limits, readings, List.of(), _ -> List.of(), latest).blind().stream()
                .filter(gap -> !List.of("invalid", "impossible").contains(gap.cause()))
                .anyMatch(gap -> gap.machine().equals(machine)
                        || gap.cause().equals("unheard")
                        || (machine.isEmpty() && !gap.cause().equals("missing")));
        return keep
                ? state.update(name, Expiry.KEY, REMOVAL.renewed(now))
                : drop(state, name::equals, now, AlarmStep.REMOVED);
    }

    @Override
    public List<LastReading> lastReadings(RuleState state) {
        return state.entries().keySet().stream()
                .filter(name -> isEntry(name, CLOCK) && state.value(name).containsKey(LastReading.KEY))
                .map(name -> LastReading.of(name(group(name)), state.value(name)))
                .toList();
    }

    /**
     * Returns the first line of the clock entry's name. It includes the source, because two connectors may send
     * different tags of one machine.
     */
    static String clock(RuleInput input) {
        String source = MachineId.source(input.metadata(), input.sender());
        return CLOCK + (source.equals(input.sender()) ? source : input.sender() + " " + source).replace('\n', ' ');
    }

    /**
     * Returns the time without a reading after which a machine counts as silent. The setting {@code silence}, held in
     * {@link AlarmSettings#delay}, overrides the value derived from the sender's sending interval.
     */
    long maxGap(RuleInput input) {
        return settings.delay > 0 ? settings.delay : sources.maxGaps().getOrDefault(input.sender(), UNKNOWN_GAP);
    }

    /**
     * Adds the machine's name to an input. If only one machine feeds the rule, it stays unnamed, unless the limits file
     * or the existing state names it.
     */
    private RuleInput withMachineName(RuleState state, RuleInput input) {
        if (hasBy || Metadata.has(input.metadata(), Limits.MACHINE)) {
            return series.withIdentity(input);
        }
        String id = MachineId.of(input.metadata(), sources.sourceOf(input.sender()));
        String device = combines ? "" : Origin.device(input.metadata());
        boolean listed = limits.byMachine().containsKey(id);
        if (!device.isEmpty() && !device.equals(id) && !sources.isOnly(device)) {
            // For a camera or MQTT device, use "source/device" where needed, so that the source's rows still apply and
            // equal names on two MQTT brokers stay distinct.
            String full = id + "/" + device;
            boolean prefixed = listed
                    || hasClock(state, input, full)
                    || Set.copyOf(sources.bySender().values()).size() > 1;
            return input.with(Limits.MACHINE, prefixed && !id.isEmpty() ? full : device);
        }
        boolean named = sources.several()
                || (MachineId.isReading(input.metadata()) && !sources.isOnly(id))
                || listed
                || hasClock(state, input, id);
        return named && !id.isEmpty() ? input.with(Limits.MACHINE, id) : input;
    }

    private boolean hasClock(RuleState state, RuleInput input, String id) {
        return state.entries().containsKey(clock(input) + suffix(id));
    }

    /**
     * Returns the entry name suffixes that this machine may have had before: under an old connector name, a shorter
     * name, or none.
     */
    private List<String> formerSuffixes(String id, RuleInput received) {
        String source = MachineId.of(received.metadata(), sources.sourceOf(received.sender()));
        return Stream.of(sources.formerName(id), Origin.device(received.metadata()), source, "")
                .distinct()
                .filter(former -> !former.equals(id))
                .map(this::suffix)
                .toList();
    }

    private String suffix(String id) {
        return "\n" + series.name(id.isEmpty() ? Map.of() : Map.of(series.by(), id));
    }

    /**
     * Builds the small kanban that an alarm stores and sends for a reading. It includes the row's text and priority, so
     * that they survive the row's removal.
     */
    Kanban alarmKanban(
            Map<String, @Nullable Object> reading, Limit limit, @Nullable Object value, String raised, String sender) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (String path : List.of(series.by(), series.time())) {
            if (!path.isEmpty() && Metadata.has(reading, path)) {
                Metadata.put(fields, path, Metadata.get(reading, path));
            }
        }
        String machine = Metadata.has(fields, series.by()) ? name(series.group(fields)) + ", " : "";
        String side = limit.side(value, raised);
        fields.putAll(limit.names());
        // A text or a list may be large, so only its type is kept.
        fields.put(
                VALUE,
                value == null || value instanceof Limit.Unknown
                        ? null
                        : Double.isNaN(Limit.number(value)) ? Metadata.describe(value) : value);
        fields.put(AlarmEntry.SIDE, side);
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
        String text = machine + limit.tag() + limit.describe(value, side);
        String template = limit.text().isEmpty() ? settings.text : limit.text();
        if (!side.equals(Limit.INVALID) && (settings.hasText || !limit.text().isEmpty())) {
            text = AlarmSettings.fillIn(template, fields, sender);
        }
        // Store these under 'alarm'. Under 'machine', they would make receivers mistake the alarm for a reading.
        if (TagValues.measuredAt(reading) instanceof Long time) {
            Metadata.put(fields, "alarm.measured", Times.text(time));
        }
        if (MachineId.info(reading).getOrDefault("source", TagValues.at(reading, "alarm.source"))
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
    private boolean isEntry(String name, String prefix) {
        return name.startsWith(prefix) && name.startsWith(series.prefix(), name.indexOf('\n') + 1);
    }

    private Map<String, Limit> byKey(String machine) {
        return Stream.concat(limits.of(machine).stream(), Stream.of(LimitReading.OVERFLOW))
                .collect(Collectors.toMap(Limit::key, row -> row, (first, _) -> first));
    }

    String name(Map<String, Object> machine) {
        return Metadata.text(Objects.requireNonNullElse(machine.get(series.by()), ""));
    }
}
