package io.aion.replicator.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.rabbitmq.client.AMQP;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.log.LogEntry;
import io.aion.messaging.message.Receipt;
import io.aion.messaging.message.TrailHeaders;
import io.aion.replicator.Entries;
import io.aion.topology.Names;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Tests how a message from RabbitMQ's log stream becomes a database document. A kanban is AION's message format, and
 * its trail is the tracing data in the AMQP headers: ID, flow (trace ID), sender, send time and parents. Times are in
 * microseconds.
 *
 * <p>A microservice publishes to the exchange {@code after.<name>} with the routing key {@code <key>.<instance>}. The
 * first two arguments of a {@code LogEntry} locate it in the stream, and don't matter here.
 */
class KanbanDocumentTest {

    private static final long NOW = Entries.START + 5_000_000;

    @Test
    void carriesEveryFieldOfAKanbanAndItsTrail() {
        Kanban kanban = Kanban.of(Map.of("load", 3))
                .withTimes("2026-01-01T09:00:00.000+09:00", "2026-01-01T09:00:01.000+09:00")
                .withNextDeviceName("edge-2")
                .withConnectionKey("found")
                .withProcessNumber(4)
                .withPriorSuccess(true)
                .withFiles("/data/x", List.of("a.jpg"));
        LogEntry entry = new LogEntry(
                9,
                1,
                TrailHeaders.toProperties(
                        Entries.trail("k2", "k1", "watch", 900, "k1", "k0"), KanbanCodec.JSON_CONTENT_TYPE),
                "after.watch",
                "found.1",
                KanbanCodec.toJson(kanban));
        KanbanDocument stored = KanbanDocument.of(entry, NOW).getFirst();
        assertThat(stored.bodyError()).isEmpty();
        // The four times are: log timestamp, sent, handler start and handler end. Entries.trail puts the last two 300
        // and 100 microseconds before the send time.
        StoredKanban read = StoredKanban.of(stored.raw());
        assertThat(read)
                .isEqualTo(new StoredKanban(
                        "k2",
                        "k1",
                        List.of("k1", "k0"),
                        "watch",
                        1,
                        "found",
                        Entries.START + 900,
                        Entries.START + 900,
                        Entries.START + 600,
                        Entries.START + 800,
                        "edge-2",
                        "",
                        "",
                        "/data/x",
                        List.of("a.jpg"),
                        true,
                        "2026-01-01T09:00:00.000+09:00",
                        "2026-01-01T09:00:01.000+09:00",
                        Map.of("load", 3L),
                        entry.body().length,
                        false,
                        ""));
        // The links are the parents after the first.
        assertThat(stored.document().get(KanbanFields.LINKS)).isEqualTo(List.of("k0"));
    }

    /** A plain AMQP client sent this message to a named queue. Only the routing key identifies the sender and queue. */
    @Test
    void messageOfATracedMicroserviceIsAttributedToItWithTheQueueAsKey() {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .messageId("m")
                .contentType("application/json")
                .appId("who-sent-it-on-before")
                .build();
        byte[] body = bytes("{\"connectionKey\":\"other\",\"n\":1}");
        // The key is to.<sender>.<instance>.<queue>, in which a dot is escaped as %2E. A further part is ignored.
        for (String key : List.of("to.face%2Eid.012.my%2Equeue", "to.face%2Eid.012.my%2Equeue.vision")) {
            LogEntry entry = new LogEntry(9, 1, properties, "traced", key, body);
            StoredKanban read =
                    StoredKanban.of(KanbanDocument.of(entry, NOW).getFirst().raw());
            assertThat(read.id()).isEqualTo("m");
            assertThat(read.service()).isEqualTo("face.id");
            assertThat(read.instanceNumber()).isEqualTo(12);
            assertThat(read.key()).isEqualTo("my.queue");
        }
        // A message with an invalid escape in its key is still logged.
        LogEntry malformedKey = new LogEntry(9, 1, properties, "traced", "to.a.%zz", body);
        assertThat(KanbanDocument.of(malformedKey, NOW)).hasSize(1);
    }

    @Test
    void kanbanSentToAnotherDeviceRecordsThatDevice() {
        AMQP.BasicProperties properties =
                TrailHeaders.toProperties(Entries.trail("k2", "k1", "watch", 900, "k1"), KanbanCodec.JSON_CONTENT_TYPE);
        Kanban kanban = Kanban.of(Map.of("load", 3)).withNextDeviceName("edge.2");
        LogEntry sentToDevice = new LogEntry(
                9, 1, properties, "after.watch", Names.afterKey("x.y", 1, "edge.2"), KanbanCodec.toJson(kanban));
        StoredKanban read =
                StoredKanban.of(KanbanDocument.of(sentToDevice, NOW).getFirst().raw());
        assertThat(read.toDevice()).isEqualTo("edge.2");
        assertThat(read.instanceNumber()).isEqualTo(1);
        // The routing key alone gives the key and the device.
        StoredKanban unread = StoredKanban.of(
                KanbanDocument.withoutBody(sentToDevice, NOW, "no matter why").raw());
        assertThat(unread.key()).isEqualTo("x.y");
        assertThat(unread.toDevice()).isEqualTo("edge.2");
        // The body names a device, but the routing key does not. The kanban therefore stayed on this device.
        LogEntry stayed =
                new LogEntry(9, 1, properties, "after.watch", Names.afterKey("x.y", 1), KanbanCodec.toJson(kanban));
        read = StoredKanban.of(KanbanDocument.of(stayed, NOW).getFirst().raw());
        assertThat(read.device()).isEqualTo("edge.2");
        assertThat(read.toDevice()).isEmpty();
        // A message with an invalid key and body is still logged.
        LogEntry malformed = new LogEntry(9, 1, properties, "after.watch", "%zz.1.device.%z", bytes("{"));
        assertThat(KanbanDocument.of(malformed, NOW)).hasSize(1);
    }

