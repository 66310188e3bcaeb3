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
final class CounterIncrease {

    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    // The keys of the state that is kept between calls.
    private static final String LAST_RISE_KEY = "step";
    private static final String LAST_RISE_MILLIS_KEY = "stepMillis";
    private static final String VALUE_BEFORE_FALL_KEY = "level";
    private static final String GAIN_SINCE_FALL_KEY = "booked";
    private static final String UNCONFIRMED_GAIN_KEY = "owed";

    /**
     * The effect of one value.
     *
     * @param gain the amount to add to the increase
     * @param overcount an amount that an earlier value added and that has now proved wrong
     * @param baseline the value to compare the next one with
     * @param state the state to pass to the next call
     */
    record Change(BigDecimal gain, BigDecimal overcount, Number baseline, Map<String, @Nullable Object> state) {}

    private CounterIncrease() {}

    /** Returns whether a counter that has been rising stands still, or rises by at most twice its last step. */
    static boolean isUsualStep(Number previous, Map<String, @Nullable Object> state, Number value) {
        BigDecimal rise = Decimals.of(value).subtract(Decimals.of(previous));
        return state.containsKey(LAST_RISE_KEY)
                && rise.signum() >= 0
                && rise.compareTo(Decimals.readStored(state, LAST_RISE_KEY).multiply(BigDecimal.TWO)) <= 0;
    }

    /**
     * Processes the next value.
     *
     * @param elapsedMillis the time since the previous value
     * @param bitWidth the width of the counter, or 0 if it does not wrap
     */
    static Change next(
            Number previous, Map<String, @Nullable Object> state, Number value, long elapsedMillis, int bitWidth) {
        BigDecimal rise = Decimals.of(value).subtract(Decimals.of(previous));
        if (rise.signum() == 0) {
            return handleRepeat(value, state);
        }
        if (rise.signum() < 0) {
            return handleFall(previous, state, value, elapsedMillis, bitWidth);
        }
        if (state.get(VALUE_BEFORE_FALL_KEY) instanceof Number valueBeforeFall
                && isRebound(Decimals.of(valueBeforeFall).subtract(Decimals.of(previous)), rise, state)) {
            // The fall was a bad reading. Count from the value before it, and take back the gain counted since.
            BigDecimal gain = Decimals.of(value).subtract(Decimals.of(valueBeforeFall));
            return new Change(
                    gain.max(ZERO),
                    Decimals.readStored(state, GAIN_SINCE_FALL_KEY),
                    gain.signum() < 0 ? valueBeforeFall : value,
                    Map.of());
        }
        return new Change(
                rise.add(Decimals.readStored(state, UNCONFIRMED_GAIN_KEY)),
                ZERO,
                value,
                Map.of(LAST_RISE_KEY, rise.toString(), LAST_RISE_MILLIS_KEY, elapsedMillis));
    }

    /**
     * Handles a repeated value. The repetition confirms a preceding reset, since a machine may be idle after a reset. A
     * repeated 0 confirms nothing, because a disconnected meter also reads 0.
     */
    private static Change handleRepeat(Number value, Map<String, @Nullable Object> state) {
        BigDecimal unconfirmedGain = Decimals.readStored(state, UNCONFIRMED_GAIN_KEY);
        if (unconfirmedGain.signum() == 0 || Decimals.of(value).signum() == 0) {
            return new Change(ZERO, ZERO, value, state);
        }
        Map<String, @Nullable Object> updated = new HashMap<>(state);
        updated.remove(UNCONFIRMED_GAIN_KEY);
        updated.put(
                GAIN_SINCE_FALL_KEY,
                Decimals.readStored(state, GAIN_SINCE_FALL_KEY)
                        .add(unconfirmedGain)
                        .toString());
        return new Change(unconfirmedGain, ZERO, value, updated);
    }

    /**
     * Returns whether the preceding decrease was a bad reading: this rise undoes at least 99 % of it, and is more than
     * twice the last normal rise.
     */
    private static boolean isRebound(BigDecimal fall, BigDecimal rise, Map<String, @Nullable Object> state) {
        return isAtMost(fall.subtract(rise), fall.movePointLeft(2))
                && !isAtMost(rise, Decimals.readStored(state, LAST_RISE_KEY).multiply(TWO));
    }

