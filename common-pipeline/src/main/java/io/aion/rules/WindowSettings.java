package io.aion.rules;

import java.nio.charset.StandardCharsets;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The parsed settings of the {@code window} rule, which aggregates fields over time spans. The spans have the fixed
 * length {@code every}, or lie between the times of {@code cron}. Durations are in milliseconds.
 */
final class WindowSettings {

    /** The name of the setting for interim results, and their connection key. */
    static final String INTERIM_KEY = "soFar";

    /** The maximum number of open windows per series, since each kanban rewrites all of them. */
    private static final int MAX_OPEN_WINDOWS = 100;

    private static final long MINUTE_MILLIS = 60_000;
    private static final long DAY_MILLIS = 24 * 60 * MINUTE_MILLIS;
    private static final String MIDNIGHT = "0 0 * * *";

    /** Divides the kanban into series by the field {@code by}, such as the machine. Each has its own windows. */
    final SeriesGrouping series;
    /** The sources upstream of the rule, according to services.yml. */
    final RuleSources sources;
    /** Detects when a series mixes the values of two machines. */
    final MixingDetector mixingDetector;

    final WindowBoundaries boundaries;
    /**
     * The prefix for the names of the rule's state entries. It contains the window length, so a changed length starts
     * new entries.
     */
    final String entryPrefix;

    final ZoneId zone;
    /** How long a window stays open after its end, for late kanban. */
    final long waitMillis;
    /** The interval of interim results, or 0 for none. */
    final long interimIntervalMillis;

    /** Whether windows without any kanban are emitted too. */
    final boolean emitsEmptyWindows;
    /**
     * Whether outputs have {@code window.day} and {@code window.seconds}. They are omitted for plain fixed-length
     * windows without a time zone, because the day would often be wrong.
     */
    final boolean includesDay;
    /** The aggregate functions of each field, such as {@code min} and {@code mean}. */
    final Map<String, List<String>> functionsByField = new LinkedHashMap<>();

    /**
     * The fields that {@link #mixingDetector} watches, because one machine's values could hide another's, as in a mean.
     * A field whose only function is {@code list} is excluded, since a list keeps every value.
     */
    final List<String> aggregatedFields;

    private final Map<String, @Nullable Object> counterBitsByField;
    final OriginResolver origins;

    private final boolean combinesOrigins;
    /** Whether {@code every} is one day, and that day starts at another time than in UTC. */
    private final boolean hasLocalDays;

    WindowSettings(RuleSettings settings) {
        series = SeriesGrouping.of(settings);
        sources = settings.context.sources();
        mixingDetector = settings.createMixingDetector(Set.of());
        zone = settings.parse(ScheduleRule::parseZone, "timeZone").orElse(settings.context.zone());
        long lengthMillis = settings.millis("every", Long.MAX_VALUE);
        hasLocalDays = lengthMillis == DAY_MILLIS && !zone.normalized().equals(ZoneOffset.UTC);
        Optional<Cron> cron = hasLocalDays ? Optional.of(new Cron(MIDNIGHT)) : settings.parse(Cron::new, "cron");
        boundaries = cron.isPresent()
                ? new WindowBoundaries.CronBased(cron.get(), zone)
                : new WindowBoundaries.FixedLength(lengthMillis);
        String cronLine = hasLocalDays ? MIDNIGHT : settings.text("cron");
        entryPrefix = (cron.isPresent() ? cronLine + " " + zone : lengthMillis) + "\n";
        waitMillis = settings.millis("wait", SourceClock.MAX_REORDER_MILLIS);
        interimIntervalMillis = settings.millis(INTERIM_KEY, 0);
        emitsEmptyWindows = Boolean.parseBoolean(settings.text("empty"));
        includesDay = cron.isPresent()
                || interimIntervalMillis > 0
                || settings.has("timeZone")
                || settings.context.timeZone().isPresent();
        counterBitsByField = settings.getObject("counterBits");
        origins = new OriginResolver(sources, Set.of());
        combinesOrigins = settings.allowsMixing();
        readFields(settings);
        aggregatedFields = functionsByField.keySet().stream()
                .filter(field -> !List.of("list").equals(functionsByField.get(field)))
                .toList();
        checkDurations(settings, lengthMillis);
    }

    /** Returns whether the field is used as a counter. */
    boolean isCounter(String field) {
        List<String> functions = functionsByField.getOrDefault(field, List.of());
        return functions.contains("increase") || functions.contains("rate");
    }

