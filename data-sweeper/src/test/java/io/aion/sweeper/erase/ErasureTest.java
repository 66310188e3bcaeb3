package io.aion.sweeper.erase;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.spring.erase.Person;
import io.aion.spring.erase.ServiceTimeRange;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests the stored request to erase personal data. It holds the person's ID (4711 here) only as a keyed hash, whose key
 * is derived from the device's secret key.
 */
class ErasureTest {

    private static final String DEVICE_KEY = "the key of this device";

    /** Returns the hashed person as it is sent to other services, to be searched in the metadata field "person". */
    private static Person personOf(Erasure erasure) {
        return Objects.requireNonNull(
                erasure.toCriteria(DEVICE_KEY, List.of("person"), false).person());
    }

    private static Erasure erasure(String id, String key) {
        return Erasure.of(id, Instant.EPOCH, Erasure.HashedId.of("4711", key), null);
    }

    @Test
    void eachErasureGivesServicesItsOwnHashKey() {
        Erasure one = erasure("one", Erasure.hashKey("one", DEVICE_KEY));
        Erasure two = erasure("two", Erasure.hashKey("two", DEVICE_KEY));
        assertThat(personOf(one).key())
                .isNotEqualTo(DEVICE_KEY)
                .isNotEqualTo(personOf(two).key());
        assertThat(Person.of(personOf(one).key(), "4711", List.of()).hash())
                .isNotEqualTo(personOf(two).hash());
        for (Erasure erasure : List.of(one, two)) {
            assertThat(personOf(erasure).new Search().isFoundIn(Map.of("person", 4711)))
                    .isTrue();
            assertThat(erasure.isKeyLost(DEVICE_KEY)).isFalse();
            assertThat(erasure.isKeyLost("another device")).isTrue();
        }
    }

    /** Without the cap, the erasure would delete the data that arrives in the next nine hours. */
    @Test
    void erasureRequestedWhileTheClockWasAheadIsCappedAtThePresent() {
        Instant present = Instant.parse("2026-12-21T10:00:00Z");
        Instant ahead = present.plusSeconds(9 * 3_600);
        ServiceTimeRange span = new ServiceTimeRange("camera", present.minusSeconds(60), ahead);
        Erasure capped = Erasure.of("one", ahead, null, span).cappedAt(present);
        assertThat(capped.asked()).isEqualTo(present);
        assertThat(capped.span()).isEqualTo(new ServiceTimeRange("camera", span.from(), present));
        assertThat(capped.cappedAt(ahead)).isEqualTo(capped);
    }

    @Test
    void erasureStoredByAnEarlierVersionStillFindsThePerson() {
        // Earlier versions hashed the ID with the device's key itself.
        Erasure earlier = erasure("one", DEVICE_KEY);
        assertThat(personOf(earlier).new Search().isFoundIn(Map.of("person", "4711")))
                .isTrue();
        assertThat(earlier.isKeyLost(DEVICE_KEY)).isFalse();
        assertThat(earlier.isKeyLost("another device")).isTrue();
    }
}
