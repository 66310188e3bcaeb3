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
 * Computes the increase of a machine's counter from one value to the next. A decrease may be a reset (500, 0, 3), a
 * wraparound (65530, 4) or a bad reading (500, 0, 503). Often only the following value reveals which, so a gain may be
 * deferred or corrected later. docs/ready-made/window.md has more examples.
 */
final class Counter {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    // The keys of the state that is kept between calls.
    private static final String STEP = "step";
    private static final String STEP_MILLIS = "stepMillis";
    private static final String LEVEL = "level";
    private static final String COUNTED = "booked";
    private static final String PENDING = "owed";

    /**
     * The effect of one value.
     *
     * @param gain the amount to add to the increase
     * @param mistake an amount that an earlier value added and that has now proved wrong
     * @param last the value to compare the next one with
     * @param notes the state to pass to the next call
     */
    record Change(BigDecimal gain, BigDecimal mistake, Number last, Map<String, @Nullable Object> notes) {}

    private Counter() {}

    /**
     * Processes the next value.
     *
     * @param millis the time since the previous value
     * @param bits the width of the counter, or 0 if it does not wrap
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
                && isRebound(Decimals.of(level).subtract(Decimals.of(last)), rise, notes)) {
            // The fall was a bad reading. Count from the value before it, and take back the gain counted since.
            BigDecimal gain = Decimals.of(value).subtract(Decimals.of(level));
            return new Change(
                    gain.max(ZERO), Decimals.stored(notes, COUNTED), gain.signum() < 0 ? level : value, Map.of());
        }
        return new Change(
                rise.add(Decimals.stored(notes, PENDING)),
                ZERO,
                value,
                Map.of(STEP, rise.toString(), STEP_MILLIS, millis));
    }

    /**
     * Handles a repeated value. It confirms a preceding reset, since a machine may be idle after a reset. A repeated 0
     * confirms nothing, because a disconnected meter also reads 0.
     */
    private static Change repeated(Number value, Map<String, @Nullable Object> notes) {
        BigDecimal pending = Decimals.stored(notes, PENDING);
        if (pending.signum() == 0 || Decimals.of(value).signum() == 0) {
            return new Change(ZERO, ZERO, value, notes);
        }
        Map<String, @Nullable Object> updated = new HashMap<>(notes);
        updated.remove(PENDING);
        updated.put(COUNTED, Decimals.stored(notes, COUNTED).add(pending).toString());
        return new Change(pending, ZERO, value, updated);
    }

    /**
     * Returns whether the preceding decrease was a bad reading: this rise undoes at least 99 % of it, and is more than
     * twice the last normal rise.
     */
    private static boolean isRebound(BigDecimal fall, BigDecimal rise, Map<String, @Nullable Object> notes) {
        return atMost(fall.subtract(rise), fall.movePointLeft(2))
                && !atMost(rise, Decimals.stored(notes, STEP).multiply(TWO));
    }

    /** Classifies a decrease as the end of a spike, as jitter, as a wraparound or as a reset. */
    private static Change fall(Number last, Map<String, @Nullable Object> notes, Number value, long millis, int bits) {
        BigDecimal before = Decimals.of(last);
        BigDecimal fall = before.subtract(Decimals.of(value));
        BigDecimal step = Decimals.stored(notes, STEP);
        BigDecimal onePercent = before.abs().movePointLeft(2);
        if (isAfterSpike(before.subtract(step), step, step.subtract(fall))) {
            // The last rise was a bad reading. Take it back, and count only the rise above the value before it.
            return new Change(step.subtract(fall), step, value, Map.of());
        }
        // A fall of up to 10 % is not a reset. If it is also within 1 % or 10 counts, it is jitter and is ignored.
        boolean small = atMost(fall, onePercent.multiply(TEN));
        if (small && atMost(fall, onePercent.max(TEN))) {
            return new Change(ZERO, ZERO, last, notes);
        }
        BigDecimal usual = usualRise(notes, millis);
        // Prefer a reset over a wraparound if only the reset implies a normal rise.
        Optional<BigDecimal> wrap = wrap(fall, bits)
                .filter(rise ->
                        atMost(rise, usual) || !atMost(Decimals.of(value).abs(), usual));
        // After a reset, the counter has risen from 0 to its current value.
        BigDecimal gain = wrap.orElse(small ? ZERO : Decimals.of(value).max(ZERO));
        // Defer a large gain until the next value confirms it. Otherwise the caller might send its total before the
        // gain could be corrected.
        boolean plausible =
                (wrap.isPresent() && Decimals.of(value).signum() != 0) || atMost(gain, HUNDRED.max(step.multiply(TEN)));
        Map<String, @Nullable Object> updated = new HashMap<>(notes);
        updated.putIfAbsent(LEVEL, last);
        String key = plausible ? COUNTED : PENDING;
        updated.put(key, Decimals.stored(notes, key).add(gain).toString());
        return new Change(plausible ? gain : ZERO, ZERO, value, updated);
    }

    /**
     * Returns the largest plausible rise. That is the maximum of 100, ten times the last rise, and twice the rise that
     * the last rate would give in this time.
     */
    private static BigDecimal usualRise(Map<String, @Nullable Object> notes, long millis) {
        long steps = millis / Math.max(1, Metadata.getLong(notes, STEP_MILLIS, millis));
        return HUNDRED.max(Decimals.stored(notes, STEP).multiply(BigDecimal.valueOf(Math.max(10, 2 * steps))));
    }

    /**
     * Returns whether the counter has fallen back to the value from which it jumped. That value and the jump must both
     * exceed 100.
     *
     * @param above how far the counter now lies above that value; at most 1 % of the value or of the jump, whichever is
     *     smaller
     */
    private static boolean isAfterSpike(BigDecimal level, BigDecimal jump, BigDecimal above) {
        BigDecimal smaller = level.min(jump);
        return !atMost(smaller, HUNDRED) && above.signum() >= 0 && atMost(above, smaller.movePointLeft(2));
    }

    /**
     * Returns the rise if a decrease is a wraparound. That requires a known width and a rise of less than a quarter of
     * the range.
     */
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
