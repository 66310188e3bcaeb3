package io.aion.rules;

import static java.math.BigDecimal.TEN;
import static java.math.BigDecimal.TWO;
import static java.math.BigDecimal.ZERO;

import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Follows a counter from one value to the next. A fall may be a restart, a wrap, or a wrong reading, and only the next value
 * tells which. docs/ready-made/window.md has an example of each case.
 */
final class Counter {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    // The notes: the last ordinary rise, and after a fall the value before it with what the fall has counted or may yet
    // count.
    private static final String STEP = "step";
    private static final String STEP_MILLIS = "stepMillis";
    private static final String LEVEL = "level";
    private static final String BOOKED = "booked";
    private static final String OWED = "owed";

    /**
     * What a value means.
     *
     * @param gain to add to the increase
     * @param mistake what an earlier value has added, and has now proved wrong
     * @param last to compare the next value with
     * @param notes to pass along with it
     */
    record Change(BigDecimal gain, BigDecimal mistake, Number last, Map<String, @Nullable Object> notes) {}

    private Counter() {}

    /**
     * @param millis since the value before
     * @param bits the counter's width; 0 if it does not wrap
     */
    static Change next(Number last, Map<String, @Nullable Object> notes, Number value, long millis, int bits) {
        BigDecimal rise = Decimals.of(value).subtract(Decimals.of(last));
        if (rise.signum() == 0) {
            return repeated(value, notes);
        }
        if (rise.signum() < 0) {
            return fall(last, notes, value, millis, bits);
        }
        if (notes.get(LEVEL) instanceof Number level
                && isReturn(Decimals.of(level).subtract(Decimals.of(last)), rise, notes)) {
            BigDecimal gain = Decimals.of(value).subtract(Decimals.of(level));
            return new Change(
                    gain.max(ZERO), Decimals.stored(notes, BOOKED), gain.signum() < 0 ? level : value, Map.of());
        }
        return new Change(
                rise.add(Decimals.stored(notes, OWED)),
                ZERO,
                value,
                Map.of(STEP, rise.toString(), STEP_MILLIS, millis));
    }

    /** A machine may stand after its restart, so the same value again confirms that. A 0 does not: a meter that is away reads so. */
    private static Change repeated(Number value, Map<String, @Nullable Object> notes) {
        BigDecimal owed = Decimals.stored(notes, OWED);
        if (owed.signum() == 0 || Decimals.of(value).signum() == 0) {
            return new Change(ZERO, ZERO, value, notes);
        }
        Map<String, @Nullable Object> noted = new HashMap<>(notes);
        noted.remove(OWED);
        noted.put(BOOKED, Decimals.stored(notes, BOOKED).add(owed).toString());
        return new Change(owed, ZERO, value, noted);
    }

    /** One leap makes up for the fall, and the counter does not usually leap so far. */
    private static boolean isReturn(BigDecimal fall, BigDecimal rise, Map<String, @Nullable Object> notes) {
        return atMost(fall.subtract(rise), fall.movePointLeft(2))
                && !atMost(rise, Decimals.stored(notes, STEP).multiply(TWO));
    }

    private static Change fall(Number last, Map<String, @Nullable Object> notes, Number value, long millis, int bits) {
        BigDecimal before = Decimals.of(last);
        BigDecimal fall = before.subtract(Decimals.of(value));
        BigDecimal step = Decimals.stored(notes, STEP);
        BigDecimal percent = before.abs().movePointLeft(2);
        if (isAfterSpike(before.subtract(step), step, step.subtract(fall))) {
            return new Change(step.subtract(fall), step, value, Map.of());
        }
        boolean small = atMost(fall, percent.multiply(TEN));
        if (small && atMost(fall, percent.max(TEN))) {
            return new Change(ZERO, ZERO, last, notes);
        }
        BigDecimal usual = usualRise(notes, millis);
        // A restart is more likely if it needs a usual rise, and the wrap does not.
        Optional<BigDecimal> wrap = wrap(fall, bits)
                .filter(rise ->
                        atMost(rise, usual) || !atMost(Decimals.of(value).abs(), usual));
        BigDecimal gain = wrap.orElse(small ? ZERO : Decimals.of(value).max(ZERO));
        // A window may close before the next value comes, so a large gain waits for that value.
        boolean plausible =
                (wrap.isPresent() && Decimals.of(value).signum() != 0) || atMost(gain, HUNDRED.max(step.multiply(TEN)));
        Map<String, @Nullable Object> noted = new HashMap<>(notes);
        noted.putIfAbsent(LEVEL, last);
        String key = plausible ? BOOKED : OWED;
        noted.put(key, Decimals.stored(notes, key).add(gain).toString());
        return new Change(plausible ? gain : ZERO, ZERO, value, noted);
    }

    /** The most that the last step makes likely: ten such steps, or after a gap twice its pace. */
    private static BigDecimal usualRise(Map<String, @Nullable Object> notes, long millis) {
        long steps = millis / Math.max(1, Metadata.whole(notes, STEP_MILLIS, millis));
        return HUNDRED.max(Decimals.stored(notes, STEP).multiply(BigDecimal.valueOf(Math.max(10, 2 * steps))));
    }

    /** After a long leap from a level, the counter is just above that level again. */
    private static boolean isAfterSpike(BigDecimal level, BigDecimal leap, BigDecimal above) {
        BigDecimal smaller = level.min(leap);
        return !atMost(smaller, HUNDRED) && above.signum() >= 0 && atMost(above, smaller.movePointLeft(2));
    }

    /** It is a wrap if the counter has a known width, and a step of less than a quarter of its range explains it. */
    private static Optional<BigDecimal> wrap(BigDecimal fall, int bits) {
        BigDecimal wrapped = TWO.pow(bits).subtract(fall);
        return bits > 0 && wrapped.signum() > 0 && !atMost(TWO.pow(bits - 2), wrapped)
                ? Optional.of(wrapped)
                : Optional.empty();
    }

    private static boolean atMost(BigDecimal value, BigDecimal limit) {
        return value.compareTo(limit) <= 0;
    }
}
