package io.aion.broker.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.GetResponse;
import io.aion.broker.topology.SpillPlan.Spill;
import io.aion.log.PurgeNotice;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.TrailHeaders;
import io.aion.spring.SpillFile.Dropped;
import io.aion.threads.Threads;
import io.aion.topology.Names;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.amqp.rabbit.connection.ConnectionFactory;

/**
 * The thread of one spill, a disk buffer for a stalled receiver. New kanban arrive in the intake queue, and the pump
 * stores them as packs (compressed batches). Whenever the receiver's queue (the target) is nearly empty, the pump
 * refills it, first from the packs and then from the intake queue. A kanban is acknowledged only after RabbitMQ has
 * confirmed its copy.
 *
 * <p>Times in {@code long} fields are {@link System#nanoTime()} values.
 */
final class SpillPump {
    /** The size of a pack before compression. A pump uses about four times as much heap. */
    private static final long PACK_BYTES = 512 << 10;

    private static final Duration BUSY_POLL = Duration.ofMillis(5);
    private static final Duration IDLE_POLL = Duration.ofMillis(100);
    /** How long an event, such as the pump being empty, counts as recent. */
    private static final Duration RECENT = Duration.ofSeconds(1);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** What the pump does with kanban that the receiver can't take yet. */
    enum Surplus {
        /** Stores them in packs. */
        PACK,
        /** Packs them and drops the oldest pack. */
        DROP_OLDEST,
        /** Packs only as many as it has forwarded. The rest fill the intake queue, which then blocks the senders. */
        HOLD
    }

    /**
     * The current instructions for the pump.
     *
     * @param target the queue to refill, or empty for none
     */
    record Orders(String target, Surplus surplus) {}

    private final Spill spill;
    private final ConnectionFactory connection;
    private final long packBytes;
    private final Duration confirmTimeout;
    private final Clock clock;
    private final DeduplicatingLogger warnings;
    private final Thread thread;
    private final long startNanos = System.nanoTime();

    private volatile Orders orders = new Orders("", Surplus.HOLD);
    private volatile boolean stopped;
    /** The latch on which {@link #catchUp(Duration)} is waiting, or null. */
    private volatile @Nullable CountDownLatch catchUp;

    private volatile Stats stats;
    private volatile boolean mayHavePacks = true;
    private volatile long emptyAt = startNanos - RECENT.toNanos();
    private volatile long caughtUpAt = emptyAt;

    /**
     * The depth at or below which the target is refilled. The target then holds about two packs at most, well below
     * AION's queue limit.
     */
    private long refillDepth;

    /** How many kanban {@link Surplus#HOLD} may still pack. Each kanban forwarded from a pack adds one. */
    private long credit;

    private long fedAt;
    private long nextCheckAt = startNanos;

    /**
     * The statistics of a pump.
     *
     * @param packed the number of kanban in packs. A crash loses the last seconds of this count, which then stays
     *     inexact until the spill is empty
     * @param dropped the kanban that were dropped for lack of disk space, or null if there are none
     * @param takenBytes the bytes received from the intake queue since the start
     * @param shrink the compressed size of the last pack as a fraction of its original size
     */
    record Stats(long packed, @Nullable Dropped dropped, long takenBytes, double shrink) {}

    SpillPump(Spill spill, Stats stats, ConnectionFactory connection, TopologySettings settings, Clock clock) {
        this.spill = spill;
        this.stats = stats;
        this.connection = connection;
        this.clock = clock;
        packBytes = Math.clamp(settings.limits().queueBytes() / 8, 1, PACK_BYTES);
        confirmTimeout = settings.requestTimeout();
        warnings = new DeduplicatingLogger(SpillPump.class, spill.packs());
        thread = Thread.ofVirtual().name(spill.packs()).unstarted(this::run);
    }

    void start() {
        thread.start();
    }

    void setOrders(Orders next) {
        orders = next;
    }

    Stats stats() {
        return stats;
    }

    /** Returns the rate at which the packs grow while the receiver is stalled. */
    double bytesPerHour() {
        return stats.takenBytes() * stats.shrink() * TimeUnit.HOURS.toNanos(1) / (System.nanoTime() - startNanos);
    }

    /** Returns whether there are no packs and the pump has recently forwarded everything. */
    boolean isEmpty() {
        return !mayHavePacks && System.nanoTime() - emptyAt < RECENT.toNanos();
    }

    /**
     * Returns whether there are no packs and the pump was recently less than one pack behind. This is a weaker test
     * than {@link #isEmpty}, which may never be true with a continuous sender.
     */
    boolean keepsUp() {
        return isEmpty() || (!mayHavePacks && System.nanoTime() - caughtUpAt < RECENT.toNanos());
    }

