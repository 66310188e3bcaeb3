package io.aion.testing;

import java.util.Random;
import java.util.stream.Collectors;

/**
 * Tests a property with many random seeds. A failure reports its seed and reason on one line, because the build summary
 * shows only that line.
 *
 * <p>{@code -Daion.seeds=N} runs at least N seeds for each property, to find failures that are too rare for a normal
 * build. {@code -Daion.seed=S} repeats only the run with that seed.
 */
public final class Seeds {

    /** Fits on one line of the build summary. */
    private static final int MAX_REASON_LENGTH = 300;

    /** A condition that must hold for all random inputs. */
    @FunctionalInterface
    public interface Property {

        /**
         * Checks the property. Any exception or {@link AssertionError} counts as a failure.
         *
         * @param random the only source of randomness, so that its seed reproduces the run
         */
        void holds(Random random) throws Exception;
    }

    private Seeds() {}

    /**
     * Runs a property with new random seeds.
     *
     * @param defaultRuns the number of runs, unless {@code aion.seeds} asks for more
     * @return the number of runs
     */
    public static int forEach(int defaultRuns, Property property) {
        Long fixedSeed = Long.getLong("aion.seed");
        if (fixedSeed != null) {
            run(fixedSeed, property);
            return 1;
        }
        int runs = Math.max(defaultRuns, Integer.getInteger("aion.seeds", 0));
        // Avoid consecutive seeds, because their generators start with almost the same numbers.
        Random seeds = new Random();
        for (int i = 0; i < runs; i++) {
            run(seeds.nextLong(), property);
        }
        return runs;
    }

    /** Runs a property with a single seed. Use this for properties that are too slow to repeat. */
    public static void once(Property property) {
        run(Long.getLong("aion.seed", new Random().nextLong()), property);
    }

    private static void run(long seed, Property property) {
        try {
            property.holds(new Random(seed));
        } catch (Exception | AssertionError | StackOverflowError e) {
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new AssertionError("-Daion.seed=" + seed + ": " + reason(e) + "\n" + e.getMessage(), e);
        }
    }

    private static String reason(Throwable e) {
        String message = String.valueOf(e.getMessage())
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" "));
        String reason = e instanceof AssertionError ? message : e.getClass().getSimpleName() + ": " + message;
        return reason.length() <= MAX_REASON_LENGTH ? reason : reason.substring(0, MAX_REASON_LENGTH) + " ...";
    }
}
