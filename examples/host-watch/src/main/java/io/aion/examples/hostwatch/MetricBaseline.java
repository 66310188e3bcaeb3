package io.aion.examples.hostwatch;

/**
 * Learns the baseline of one metric, as an exponentially weighted mean and variance. The update follows T. Finch,
 * "Incremental calculation of weighted mean and variance" (2009), equations 124 and 143. A value is unusual if it is
 * many standard deviations from the mean, as in the control limits of S. W. Roberts, "Control chart tests based on
 * geometric moving averages" (Technometrics 1, 1959).
 *
 * <p>The metrics are autocorrelated and not normally distributed. The limit is therefore wide, and exceeding it means
 * "unlike recent values" rather than a particular probability.
 */
final class MetricBaseline {

    /** Gives a half-life of 14 s at ten values per second, so that the baseline follows slow changes. */
    private static final double SMOOTHING_FACTOR = 0.005;
    /** The number of warm-up values (5 s), which are never reported as unusual. */
    private static final int WARM_UP_COUNT = 50;
    /** The limit in standard deviations. It is wide, because load comes in bursts. */
    private static final double MAX_DEVIATIONS = 6;

    private final double minDeviation;
    private int valueCount;
    private double mean;
    private double variance;

    /**
     * Creates an empty baseline.
     *
     * @param minDeviation the minimum standard deviation, so that a tiny change in a flat signal causes no alert
     */
    MetricBaseline(double minDeviation) {
        this.minDeviation = minDeviation;
    }

    /**
     * Returns how many standard deviations the value lies above the mean (negative if below), and then adds the value
     * to the baseline. Returns 0 during the warm-up.
     */
    double scoreAndLearn(double value) {
        double deviations =
                valueCount < WARM_UP_COUNT ? 0 : (value - mean) / Math.max(minDeviation, Math.sqrt(variance));
        learn(value);
        return deviations;
    }

    static boolean isUnusual(double deviations) {
        return Math.abs(deviations) > MAX_DEVIATIONS;
    }

    double mean() {
        return mean;
    }

    private void learn(double value) {
        valueCount++;
        // Start with a plain mean. Otherwise the first value would dominate for a long time.
        double weight = Math.max(SMOOTHING_FACTOR, 1.0 / valueCount);
        double difference = value - mean;
        double step = weight * difference;
        mean += step;
        variance = (1 - weight) * (variance + difference * step);
    }
}
