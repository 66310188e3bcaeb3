package io.aion.broker.topology;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;

/** Looks for a certain failure of the {@link EditSimulation}. {@code testing/releases/run --mutations} runs this class. */
final class EditFaultSearch {

    private static final int MAX_RUNS = 3_000;

    private EditFaultSearch() {}

    /** Prints the first failure whose message begins with the argument, or nothing. The working folder must have no routes file. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Random seeds = new Random(0);
        for (int run = 1; run <= MAX_RUNS; run++) {
            try {
                new EditSimulation(new Random(seeds.nextLong()), Path.of("")).run();
            } catch (AssertionError failure) {
                String message = String.valueOf(failure.getMessage());
                if (message.startsWith(arguments[0])) {
                    System.out.printf("run %d: %.100s%n", run, message);
                    return;
                }
            }
        }
    }
}