    /**
     * Waits until all kanban routed to the intake before this call are in the receiver's queue. Returns {@code false}
     * on timeout.
     */
    boolean catchUp(Duration timeout) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        catchUp = done;
        try {
            return done.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            catchUp = null;
        }
    }

    /** Stops the pump. It gets time to finish its current step, so that no pack is forwarded twice. */
    void stop() {
        stopped = true;
        Threads.join(thread, RETRY);
        thread.interrupt();
    }

    private void run() {
        try {
            while (!stopped) {
                try {
                    serve(Connections.uncachedChannel(connection));
                } catch (IOException | RuntimeException | OutOfMemoryError e) {
                    warnings.warn(stopped ? List.of() : List.of(BrokerConnection.describe(e) + "; trying again"));
                    Thread.sleep(RETRY);
                }
            }
        } catch (InterruptedException e) {
            // The pump was stopped.
        }
    }

    private void serve(Channel channel) throws IOException, InterruptedException {
        try {
            SpillChannel queues = new SpillChannel(channel, spill, packBytes, confirmTimeout);
            queues.subscribe();
            CountDownLatch handled = null;
            for (boolean worked = true; !stopped; ) {
                CountDownLatch requested = catchUp;
                if (requested != null && requested != handled) {
                    queues.awaitRouted();
                    handled = requested;
                }
                addToStats(0, queues.receive(worked ? Duration.ZERO : pollInterval()));
                Orders current = orders;
                worked = feed(queues, current.target()) || pack(queues, current.surplus(), channel);
                if (!mayHavePacks && queues.holdsNothing()) {
                    emptyAt = System.nanoTime();
                    // Check the channel again, because a kanban may have been delivered while the intake queue was
                    // counted.
                    if (requested != null && queues.hasAtMost(spill.intake(), 0) && queues.holdsNothing()) {
                        requested.countDown();
                    }
                }
            }
            queues.unsubscribe();
        } finally {
            // An unacknowledged pack is requeued.
            mayHavePacks = true;
            channel.abort();
        }
    }

    private Duration pollInterval() {
        return System.nanoTime() - fedAt < RECENT.toNanos() ? BUSY_POLL : IDLE_POLL;
    }

    /**
     * Forwards the oldest pack, or else the oldest kanban of the intake queue, if the target is nearly empty. Returns
     * whether anything was forwarded.
     */
    private boolean feed(SpillChannel queues, String target) throws IOException, InterruptedException {
        if (target.isEmpty() || System.nanoTime() - nextCheckAt < 0 || (!mayHavePacks && queues.holdsNothing())) {
            return false;
        }
        if (!queues.hasAtMost(target, refillDepth)) {
            nextCheckAt = System.nanoTime() + pollInterval().toNanos();
            return false;
        }
        Optional<GetResponse> pack = mayHavePacks ? firstPack(queues) : Optional.empty();
        List<Delivery> kanban = pack.isPresent() ? KanbanPack.read(pack.get().getBody()) : queues.oldest();
        if (kanban.isEmpty()) {
            return false;
        }
        queues.send(kanban, target);
        if (pack.isPresent()) {
            queues.acknowledge(pack.get());
            addToStats(-kanban.size(), 0);
            credit += kanban.size();
        } else {
            if (!queues.holdsPack()) {
                caughtUpAt = System.nanoTime();
            }
            queues.acknowledge(kanban);
        }
        // Estimate how many kanban of this average size fill one pack. The + 1 avoids a division by zero.
        refillDepth = Math.min(SpillChannel.MAX_PER_PACK, packBytes * kanban.size() / (SpillChannel.bytes(kanban) + 1));
        fedAt = System.nanoTime();
        warnings.warn(List.of());
        return true;
    }

    /**
     * Stores the oldest kanban of the intake queue if they fill a pack and the policy allows it. Returns whether a pack
     * was stored.
     */
    private boolean pack(SpillChannel queues, Surplus surplus, Channel channel)
            throws IOException, InterruptedException {
        if (!queues.holdsPack() || (surplus == Surplus.HOLD && credit <= 0)) {
            return false;
        }
        List<Delivery> kanban = queues.oldest();
        byte[] pack = KanbanPack.write(kanban);
        mayHavePacks = true;
        queues.store(pack);
        queues.acknowledge(kanban);
        credit = surplus == Surplus.HOLD ? credit - kanban.size() : 0;
        double shrink = pack.length / (SpillChannel.bytes(kanban) + 1.0);
        stats = new Stats(stats.packed() + kanban.size(), stats.dropped(), stats.takenBytes(), shrink);
        if (surplus == Surplus.DROP_OLDEST && firstPack(queues).orElse(null) instanceof GetResponse oldest) {
            List<Delivery> discarded = KanbanPack.read(oldest.getBody());
            // Without this notice, the service status-kanban would report these kanban as lost.
            PurgeNotice.publish(channel, Names.instanceOf(orders.target()).service(), clock);
            queues.acknowledge(oldest);
            Dropped dropped = new Dropped(discarded.size(), sentAt(discarded.getFirst()), sentAt(discarded.getLast()));
            stats = new Stats(
                    Math.max(0, stats.packed() - discarded.size()),
                    stats.dropped() instanceof Dropped earlier ? earlier.plus(dropped) : dropped,
                    stats.takenBytes(),
                    shrink);
        }
        return true;
    }

    /** Fetches the oldest pack. If there is none, resets the count of packed kanban. */
    private Optional<GetResponse> firstPack(SpillChannel queues) throws IOException {
        Optional<GetResponse> pack = queues.firstPack();
        if (pack.isEmpty()) {
            mayHavePacks = false;
            credit = 0;
            addToStats(-stats.packed(), 0);
        }
        return pack;
    }

    /**
     * Adds these amounts to the statistics. The change of the packed count is negative for kanban that have left the
     * packs.
     */
    private void addToStats(long packed, long takenBytes) {
        Stats old = stats;
        stats = new Stats(
                Math.max(0, old.packed() + packed), old.dropped(), old.takenBytes() + takenBytes, old.shrink());
    }

    /** Returns when a kanban was sent, or the current time for a plain AMQP message without that header. */
    private Instant sentAt(Delivery kanban) {
        long micros = TrailHeaders.read(kanban.getProperties(), clock).sent();
        return micros == 0 ? clock.instant() : Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
