package io.aion.fleet.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.aion.spring.DeviceTrouble;
import io.aion.spring.HealthFacts;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests the health alerts (troubles) about Redis, where rules such as "sum" store their state. An ongoing condition has
 * an empty time {@code at}, whereas a one-time event has the time at which it happened.
 */
class RuleStorageTroublesTest {

    @Test
    void aMissingReplicaIsAConditionAndALostStateIsAnEvent() {
        Instant lostAt = Instant.parse("2026-03-02T08:00:00Z");
        HealthFacts none = HealthFacts.NONE;
        // A healthy live status, except for RuleStorage: Redis has no replica, and "sum" has lost state.
        HealthFacts.Board board = new HealthFacts.Board(
                List.of(),
                List.of(),
                0,
                0,
                0,
                null,
                null,
                true,
                new HealthFacts.RuleStorage(true, Map.of("sum", lostAt)),
                Map.of());
        HealthFacts facts =
                new HealthFacts(none.broker(), board, none.log(), none.disk(), none.avis(), Map.of(), Map.of());

        assertThat(Troubles.evaluate(facts, List.of(), List.of(), lostAt.plusSeconds(10)))
                .extracting(DeviceTrouble::code, DeviceTrouble::text, DeviceTrouble::at)
                .containsExactly(
                        tuple("no-replica", "Redis has no replica", ""),
                        tuple("state-lost", "sum has lost part of its state", lostAt.toString()));
    }
}
