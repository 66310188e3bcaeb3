package io.aion.rules;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The parsed settings of an {@code alarm} rule. An alarm watches one of three things: the condition {@code when}, a
 * {@code silence} without kanban, or a CSV file of {@code limits}. {@code until} is an additional condition for
 * clearing it. Durations are in milliseconds.
 */
final class AlarmSettings {

    /** Matches {@code {field}}, or {@code {field?}} for an optional placeholder, as in the built-in connectors. */
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([^{}\"\\n?]+)(\\??)}");

    final SeriesGrouping series;
    final RuleContext context;
    /** How long the condition must hold (the setting {@code for}), or how long the {@code silence} must last. */
    final long delayMillis;

    /** How long the condition must be over before the alarm clears. */
    final long clearDelayMillis;

    final Expiry expiry;
    /**
     * The priority, or empty if none is set. With {@code limits} it is never empty, so that expressions can read it
     * from every alarm.
     */
    final String priority;

    final boolean hasLimits;
    /** The alarm's message: a template if {@link #hasText}, and otherwise a default text. */
    final String text;

    final boolean hasText;
    /** The top-level fields that {@code when} reads. */
    final Set<String> whenFields;

    /** The paths that {@code when} can't be judged without. */
    final Set<String> neededPaths;

    final ComparedPaths comparedPaths;

    private final Optional<Expression> when;
    private final Optional<Expression> until;
    /** The fields that the alarm compares with numbers. */
    private final List<String> comparedFields;

    private final Set<String> untilFields;
    /** The fields of {@code when} that {@code until} compares with a threshold. */
    private final List<String> thresholdFields;

    AlarmSettings(RuleSettings settings) {
        hasLimits = settings.has("limits");
        String by = hasLimits && !settings.has("by") ? LimitTable.MACHINE_FIELD : settings.text("by");
        series = new SeriesGrouping(by, settings.text("time"), settings.context.timeZone());
        context = settings.context;
        when = settings.parseExpression("when");
        until = settings.parseExpression("until");
        whenFields = when.map(Expression::fields).orElse(Set.of());
        neededPaths = when.map(Expression::neededPaths).orElse(Set.of());
        comparedPaths = ComparedPaths.of(settings.text("when"), settings.text("until"));
        untilFields = until.map(Expression::fields).orElse(Set.of());
        thresholdFields = TagValues.limitsInCondition(settings.text("until")).stream()
                .map(limit -> PartialReadings.rootField(limit.tag()))
                .filter(whenFields::contains)
                .toList();
        comparedFields = hasLimits
                ? List.of(LimitRule.VALUE_FIELD)
                : TagValues.limitsInCondition(settings.text("when")).stream()
                        .map(Limit::tag)
                        .distinct()
                        .toList();
        boolean hasSilence = settings.has("silence");
        // The fallback 1 keeps an invalid 'silence' from also causing the error below.
        delayMillis = hasSilence ? settings.millis("silence", 1) : settings.millis("for", 0);
        if (hasSilence && delayMillis == 0) {
            settings.addError("'silence' must be longer than 0", "as in: 30s", "silence");
        }
        clearDelayMillis = settings.millis("clearAfter", 0);
        expiry = Expiry.of(settings);
        if (expiry.afterMillis() > 0 && expiry.afterMillis() <= delayMillis) {
            settings.addError(
                    "'forgetAfter' is too short: the rule would discard its state while it is still waiting to raise the alarm",
                    "make it longer than '" + (hasSilence ? "silence" : "for") + "'",
                    Expiry.SETTING);
        }
        priority = hasLimits && !settings.has("priority") ? "normal" : settings.text("priority");
        hasText = settings.has("text");
        String condition = hasSilence ? "No kanban for " + settings.text("silence") : settings.text("when");
        text = hasText ? settings.text("text") : hasLimits ? "A tag is beyond its limits" : condition.strip();
        warnOfOverlap(settings);
    }

    boolean isSilence() {
        return when.isEmpty() && !hasLimits;
    }

    /** Returns the prefix of this alarm's entry names in the state. */
    String entryPrefix() {
        return isSilence() ? "silence\n" : "when\n";
    }

    /**
     * Evaluates the alarm condition for a kanban. For {@code silence} it is always true, since each kanban starts a new
     * period of silence.
     */
    Verdict judge(Map<String, @Nullable Object> metadata, ExpressionScope scope) {
        return when.isEmpty() ? Verdict.TRUE : when.get().judge(metadata, scope);
    }

    boolean hasConditionField(Map<String, @Nullable Object> metadata) {
        return whenFields.stream().anyMatch(metadata::containsKey);
    }

    /**
     * Returns whether a kanban is a reset, such as one from a button: it is meant only for {@code until}, or satisfies
     * it. A measurement below a threshold, as for {@code until: heat < 75}, is not a reset.
     */
    boolean isReset(RuleInput input) {
        Map<String, @Nullable Object> metadata = input.metadata();
        if (!hasConditionField(metadata) && untilFields.stream().anyMatch(metadata::containsKey)) {
            return true;
        }
        try {
            return hasUntil()
                    && thresholdFields.stream().noneMatch(metadata::containsKey)
                    && shouldClear(
                            metadata,
                            new ExpressionScope(input.time(), input.sender(), context.zone(), new WorkBudget()));
        } catch (RuleRefusalException e) {
            return false;
        }
    }

    boolean hasUntil() {
        return until.isPresent();
    }

    /**
     * Returns whether a kanban clears a raised alarm. A kanban never clears it while {@code when} holds, because the
     * next kanban would raise the alarm again. Nor does it if the decision depends on a bad value.
     */
    boolean shouldClear(Map<String, @Nullable Object> metadata, ExpressionScope scope) {
        if (until.isEmpty()) {
            return isSilence() || judge(metadata, scope) == Verdict.FALSE;
        }
        if (until.get().judge(metadata, scope) != Verdict.TRUE) {
            return false;
        }
        try {
            return judge(metadata, scope) == Verdict.FALSE;
        } catch (RuleRefusalException e) {
            // A kanban that is meant for 'until', such as that of a reset button, need not have the fields of 'when'.
            return whenFields.stream()
                    .allMatch(field -> !metadata.containsKey(field) || BadValues.reasonOf(metadata, field) == null);
        }
    }

    /** Returns the value that the alarm compares, or null unless that is a single number or boolean. */
    @Nullable
    Object measuredValue(Map<String, @Nullable Object> metadata) {
        Object value = comparedFields.size() == 1 ? TagValues.valueAt(metadata, comparedFields.getFirst()) : null;
        return value instanceof Number || value instanceof Boolean ? value : null;
    }

    /** Returns the alarm text with its placeholders filled in. */
    String formatText(Map<String, @Nullable Object> metadata, String sender) {
        return hasText ? fillPlaceholders(text, metadata, sender) : text;
    }

    /**
     * Fills in the placeholders of a text. A placeholder without a value is left as written or, if it is optional,
     * removed.
     */
    static String fillPlaceholders(String text, Map<String, @Nullable Object> metadata, String sender) {
        return PLACEHOLDER.matcher(text).replaceAll(match -> {
            String path = match.group(1);
            Object value = Metadata.has(metadata, path) ? Metadata.get(metadata, path) : null;
            if (path.equals("$sender") && !sender.isEmpty()) {
                value = sender;
            }
            String fallback = match.group(2).isEmpty() ? match.group() : "";
            return Matcher.quoteReplacement(value == null ? fallback : Metadata.truncate(Metadata.toText(value)));
        });
    }

    /** Warns if {@code when} and {@code until} overlap, as {@code heat > 80} and {@code heat < 85} do. */
    private static void warnOfOverlap(RuleSettings settings) {
        PlainComparison raise = PlainComparison.of(settings.text("when")).orElse(null);
        PlainComparison clear = PlainComparison.of(settings.text("until")).orElse(null);
        if (raise == null || clear == null || !raise.hasFixedLimit() || !clear.hasFixedLimit()) {
            return;
        }
        int clearVersusRaise = new BigDecimal(clear.limit()).compareTo(new BigDecimal(raise.limit()));
        // They overlap if both compare in the same direction, or if the clear limit lies beyond the raise limit.
        boolean isBeyond = raise.isUpper() ? clearVersusRaise > 0 : clearVersusRaise < 0;
        if (raise.tag().equals(clear.tag()) && (raise.isUpper() == clear.isUpper() || isBeyond)) {
            settings.addWarning(
                    "overlaps with 'when'. A value that meets both conditions does not clear the alarm",
                    "write " + raise.tag() + (raise.isUpper() ? " < a limit below " : " > a limit above ")
                            + raise.limit(),
                    "until");
        }
    }
}
