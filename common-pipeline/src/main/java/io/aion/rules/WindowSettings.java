package io.aion.rules;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The parsed settings of the {@code window} rule, which aggregates fields over time spans. The spans have the fixed
 * length {@code every}, or lie between the times of {@code cron}. Durations are in milliseconds.
 */
final class WindowSettings {

    /** The name of the setting for interim results, and their connection key. */
    static final String SO_FAR = "soFar";

    /** The maximum number of open windows per series, since each kanban rewrites all of them. */
    private static final int MAX_OPEN = 100;

    private static final long MINUTE = 60_000;

    /** Divides the kanban into series by the field {@code by}, such as the machine. Each has its own windows. */
    final Series series;
    /** The sources upstream of the rule, according to services.yml. */
    final Sources sources;
    /** Detects when a series mixes the values of two machines. */
    final OriginWatch origins;

    final WindowBoundaries spans;
    /**
     * The prefix for the names of the rule's state entries. It contains the window length, so a changed length starts
     * new entries.
     */
    final String prefix;

    final ZoneId zone;
    /** How long a window stays open after its end, for late kanban. */
    final long wait;
    /** The interval of interim results, or 0 for none. */
    final long soFar;

    /** Whether windows without any kanban are emitted too. */
    final boolean emitEmpty;
    /**
     * Whether outputs have {@code window.day} and {@code window.seconds}. They are omitted for plain fixed-length
     * windows without a time zone, because the day would often be wrong.
     */
    final boolean dated;
    /** The aggregate functions of each field, such as {@code min} and {@code mean}. */
    final Map<String, List<String>> fields = new LinkedHashMap<>();

    /**
     * The fields for which one machine's values could hide another's, as in a mean. Excludes fields with only
     * {@code list}, which keeps every value.
     */
    final List<String> aggregated;

    private final Map<String, @Nullable Object> bits;

    WindowSettings(RuleSettings settings) {
        series = Series.of(settings);
        sources = settings.context.sources();
        origins = new OriginWatch(settings);
        zone = settings.context.zone();
        long every = settings.millis("every", Long.MAX_VALUE);
        Optional<Cron> cron = settings.parsed(Cron::new, "cron");
        spans = cron.isPresent() ? new WindowBoundaries.ByCron(cron.get(), zone) : new WindowBoundaries.Every(every);
        prefix = (cron.isPresent() ? settings.text("cron") + " " + zone : every) + "\n";
        wait = settings.millis("wait", SourceClock.MAX_REORDER);
        soFar = settings.millis(SO_FAR, 0);
        emitEmpty = Boolean.parseBoolean(settings.text("empty"));
        dated = cron.isPresent() || soFar > 0 || settings.context.timeZone().isPresent();
        bits = settings.object("counterBits");
        readFields(settings);
        aggregated = fields.keySet().stream()
                .filter(field -> !List.of("list").equals(fields.get(field)))
                .toList();
        checkTimes(settings, every);
    }

    /** Returns whether the field is used as a counter. */
    boolean isCounter(String field) {
        List<String> functions = fields.getOrDefault(field, List.of());
        return functions.contains("increase") || functions.contains("rate");
    }

    /**
     * Returns whether the named state entry was created with the current settings. Older entries only close their open
     * windows.
     */
    boolean isCurrent(String entry) {
        return entry.startsWith(prefix + series.prefix());
    }

    /** Returns the width of a counter in bits, or 0 if it does not wrap. */
    int bits(String field) {
        return (int) Metadata.getLong(bits, field, 0);
    }

    /**
     * Checks the durations against each other. Cron windows last at least a minute, so their real lengths are computed
     * only if kanban may be more than {@link #MAX_OPEN} minutes late.
     *
     * @param every the fixed window length, or {@link Long#MAX_VALUE} if there is none
     */
    private void checkTimes(RuleSettings settings, long every) {
        if (every == 0) {
            settings.fault("'every' must be longer than 0", "as in: 10s", "every");
        } else if (wait / Math.min(every, MINUTE) > MAX_OPEN
                && wait / spans.lengths().getMin() > MAX_OPEN) {
            settings.fault(
                    "more than " + MAX_OPEN + " windows would be open at once",
                    "make the windows longer, or 'wait' shorter",
                    settings.has("every") ? "every" : "cron");
        }
        if (settings.has(SO_FAR) && (soFar < 1_000 || soFar >= every)) {
            settings.fault("'soFar' must be at least 1s, and shorter than a window", "as in: 10s", SO_FAR);
        }
        if (settings.has("every") && every > 60 * MINUTE && !zone.normalized().equals(ZoneOffset.UTC)) {
            settings.warning(
                    "counts from midnight in UTC, not in " + zone,
                    "for local days or shifts, write cron: \"0 0 * * *\" or the like",
                    "every");
        }
    }

    private void readFields(RuleSettings settings) {
        settings.object("fields").forEach((field, functions) -> {
            List<?> names = functions instanceof List<?> list ? list : List.of();
            fields.put(field, names.stream().map(Object::toString).toList());
            if (names.isEmpty()) {
                settings.fault("'" + field + "' has no function", "as in: [min, mean, max]", "fields", field);
            }
            if (field.equals(series.by()) || field.equals("window")) {
                settings.fault("the output has '" + field + "' already", "choose another field", "fields", field);
            }
        });
        if (settings.has("fields") && fields.isEmpty()) {
            settings.fault("'fields' names no field", "as in: {bar: [min, mean, max]}", "fields");
        }
        for (String field : bits.keySet()) {
            if (!isCounter(field)) {
                settings.fault(
                        "'counterBits' names '" + field + "', but 'fields' asks for no increase of it",
                        "as in: fields: {" + field + ": [increase]}",
                        "counterBits",
                        field);
            }
        }
    }
}
