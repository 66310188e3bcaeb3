package io.aion.avis.userpages.followed;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.userpages.followed.RecentItems.Slice;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the bounded buffer of recent items, in which each item gets the next position. A {@code Slice} has the items
 * after a position, the newest position, and whether the reader has missed items (a gap).
 */
class RecentItemsTest {

    @Test
    void aSlowReaderFindsAGapAndTheNewestItems() {
        // At most 3 items and 5 characters. Positions start after 100, so "a" to "d" get 101 to 104.
        RecentItems<String> recent = new RecentItems<>(3, 5, String::length, 100);
        List.of("a", "b", "c", "d").forEach(recent::add);
        assertThat(recent.since(102)).isEqualTo(new Slice<>(List.of("c", "d"), 104, false));
        assertThat(recent.since(100)).isEqualTo(new Slice<>(List.of("b", "c", "d"), 104, true));
        recent.add("long");
        assertThat(recent.since(103)).isEqualTo(new Slice<>(List.of("d", "long"), 105, false));
        assertThat(recent.since(102).gap()).isTrue();
        assertThat(recent.since(999).gap()).as("a position of another run").isTrue();
        recent.markGap();
        assertThat(recent.since(105).gap()).isTrue();
    }
}
