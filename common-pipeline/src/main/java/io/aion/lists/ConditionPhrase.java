package io.aion.lists;

import static java.util.Map.entry;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The meaning of one cell of an alarm list that says when its row rings, such as {@code Active low}, {@code HH} or
 * {@code PV < 2 bar}. Each word of the cell must be known. Otherwise the whole cell is {@link Meaning#UNKNOWN}.
 *
 * @param operand the number or {@code {tag}} in the cell, with its unit; empty if the cell has none
 */
record ConditionPhrase(Meaning meaning, String operand) {

    /** The kinds of condition. */
    enum Meaning {
        UNKNOWN(""),
        /** The cell is empty, or names a category such as "Safety". */
        NONE(""),
        DIGITAL(""),
        /** Like {@link #DIGITAL}, but a value beside it may be a bit number. */
        BIT(""),
        ANALOG(""),
        SET(""),
        CLEAR(""),
        ABOVE("high"),
        AT_LEAST("high"),
        BELOW("low"),
        AT_MOST("low"),
        EQUAL(""),
        UNEQUAL(""),
        HIGH("high"),
        LOW("low"),
        TRIP_HIGH("high"),
        TRIP_LOW("low");

        /** The side on which a value raises the alarm; empty if the condition has no direction. */
        final String side;

        Meaning(String side) {
            this.side = side;
        }

        boolean isOperator() {
            return compareTo(ABOVE) >= 0 && compareTo(UNEQUAL) <= 0;
        }

        boolean isTrip() {
            return this == TRIP_HIGH || this == TRIP_LOW;
        }
    }

    /** Enough for a tag, an operator and a second tag. It bounds the recursion of the patterns below. */
    private static final int MAX_LENGTH = 600;

    private static final Map<String, Meaning> MEANING_BY_WORD = meaningsByWord();

    /** Matches a change of state such as {@code 1 -> 0}, whose second state raises the alarm. */
    private static final Pattern TRANSITION =
            Pattern.compile("(?i)^(?:[01]|on|off|true|false|low) ?(?:-+>|→|=>|to) ?([01]|on|off|true|false|high)$");

    private static final Pattern WORDS_AND_OPERAND =
            Pattern.compile("(?is)(.*?)(?<![\\p{L}\\d.])([+-]?\\.?\\d.*|\\{.*}|true|false|on|off)");
    private static final Pattern SEPARATORS = Pattern.compile("(?U)[\\s_:().]|(?<=\\p{L})-(?=\\p{L})");
    /** Matches the leading words without a meaning of their own. "Bit 0" may be a bit number, so it stays unknown. */
    private static final Pattern LEADING_FILLER =
            Pattern.compile("^(alarm(?=when|if|on)|when|if|on|is|bei|wenn|wd|pv|value|bit(?!\\d)|tag|signal|state)+");

    private static final Pattern TRAILING_FILLER =
            Pattern.compile("(alm|alarm|limit|setpoint|edge|flanke|trigger(ed)?|input|時)+$");

    /** Parses a cell. It may name the row's own tag, in any case. */
    static ConditionPhrase of(String cell, String tag) {
        if (cell.length() > MAX_LENGTH) {
            return new ConditionPhrase(Meaning.UNKNOWN, "");
        }
        // NFKC converts Japanese full-width characters. It would also turn 10³ into 103.
        String text = Normalizer.normalize(cell.replaceAll("(?<=\\d)\\p{No}", "^"), Normalizer.Form.NFKC);
        if (text.toLowerCase(Locale.ROOT).contains(tag.toLowerCase(Locale.ROOT))) {
            text = text.replaceFirst("(?iU)(?<![\\w.])\\{?" + Pattern.quote(tag) + "}?(?![\\w.])", "");
        }
        text = TRANSITION.matcher(text.strip()).replaceFirst("$1");
        if (meaningOf(text, true) instanceof Meaning meaning) {
            return new ConditionPhrase(meaning, "");
        }
        Matcher parts = WORDS_AND_OPERAND.matcher(text);
        return parts.matches()
                        && meaningOf(parts.group(1), false) instanceof Meaning meaning
                        && (meaning.isOperator() || parts.group(1).isEmpty())
                ? new ConditionPhrase(
                        meaning,
                        Numerals.plain(parts.group(2))
                                .replaceFirst("(?i)^(true|on)$", "1")
                                .replaceFirst("(?i)^(false|off)$", "0"))
                : new ConditionPhrase(Meaning.UNKNOWN, "");
    }

    /** Returns whether the cell has an unknown word, or a number without an operator. */
    boolean isUnknown() {
        return meaning == Meaning.UNKNOWN || (!meaning.isOperator() && !operand.isEmpty());
    }

    /**
     * Returns the meaning of some words, or null if they are unknown. Words before an operand keep their end, because
     * the 5 in {@code > setpoint +5} is not the limit.
     */
    private static @Nullable Meaning meaningOf(String words, boolean isWholeCell) {
        String word = SEPARATORS.matcher(words.toLowerCase(Locale.ROOT)).replaceAll("");
        String stem = isWholeCell ? TRAILING_FILLER.matcher(word).replaceFirst("") : word;
        for (String candidate : List.of(word, stem, LEADING_FILLER.matcher(stem).replaceFirst(""))) {
            if (MEANING_BY_WORD.get(candidate) instanceof Meaning meaning) {
                // 0.0 and .1 are numbers, although they look like states without their dots.
                return words.matches("(?s).*\\.\\d.*") ? null : meaning;
            }
        }
        return null;
    }

    private static Map<String, Meaning> meaningsByWord() {
        Map<String, Meaning> meanings = new HashMap<>();
        LimitColumns.PRIORITY_BY_WORD.keySet().forEach(word -> meanings.put(word, Meaning.NONE));
        meanings.putAll(LimitColumns.indexByWord(Map.ofEntries(
                entry(Meaning.UNKNOWN, "bitstate"),
                entry(
                        Meaning.NONE,
                        " safety process system equipment machine device event status message notice notification interlock"
                                + " maintenance communication comms electrical mechanical operator quality failure shutdown"
                                + " latched latching meldung betriebsmeldung störmeldung 警報 異常 故障 警告 注意"),
                entry(Meaning.DIGITAL, "d di dig digital discrete binary bool boolean coil on/off デジタル"),
                entry(Meaning.BIT, "bit ビット"),
                entry(Meaning.ANALOG, "analog analogue ai real float アナログ"),
                entry(
                        Meaning.SET,
                        "1 true on yes set active activehigh highactive rising rise positive nonzero notzero not0 bt1 bit=1"
                                + " bit=true bit=on normallyopen wahr ein aktiv gesetzt steigend steigende steigender 立上り 立ち上がり オン"),
                entry(
                        Meaning.CLEAR,
                        "0 false off not ! zero notset activelow lowactive falling fall inverted bt0 normallyclosed falsch aus"
                                + " nicht fallend fallende fallender 立下り 立ち下がり オフ"),
                entry(
                        Meaning.ABOVE,
                        "> higher higherthan above over greater greaterthan morethan gt exceeds über größer 超過"),
                entry(
                        Meaning.AT_LEAST,
                        ">= => ≥ ≧ higherorequal greaterorequal greaterthanorequal greaterthanorequalto atleast ge 以上"),
                entry(Meaning.BELOW, "< lowerthan below under less lessthan lt unter kleiner 未満"),
                entry(
                        Meaning.AT_MOST,
                        "<= =< ≤ ≦ lowerorequal lessorequal lessthanorequal lessthanorequalto atmost le 以下"),
                entry(Meaning.EQUAL, "= == equal equals equalto eq gleich"),
                entry(Meaning.UNEQUAL, "!= <> ≠ notequal notequalto ne ungleich"))));
        meanings.putAll(LimitColumns.indexByWord(Map.of(
                Meaning.LOW, LimitColumns.HEADERS.get("low"),
                Meaning.HIGH, LimitColumns.HEADERS.get("high"),
                Meaning.TRIP_LOW, LimitColumns.HEADERS.get("trip low"),
                Meaning.TRIP_HIGH, LimitColumns.HEADERS.get("trip high"))));
        return meanings;
    }
}
