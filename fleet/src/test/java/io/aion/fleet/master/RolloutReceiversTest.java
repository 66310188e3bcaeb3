package io.aion.fleet.master;

import static io.aion.fleet.master.SimulatedFleet.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.aion.fleet.rollout.Evidence;
import io.aion.fleet.rollout.Rollout.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks how failures at the next microservice on another device affect a roll-out. That receiver, {@code recorder},
 * fails on all outputs of the mode "renames". A verdict is statistical, so the seeds are fixed.
 */
class RolloutReceiversTest {

    private static final String WAITS = "The step waits for more kanban, because some have failed";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"office", "press-03"})
    void aChangeThatBreaksTheReceiverStopsAtTheFirstWorker(String device) throws Exception {
        try (SimulatedFleet fleet = fleet(3, 1)) {
            fleet.receiverDevice = device;
            fleet.run(60);
            fleet.apply(text("renames"));

            assertThat(fleet.runToEnd()).isLessThan(40);
            assertThat(fleet.rollout().summary())
                    .matches("The roll-out was stopped and rolled back: recorder on " + device
                            + " failed on (\\d+) of \\1 kanban from press-01; before the change, 0 of \\d+\\.");
            assertThat(fleet.rollout().evidence().getFirst().reason()).isEqualTo("no field kg");
            assertThat(fleet.rollout().givenUp()).containsOnlyKeys(device);
            assertThat(fleet.everRan("renames")).containsExactly("press-01");
            assertThat(fleet.running("good")).hasSize(3);
        }
    }

    /** The receiver changes with the file, and is so slow that it fails on old kanban long after their sender changed. */
    @Test
    void failuresOfUnchangedWorkersDoNotCount() throws Exception {
        try (SimulatedFleet fleet = fleet(12, 1)) {
            fleet.apply(text("renames"));
            fleet.unreadableModes = Set.of("good");
            fleet.receiverBacklog = 40;

            fleet.runToEnd();
            assertThat(fleet.rollout().summary()).isEqualTo("The roll-out is done.");
        }
    }

    @Test
    void theBacklogOfAStoppedChangeDoesNotStopItsFix() throws Exception {
        try (SimulatedFleet fleet = fleet(2, 1)) {
            fleet.receiverBacklog = 30;
            fleet.apply(text("renames"));
            fleet.runToEnd();
            assertThat(fleet.rollout().state()).isEqualTo("stopped");

            fleet.apply(text("better"));
            fleet.runToEnd();
            assertThat(fleet.rollout().summary()).isEqualTo("The roll-out is done.");
        }
    }

    /** At one kanban in 200 s, the last five minutes say nothing about the usual failures. */
    @ParameterizedTest
    @ValueSource(doubles = {10, 0.1, 0.005})
    void failuresFromBeforeTheChangeDoNotCount(double perSecond) throws Exception {
        for (int seed = 1; seed <= 2; seed++) {
            try (SimulatedFleet fleet = fleet(1, seed)) {
                fleet.surroundings = load -> {
                    load.perSecond = perSecond;
                    load.shareRefused = 0.3;
                };
                fleet.apply(text("usual"));
                fleet.workers().changeRollout(State.PROMOTED);
                fleet.workers().changeRollout(State.PROMOTED);
                fleet.run((int) (60 / Math.min(0.2, perSecond)));

                fleet.apply(text("better"));
                fleet.run((int) (40 / Math.min(0.1, perSecond)));
                assertThat(fleet.rollout().state())
                        .as("seed %d: %s", seed, fleet.rollout().summary())
                        .isEqualTo("done");
            }
        }
    }

    /** The good kanban of the time before the failures began must not dilute the baseline. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failuresThatBeganShortlyBeforeTheChangeDoNotCountAtAQuietSite(boolean isAtReceiver) throws Exception {
        try (SimulatedFleet fleet = fleet(1, 1)) {
            fleet.surroundings = load -> {
                load.perSecond = 0.2;
                load.shareRefused = isAtReceiver ? 0.5 : 0;
                load.shareGivenUp = isAtReceiver ? 0 : 0.5;
            };
            fleet.run(400);
            fleet.apply(text("better"));
            fleet.runToEnd();

            assertThat(fleet.rollout().summary()).startsWith("The roll-out is done.");
        }
    }

    @Test
    void aReceiverThatStartsToFailForAllQuietSitesIsNotBlamedOnTheChange() throws Exception {
        try (SimulatedFleet fleet = quietFleet(4)) {
            fleet.apply(text("better"));
            fleet.run(20);
            fleet.surroundings = load -> {
                load.perSecond = 0.005;
                load.shareRefused = 1;
            };
            fleet.runUntil(() -> fleet.everRan("better").size() > 1);
            assertThat(fleet.rollout().state()).isEqualTo("running");
        }
    }

    @Test
    void aQuietSiteWithoutFailuresPassesAfterFiveMinutes() throws Exception {
        try (SimulatedFleet fleet = quietFleet(2)) {
            fleet.apply(text("better"));
            sendUntil(fleet, 0, "failed on 0 of ");

            assertThat(fleet.runUntil(() -> fleet.everRan("better").size() == 2))
                    .isBetween(280L, 320L);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureAtAQuietSiteMakesTheStepWaitForMoreKanban(boolean isHarmful) throws Exception {
        try (SimulatedFleet fleet = quietFleet(2)) {
            // Only the canary has kanban.
            fleet.idle.add("press-02");
            fleet.apply(text("better"));
            sendUntil(fleet, 1, "failed on 1 of ");
            fleet.run(3_600);

            assertThat(fleet.rollout().summary()).contains(WAITS);
            assertThat(fleet.rollout().untried()).isTrue();
            assertThat(fleet.rollout().evidence())
                    .filteredOn(Evidence::undecided)
                    .map(Evidence::microservice)
                    .containsExactly("recorder on office");
            assertThat(fleet.everRan("better")).containsExactly("press-01");

            fleet.surroundings = load -> {
                load.perSecond = 0.1;
                load.shareRefused = isHarmful ? 1 : 0;
            };
            fleet.runUntil(() -> fleet.everRan("better").size() == 2
                    || fleet.rollout().state().equals("stopped"));
            assertThat(fleet.rollout().state()).isEqualTo(isHarmful ? "stopped" : "running");
            assertThat(fleet.rollout().summary()).doesNotContain(WAITS);
        }
    }

    @Test
    void aFailureOnTheQuietWorkerItselfMakesTheStepWaitToo() throws Exception {
        try (SimulatedFleet fleet = quietFleet(1)) {
            fleet.apply(text("better"));
            for (int count = 1; count <= 2; count++) {
                sendUntil(fleet, 0, "failed on 0 of " + count + " ");
            }
            fleet.surroundings = load -> {
                load.perSecond = 0.02;
                load.shareGivenUp = 1;
            };
            fleet.runUntil(() -> !fleet.rollout().givenUp().isEmpty());
            fleet.surroundings = load -> load.perSecond = 0;
            fleet.run(600);

            assertThat(fleet.rollout().summary()).contains(WAITS);
        }
    }

    /** Sends rare kanban until the evidence contains the text, and then none. */
    private static void sendUntil(SimulatedFleet fleet, double shareRefused, String evidence) {
        fleet.run(20);
        fleet.surroundings = load -> {
            load.perSecond = 0.02;
            load.shareRefused = shareRefused;
        };
        fleet.runUntil(() -> fleet.rollout().evidence().stream()
                .anyMatch(metric -> metric.text().contains(evidence)));
        fleet.surroundings = load -> load.perSecond = 0;
    }

    private SimulatedFleet quietFleet(int workers) throws Exception {
        SimulatedFleet fleet = fleet(workers, 1);
        fleet.surroundings = load -> load.perSecond = 0;
        fleet.run(400);
        return fleet;
    }

    private SimulatedFleet fleet(int workers, long seed) throws Exception {
        return new SimulatedFleet(Files.createTempDirectory(folder, ""), workers, new Random(seed));
    }
}
