package io.aion.broker.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.aion.broker.explain.Cause;
import io.aion.broker.explain.CauseCode;
import io.aion.broker.explain.Explainer;
import io.aion.broker.explain.InstanceFacts;
import io.aion.broker.explain.RabbitFacts;
import io.aion.broker.instances.Backlog;
import io.aion.broker.instances.InstanceId;
import io.aion.broker.instances.InstanceState;
import io.aion.broker.instances.InstanceStatus;
import io.aion.broker.instances.StartMode;
import io.aion.spring.HealthFacts;
import io.aion.spring.HealthFacts.Condition;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/**
 * Tests the health condition that is derived from a microservice instance's state. OBSTRUCTED means that a known cause,
 * here a missing image, prevents the start. RESTING means idle or on schedule.
 */
class InstanceConditionsTest {

    private static final InstanceState STARTING = new InstanceState.Starting("its pod is pending");
    private static final Cause NO_IMAGE = new Cause(CauseCode.IMAGE_MISSING, "press-001: no image", "Build it.");

    private final InstanceConditions conditions = new InstanceConditions(new Explainer(
            List::of,
            _ -> new RabbitFacts(true, "", false, List.of(), "", List.of()),
            _ -> List.of(NO_IMAGE),
            () -> "",
            Clock.systemUTC()));

    @Test
    void podThatCannotStartIsObstructedUntilItRuns() {
        assertThat(evaluateAt(0, StartMode.ALWAYS, STARTING).condition()).isEqualTo(Condition.STARTING);
        // The cause is diagnosed in the background. The numbers are the instance, the milliseconds in this condition,
        // the failures and the restarts.
        await().untilAsserted(() -> assertThat(evaluateAt(30_000, StartMode.ALWAYS, STARTING))
                .isEqualTo(new HealthFacts.Instance(
                        "press",
                        1,
                        "starting",
                        Condition.OBSTRUCTED,
                        30_000,
                        0,
                        0,
                        "image-missing",
                        "no image",
                        "Build it.")));
        assertThat(evaluateAt(40_000, StartMode.ALWAYS, new InstanceState.Running(""))
                        .cause())
                .isEmpty();
    }

    @Test
    void scheduledStartOfAJobIsNotARetry() {
        assertThat(evaluateAt(0, StartMode.INTERVAL, STARTING).condition()).isEqualTo(Condition.RESTING);
    }

    /** Evaluates instance 1 of {@code press} in this state, {@code millis} after the test's start. */
    private HealthFacts.Instance evaluateAt(long millis, StartMode mode, InstanceState state) {
        var status = new InstanceStatus(
                InstanceId.firstCopy("press", 1),
                mode,
                state,
                OptionalLong.empty(),
                false,
                Optional.of(Instant.EPOCH),
                0,
                0,
                0,
                Optional.empty(),
                OptionalInt.empty());
        var facts = new InstanceFacts(status, Optional.empty(), "", new Backlog.None(), false);
        return conditions
                .evaluate(List.of(facts), Instant.ofEpochMilli(millis), millis)
                .getFirst();
    }
}
