package io.aion.fleet.master;

import static io.aion.fleet.master.SimulatedFleet.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.desired.ApplyException;
import io.aion.fleet.rollout.Evidence;
import io.aion.testing.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that a regression stops a staged rollout, and that random noise does not.
 *
 * <p>A master device deploys services.yml to simulated workers. {@code text(mode)} is a services.yml whose microservice
 * {@code press} behaves as the mode says: "good" (the initial mode) and "better" work, and the other modes are
 * regressions. {@code run} takes simulated seconds; 310 of them fill the five minutes of history that serve as the
 * baseline.
 */
class RolloutVerdictTest {

    @TempDir
    private Path folder;

    private interface Scenario {
        void run(SimulatedFleet fleet, Random random) throws Exception;
    }

    @ParameterizedTest
    // The mode, the metric that reveals it, and the seconds within which the rollout must stop. "givesUp" fails on 10 %
    // of its messages, "halves" handles half as many, "swallows" sends no output, and "complains" logs errors.
    @CsvSource({
        "givesUp, givenUp, 60",
        "halves, rate, 60",
        "swallows, rate, 60",
        "slow, time, 60",
        "complains, errors, 60",
        "crashes, restarts, 60",
        "hangs, rate, 180"
    })
    void regressionStopsTheRolloutAtTheFirstDevice(String mode, String figure, long maxSeconds) {
        withFleet(4, (fleet, _) -> {
            fleet.apply(text(mode));

            assertThat(fleet.runToEnd()).isLessThanOrEqualTo(maxSeconds);
            assertThat(fleet.rollout().state()).isEqualTo("stopped");
            Evidence first = fleet.rollout().evidence().getFirst();
            assertThat(first.figure()).isEqualTo(figure);
            // Every simulated microservice reports this reason.
            assertThat(first.reason()).isEqualTo("its reason");
            assertThat(fleet.rollout().summary()).contains("press ", " on press-01");
            assertThat(fleet.everRan(mode)).containsExactly("press-01");
            assertThat(fleet.running("good")).hasSize(4);
        });
    }

    @Test
    void failuresThatExistedBeforeTheChangeAreNotARegression() {
        withFleet(3, (fleet, random) -> {
            // 0.02 to 40 messages per second, of which up to 20 % fail.
            double perSecond = 0.02 * Math.pow(2_000, random.nextDouble());
            double failureShare = 0.2 * random.nextDouble() * random.nextInt(2);
            double errors = random.nextDouble() * random.nextInt(2);
            fleet.surroundings = load -> {
                load.perSecond = perSecond;
                load.shareGivenUp = failureShare;
                load.errorsPerSecond = errors;
            };
            // The seconds that a changed microservice needs to start.
            fleet.startsIn = random.nextInt(100);
            fleet.run(310);
            assertPasses(fleet);
        });
    }

    @Test
    void burstyTrafficIsNotMistakenForAFallingRate() {
        withFleet(1, (fleet, random) -> {
            AtomicInteger reports = new AtomicInteger();
            int period = 10 + random.nextInt(50);
            // A burst lasts for 3 of the worker's reports.
            fleet.surroundings = load -> load.perSecond = reports.incrementAndGet() % period < 3 ? 200 : 0;
            fleet.run(310);
            assertPasses(fleet);
        });
    }

    @Test
    void problemOnAllDevicesIsNotARegression() {
        withFleet(3, (fleet, random) -> {
            fleet.apply(text("better"));
            fleet.run(random.nextInt(50));
            boolean stalled = random.nextBoolean();
            // All workers get the same problem: no traffic, or more failures, errors and latency.
            fleet.surroundings = load -> {
                load.perSecond = stalled ? 0 : 3;
                load.shareGivenUp = 0.5;
                load.micros *= 5;
                load.errorsPerSecond = 3;
            };
            fleet.run(400);
            // Without traffic, the rollout waits for a verdict.
            if (stalled) {
                assertThat(fleet.rollout().state())
                        .as(fleet.rollout().summary())
                        .isEqualTo("running");
                return;
            }
            assertPasses(fleet);
        });
    }

    /** The new microservice may be a filter, so the rates are not comparable. */
    @Test
    void lowerRateIsNotARegressionIfTheChangeAddsAMicroservice() {
        withFleet(2, (fleet, _) -> {
            fleet.apply(text("halves") + "  zfilter: {targetNode: press-*}\n");
            fleet.runToEnd();
            assertThat(fleet.rollout().state()).isEqualTo("done");
        });
    }

    private static void assertPasses(SimulatedFleet fleet) throws ApplyException {
        if (fleet.everRan("better").isEmpty()) {
            fleet.apply(text("better"));
        }
        fleet.runToEnd();
        assertThat(fleet.rollout().state()).as(fleet.rollout().summary()).isEqualTo("done");
    }

    /**
     * A statistical verdict is occasionally wrong, so the build uses fixed seeds. {@code -Daion.seeds=N} tries others.
     */
    private void withFleet(int workers, Scenario scenario) {
        Seeds.Property property = random -> {
            try (SimulatedFleet fleet = new SimulatedFleet(Files.createTempDirectory(folder, ""), workers, random)) {
                scenario.run(fleet, random);
            }
        };
        if (Seeds.forEach(0, property) == 0) {
            for (long seed : new long[] {7_919, 104_729}) {
                try {
                    property.holds(new Random(seed));
                } catch (Exception | AssertionError e) {
                    throw new AssertionError("-Daion.seed=" + seed + ": " + e.getMessage(), e);
                }
            }
        }
    }
}
