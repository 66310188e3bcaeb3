package io.aion.broker.dead;

import static io.aion.testing.Patience.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import io.aion.broker.dead.DeadLetters.Selection;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.messaging.BrokerAddress;
import io.aion.messaging.message.DeadHeaders;
import io.aion.services.ServicesFile;
import io.aion.spring.HealthFacts.ParkedCount;
import io.aion.testing.OnRabbitMq;
import io.aion.testing.TestBroker;
import io.aion.testing.TestVirtualHost;
import io.aion.topology.Names;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a queue {@code dead} that is longer than a list. {@code -Daion.dead=40000} makes the first test's longer. */
@OnRabbitMq
class ManyDeadLettersTest {

    private static final int MANY = Integer.getInteger("aion.dead", 5_000);
    private static final List<String> DEAD = List.of(Names.DEAD);

    private final TestBroker broker = TestBroker.own();
    private final TestVirtualHost host = broker.newVirtualHost();
    private Connection connection;
    private Channel channel;

    @TempDir
    Path folder;

    @BeforeEach
    void open() throws Exception {
        connection = host.connect();
        channel = connection.createChannel();
        channel.confirmSelect();
        for (String queue : List.of(Names.DEAD, Names.UNROUTED, Names.LOG_STREAM, "before.checker.001")) {
            // A low delivery limit would delete the dead letters if each look counted as a delivery.
            channel.queueDeclare(queue, true, false, false, Map.of("x-queue-type", "quorum", "x-delivery-limit", 5));
        }
    }

    @AfterEach
    void close() {
        connection.abort();
        host.close();
        broker.close();
    }

    @Test
    void aServiceBehindThousandsOfOthersIsCountedListedResentAndDropped() throws Exception {
        park("too-high", 0, MANY, 10);
        try (DeadLetters letters = letters(folder, 80 << 20)) {
            assertThat(letters.countByService(DEAD)).containsOnlyKeys("too-high");
            park("checker", 0, 5, 10);
            await().untilAsserted(() -> assertThat(letters.countByService(DEAD))
                    .containsEntry("too-high", new ParkedCount(MANY, "reason " + (MANY - 1), Map.of()))
                    .containsEntry("checker", new ParkedCount(5, "reason 4", Map.of())));
            assertThat(letters.list(new Selection(DEAD, null, "flow-checker-3", false)))
                    .extracting(ParkedKanban::id)
                    .containsExactly("checker-3");
            assertThat(letters.list(new Selection(DEAD, "too-high", "", true)))
                    .extracting(ParkedKanban::id)
                    .isEqualTo(ids("too-high", MANY - 1_000, MANY));

            assertThat(letters.resend("checker-4")).contains("before.checker.001");
            assertThat(letters.dropAll(Names.DEAD, "checker", 3)).isEqualTo(3);
            assertThat(letters.list(new Selection(DEAD, "checker", "", false)))
                    .extracting(ParkedKanban::id)
                    .containsExactly("checker-3");
            assertThat(letters.countByService(DEAD)).containsEntry("checker", new ParkedCount(1, "reason 3", Map.of()));
            // Each flow records its resend or deletion.
            await().until(() -> host.countMessages(Names.LOG_STREAM) == 4);
            assertThat(folder).isEmptyDirectory();
        }
        await().until(() -> host.countMessages(Names.DEAD) == MANY + 1);
    }

    @Test
    void lookingRestartingAndLosingTheConnectionKeepTheOrder() throws Exception {
        park("a", 0, 700, 10);
        for (int restart = 0; restart < 3; restart++) {
            try (DeadLetters letters = letters(folder, 80 << 20)) {
                for (int look = 0; look < 10; look++) {
                    assertThat(letters.countByService(DEAD).values())
                            .extracting(ParkedCount::count)
                            .containsExactly(700);
                }
                assertThat(letters.list(Names.DEAD))
                        .extracting(ParkedKanban::id)
                        .isEqualTo(ids("a", 0, 700));
                if (restart == 1) {
                    host.closeConnections();
                    connection = host.connect();
                    await().until(() -> host.countMessages(Names.DEAD) == 700);
                }
            }
            await().until(() -> host.countMessages(Names.DEAD) == 700);
        }
    }

    @Test
    void deadLettersBeyondTheLimitAreCountedAndReadOnceThereIsRoom() throws Exception {
        park("large", 0, 30, 1_000);
        try (DeadLetters letters = letters(folder, 10_000)) {
            assertThat(letters.countByService(DEAD).values())
                    .extracting(ParkedCount::count)
                    .containsExactly(14, 16);
            assertThat(letters.hasMore()).isTrue();
            assertThat(letters.dropAll(Names.DEAD, "large", 10)).isEqualTo(10);
            assertThat(letters.list(Names.DEAD).getFirst().id()).isEqualTo("large-10");
            assertThat(letters.dropAll(Names.DEAD, null, Integer.MAX_VALUE)).isEqualTo(20);
            assertThat(letters.countByService(DEAD)).isEmpty();
        }
    }

