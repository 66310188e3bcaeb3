package io.aion.services.change;

import io.aion.catalog.Trait;
import io.aion.rules.RuleState;
import io.aion.services.Fault;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Warns if a change of {@code services.yml} discards the stored state of a rule, a processing step built into AION.
 * That state is its alarms, its open time windows, or the fields that it remembers with {@code keep}. A rule has
 * separate state for each value of the field that its setting {@code by} names.
 *
 * <p>Only the two files are compared, so this class also warns if the state is empty.
 */
public final class StateLoss {

    private static final String KEPT_HINT =
            "AION keeps them for " + RuleState.KEPT_DAYS + " days, and a rollback brings them back";
    private static final String LOST_HINT = "a rollback does not bring them back";

    private StateLoss() {}

    /** Returns a warning for each rule that loses state. */
    public static List<Fault> warnings(ServicesFile before, ServicesFile after) {
        // Maps each name in the old file to the same microservice in the new file, following renames.
        Map<String, Microservice> successors =
                new HashMap<>(after.following(before).renamed());
        successors.putAll(after.microservices());
        return before.microservices().values().stream()
                .filter(rule -> rule.isRule() && !describeState(rule).isEmpty())
                .flatMap(rule -> loss(rule, successors.get(rule.name())).stream())
                .toList();
    }

    /**
     * Returns a warning if a rule is removed, changes its kind or its {@code by}, clears its alarms, keeps fewer
     * fields, or loses instances.
     *
     * @param next the rule in the new file, or null if it is removed. The warning then points to line 1
     */
    private static Optional<Fault> loss(Microservice old, @Nullable Microservice next) {
        String contents = describeState(old);
        if (next == null) {
            return warning(
                    1,
                    old,
                    "is removed with its " + contents,
                    KEPT_HINT + ". For a new name, write renamedFrom: " + old.name());
        }
        if (!next.isRule()
                || !contents.equals(describeState(next))
                || (!keptFields(old).isEmpty() && differ(old, next, "by"))) {
            return warning(next.line(), next, "begins anew, without its " + contents, KEPT_HINT);
        }
        // An alarm rule clears its alarms if `by` or `time` changes, or if it gains or loses a kind of condition
        // (`when` or `limits`). Editing an existing condition needs no warning.
        if (old.has(Trait.RAISES_ALARMS)
                && (differ(old, next, "by")
                        || differ(old, next, "time")
                        || Stream.of("when", "limits")
                                .anyMatch(key -> settings(old).containsKey(key)
                                        != settings(next).containsKey(key)))) {
            return warning(next.line(), next, "clears its " + contents, LOST_HINT);
        }
        List<String> dropped = keptFields(old).stream()
                .filter(field -> !keptFields(next).contains(field))
                .toList();
        if (!dropped.isEmpty()) {
            return warning(next.line(), next, "forgets the kept values of " + String.join(", ", dropped), KEPT_HINT);
        }
        // A lower scale removes instances together with their state. A window rule loses nothing, because the open
        // windows of a removed instance still close normally.
        return next.scale() < old.scale() && !next.isWindow()
                ? warning(
                        next.line(), next, "loses the " + contents + " of each number above " + next.scale(), KEPT_HINT)
                : Optional.empty();
    }

    /** Describes the state of a rule, or returns an empty string if it has none worth a warning. */
    private static String describeState(Microservice rule) {
        if (rule.has(Trait.RAISES_ALARMS)) {
            return "raised and shelved alarms";
        }
        return rule.isWindow() ? "open windows" : keptFields(rule).isEmpty() ? "" : "kept fields";
    }

    private static List<String> keptFields(Microservice rule) {
        return settings(rule).get("keep") instanceof Map<?, ?> keep
                ? keep.keySet().stream().map(Object::toString).toList()
                : List.of();
    }

    private static boolean differ(Microservice old, Microservice next, String setting) {
        return !Objects.equals(settings(old).get(setting), settings(next).get(setting));
    }

    private static Map<String, Object> settings(Microservice rule) {
        return rule.readyMade().orElseThrow().settings();
    }

    private static Optional<Fault> warning(int line, Microservice rule, String loss, String hint) {
        return Optional.of(Fault.warning(line, "the rule '" + rule.name() + "' " + loss, hint));
    }
}
