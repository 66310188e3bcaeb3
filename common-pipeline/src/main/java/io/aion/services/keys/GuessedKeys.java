package io.aion.services.keys;

import io.aion.catalog.ReadyMadeCatalog;
import io.aion.services.shape.Key;
import io.aion.services.shape.KeyHints;
import io.aion.services.shape.Shape.Group;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gives advice for keys that users expect in {@code services.yml}, but that AION does not support. These keys are
 * errors rather than warnings, because ignoring them would misroute kanban. If {@code when: bar > 180} on a mail sender
 * were ignored, for example, every reading would be mailed.
 */
final class GuessedKeys implements KeyHints {

    /** Keys that users guess for one purpose, and the advice for all of them. */
    private record Guess(String advice, List<String> keys) {
        Guess(String advice, String spaceSeparatedKeys) {
            this(advice, List.of(spaceSeparatedKeys.split(" ")));
        }
    }

    private static final Guess CONDITION = new Guess(
            "to filter kanban, route them through a rule first, as in: readyMade: {compute: {where: bar > 180}}. To send only once when a condition becomes true, use 'alarm'",
            "when if unless condition conditions filter filters where match only threshold");
    private static final Guess SCHEDULE = new Guess(
            "to run at fixed times, let a schedule rule send to the microservice, as in: readyMade: {schedule: {cron: \"0 6 * * *\"}}. To start a program at a fixed interval instead, use 'interval'",
            "schedule schedules cron crontab at timer period every daily hourly");
    private static final Guess THROTTLING = new Guess(
            "to batch or delay kanban, route them through a rule first: 'window' combines many kanban into one, and an 'alarm' rule sends only after its condition has been true for the time set in 'for'",
            "delay wait throttle debounce cooldown ratelimit maxrate rate sample batch batchsize window");
    private static final Guess ENABLING = new Guess(
            "to disable an entry, remove it or comment it out with '#'",
            "enabled enable disabled disable active paused suspend");
    private static final Guess EDGE = new Guess(
            "list the receiver in the sender's 'nextService', as in: nextService: {default: [{name: report}]}",
            "next to then target targets sendto output outputs wires from input inputs source sources subscribe trigger triggers"
                    + " route routes flow flows pipeline pipelines edges connections");
    private static final Guess FAILURE = new Guess(
            "a failed kanban goes to the dead-letter queue. To route errors elsewhere, send them with their own connection key, and list that key in 'nextService'",
            "onerror onfailure fallback deadletter");
    private static final Guess PLACEMENT = new Guess(
            "use 'targetNode' to choose where the microservice runs", "node nodename nodeselector device worker runon");
    private static final Guess RULES = new Guess(
            "define each rule as an entry of 'microservices', as in: too-high: {readyMade: {alarm: {when: bar > 180}}}",
            "rules alarms");

    /** Keys that only document an entry, and so are safe to ignore. */
    private static final List<String> DOCUMENTATION_KEYS = List.of("description", "comment", "note", "label");

    /** Words that have the same meaning inside a longer key, as in {@code runWhen} or {@code cron_expression}. */
    private static final List<String> KEYWORDS = List.of(
            "when", "if", "unless", "condition", "filter", "schedule", "cron", "throttle", "debounce", "trigger");

    private static final Pattern WORD_BOUNDARY = Pattern.compile("[-_]|(?<=[a-z])(?=[A-Z])");

    private GuessedKeys() {}

    /**
     * Creates a group (a YAML mapping with predefined keys) that rejects the guessed keys. Most other unknown keys
     * cause only a warning. The exceptions are typos of known keys, and nearly all unknown keys on a target in
     * {@code nextService}.
     */
    static Group group(String title, List<Key> keys) {
        return new Group(title, keys, false, new GuessedKeys());
    }

    @Override
    public Optional<String> advice(String name, Group group) {
        // As in Compose files, this prefix marks a key that is meant to be ignored.
        if (name.startsWith("x-")) {
            return Optional.empty();
        }
        List<String> words = WORD_BOUNDARY
                .splitAsStream(name)
                .map(word -> word.toLowerCase(Locale.ROOT))
                .toList();
        // Reduce the name to a keyword in it, or else to lower case without separators: 'rate_limit' is 'ratelimit'.
        String normalizedKey =
                words.stream().filter(KEYWORDS::contains).findFirst().orElse(String.join("", words));
        if (group == ServicesKeys.FILE) {
            return advice(normalizedKey, EDGE, SCHEDULE, RULES);
        }
        if (group == MicroserviceKeys.MICROSERVICE) {
            return advice(normalizedKey, CONDITION, SCHEDULE, THROTTLING, ENABLING, EDGE, FAILURE, PLACEMENT)
                    .or(() -> Optional.of("write it below 'readyMade'")
                            .filter(_ -> ReadyMadeCatalog.names().contains(name)));
        }
        if (group != MicroserviceKeys.NEXT_SERVICE || DOCUMENTATION_KEYS.contains(normalizedKey)) {
            return Optional.empty();
        }
        // On a target in 'nextService', reject every other unknown key too, because it is probably meant to affect
        // routing.
        return advice(normalizedKey, CONDITION, SCHEDULE, THROTTLING, ENABLING, FAILURE)
                .or(() -> Optional.of(
                        "a 'nextService' entry has only name, pattern, device and priority; use a 'compute' rule to change fields"
                                + " or choose the connection key"));
    }

    @Override
    public Optional<String> placementHint(String name, boolean isMapping, Group group) {
        Optional<String> ownerHint = ServicesKeys.GROUPS.stream()
                .filter(other -> other != group
                        && other.keys().stream().anyMatch(key -> key.name().equals(name)))
                .map(other -> "it belongs to " + other.title() + "; check the indentation")
                .findFirst();
        if (ownerHint.isEmpty() && group == ServicesKeys.FILE && isMapping) {
            return Optional.of("indent microservices below 'microservices:'");
        }
        return ownerHint;
    }

    private static Optional<String> advice(String key, Guess... guesses) {
        return List.of(guesses).stream()
                .filter(guess -> guess.keys().contains(key))
                .map(Guess::advice)
                .findFirst();
    }
}