    /** Otherwise the queue's limit, which ignores unacknowledged messages, would never apply. */
    @Test
    void readingStopsAtTheLimitWithoutAnotherCall() throws Exception {
        park("small", 0, 20, 10);
        try (DeadLetters letters = letters(folder, 10_000)) {
            assertThat(letters.list(Names.DEAD)).hasSize(20);
            park("large", 0, 1, 10_000);
            await().until(() -> {
                park("small", 20, 21, 10);
                return host.countMessages(Names.DEAD) > 0;
            });
            assertThat(letters.countByService(DEAD)).containsOnlyKeys("small", "large", DeadLetters.UNREAD);
            assertThat(letters.list(Names.DEAD)).hasSizeLessThan(100);
        }
    }

    @Test
    void withoutAFolderForTheCopiesTheQueueStaysUntouched() throws Exception {
        park("a", 0, 1, 10);
        try (DeadLetters letters = letters(folder.resolve("missing"), 10_000)) {
            assertThatThrownBy(() -> letters.list(Names.DEAD))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("missing");
            assertThat(host.countMessages(Names.DEAD)).isEqualTo(1);
        }
    }

    /** Dropping is how an operator frees RabbitMQ's memory or disk. */
    @Test
    void droppingWorksWhileRabbitMqBlocksSenders() throws Exception {
        park("a", 0, MANY, 10);
        String setLimit = "ok = vm_memory_monitor:set_vm_memory_high_watermark(%s)";
        try (DeadLetters letters = letters(folder, 80 << 20);
                var _ = broker.changed(setLimit.formatted("0.000001"), setLimit.formatted("0.4"))) {
            CountDownLatch blocked = new CountDownLatch(1);
            connection.addBlockedListener(_ -> blocked.countDown(), () -> {});
            await().until(() -> {
                channel.basicPublish("", "nowhere", null, new byte[1]);
                return blocked.getCount() == 0;
            });
            assertTimeoutPreemptively(Duration.ofSeconds(40), () -> {
                assertThat(letters.dropAll(Names.DEAD, "a", MANY - 1)).isEqualTo(MANY - 1);
                assertThat(letters.list(Names.DEAD)).hasSize(1);
            });
        }
    }

    @Test
    void anErasureLeavesNoCopyOfErasedOrDroppedKanban() throws Exception {
        park("stays", 0, 2, 10);
        park("erased", 0, 2, 20_000);
        park("stays", 2, 3, 10);
        park("dropped", 0, 2, 10);
        try (DeadLetters letters = letters(folder, 80 << 20)) {
            letters.dropAll(Names.DEAD, "dropped", 2);
            assertThat(List.of("erased-1")).allMatch(copies()::contains);

            assertThat(letters.erase(parked -> parked.service().equals("erased"), false))
                    .isEqualTo(2);

            assertThat(List.of("erased", "dropped", "x".repeat(11))).noneMatch(copies()::contains);
            assertThat(letters.list(Names.DEAD))
                    .extracting(parked -> parked.trail().id())
                    .isEqualTo(ids("stays", 0, 3));
        }
    }

    /** Reads the files without a name that this process has open in the folder. */
    private String copies() throws IOException {
        StringBuilder text = new StringBuilder();
        try (var descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors) {
                try {
                    if (Files.readSymbolicLink(descriptor).startsWith(folder.toRealPath())) {
                        text.append(Files.readString(descriptor, StandardCharsets.ISO_8859_1));
                    }
                } catch (NoSuchFileException _) {
                    // Another thread has closed it.
                }
            }
        }
        return text.toString();
    }

    private DeadLetters letters(Path copies, long maxHeldBytes) {
        return new DeadLetters(
                new BrokerAddress(host.amqp()),
                new DeadLetterSettings(1_000, 16 << 20, maxHeldBytes, copies, Duration.ofSeconds(20)),
                Set::of,
                reason -> reason,
                ServicesFile::empty,
                Clock.systemUTC());
    }

    private static List<String> ids(String service, int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(number -> service + "-" + number)
                .toList();
    }

    private void park(String service, int from, int to, int textLength) throws Exception {
        byte[] body = KanbanCodec.toJson(Kanban.of(Map.of("text", "x".repeat(textLength))));
        for (int number = from; number < to; number++) {
            AMQP.BasicProperties properties = new AMQP.BasicProperties.Builder()
                    .messageId(service + "-" + number)
                    .correlationId("flow-" + service + "-" + number)
                    .contentType(KanbanCodec.JSON_CONTENT_TYPE)
                    .deliveryMode(2)
                    .headers(Map.of(
                            DeadHeaders.REASON,
                            "reason " + number,
                            DeadHeaders.SERVICE,
                            service,
                            DeadHeaders.QUEUE,
                            "before." + service + ".001"))
                    .build();
            channel.basicPublish("", Names.DEAD, properties, body);
            if (number % 1_000 == 999 || number == to - 1) {
                channel.waitForConfirmsOrDie(60_000);
            }
        }
    }
}
