package io.aion.status.statics;

import io.aion.threads.Monitors;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the subscriptions to static kanban, which are messages retained under a topic. Each subscription reads from
 * its own position, so it sees stored and new entries without gaps or duplicates, and a slow subscriber delays no
 * others. A single thread waits for new entries in all topics and wakes their subscriptions.
 */
public final class StaticTopics implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(StaticTopics.class);
    /** The number of entries per read. It is small, because an entry can be 4 MiB. */
    private static final int BATCH_SIZE = 8;

    private final StaticStore store;
    private final int maxSubscribers;
    private final Duration recheckInterval;
    private final Map<String, TopicState> topics = new HashMap<>();
    private final Thread watcher;
    private int subscriberCount;
    private boolean closed;

    /**
     * Creates the manager.
     *
     * @param maxSubscribers the maximum number of subscriptions
     * @param recheckInterval the retry delay after a Redis failure, and how often the thread picks up newly subscribed topics.
     *     A new topic's subscriber may see an entry from another process up to this much later
     */
    public StaticTopics(StaticStore store, int maxSubscribers, Duration recheckInterval) {
        this.store = store;
        this.maxSubscribers = maxSubscribers;
        this.recheckInterval = recheckInterval;
        watcher = Thread.ofVirtual().name("static-kanban").unstarted(this::watchTopics);
    }

    /** Starts watching for new entries. */
    public void start() {
        watcher.start();
    }

    /**
     * Subscribes to a topic. Throws {@link StaticsFullException} if there are too many subscriptions, and
     * {@link StaticsUnavailableException} after closing.
     *
     * @param afterId the ID after which to start, or {@link StaticStore#START_ID} for all entries
     */
    public synchronized Subscription subscribe(String topic, String afterId) {
        if (closed) {
            throw new StaticsUnavailableException("status-kanban is stopping; try again");
        }
        if (subscriberCount >= maxSubscribers) {
            throw new StaticsFullException(
                    "there are " + subscriberCount + " subscriptions to static (retained) kanban, which is the limit of"
                            + " aion.status-kanban.static-kanban.max-subscribers; close a subscription");
        }
        subscriberCount++;
        TopicState state = topics.computeIfAbsent(topic, name -> new TopicState());
        state.subscriberCount++;
        notifyAll();
        return new Subscription(topic, state, afterId);
    }

    /** Wakes a topic's subscriptions after this process has added an entry, without waiting for Redis to report it. */
    public void notifyAdded(String topic) {
        wake(Set.of(topic));
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        watcher.interrupt();
    }

    private void watchTopics() {
        Map<String, String> lastIds = new HashMap<>();
        try {
            while (true) {
                Set<String> subscribedTopics = awaitTopics();
                if (subscribedTopics.isEmpty()) {
                    return;
                }
                try {
                    lastIds.keySet().retainAll(subscribedTopics);
                    Set<String> changedTopics = new HashSet<>(subscribedTopics);
                    changedTopics.removeAll(lastIds.keySet());
                    changedTopics.forEach(topic -> lastIds.put(topic, store.lastId(topic)));
                    // Read the last IDs before waking the subscriptions. A woken subscription then reads at least up to
                    // that ID, and the wait below reports every later entry, so none is missed.
                    wake(changedTopics);
                    // Forget the topics with new entries, so that the next iteration treats them as changed.
                    lastIds.keySet().removeAll(store.awaitNewEntries(lastIds, recheckInterval));
                } catch (StaticsUnavailableException e) {
                    LOG.debug("{}", e.getMessage());
                    lastIds.clear();
                    Thread.sleep(recheckInterval);
                    wake(subscribedTopics);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits until a topic has a subscriber, then returns all subscribed topics. Returns an empty set after closing. */
    private synchronized Set<String> awaitTopics() throws InterruptedException {
        while (topics.isEmpty() && !closed) {
            wait();
        }
        return closed ? Set.of() : Set.copyOf(topics.keySet());
    }

    private synchronized void wake(Set<String> changedTopics) {
        for (String name : changedTopics) {
            TopicState topic = topics.get(name);
            if (topic != null) {
                topic.version++;
            }
        }
        notifyAll();
    }

    private static final class TopicState {
        int subscriberCount;
        /** Increases whenever the topic may have new entries. */
        volatile long version;
    }

    /** One subscriber's position in a topic. Not thread-safe. */
    public final class Subscription implements AutoCloseable {

        private final String topic;
        private final TopicState state;
        private String afterId;
        private boolean hasReadOnce;
        private boolean isUnsubscribed;

        private Subscription(String topic, TopicState state, String afterId) {
            this.topic = topic;
            this.state = state;
            this.afterId = afterId;
        }

        /**
         * Returns the next entries, in order and without duplicates. The list is empty on timeout or after closing.
         *
         * @throws StaticsUnavailableException if Redis is unreachable on the first read; later reads wait for it to recover
         */
        public List<StaticEntry> poll(Duration timeout) throws InterruptedException {
            long deadlineNanos = System.nanoTime() + timeout.toNanos();
            while (true) {
                long seenVersion = state.version;
                List<StaticEntry> entries = read();
                if (!entries.isEmpty()) {
                    afterId = entries.getLast().id();
                    return entries;
                }
                if (!awaitChange(seenVersion, deadlineNanos)) {
                    return List.of();
                }
            }
        }

        /** Returns whether the subscription is closed or the service is stopping. */
        public boolean isClosed() {
            synchronized (StaticTopics.this) {
                return closed || isUnsubscribed;
            }
        }

        @Override
        public void close() {
            synchronized (StaticTopics.this) {
                if (isUnsubscribed) {
                    return;
                }
                isUnsubscribed = true;
                subscriberCount--;
                if (--state.subscriberCount == 0) {
                    topics.remove(topic);
                }
                StaticTopics.this.notifyAll();
            }
        }

        private List<StaticEntry> read() {
            try {
                List<StaticEntry> entries = store.read(topic, afterId, BATCH_SIZE);
                hasReadOnce = true;
                return entries;
            } catch (StaticsUnavailableException e) {
                if (!hasReadOnce) {
                    throw e;
                }
                return List.of();
            }
        }

        private boolean awaitChange(long seenVersion, long deadlineNanos) throws InterruptedException {
            synchronized (StaticTopics.this) {
                Duration remaining = Duration.ofNanos(deadlineNanos - System.nanoTime());
                return Monitors.await(StaticTopics.this, remaining, () -> isClosed() || state.version != seenVersion)
                        && !isClosed();
            }
        }
    }
}
