package io.aion.status.statics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.status.cache.TestTemplates;
import io.aion.status.statics.StaticTopics.Subscription;
import io.aion.testing.OnServers;
import io.aion.testing.TestRedis;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

/**
 * Tests the storage of static kanban (messages retained under a topic) and the subscriptions to them, on a real Redis.
 */
@OnServers
class StaticTopicsTest {

    private static final Duration WAIT = Duration.ofSeconds(60);
    /** 3 topics, 200 entries per topic, and 100,000 bytes in total. */
    private static final StaticStore.StorageLimits LIMITS = new StaticStore.StorageLimits(3, 200, 100_000);

    private final String namespace = UUID.randomUUID().toString();
    private final StaticStore store = open(TestRedis.get().url());
    private final StaticTopics topics = started(store);

    @AfterEach
    void stop() {
        topics.close();
    }

    @Test
    void everySubscriberGetsAllStoredEntriesAndThenTheNewOnes() throws Exception {
        store.add("t", kanban(0));
        store.add("t", kanban(1));
        Subscription early = topics.subscribe("t", StaticStore.START_ID);
        assertThat(read(early, 2)).containsExactly(0, 1);
        store.add("t", kanban(2));
        topics.notifyAdded("t");
        assertThat(read(early, 1)).containsExactly(2);
        Subscription late = topics.subscribe("t", StaticStore.START_ID);
        assertThat(read(late, 3))
                .as("a late subscriber also gets the entries that others have read")
                .containsExactly(0, 1, 2);
    }

    @Test
    void kanbanNestedTooDeeplyForSubscribersIsRejected() {
        Map<String, Object> metadata = Map.of("n", 1);
        for (int level = 0; level < 33; level++) {
            metadata = Map.of("in", metadata);
        }
        Kanban deep = Kanban.of(metadata);
        assertThatThrownBy(() -> store.add("t", deep))
                .isInstanceOf(BadKanban.class)
                .hasMessageContaining("33 levels");
    }

    @Test
    void subscribersSeeNoGapOrDuplicateDuringConcurrentWrites() throws Exception {
        try (var pool = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> writer = pool.submit(() -> {
                for (int n = 0; n < 200; n++) {
                    store.add("t", kanban(n));
                }
            });
            List<Future<List<Integer>>> readers = new ArrayList<>();
            for (int i = 0; i < 4; i++) {
                Subscription subscription = topics.subscribe("t", StaticStore.START_ID);
                readers.add(pool.submit(() -> read(subscription, 200)));
            }
            writer.get();
            for (Future<List<Integer>> reader : readers) {
                assertThat(reader.get())
                        .containsExactlyElementsOf(
                                IntStream.range(0, 200).boxed().toList());
            }
        }
    }

    @Test
    void subscriberGetsEntriesAddedByAnotherProcess() throws Exception {
        Subscription subscription = topics.subscribe("t", StaticStore.START_ID);
        StaticStore other = open(TestRedis.get().url());
        other.add("t", kanban(7));
        assertThat(read(subscription, 1)).containsExactly(7);
    }

    @Test
    void entryAddedBeforeTheWatcherStartsWakesASubscriber() throws Exception {
        try (StaticTopics late = new StaticTopics(store, 5, Duration.ofMillis(500))) {
            Subscription subscription = late.subscribe("t", StaticStore.START_ID);
            FutureTask<List<Integer>> read = new FutureTask<>(() -> read(subscription, 1));
            Thread reader = Thread.ofPlatform().start(read);
            await().atMost(WAIT).until(() -> reader.getState() == Thread.State.TIMED_WAITING);
            store.add("t", kanban(7));
            late.start();
            assertThat(read.get()).containsExactly(7);
        }
    }

    @Test
    void entryIsKeptUntilDeletedAndDeletingTwiceIsHarmless() {
        String id = store.add("t", kanban(1));
        assertThat(id).matches("\\d+-\\d+");
        assertThat(store.read("t", StaticStore.START_ID, 10))
                .extracting(StaticEntry::id)
                .containsExactly(id);
        assertThat(store.delete("t", id)).isTrue();
        assertThat(store.delete("t", id)).isFalse();
        assertThat(store.delete("t", "no id at all")).isFalse();
        assertThat(store.delete("unknown", "1-0")).isFalse();
        assertThat(store.read("t", StaticStore.START_ID, 10)).isEmpty();
    }

    @Test
    void idsKeepIncreasingAfterATopicIsEmptied() {
        String first = store.add("t", kanban(1));
        store.delete("t", first);
        String second = store.add("t", kanban(2));
        assertThat(store.read("t", first, 10)).extracting(StaticEntry::id).containsExactly(second);
    }

