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
 * Warns if a change of {@code services.yml} discards the stored state of a rule. A rule is a processing step built into
 * AION. Its state consists of alarms, open time windows, or the fields that it remembers with {@code keep}. The setting
 * {@code by} names a field, and the rule has separate state for each value of that field.
 *
 * <p>This class compares only the two files, so it warns even if the rule has not stored anything yet.
 */
public final class StateLoss {

    private static final String RECOVERABLE_HINT = "AION keeps this state for " + RuleState.UNUSED_RETENTION_DAYS
            + " days, and a rollback within that time restores it";
    private static final String UNRECOVERABLE_HINT = "a rollback does not restore these alarms";

    private StateLoss() {}

    /** Returns a warning for each rule that loses state. */
    public static List<Fault> warnings(ServicesFile before, ServicesFile after) {
        // Maps each name in the old file to the same microservice in the new file, following renames.
        Map<String, Microservice> successors =
                new HashMap<>(after.withRenamesOf(before).servicesByFormerName());
        successors.putAll(after.microservices());
        return before.microservices().values().stream()
                .filter(rule -> rule.isRule() && !describeState(rule).isEmpty())
                .flatMap(rule -> findLoss(rule, successors.get(rule.name())).stream())
                .toList();
    }

    /**
     * Returns a warning if a rule is removed, changes its kind, changes the {@code by} of its kept fields, clears its
     * alarms, drops a kept field, or loses instances.
     *
     * @param newRule the rule in the new file, or null if it is removed. The warning then points to line 1
     */
    private static Optional<Fault> findLoss(Microservice oldRule, @Nullable Microservice newRule) {
        String stateDescription = describeState(oldRule);
        if (newRule == null) {
            return warning(
                    1,
                    oldRule,
                    "is removed with its " + stateDescription,
                    RECOVERABLE_HINT + ". To rename the rule instead, write renamedFrom: " + oldRule.name());
        }
        if (!newRule.isRule()
                || !stateDescription.equals(describeState(newRule))
                || (!keptFields(oldRule).isEmpty() && settingDiffers(oldRule, newRule, "by"))) {
            return warning(newRule.line(), newRule, "restarts without its " + stateDescription, RECOVERABLE_HINT);
        }
        // An alarm rule clears its alarms if `by` or `time` changes, or if it gains or loses a kind of condition
        // (`when` or `limits`). Editing an existing condition needs no warning.
        if (oldRule.has(Trait.RAISES_ALARMS)
                && (settingDiffers(oldRule, newRule, "by")
                        || settingDiffers(oldRule, newRule, "time")
                        || Stream.of("when", "limits")
                                .anyMatch(key -> oldRule.hasSetting(key) != newRule.hasSetting(key)))) {
            return warning(newRule.line(), newRule, "clears its " + stateDescription, UNRECOVERABLE_HINT);
        }
        List<String> droppedFields = keptFields(oldRule).stream()
                .filter(field -> !keptFields(newRule).contains(field))
                .toList();
        if (!droppedFields.isEmpty()) {
            return warning(
                    newRule.line(),
                    newRule,
                    "loses the values that 'keep' has stored for these fields: " + String.join(", ", droppedFields),
                    RECOVERABLE_HINT);
        }
        // A lower scale removes instances together with their state. A window rule loses nothing, because the open
        // windows of a removed instance still close normally.
        return newRule.scale() < oldRule.scale() && !newRule.isWindow()
                ? warning(
                        newRule.line(),
                        newRule,
                        "loses the " + stateDescription + " of the removed instances, because its scale drops to "
                                + newRule.scale(),
                        RECOVERABLE_HINT)
                : Optional.empty();
    }

    /** Describes the state of a rule, or returns an empty string if it has none worth a warning. */
    private static String describeState(Microservice rule) {
        if (rule.has(Trait.RAISES_ALARMS)) {
            return "raised and shelved alarms";
        }
        return rule.isWindow() ? "open windows" : keptFields(rule).isEmpty() ? "" : "stored 'keep' values";
    }

    private static List<String> keptFields(Microservice rule) {
        return rule.settings().get("keep") instanceof Map<?, ?> keep
                ? keep.keySet().stream().map(Object::toString).toList()
                : List.of();
    }

    private static boolean settingDiffers(Microservice oldRule, Microservice newRule, String setting) {
        return !Objects.equals(
                oldRule.settings().get(setting), newRule.settings().get(setting));
    }

    private static Optional<Fault> warning(int line, Microservice rule, String loss, String hint) {
        return Optional.of(Fault.warning(line, "with this change, the rule '" + rule.name() + "' " + loss, hint));
    }
}
