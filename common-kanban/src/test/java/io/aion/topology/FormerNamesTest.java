package io.aion.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.KanbanId;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that a program written against 0.1.0 still compiles with the deprecated names, and gets the same values. */
@SuppressWarnings("deprecation")
class FormerNamesTest {

    @Test
    void deprecatedNamesAndRoutingKeysStillWork() {
        assertThat(Names.after("camera")).isEqualTo("after.camera");
        assertThat(Names.instance("camera", 2)).isEqualTo("camera-002");
        assertThat(Names.LOG).isEqualTo("kanban.log");
        assertThat(Numbers.same(5, 3)).isEqualTo(2); // instance 5 wraps around to 2 of 3
        // Connection key, instance number, and no target device.
        assertThat(FinishedKey.read("ok.2")).contains(new FinishedKey("ok", 2, ""));
        // Service, instance number, target queue and virtual host.
        Traced route = new Traced("camera", 1, "orders", "plant");
        assertThat(Traced.read(route.key())).contains(route);
    }

    @Test
    void deprecatedIdAndCodecMethodsStillWork() {
        String id = KanbanId.first(Clock.fixed(Instant.ofEpochMilli(1_800_000_000_000L), ZoneOffset.UTC));
        assertThat(KanbanId.time(id)).hasValue(1_800_000_000_000L);
        Kanban kanban = Kanban.of(Map.of("heat", 80L));
        KanbanCodec.Decoded decoded = KanbanCodec.decode(KanbanCodec.JSON, KanbanCodec.toJson(kanban));
        assertThat(decoded.kanban()).isEqualTo(kanban);
    }
}
