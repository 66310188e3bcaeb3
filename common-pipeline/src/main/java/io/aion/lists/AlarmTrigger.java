package io.aion.lists;

import io.aion.lists.ConditionPhrase.Meaning;
import io.aion.rules.LimitTerms.Comparison;
import io.aion.rules.TagPath;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides when a row of an alarm list rings, from its condition, its limit and its name. If these cells leave a doubt,
 * the row has an error.
 */
final class AlarmTrigger {

    /** Matches the unit after a number, as in {@code 80 °C} or {@code 5 bar}. */
    private static final Pattern UNIT_SUFFIX = Pattern.compile("(?<=\\d)( ?[%°]| \\p{L})\\S*$");

    private static final Pattern LEVEL_SUFFIX =
            Pattern.compile("(?i)[._-](hh?|ll?|hi_?hi|lo_?lo|high_?high|low_?low|hi|lo|high|low)(?:_?alm|_?alarm)?$");

    /**
     * Whether no cell says when the row rings. The author may have said it in a text, or in an ignored column. A bit of
     * a word needs no condition.
     */
    boolean isUnstated;

    /** The cell under a header such as "Type" that is not a condition, and has no effect. Empty if there is none. */
    final String ignoredType;

    private final Map<String, String> cells;
    private final Consumer<String> errors;
    private final Consumer<String> warnings;
    private final String tag;
    private final String modeCell;
    private final ConditionPhrase mode;

    /**
     * Creates the decision for a row, given as its cells by column key.
     *
     * @param mayBeCategory whether the column of the condition may also hold a data type or a category
     */
    AlarmTrigger(Map<String, String> cells, boolean mayBeCategory, Consumer<String> errors, Consumer<String> warnings) {
        this.cells = cells;
        this.errors = errors;
        this.warnings = warnings;
        tag = cells.getOrDefault("tag", "");
        modeCell = cells.getOrDefault("mode", "");
        // Only capitals mean a normally open or closed contact. "No" may be an answer.
        ConditionPhrase phrase = ConditionPhrase.of(
                modeCell.replaceFirst("^N[./]?O\\.?$", "true").replaceFirst("^N[./]?C\\.?$", "false"), tag);
        boolean isUnclear = phrase.isUnknown()
                || (phrase.meaning() == Meaning.LOW && !cells.containsKey("limit") && !cells.containsKey("value"));
        ignoredType = mayBeCategory && isUnclear ? modeCell : "";
        mode = ignoredType.isEmpty() ? phrase : new ConditionPhrase(Meaning.NONE, "");
    }

    /**
     * Copies the row's limit into the matching low or high column, and returns its comparison. For example, the
     * condition "above" with the limit 80 sets {@code high} to 80. After an error, no such column is set.
     *
     * @param needsLimit whether a row without a limit is invalid, instead of being a bit alarm
     */
    Comparison copyLimitToColumn(boolean needsLimit) {
        // Weintek HMIs export a bit alarm with the mode "bt: 1", and with a trigger value that must be ignored.
        String cell =
                modeCell.matches("(?i)bt\\W*[01]") ? "" : cells.getOrDefault("limit", cells.getOrDefault("value", ""));
        ConditionPhrase limit = ConditionPhrase.of(cell, tag);
        if (limit.meaning() == Meaning.SET || limit.meaning() == Meaning.CLEAR) {
            limit = new ConditionPhrase(Meaning.NONE, limit.meaning() == Meaning.SET ? "1" : "0");
        }
        boolean hasOperator = limit.meaning().isOperator();
        if (mode.meaning().isOperator() && !mode.operand().isEmpty()) {
            return hasOperator
                            && !(limit.meaning() == mode.meaning()
                                    && number(limit).equals(number(mode)))
                    ? contradiction(cell)
                    : compare(mode.meaning(), mode);
        }
        if (mode.isUnknown() && !hasOperator) {
            return unknownCondition();
        }
        if (cell.isEmpty()) {
            return needsLimit ? missingNumber() : bitAlarm();
        }
        if (limit.operand().isEmpty()) {
            return error("the limit '" + cell + "' is not a number (examples of valid limits: '> 80', '= 5')");
        }
        if (!hasOperator) {
            // A boolean rings at these limits, but a number must pass them.
            if (!mode.meaning().isOperator() && (mode.meaning().side + limit.operand()).matches("high1|low0")) {
                warnings.accept(
                        "the condition '" + modeCell + "' with the limit " + cell + " never raises an alarm if '" + tag
                                + "' is a flag sent as the number 0 or 1 (write =, > or < before the limit)");
            }
            return mode.meaning().isOperator() || !mode.meaning().side.isEmpty()
                    ? compare(mode.meaning(), limit)
                    : withoutDirection(limit);
        }
        if (mode.isUnknown()) {
            warnings.accept("AION does not understand the condition '" + modeCell
                    + "', so the alarm uses only the limit '" + cell + "'");
        }
        String side = limit.meaning().side;
        return side.isEmpty() || mode.meaning().side.isEmpty() || side.equals(mode.meaning().side)
                ? compare(limit.meaning(), limit)
                : contradiction(cell);
    }

