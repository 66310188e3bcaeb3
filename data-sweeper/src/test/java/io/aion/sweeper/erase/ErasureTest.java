package io.aion.sweeper.erase;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class ErasureTest {

    private static final String DEVICE = "the key of this device";

    private static Person personOf(Erasure erasure) {
        return Objects.requireNonNull(
                erasure.toCriteria(DEVICE, List.of("person"), false).person());
    }

    private static Erasure erasure(String id, String key) {
        return Erasure.of(id, Instant.EPOCH, Erasure.HashedId.of("4711", key), null);
    }

    @Test
    void eachErasureGivesServicesItsOwnHashKey() {
        Erasure one = erasure("one", Erasure.hashKey("one", DEVICE));
        Erasure two = erasure("two", Erasure.hashKey("two", DEVICE));
        assertThat(personOf(one).key())
                .isNotEqualTo(DEVICE)
                .isNotEqualTo(personOf(two).key());
        assertThat(Person.of(personOf(one).key(), "4711", List.of()).hash())
                .isNotEqualTo(personOf(two).hash());
        for (Erasure erasure : List.of(one, two)) {
            assertThat(personOf(erasure).new Search().isFoundIn(Map.of("person", 4711)))
                    .isTrue();
            assertThat(erasure.isKeyLost(DEVICE)).isFalse();
            assertThat(erasure.isKeyLost("another device")).isTrue();
        }
    }

    /** Without the cap, the erasure would delete the data that arrives in the next nine hours. */
    @Test
    void erasureRequestedWhileTheClockWasAheadIsCappedAtThePresent() {
        Instant present = Instant.parse("2026-12-21T10:00:00Z");
        Instant ahead = present.plusSeconds(9 * 3_600);
        ServiceTimeRange span = new ServiceTimeRange("camera", present.minusSeconds(60), ahead);
        Erasure cut = Erasure.of("one", ahead, null, span).cappedAt(present);
        assertThat(cut.asked()).isEqualTo(present);
        assertThat(cut.span()).isEqualTo(new ServiceTimeRange("camera", span.from(), present));
        assertThat(cut.cappedAt(ahead)).isEqualTo(cut);
    }

    @Test
    void erasureStoredByAnEarlierVersionStillFindsThePerson() {
        Erasure earlier = erasure("one", DEVICE);
        assertThat(personOf(earlier).new Search().isFoundIn(Map.of("person", "4711")))
                .isTrue();
        assertThat(earlier.isKeyLost(DEVICE)).isFalse();
        assertThat(earlier.isKeyLost("another device")).isTrue();
    }
}
