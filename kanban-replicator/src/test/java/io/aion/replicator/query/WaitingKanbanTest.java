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
 * Tests how the log infers which kanban (messages) are queued for "reader", which receives the kanban of "camera" with
 * any routing key but "blurred". RabbitMQ supplies only the queue's length, which may be a few seconds old. Times are
 * in seconds.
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
            cameraSent("k" + i, "default", i);
        }
        for (int i = 0; i < 200; i++) {
            readerHandled("k" + i, 1, 5 * i + 5);
        }
        WaitingKanban waiting = findQueued(1_000, 1_199, "1");
        // Of the 1,000 queued kanban, 100 are listed, and the rest are counted as behind them.
        assertThat(ids(waiting)).hasSize(100).startsWith("k200", "k201");
        assertThat(waiting.behind()).isEqualTo(900);
        assertThat(waiting.missing()).isZero();
        assertThat(waiting.workMs()).isEqualTo(5_000);
        // The camera sent one kanban per second.
        assertThat(waiting.arrivalsPerMinute()).isEqualTo(60);
    }

    @Test
    void kanbanAreQueuedByTheirKeyOrBecauseTheyWereSentDirectly() {
        // Not listed, because newer kanban already explain the count of 2.
        cameraSent("dropped earlier", "default", 0);
        cameraSent("other key", "sharp", 1);
        cameraSent("blurred", "blurred", 2);
        // An empty key marks a receipt: a log entry that is not delivered to any queue.
        cameraSent("receipt", "", 3);
        sentDirectly("by hand", "(by hand)", "reader", 4);
        sentDirectly("by hand to another", "(by hand)", "recorder", 5);
        cameraSent("after the count", "default", 11);
        assertThat(ids(findQueued(2, 10, "1"))).containsExactly("other key", "by hand");
    }

    @Test
    void kanbanOfAStoppedInstanceIsListedAlthoughAnotherInstanceHandledANewerOne() {
        cameraSent("for 1", "default", 1);
        cameraSent("for 2", "default", 2);
        readerHandled("for 2", 2, 8);
        // Instance 2 has handled the newer kanban, and instance 1 has handled none.
        assertThat(ids(findQueued(1, 10, "1"))).containsExactly("for 1");
    }

    @Test
    void queueCountThatIsTooHighDoesNotListOldKanban() {
        // Older than a handled kanban, so it can't be in the queue any more.
        cameraSent("given up", "default", 1);
        cameraSent("handled", "default", 2);
        readerHandled("handled", 1, 8);
        cameraSent("handled after the count", "default", 3);
        readerHandled("handled after the count", 1, 13);
        cameraSent("waits", "default", 4);
        WaitingKanban waiting = findQueued(3, 10, "1");
        assertThat(ids(waiting)).containsExactly("waits");
        // Of the 3 counted kanban, the log explains only "waits" and "handled after the count".
        assertThat(waiting.missing()).isEqualTo(1);
    }

    @Test
    void queueCountThatIsTooLowOmitsNoKanbanAtTheHead() {
        for (int i = 1; i <= 20; i++) {
            cameraSent("k" + i, "default", i);
        }
        // The count may be 5 s old, so it may lack up to 5 of the 20 kanban.
        WaitingKanban waiting = findQueued(18, 20, "1");
        assertThat(ids(waiting)).hasSize(20).startsWith("k1");
        assertThat(waiting.headFound()).isTrue();
        assertThat(ids(findQueued(16, 20, "1", "k2")))
                .as("the queue starts after the dead letter k2")
                .startsWith("k3");
    }

    @Test
    void theHeadIsUnknownWhereTheLogAndTheCountDisagree() {
        for (int i = 1; i <= 20; i++) {
            cameraSent("k" + i, "default", i);
        }
        // The 5 kanban of the last 5 s can't explain a count that is 12 too low.
        WaitingKanban fewer = findQueued(8, 20, "1");
        assertThat(ids(fewer)).hasSize(8).startsWith("k13");
        assertThat(fewer.headFound()).isFalse();
        assertThat(findQueued(21, 20, "1").headFound())
                .as("RabbitMQ counted more kanban than the log has")
                .isFalse();
        assertThat(findQueued(8, 60, "1").headFound())
                .as("the count is exact, because no kanban arrived in the 5 s before it")
                .isTrue();
    }

    @Test
    void resentKanbanWaitsSinceTheResendAndADroppedKanbanIsNotListed() {
        cameraSent("again", "default", 1);
        cameraSent("dropped", "default", 2);
        manualAction(ManualAction.DROPPED, "dropped", 3);
        cameraSent("new", "default", 4);
        manualAction(ManualAction.SENT_AGAIN, "again", 5);
        WaitingKanban waiting = findQueued(3, 10, "1");
        assertThat(ids(waiting)).containsExactly("new", "again");
        assertThat(waiting.kanban().getLast().since()).isEqualTo("2026-01-01T00:00:05.000000Z");
    }

    @Test
    void microserviceWithoutALocalSenderListsKanbanFromOtherDevices() {
        sentDirectly("from afar", "far-camera", "reader", 1);
        assertThat(ids(runQuery(Map.of("count", List.of("1"))))).containsExactly("from afar");
        // A negative count is a bad request.
        assertThatThrownBy(() -> runQuery(Map.of("count", List.of("-1"))))
                .isInstanceOf(ProblemException.class)
                .hasMessageStartingWith("400");
    }

    private void cameraSent(String id, String key, long at) {
        entries.add(Entries.document(Trail.first(id, "camera", 1, micros(at)), Map.of())
                .append(KanbanFields.KEY, key));
    }

    /** Logs that this instance of "reader" finished the kanban at the given time, after 5 s of work. */
    private void readerHandled(String id, int number, long at) {
        entries.add(Entries.document(
                new Trail("of " + id, id, List.of(id), "reader", number, micros(at), micros(at - 5), micros(at), ""),
                Map.of()));
    }

    /** Logs that an operator resent or dropped a dead letter. */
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

    /**
     * Searches the log, given that RabbitMQ counted {@code count} kanban at the time {@code at} in the queue of the
     * instance {@code number}. {@code givenUp} has the IDs of the dead letters.
     */
    private WaitingKanban findQueued(int count, long at, String number, String... givenUp) {
        Map<String, List<String>> parameters = new HashMap<>();
        parameters.put("givenUp", List.of(givenUp));
        parameters.put("count", List.of(Integer.toString(count)));
        parameters.put("at", List.of(Micros.toInstant(micros(at)).toString()));
        parameters.put("number", List.of(number));
        parameters.put("from", List.of("camera/default"));
        parameters.put("elsewhere", List.of("camera/blurred"));
        return runQuery(parameters);
    }

    /** Queries with a stopped clock, so that the search does not time out on a busy machine. */
    private WaitingKanban runQuery(Map<String, List<String>> parameters) {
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
