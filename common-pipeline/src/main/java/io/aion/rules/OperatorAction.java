package io.aion.rules;

import io.aion.kanban.Kanban;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a person does to a rule. It is a kanban in the rule's own queue, so it survives a kill, keeps its place among the readings,
 * and is in the log for a trial.
 *
 * @param by the field of {@code by} with its value; empty for a rule without {@code by}
 * @param since of the alarm that was seen. If that has been raised anew meanwhile, it stays unseen. Empty for any
 * @param user empty if unknown
 * @param millis for how long to shelve
 * @param reason why it is shelved
 */
public record OperatorAction(Kind kind, Map<String, Object> by, String since, String user, long millis, String reason) {

    /** The longest time for which an alarm can be shelved. After that, it should be corrected or forgotten. */
    public static final Duration MAX_SHELVED = Duration.ofDays(30);

    private static final String FIELD = "aion-operator";

    /** {@link #FORGET} is for each rule with {@code by}, and the others are for alarms. */
    public enum Kind {
        SEEN,
        SHELVE,
        UNSHELVE,
        FORGET;

        /** The one with this word in lower case. */
        public static Optional<Kind> of(String word) {
            return Stream.of(values()).filter(kind -> kind.word().equals(word)).findFirst();
        }

        private String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The kanban to send by hand. The value of {@code by} stands where readings have it, so that an erasure finds it. */
    public Kanban kanban() {
        return Kanban.of(Metadata.with(
                Metadata.nested(by),
                FIELD,
                new TreeMap<>(Map.of(
                        "action", kind.word(), "since", since, "user", user, "millis", millis, "reason", reason))));
    }

    /** Empty for a reading. What a microservice sends is always a reading: its fields may come from anybody on the network. */
    static Optional<OperatorAction> of(RuleInput input, Series series) {
        Map<String, @Nullable Object> fields = Metadata.object(input.metadata().get(FIELD));
        if (fields.isEmpty() || !input.sender().isEmpty()) {
            return Optional.empty();
        }
        Kind kind = Kind.of(text(fields, "action"))
                .orElseThrow(() -> new Refusal(FIELD + ".action is not seen, shelve, unshelve or forget"));
        long millis = Math.clamp(Metadata.whole(fields, "millis", 0), 0, MAX_SHELVED.toMillis());
        return Optional.of(new OperatorAction(
                kind,
                series.group(input.metadata()),
                text(fields, "since"),
                text(fields, "user"),
                millis,
                text(fields, "reason")));
    }

    boolean forgets(Map<String, ? extends @Nullable Object> group) {
        return kind == Kind.FORGET && means(by, group);
    }

    /** Whether a person who names this value of {@code by} means that group. One who types 7 means the number as well as the text. */
    public static boolean means(Map<String, Object> by, Map<String, ? extends @Nullable Object> group) {
        return by.entrySet().stream()
                .allMatch(own -> group.get(own.getKey()) instanceof Object value
                        && Metadata.text(value).equals(Metadata.text(own.getValue())));
    }

    private static String text(Map<String, @Nullable Object> fields, String key) {
        return Objects.toString(fields.get(key), "");
    }
}