    /** Classifies a decrease as the end of a spike, as jitter, as a wraparound or as a reset. */
    private static Change handleFall(
            Number previous, Map<String, @Nullable Object> state, Number value, long elapsedMillis, int bitWidth) {
        BigDecimal previousValue = Decimals.of(previous);
        BigDecimal fall = previousValue.subtract(Decimals.of(value));
        BigDecimal lastRise = Decimals.readStored(state, LAST_RISE_KEY);
        BigDecimal onePercent = previousValue.abs().movePointLeft(2);
        if (isAfterSpike(previousValue.subtract(lastRise), lastRise, lastRise.subtract(fall))) {
            // The last rise was a bad reading. Take it back, and count only the rise above the value before it.
            return new Change(lastRise.subtract(fall), lastRise, value, Map.of());
        }
        // A fall of up to 10 % is not a reset. If it is also within 1 % or 10 counts, it is jitter and is ignored.
        boolean isSmallFall = isAtMost(fall, onePercent.multiply(TEN));
        if (isSmallFall && isAtMost(fall, onePercent.max(TEN))) {
            return new Change(ZERO, ZERO, previous, state);
        }
        BigDecimal maxRise = maxPlausibleRise(state, elapsedMillis);
        // Prefer a reset over a wraparound if only the reset implies a normal rise.
        Optional<BigDecimal> wrappedRise = riseIfWrapped(fall, bitWidth)
                .filter(rise ->
                        isAtMost(rise, maxRise) || !isAtMost(Decimals.of(value).abs(), maxRise));
        // After a reset, the counter has risen from 0 to its current value.
        BigDecimal gain =
                wrappedRise.orElse(isSmallFall ? ZERO : Decimals.of(value).max(ZERO));
        // Defer a large gain until the next value confirms it. Otherwise the caller might send its total before the
        // gain could be corrected. A gain is large if it exceeds both 100 and ten times the last rise. A wraparound to
        // a value other than 0 is never deferred.
        boolean isPlausible = (wrappedRise.isPresent() && Decimals.of(value).signum() != 0)
                || isAtMost(gain, HUNDRED.max(lastRise.multiply(TEN)));
        Map<String, @Nullable Object> updated = new HashMap<>(state);
        updated.putIfAbsent(VALUE_BEFORE_FALL_KEY, previous);
        String key = isPlausible ? GAIN_SINCE_FALL_KEY : UNCONFIRMED_GAIN_KEY;
        updated.put(key, Decimals.readStored(state, key).add(gain).toString());
        return new Change(isPlausible ? gain : ZERO, ZERO, value, updated);
    }

    /**
     * Returns the largest plausible rise. That is the maximum of 100, ten times the last rise, and twice the rise that
     * the last rate would give in this time.
     */
    private static BigDecimal maxPlausibleRise(Map<String, @Nullable Object> state, long elapsedMillis) {
        long elapsedIntervals =
                elapsedMillis / Math.max(1, Metadata.getLong(state, LAST_RISE_MILLIS_KEY, elapsedMillis));
        return HUNDRED.max(Decimals.readStored(state, LAST_RISE_KEY)
                .multiply(BigDecimal.valueOf(Math.max(10, 2 * elapsedIntervals))));
    }

    /**
     * Returns whether the counter has fallen back to the value from which it jumped. That value and the jump must both
     * exceed 100.
     *
     * @param excess how far the counter now lies above that value; at most 1 % of the value or of the jump, whichever is
     *     smaller
     */
    private static boolean isAfterSpike(BigDecimal valueBeforeJump, BigDecimal jump, BigDecimal excess) {
        BigDecimal smaller = valueBeforeJump.min(jump);
        return !isAtMost(smaller, HUNDRED) && excess.signum() >= 0 && isAtMost(excess, smaller.movePointLeft(2));
    }

    /**
     * Returns the rise if a decrease is a wraparound. That requires a known width and a rise of less than a quarter of
     * the range.
     */
    private static Optional<BigDecimal> riseIfWrapped(BigDecimal fall, int bitWidth) {
        BigDecimal rise = TWO.pow(bitWidth).subtract(fall);
        return bitWidth > 0 && rise.signum() > 0 && !isAtMost(TWO.pow(bitWidth - 2), rise)
                ? Optional.of(rise)
                : Optional.empty();
    }

    private static boolean isAtMost(BigDecimal value, BigDecimal limit) {
        return value.compareTo(limit) <= 0;
    }
}
