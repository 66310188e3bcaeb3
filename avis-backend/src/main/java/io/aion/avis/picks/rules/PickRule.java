package io.aion.avis.picks.rules;

import com.google.re2j.Pattern;
import io.aion.avis.logs.lines.LineLevel;
import io.aion.avis.logs.lines.LogLine;
import io.aion.avis.logs.lines.VisibleText;
import io.aion.avis.picks.entries.LineFields;
import io.aion.avis.picks.entries.LineMessage;
import io.aion.avis.picks.groups.PickSeverity;
import java.util.Map;
import java.util.Optional;

/**
 * A rule of {@code avis-rules.yml}. It creates or suppresses picks: entries in the list of important log lines.
 *
 * @param name the unique name, which is shown to users
 * @param lineNumber the rule's line number in the file
 * @param sourceService the service whose lines it checks, or empty for all
 * @param level the minimum level
 * @param pattern the pattern that a line must contain, if any
 * @param fields the patterns that fields of the line must match
 * @param times the number of matching lines that together cause a pick
 * @param windowMillis the period within which that many lines must match
 * @param silenceMillis the time without a matching line after which the rule creates a pick, or 0 if it does not check for
 *     silence
 * @param severity the pick's severity, or empty if the rule suppresses picks
 * @param reason the user's explanation
 * @param target the recipients of notifications
 */
public record PickRule(
        String name,
        int lineNumber,
        String sourceService,
        LineLevel level,
        Optional<Pattern> pattern,
        Map<String, Pattern> fields,
        int times,
        long windowMillis,
        long silenceMillis,
        Optional<PickSeverity> severity,
        String reason,
        Target target) {

    /** The number of leading characters of a line to match against. */
    private static final int MAX_MATCHED_CHARS = 2_000;

    /**
     * The recipients of a rule's notifications. The address and the token may contain references to secrets.
     *
     * @param webhook the webhook's address, or empty
     * @param token the webhook's bearer token, or empty
     * @param service the microservice that receives a kanban, or empty
     */
    public record Target(String webhook, String token, String service) {
        /** Returns whether there is no recipient. */
        public boolean isEmpty() {
            return webhook.isEmpty() && service.isEmpty();
        }
    }

    /**
     * Returns the key for the rule's counters. The key includes the name, level, pattern and fields, so changing one of
     * them resets the counters.
     */
    String counterKey() {
        return String.join(
                "\n", name, level.name(), pattern.map(Pattern::pattern).orElse(""), fields.toString());
    }

    public boolean appliesTo(String service) {
        return sourceService.isEmpty() || sourceService.equals(service);
    }

    /** Returns whether a line matches the level, pattern and fields. Does not check the service. */
    boolean matches(LogLine line) {
        return line.level().compareTo(level) >= 0
                && VisibleText.matchesRawOrVisible(
                        LineMessage.truncate(line.text(), MAX_MATCHED_CHARS), this::matchesText);
    }

    private boolean matchesText(String text) {
        return pattern.map(regex -> regex.matcher(text).find()).orElse(true)
                && fields.entrySet().stream()
                        .allMatch(field -> LineFields.find(text, field.getKey())
                                .filter(value -> field.getValue().matches(value))
                                .isPresent());
    }
}