    /**
     * Returns whether the named state entry was created with the current settings. An entry from previous settings
     * takes no new kanban, and only closes its open windows.
     */
    boolean isCurrent(String entryName) {
        return entryName.startsWith(entryPrefix + series.entryPrefix());
    }

    /** Returns the name under which an entry with UTC days continues with local days, or else the name itself. */
    String localDayName(String entryName) {
        String utcPrefix = DAY_MILLIS + "\n";
        return hasLocalDays && entryName.startsWith(utcPrefix)
                ? entryPrefix + entryName.substring(utcPrefix.length())
                : entryName;
    }

    /**
     * Returns a key for the origin whose counter a kanban has in this field. A kanban that names no origin belongs to
     * its topic or source. The key is empty if that is the only one, and null if a series can have only one counter. It is a hash, because no erasure looks into it.
     */
    @Nullable
    String counterOrigin(String field, Map<String, @Nullable Object> metadata, String sender) {
        String owner = sources.counterOwners().get(List.of(sender, field));
        if (!combinesOrigins || "".equals(owner)) {
            return null;
        }
        String name = RuleSources.EACH_CAMERA.equals(owner)
                ? origins.cameraOf(metadata)
                : owner != null ? owner : origins.distinctNameOf(metadata, sender);
        if (name.isEmpty()) {
            String prefix = origins.topicPrefixOf(metadata);
            name = sources.sourceBySender().getOrDefault(sender, "") + (prefix.isEmpty() ? "" : "/" + prefix);
        }
        return name.isEmpty() || sources.isOnlyOrigin(name)
                ? ""
                : UUID.nameUUIDFromBytes(sources.formerName(name).getBytes(StandardCharsets.UTF_8))
                        .toString();
    }

    /** Returns the width of a counter in bits, or 0 if it does not wrap. */
    int counterBits(String field) {
        return (int) Metadata.getLong(counterBitsByField, field, 0);
    }

    /**
     * Checks the durations against each other. Computing the real lengths of cron windows is slow. Since those windows
     * last at least a minute, their lengths are not computed unless {@code wait} exceeds {@link #MAX_OPEN_WINDOWS}
     * minutes.
     *
     * @param lengthMillis the fixed window length, or {@link Long#MAX_VALUE} if there is none
     */
    private void checkDurations(RuleSettings settings, long lengthMillis) {
        if (lengthMillis == 0) {
            settings.addError("'every' must be longer than 0", "as in: 10s", "every");
        } else if (waitMillis / Math.min(lengthMillis, MINUTE_MILLIS) > MAX_OPEN_WINDOWS
                && waitMillis / boundaries.lengthStatistics().getMin() > MAX_OPEN_WINDOWS) {
            settings.addError(
                    "more than " + MAX_OPEN_WINDOWS + " windows would be open at once",
                    "make the windows longer, or 'wait' shorter",
                    settings.has("every") ? "every" : "cron");
        }
        if (settings.has(INTERIM_KEY) && (interimIntervalMillis < 1_000 || interimIntervalMillis >= lengthMillis)) {
            settings.addError("'soFar' must be at least 1s, and shorter than a window", "as in: 10s", INTERIM_KEY);
        }
        if (settings.has("every")
                && !hasLocalDays
                && lengthMillis > 60 * MINUTE_MILLIS
                && !zone.normalized().equals(ZoneOffset.UTC)) {
            settings.addWarning(
                    "aligns the windows to midnight in UTC, not in " + zone,
                    "for local days or shifts, use a cron expression, as in cron: \"0 0 * * *\"",
                    "every");
        }
    }

    private void readFields(RuleSettings settings) {
        settings.getObject("fields").forEach((field, functions) -> {
            List<?> names = functions instanceof List<?> list ? list : List.of();
            functionsByField.put(field, names.stream().map(Object::toString).toList());
            if (names.isEmpty()) {
                settings.addError(
                        "'" + field + "' has no aggregate function", "as in: [min, mean, max]", "fields", field);
            }
            if (field.equals(series.by()) || field.equals("window")) {
                settings.addError(
                        "the output already has a field '" + field + "'", "choose another field", "fields", field);
            }
        });
        if (settings.has("fields") && functionsByField.isEmpty()) {
            settings.addError("'fields' is empty", "as in: {bar: [min, mean, max]}", "fields");
        }
        for (String field : counterBitsByField.keySet()) {
            if (!isCounter(field)) {
                settings.addError(
                        "'counterBits' lists '" + field + "', but 'fields' does not compute its 'increase' or 'rate'",
                        "as in: fields: {" + field + ": [increase]}",
                        "counterBits",
                        field);
            }
        }
    }
}
