package io.aion.rules;

import io.aion.text.TimeSpans;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads the settings of a rule, such as {@code alarm} or {@code window}, and collects errors and warnings. An invalid
 * setting is recorded and treated as absent, so that {@link #throwIfInvalid} can report all errors together. Missing
 * settings are not reported, because the schema checks those.
 */
final class RuleSettings {

    final RuleContext context;

    private final Map<String, Object> values;
    private final List<InvalidSettingsException.Problem> errors = new ArrayList<>();
    private final List<InvalidSettingsException.Problem> warnings = new ArrayList<>();

    RuleSettings(Map<String, Object> values, RuleContext context) {
        this.context = context;
        this.values = values;
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    /** Creates a detector for a rule whose conditions compare these paths. */
    MixingDetector createMixingDetector(Set<String> comparedPaths) {
        return new MixingDetector(new OriginResolver(context.sources(), comparedPaths), has("by") || allowsMixing());
    }

    /** Returns whether the user intends the rule to mix the readings of several machines or other sources. */
    boolean allowsMixing() {
        return Boolean.parseBoolean(text("combine"));
    }

    /** Returns a setting as text, or an empty string if it is absent. */
    String text(String key) {
        return values.getOrDefault(key, "").toString();
    }

    Map<String, @Nullable Object> getObject(String key) {
        return Metadata.asObject(values.get(key));
    }

    List<?> getList(String key) {
        return Metadata.asList(values.get(key));
    }

    /** Returns a duration setting in milliseconds, or the fallback if the setting is absent or invalid. */
    long millis(String key, long fallback) {
        return parse(RuleSettings::millis, key).orElse(fallback);
    }

    /**
     * Parses the text at a path. Returns empty if the text is absent or invalid. If the parser throws an
     * {@link InvalidTextException}, it is recorded as an error.
     */
    <T> Optional<T> parse(Function<String, T> parser, String... path) {
        Object value = values;
        for (String key : path) {
            value = Metadata.asObject(value).get(key);
        }
        try {
            return Optional.ofNullable(value).map(Object::toString).map(parser);
        } catch (InvalidTextException e) {
            errors.add(namedProblem(e.offset, e.getMessage(), e.hint, path));
            return Optional.empty();
        }
    }

    Optional<Expression> parseExpression(String... path) {
        Optional<Expression> result = parse(text -> new Expression(String.join(".", path), text), path);
        result.ifPresent(expression -> expression
                .warnings()
                .forEach(finding ->
                        warnings.add(namedProblem(finding.offset(), finding.message(), finding.hint(), path))));
        return result;
    }

    /** Records an error in the setting at the path. The message is used as it is. */
    void addError(String message, String hint, String... path) {
        errors.add(new InvalidSettingsException.Problem(List.of(path), 0, message, hint));
    }

    /** Records a setting that is valid but probably unintended. The setting's name is put before the message. */
    void addWarning(String message, String hint, String... path) {
        warnings.add(namedProblem(0, message, hint, path));
    }

    List<InvalidSettingsException.Problem> warnings() {
        return List.copyOf(warnings);
    }

    private static InvalidSettingsException.Problem namedProblem(
            int offset, @Nullable String message, String hint, String... path) {
        return new InvalidSettingsException.Problem(
                List.of(path), offset, "'" + path[path.length - 1] + "' " + message, hint);
    }

    void throwIfInvalid() {
        if (!errors.isEmpty()) {
            throw new InvalidSettingsException(errors);
        }
    }

    private static long millis(String text) {
        return TimeSpans.tryParse(text, "")
                .filter(length -> length.toNanosPart() % 1_000_000 == 0)
                .orElseThrow(() -> new InvalidTextException(
                        0, "is not a length of time in whole milliseconds", "as in: 500ms, 1.5s, 5m, 8h or 1d"))
                .toMillis();
    }
}