    @Test
    void topicsEntriesAndBytesHaveLimits() {
        store.add("1", kanban(1));
        store.add("2", kanban(1));
        String third = store.add("3", kanban(1));
        assertThatThrownBy(() -> store.add("4", kanban(1)))
                .isInstanceOf(StaticsFullException.class)
                .hasMessageContaining("topics");
        store.delete("3", third);
        store.add("4", kanban(1));
        for (int n = 1; n < 200; n++) {
            store.add("1", kanban(n));
        }
        assertThatThrownBy(() -> store.add("1", kanban(1)))
                .isInstanceOf(StaticsFullException.class)
                .hasMessageContaining("max-entries");
        Kanban large = Kanban.of(Map.of("text", "x".repeat(60_000)));
        String kept = store.add("2", large);
        assertThatThrownBy(() -> store.add("2", large))
                .isInstanceOf(StaticsFullException.class)
                .hasMessageContaining("bytes");
        store.delete("2", kept);
        store.add("2", large);
    }

    @Test
    void subscriptionsHaveALimit() {
        List<Subscription> open = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            open.add(topics.subscribe("t", StaticStore.START_ID));
        }
        assertThatThrownBy(() -> topics.subscribe("u", StaticStore.START_ID)).isInstanceOf(StaticsFullException.class);
        // Closing twice frees only one slot.
        open.getFirst().close();
        open.getFirst().close();
        topics.subscribe("u", StaticStore.START_ID);
        assertThatThrownBy(() -> topics.subscribe("u", StaticStore.START_ID)).isInstanceOf(StaticsFullException.class);
    }

    @Test
    void subscribingDuringShutdownFailsAsUnavailable() {
        topics.close();
        assertThatThrownBy(() -> topics.subscribe("t", StaticStore.START_ID))
                .isInstanceOf(StaticsUnavailableException.class)
                .hasMessageContaining("stopping");
    }

    @Test
    void errorForAFullRedisPointsToKeysThatNeverExpire() {
        try (TestRedis redis = TestRedis.own();
                Jedis microservice = new Jedis(URI.create(redis.url()))) {
            StaticStore ownStore = open(redis.url());
            microservice.set("camera:last", "x".repeat(2_000));
            microservice.setex("camera:preview", 60, "x");
            assertThat(ownStore.memoryUsage()).hasValueSatisfying(use -> {
                assertThat(use.keysWithoutExpiry()).isEqualTo(1);
                assertThat(use.usedBytes()).isPositive();
            });
            // A limit of 1 byte makes Redis full, and 0 removes the limit.
            microservice.configSet("maxmemory", "1");
            assertThatThrownBy(() -> ownStore.add("t", kanban(1)))
                    .isInstanceOf(StaticsFullException.class)
                    .hasMessageContaining("keys that never expire");
            microservice.configSet("maxmemory", "0");
            ownStore.add("t", kanban(1));
            // Without Redis, the memory usage is unknown.
            redis.kill();
            assertThat(ownStore.memoryUsage()).isEmpty();
        }
    }

    @Test
    void entriesAndSubscriptionsSurviveARedisRestart() throws Exception {
        try (TestRedis redis = TestRedis.own()) {
            StaticStore ownStore = open(redis.url());
            StaticTopics listening = started(ownStore);
            ownStore.add("t", kanban(1));
            Subscription subscription = listening.subscribe("t", StaticStore.START_ID);
            assertThat(read(subscription, 1)).containsExactly(1);
            redis.kill();
            assertThatThrownBy(() -> ownStore.add("t", kanban(2)))
                    .isInstanceOf(StaticsUnavailableException.class)
                    .hasMessageContaining("Redis");
            assertThatThrownBy(
                            () -> listening.subscribe("t", StaticStore.START_ID).poll(WAIT))
                    .isInstanceOf(StaticsUnavailableException.class);
            assertThat(subscription.poll(Duration.ofMillis(100)))
                    .as("an existing subscription waits instead of failing")
                    .isEmpty();
            redis.restart();
            await().atMost(WAIT).ignoreExceptions().until(() -> ownStore.add("t", kanban(3)) != null);
            assertThat(read(subscription, 1)).containsExactly(3);
            assertThat(ownStore.read("t", StaticStore.START_ID, 10))
                    .as("the entry from before the kill, and the new one")
                    .hasSize(2);
            listening.close();
        }
    }

    /** Waits for at least {@code count} entries, and returns their numbers n. */
    private static List<Integer> read(Subscription subscription, int count) throws InterruptedException {
        List<Integer> read = new ArrayList<>();
        while (read.size() < count) {
            List<StaticEntry> entries = subscription.poll(WAIT);
            assertThat(entries).as("after %s", read).isNotEmpty();
            entries.forEach(entry -> read.add(((Long) entry.kanban().metadata().getOrDefault("n", -1L)).intValue()));
        }
        return read;
    }

    private StaticStore open(String url) {
        return new StaticStore(TestTemplates.of(url), namespace, LIMITS);
    }

    /** Starts a manager that allows 5 subscriptions, and looks for newly subscribed topics every 500 ms. */
    private static StaticTopics started(StaticStore store) {
        StaticTopics topics = new StaticTopics(store, 5, Duration.ofMillis(500));
        topics.start();
        return topics;
    }

    private static Kanban kanban(int n) {
        return Kanban.of(Map.of("n", n));
    }
}
