package io.aion.replicator.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.kanban.Trail;
import io.aion.log.DirectCopy;
import io.aion.log.LogEntry;
import io.aion.messaging.message.ManualAction;
import io.aion.messaging.message.Micros;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.Entries;
import io.aion.replicator.Stores;
import io.aion.replicator.query.WaitingSearch.WaitingKanban;
import io.aion.replicator.store.Documents;
import io.aion.replicator.store.KanbanDocument;
import io.aion.replicator.store.KanbanFields;
import io.aion.replicator.store.KanbanStore;
import io.aion.spring.ProblemException;
import io.aion.store.EmbeddedStore;
import io.aion.store.StoreOptions;
import io.aion.testing.OnMongoDb;
import io.aion.testing.TestMongo;
import io.aion.time.SteadyClock;
import io.aion.topology.Names;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.bson.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how the log infers which kanban are queued for "reader", which receives the kanban of "camera" with any key but
 * "blurred". Times are in seconds.
 */
@OnMongoDb
class WaitingKanbanTest {

    private final EmbeddedStore embedded = EmbeddedStore.open(StoreOptions.inMemory());
    private final KanbanStore store = Stores.open(Stores.newDatabase(TestMongo.insteadOf(embedded.url())));
    private final List<Document> entries = new ArrayList<>();

    @AfterEach
    void close() {
        store.close();
        embedded.close();
    }

    @Test
    void headOfALongQueueIsListedWithArrivalRateAndWorkTime() {
        for (int i = 0; i < 1_200; i++) {
            sent("k" + i, "default", i);
        }
        for (int i = 0; i < 200; i++) {
            handled("k" + i, 1, 5 * i + 5);
        }
        WaitingKanban waiting = waiting(1_000, 1_199, "1");
        assertThat(ids(waiting)).hasSize(100).startsWith("k200", "k201");
        assertThat(waiting.behind()).isEqualTo(900);
        assertThat(waiting.missing()).isZero();
        assertThat(waiting.workMs()).isEqualTo(5_000);
        assertThat(waiting.arrivalsPerMinute()).isEqualTo(60);
    }

    @Test
    void kanbanAreQueuedByTheirKeyOrBecauseTheyWereSentDirectly() {
        sent("dropped earlier", "default", 0);
        sent("other key", "sharp", 1);
        sent("blurred", "blurred", 2);
        sent("receipt", "", 3);
        sentDirectly("by hand", "(by hand)", "reader", 4);
        sentDirectly("by hand to another", "(by hand)", "recorder", 5);
        sent("after the count", "default", 11);
        assertThat(ids(waiting(2, 10, "1"))).containsExactly("other key", "by hand");
    }

    @Test
    void anInstanceThatIsDownKeepsKanbanOlderThanThoseThatAnotherHasHandled() {
        sent("for 1", "default", 1);
        sent("for 2", "default", 2);
        handled("for 2", 2, 8);
        assertThat(ids(waiting(1, 10, "1"))).containsExactly("for 1");
    }

    @Test
    void queueCountThatIsTooHighDoesNotListOldKanban() {
        sent("given up", "default", 1);
        sent("handled", "default", 2);
        handled("handled", 1, 8);
        sent("handled after the count", "default", 3);
        handled("handled after the count", 1, 13);
        sent("waits", "default", 4);
        WaitingKanban waiting = waiting(3, 10, "1");
        assertThat(ids(waiting)).containsExactly("waits");
        assertThat(waiting.missing()).isEqualTo(1);
    }

    @Test
    void queueCountThatIsTooLowOmitsNoKanbanAtTheHead() {
        for (int i = 1; i <= 20; i++) {
            sent("k" + i, "default", i);
        }
        WaitingKanban waiting = waiting(18, 20, "1");
        assertThat(ids(waiting)).hasSize(20).startsWith("k1");
        assertThat(waiting.headFound()).isTrue();
        assertThat(ids(waiting(16, 20, "1", "k2")))
                .as("behind one that was given up")
                .startsWith("k3");
    }