    /** Handles a row without a limit, which rings while its tag differs from 0, or equals 0 if it is inverted. */
    private Comparison bitAlarm() {
        if (mode.meaning() == Meaning.LOW) { // "active low", or a switch that is true at a low level
            return unknownCondition();
        }
        if (mode.meaning().isOperator() || mode.meaning() == Meaning.ANALOG) {
            return missingNumber();
        }
        if (cells.get("polarity") instanceof String cell && mode.meaning() != Meaning.CLEAR) {
            warnings.accept("AION ignores the polarity '" + cell + "', so the alarm is raised while '" + tag
                    + "' is true (to change that, add a column 'Condition' with a value such as '= 0' or '> 80')");
        }
        isUnstated = mode.meaning() != Meaning.SET
                && mode.meaning() != Meaning.CLEAR
                && TagPath.of(tag).word() == null;
        cells.put("high", "0");
        return mode.meaning() == Meaning.CLEAR ? Comparison.EQUAL : Comparison.UNEQUAL;
    }

    /** Handles a number for which neither cell gives a direction. */
    private Comparison withoutDirection(ConditionPhrase limit) {
        String number = limit.operand();
        boolean isState = number.matches("[01]");
        boolean isValue = !cells.containsKey("limit");
        Meaning kind = mode.meaning();
        if ((kind == Meaning.SET && !number.equals("1")) || (kind == Meaning.CLEAR && !number.equals("0"))) {
            return contradiction(number);
        }
        if (kind == Meaning.BIT && !isState) {
            return error("the number " + number + " with the condition '" + modeCell
                    + "' is ambiguous: it may be a mask, or a bit number counted from 0 or from 1 (remove"
                    + " it, and append the zero-based bit number to the tag, as in '" + tag + " bit 2')");
        }
        String name = cells.getOrDefault("name", tag);
        // A tag such as TANK_LL with the limit 1 is the alarm's own bit, and not the level of the tank.
        boolean isAlarmBit = isState
                && kind != Meaning.ANALOG
                && (isValue
                        || LEVEL_SUFFIX.matcher(tag).find()
                        || TagPath.of(tag).word() != null);
        Matcher suffix = LEVEL_SUFFIX.matcher(name);
        // In a tag, a single letter may also mean "left", or one half of a double word.
        if ((kind == Meaning.NONE || kind == Meaning.ANALOG)
                && !isAlarmBit
                && suffix.find()
                && (suffix.group(1).length() > 1 || !name.equals(tag))) {
            if (isValue) {
                warnings.accept("the name '" + name + "' ends in a level such as HI or LO, so AION reads " + number
                        + " as a limit, not as a fault code (to match exactly this value, write = " + number + ")");
            }
            compare(ConditionPhrase.of(suffix.group(1), tag).meaning(), limit);
            return Comparison.NAMED_LEVEL;
        }
        if (kind == Meaning.ANALOG || !(isValue ? number.matches("[+-]?\\d+([.,]00?)?") : isState)) {
            return error(noDirection(number));
        }
        cells.put("high", number);
        return isValue && kind != Meaning.BIT ? Comparison.ASSUMED_CODE : Comparison.ASSUMED_BIT;
    }

    /** Returns the message for a limit that does not say which values raise the alarm. */
    static String noDirection(String number) {
        return "the limit '%1$s' has no comparison operator (write > %1$s, < %1$s or = %1$s)".formatted(number);
    }

    private Comparison compare(Meaning meaning, ConditionPhrase limit) {
        String level = meaning.isTrip() || mode.meaning().isTrip() ? "trip " : "";
        cells.put(level + (meaning.side.isEmpty() ? "high" : meaning.side), number(limit));
        return switch (meaning) {
            case AT_LEAST, AT_MOST -> Comparison.AT_OR_BEYOND;
            case EQUAL -> Comparison.EQUAL;
            case UNEQUAL -> Comparison.UNEQUAL;
            default -> Comparison.BEYOND;
        };
    }

    private static String number(ConditionPhrase phrase) {
        return UNIT_SUFFIX.matcher(phrase.operand()).replaceFirst("");
    }

    private Comparison unknownCondition() {
        return error("AION does not understand the condition '" + modeCell
                + "' (examples of valid conditions: 'true', 'false', '> 80', '= 5')");
    }

    private Comparison missingNumber() {
        return error("the row has no number to compare with (add a limit such as '> 80' or '= 5')");
    }

    private Comparison contradiction(String limit) {
        return error("the condition '" + modeCell + "' contradicts the limit '" + limit + "' (correct one of them)");
    }

    private Comparison error(String message) {
        errors.accept(message);
        return Comparison.BEYOND;
    }
}
