package io.aion.avis.picks;

import static org.assertj.core.api.Assertions.assertThat;

import io.aion.avis.logs.store.LogStore;
import io.aion.spring.mongo.StoreDatabase;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.bson.Document;
import org.bson.types.Binary;
import org.junit.jupiter.api.Test;

/**
 * Tests that picks (important log lines) can be loaded from the gzipped JSON of an earlier release, and stored again.
 */
class PickStoreTest {

    /** The stored format from before several rules could notify about one pick, and before silences were stored. */
    private static final String OLD_FORMAT = """
            {"name":"reader","since":1769853600000,"last":7,"waiting":{},"microservice":true,
             "pace":{"window":5899512,"count":2,"most":0.0,"windows":0},"longestPause":60000,"ends":{"1":1769853600000},
             "lines":[117990240,2],"picked":[117990240,1],"lastTime":1769853600000,"hits":{"door":[1769853600000]},
             "groups":{"groups":[{"id":1,"pattern":"door open","shownAs":1,"split":-1,"parts":{},
               "pace":{"window":5899512,"count":1,"most":0.0,"windows":0},"since":1769853600000,"last":1769853600000,
               "news":false,"touched":false,"acknowledged":false,"mutedUntil":0,
               "pick":{"severity":"WARNING","reason":{"code":"RULE","values":{"rule":"door","text":"door"}},"numbers":[1],
                 "first":1769853600000,"last":1769853600000,"text":"door open","context":[],"handOn":"door",
                 "ruled":1769853600000},
               "times":[117990240,1],"lastTime":1769853600000}],"next":2,"overflowed":false}}
            """;

    @Test
    void loadsPicksStoredByEarlierReleases() throws Exception {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
            out.write(OLD_FORMAT.getBytes(StandardCharsets.UTF_8));
        }
        try (EmbeddedStore server = EmbeddedStore.open(StoreOptions.inMemory());
                LogStore logs =
                        new LogStore(StoreDatabase.connect(server.url() + "/earlier", Duration.ofSeconds(10)))) {
            logs.database()
                    .template()
                    .insert(new Document("_id", "reader").append("data", new Binary(packed.toByteArray())), "picks");
            PickStore store = new PickStore(logs);
            assertThat(store.load()).singleElement().satisfies(service -> {
                // The old format lacks "quiet" (silence timers) and "ruledBy", so both are empty. "handOn" names the
                // rule whose notification is pending.
                assertThat(service.quiet()).isEmpty();
                assertThat(service.groups().groups().getFirst().pick())
                        .satisfies(pick -> assertThat(pick.handOn()).isEqualTo("door"))
                        .satisfies(pick -> assertThat(pick.ruledBy()).isEmpty());
                store.write(List.of(service));
            });
            assertThat(store.load()).hasSize(1);
        }
    }
}
