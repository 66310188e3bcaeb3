package io.aion.send.incoming;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests a budget that several devices share. A request is granted only if the device's current share plus the request
 * does not exceed what is free. A device that takes 1 at a time therefore stops at half of what it found.
 */
class FairBudgetTest {

    private final FairBudget budget = new FairBudget(32);

    private boolean tryAcquire(String device, int amount) throws InterruptedException {
        return budget.acquire(device, amount, Duration.ZERO);
    }

    @Test
    void aDeviceThatReleasesNothingLeavesBudgetForOthers() throws Exception {
        for (int i = 0; i < 16; i++) {
            assertThat(tryAcquire("first", 1)).isTrue();
        }
        assertThat(tryAcquire("first", 1)).isFalse();
        for (int i = 0; i < 8; i++) {
            assertThat(tryAcquire("second", 1)).isTrue();
        }
        assertThat(tryAcquire("second", 1)).isFalse();
        assertThat(tryAcquire("third", 8)).isTrue();
        assertThat(tryAcquire("fourth", 1)).as("there is no more than that").isFalse();
        budget.release("third", 8);
        assertThat(tryAcquire("first", 1)).isFalse();
        for (int i = 0; i < 16; i++) {
            budget.release("first", 1);
        }
        assertThat(tryAcquire("first", 24)).as("all that is left").isTrue();
    }
}
