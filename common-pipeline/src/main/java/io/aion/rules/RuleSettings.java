package io.aion.rules;

import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads the settings of a rule, such as {@code alarm} or {@code window}, and collects errors and warnings. An invalid
 * setting is recorded and treated as absent, so that {@link #requireNoFaults} can report all errors together. Missing
 * settings are not reported, because the schema checks those.
 */
final class RuleSettings {

    private static final Pattern DURATION = Pattern.compile("([0-9]{1,6})(ms|s|m|h|d)");

    final RuleContext context;

    private final Map<String, Object> values;
    private final List<InvalidSettingsException.Setting> faults = new ArrayList<>();
    private final List<InvalidSettingsException.Setting> warnings = new ArrayList<>();

    RuleSettings(Map<String, Object> values, RuleContext context) {
        this.context = context;
        this.values = values;
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    /** Returns whether the user intends the rule to mix the readings of several machines or other sources. */
    boolean combines() {
        return Boolean.parseBoolean(text("combine"));
    }

    /** Returns a setting as text, or an empty string if it is absent. */
    String text(String key) {
        return values.getOrDefault(key, "").toString();
    }

    Map<String, @Nullable Object> object(String key) {
        return Metadata.object(values.get(key));
    }

    List<?> list(String key) {
        return Metadata.list(values.get(key));
    }

    /** Returns a duration in milliseconds. */
    long millis(String key, long fallback) {
        return parsed(RuleSettings::millis, key).orElse(fallback);
    }

    /**
     * Parses the text at a path. Returns empty if the text is absent or invalid. If the parser throws an
     * {@link InvalidTextException}, it is recorded as an error.
     */
    <T> Optional<T> parsed(Function<String, T> parser, String... path) {
        Object value = values;
        for (String key : path) {
            value = Metadata.object(value).get(key);
        }
        try {
            return Optional.ofNullable(value).map(Object::toString).map(parser);
        } catch (InvalidTextException e) {
            faults.add(setting(e.offset, e.getMessage(), e.hint, path));
            return Optional.empty();
        }
    }

    Optional<Expression> expression(String... path) {
        Optional<Expression> result = parsed(text -> new Expression(String.join(".", path), text), path);
        result.ifPresent(expression -> expression
                .warnings()
                .forEach(issue -> warnings.add(setting(issue.offset(), issue.message(), issue.hint(), path))));
        return result;
    }

    /** Records an error in the setting at the path. The message is used as it is. */
    void fault(String message, String hint, String... path) {
        faults.add(new InvalidSettingsException.Setting(List.of(path), 0, message, hint));
    }

    /** Records a setting that is valid but probably unintended. The setting's name is put before the message. */
    void warning(String message, String hint, String... path) {
        warnings.add(setting(0, message, hint, path));
    }

    List<InvalidSettingsException.Setting> warnings() {
        return List.copyOf(warnings);
    }

    private static InvalidSettingsException.Setting setting(
            int offset, @Nullable String message, String hint, String... path) {
        return new InvalidSettingsException.Setting(
                List.of(path), offset, "'" + path[path.length - 1] + "' " + message, hint);
    }

    void requireNoFaults() {
        if (!faults.isEmpty()) {
            throw new InvalidSettingsException(faults);
        }
    }

    private static long millis(String text) {
        Matcher span = DURATION.matcher(text);
        if (!span.matches()) {
            throw new InvalidTextException(0, "is not a length of time", "as in: 500ms, 10s, 5m, 8h or 1d");
        }
        ChronoUnit unit = switch (span.group(2)) {
            case "ms" -> ChronoUnit.MILLIS;
            case "s" -> ChronoUnit.SECONDS;
            case "m" -> ChronoUnit.MINUTES;
            case "h" -> ChronoUnit.HOURS;
            default -> ChronoUnit.DAYS;
        };
        return Long.parseLong(span.group(1)) * unit.getDuration().toMillis();
    }
}