    @Test
    void theHeadIsUnknownWhereTheLogAndTheCountDisagree() {
        for (int i = 1; i <= 20; i++) {
            sent("k" + i, "default", i);
        }
        WaitingKanban fewer = waiting(8, 20, "1");
        assertThat(ids(fewer)).hasSize(8).startsWith("k13");
        assertThat(fewer.headFound()).isFalse();
        assertThat(waiting(21, 20, "1").headFound())
                .as("one came from another device")
                .isFalse();
        assertThat(waiting(8, 60, "1").headFound())
                .as("none came while RabbitMQ counted")
                .isTrue();
    }

    @Test
    void resentKanbanWaitsSinceTheResendAndADroppedKanbanIsNotListed() {
        sent("again", "default", 1);
        sent("dropped", "default", 2);
        manualAction(ManualAction.DROPPED, "dropped", 3);
        sent("new", "default", 4);
        manualAction(ManualAction.SENT_AGAIN, "again", 5);
        WaitingKanban waiting = waiting(3, 10, "1");
        assertThat(ids(waiting)).containsExactly("new", "again");
        assertThat(waiting.kanban().getLast().since()).isEqualTo("2026-01-01T00:00:05.000000Z");
    }

    @Test
    void microserviceWithoutALocalSenderListsKanbanFromOtherDevices() {
        sentDirectly("from afar", "far-camera", "reader", 1);
        assertThat(ids(ask(Map.of("count", List.of("1"))))).containsExactly("from afar");
        assertThatThrownBy(() -> ask(Map.of("count", List.of("-1"))))
                .isInstanceOf(ProblemException.class)
                .hasMessageStartingWith("400");
    }

    private void sent(String id, String key, long at) {
        entries.add(Entries.document(Trail.first(id, "camera", 1, micros(at)), Map.of())
                .append(KanbanFields.KEY, key));
    }

    private void handled(String id, int number, long at) {
        entries.add(Entries.document(
                new Trail("of " + id, id, List.of(id), "reader", number, micros(at), micros(at - 5), micros(at), ""),
                Map.of()));
    }

    private void manualAction(String action, String id, long at) {
        Trail trail = new Trail(action + id, id, List.of(id), ManualAction.SERVICE, 0, micros(at), 0, 0, "");
        Kanban record = new ManualAction(action, new Names.Instance("reader", 1)).toKanban();
        entries.add(Entries.document(trail, record.metadata()).append(KanbanFields.KEY, action));
    }

    private void sentDirectly(String id, String sender, String to, long at) {
        AMQP.BasicProperties copy = DirectCopy.withTarget(
                TrailHeaders.toProperties(Trail.first(id, sender, 0, micros(at)), KanbanCodec.JSON_CONTENT_TYPE),
                Names.beforeExchange(to));
        LogEntry entry = new LogEntry(0, 0, copy, "", Names.LOG_STREAM, KanbanCodec.toJson(Kanban.of(Map.of())));
        entries.add(KanbanDocument.of(entry, micros(at)).getFirst().document());
    }

    private WaitingKanban waiting(int count, long at, String number, String... givenUp) {
        Map<String, List<String>> parameters = new HashMap<>();
        parameters.put("givenUp", List.of(givenUp));
        parameters.put("count", List.of(Integer.toString(count)));
        parameters.put("at", List.of(Micros.toInstant(micros(at)).toString()));
        parameters.put("number", List.of(number));
        parameters.put("from", List.of("camera/default"));
        parameters.put("elsewhere", List.of("camera/blurred"));
        return ask(parameters);
    }

    /** Queries with a stopped clock, so that the search does not time out on a busy machine. */
    private WaitingKanban ask(Map<String, List<String>> parameters) {
        store.prepare();
        Documents.write(store, entries);
        return new KanbanLog(store, Clock.systemUTC(), new SteadyClock(Clock.systemUTC(), () -> 0))
                .findWaiting("reader", parameters);
    }

    private static List<String> ids(WaitingKanban waiting) {
        return waiting.kanban().stream().map(one -> one.kanban().id()).toList();
    }

    private static long micros(long seconds) {
        return Entries.START + seconds * 1_000_000;
    }
}