    /** A receipt lists the kanban that a microservice handled without sending an output. */
    @Test
    void receiptBecomesOneDocumentPerHandledKanban() {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType(Receipt.CONTENT_TYPE)
                .appId("watch")
                .headers(Map.of(TrailHeaders.INSTANCE_NUMBER, 2, TrailHeaders.SENT, Entries.START + 9))
                .build();
        String itemTemplate = "{\"id\":\"x%d\",\"flow\":\"f\",\"parent\":\"k%d\",\"entered\":%d,\"left\":%d}";
        byte[] body = bytes("[" + itemTemplate.formatted(1, 1, Entries.START + 1, Entries.START + 2) + ","
                + itemTemplate.formatted(2, 2, Entries.START + 3, Entries.START + 4) + "]");
        LogEntry entry = new LogEntry(9, 1, properties, "after.watch", Names.receiptKey(2), body);
        List<StoredKanban> read = KanbanDocument.of(entry, NOW).stream()
                .map(stored -> StoredKanban.of(stored.raw()))
                .toList();
        assertThat(read).extracting(StoredKanban::id).containsExactly("x1", "x2");
        assertThat(read).extracting(StoredKanban::parents).containsExactly(List.of("k1"), List.of("k2"));
        assertThat(read)
                .allMatch(kanban -> kanban.flow().equals("f")
                        && kanban.service().equals("watch")
                        && kanban.instanceNumber() == 2
                        && kanban.key().isEmpty()
                        && kanban.at() == Entries.START + 9
                        && kanban.bodyError().isEmpty());
        // A progress report is not logged, and an invalid receipt is logged as one document with an error.
        LogEntry progress = new LogEntry(9, 1, properties, "after.watch", Names.progressKey(2), body);
        assertThat(KanbanDocument.of(progress, NOW)).isEmpty();
        LogEntry broken = new LogEntry(9, 1, properties, "after.watch", Names.receiptKey(2), bytes("[{}]"));
        assertThat(KanbanDocument.of(broken, NOW))
                .singleElement()
                .satisfies(stored -> assertThat(stored.bodyError()).contains("receipt"));
    }

    @Test
    void invalidBodyKeepsTheFieldsFromTheMessageProperties() {
        AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                .contentType("application/json")
                .messageId("k9")
                .correlationId("k1")
                .headers(Map.of(TrailHeaders.SENT, Entries.START + 7))
                .build();
        // Entries.entry publishes as "camera.front" with the key "found".
        KanbanDocument stored = KanbanDocument.of(Entries.entry(properties, bytes("{\"metadata\": [")), NOW)
                .getFirst();
        assertThat(stored.bodyError()).isNotEmpty();
        assertThat(StoredKanban.of(stored.raw()))
                .returns("k9", StoredKanban::id)
                .returns("k1", StoredKanban::flow)
                .returns("camera.front", StoredKanban::service)
                .returns("found", StoredKanban::key)
                .returns(Entries.START + 7, StoredKanban::at)
                .returns(Map.of(), StoredKanban::metadata)
                .returns(stored.bodyError(), StoredKanban::bodyError);
    }

    @Test
    void foreignMessageWithoutAnIdGetsAStableId() {
        AMQP.BasicProperties noProperties = new AMQP.BasicProperties.Builder().build();
        KanbanDocument once = KanbanDocument.of(Entries.entry(noProperties, bytes("hello")), NOW)
                .getFirst();
        KanbanDocument again = KanbanDocument.of(Entries.entry(noProperties, bytes("hello")), NOW + 99)
                .getFirst();
        assertThat(again.document().get(KanbanFields.ID))
                .isEqualTo(once.document().get(KanbanFields.ID));
        assertThat(once.document().get(KanbanFields.FOREIGN)).isEqualTo(true);
        assertThat(KanbanDocument.of(Entries.entry(noProperties, bytes("other")), NOW)
                        .getFirst()
                        .document()
                        .get(KanbanFields.ID))
                .isNotEqualTo(once.document().get(KanbanFields.ID));
    }

    @Test
    void implausibleSendTimeIsReplacedByTheCurrentTime() {
        // No time, a time in 1970, and a time two hours ahead.
        for (long sent : new long[] {0, 86_400_000_000L, NOW + 7_200_000_000L}) {
            AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                    .messageId("k")
                    .headers(Map.of(TrailHeaders.SENT, sent))
                    .build();
            StoredKanban kanban = StoredKanban.of(KanbanDocument.of(Entries.entry(properties, bytes("x")), NOW)
                    .getFirst()
                    .raw());
            assertThat(kanban.at()).isEqualTo(NOW);
            assertThat(kanban.sent()).isEqualTo(sent);
        }
    }

    @Test
    void halfOfASurrogatePairIsReplaced() {
        assertThat(StorableText.sanitize("a\uD800b\uDE00")).isEqualTo("a\uFFFDb\uFFFD");
        assertThat(StorableText.sanitize("\uD83D\uDE00")).isEqualTo("\uD83D\uDE00");
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
