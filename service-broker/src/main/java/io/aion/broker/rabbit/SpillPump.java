package io.aion.broker.rabbit;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Delivery;
import com.rabbitmq.client.GetResponse;
import io.aion.broker.topology.SpillControl;
import io.aion.broker.topology.SpillObservation.Instructions;
import io.aion.broker.topology.SpillObservation.SurplusPolicy;
import io.aion.broker.topology.SpillPlan;
import io.aion.broker.topology.SpillPlan.Spill;
import io.aion.cache.Cache;
import io.aion.cache.CacheSettings;
import io.aion.cache.Payloads;
import io.aion.cache.Place;
import io.aion.kanban.BadKanban;
import io.aion.kanban.Kanban;
import io.aion.kanban.KanbanCodec;
import io.aion.log.PurgeNotice;
import io.aion.messaging.connection.BrokerConnection;
import io.aion.messaging.message.TrailHeaders;
import io.aion.spring.SpillFile.DroppedKanban;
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
 * The thread of one spill. A spill is a disk buffer for a stalled receiver.
 *
 * <p>New kanban arrive in the intake queue, and the pump stores them as packs, which are compressed batches. The
 * <em>target</em> is the receiver's queue. Whenever the target is nearly empty, the pump refills it, first from the
 * packs and then from the intake queue. A kanban is acknowledged only after RabbitMQ has confirmed its copy.
 *
 * <p>Times in {@code long} fields are {@link System#nanoTime()} values.
 */
final class SpillPump implements SpillControl.Pump {
    /** The size before compression at which a pack is full. A pump uses about four times as much heap. */
    private static final long MAX_PACK_BYTES = 512 << 10;

    private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration IDLE_POLL_INTERVAL = Duration.ofMillis(100);
    /** How long an event, such as the pump being empty, counts as recent. */
    private static final Duration RECENT_WINDOW = Duration.ofSeconds(1);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final Spill spill;
    private final ConnectionFactory connectionFactory;
    private final long packBytes;
    private final Duration confirmTimeout;
    private final Clock clock;
    private final DeduplicatingLogger warnings;
    private final Payloads payloads;
    private final Thread thread;
    private final long startNanos = System.nanoTime();

    private volatile Instructions instructions = new Instructions("", SurplusPolicy.HOLD);
    private volatile boolean stopped;
    /** The latch on which {@link #awaitCaughtUp(Duration)} is waiting, or null. */
    private volatile @Nullable CountDownLatch catchUpRequest;

    private volatile PumpStats stats;
    private volatile boolean mayHavePacks = true;
    private volatile long lastEmptyNanos = startNanos - RECENT_WINDOW.toNanos();
    private volatile long lastCaughtUpNanos = lastEmptyNanos;

    /**
     * The target is refilled when it holds this many kanban or fewer. It thus holds the kanban of about two packs at
     * most, well below AION's queue limit.
     */
    private long refillThreshold;

    /** How many kanban {@link SurplusPolicy#HOLD} may still pack. Each kanban forwarded from a pack adds one. */
    private long packCredit;

    private long lastRefillNanos;
    private long nextDepthCheckNanos = startNanos;

    /**
     * The statistics of a pump.
     *
     * @param packedCount the number of kanban in packs. A crash loses the last seconds of this count, which then stays
     *     inexact until the spill is empty
     * @param dropped the kanban that were dropped for lack of disk space, or null if there are none
     * @param receivedBytes the bytes received from the intake queue since the start
     * @param compressionRatio the compressed size of the last pack as a fraction of its original size
     */
    record PumpStats(long packedCount, @Nullable DroppedKanban dropped, long receivedBytes, double compressionRatio) {}

    SpillPump(
            Spill spill, PumpStats stats, ConnectionFactory connectionFactory, TopologySettings settings, Clock clock) {
        this.spill = spill;
        this.stats = stats;
        this.connectionFactory = connectionFactory;
        this.clock = clock;
        // Limit a pack to an eighth of the size limit of a queue.
        packBytes = Math.clamp(settings.limits().queueBytes() / 8, 1, MAX_PACK_BYTES);
        confirmTimeout = settings.requestTimeout();
        warnings = new DeduplicatingLogger(SpillPump.class, spill.packQueue());
        payloads = new Payloads(
                spill.queue(), settings.home().root(), Cache.at(CacheSettings.NONE), CacheSettings.NONE, clock);
        thread = Thread.ofVirtual().name(spill.packQueue()).unstarted(() -> Threads.runUntilInterrupted(this::run));
    }

    void start() {
        thread.start();
    }

    void setInstructions(Instructions newInstructions) {
        instructions = newInstructions;
    }

    PumpStats stats() {
        return stats;
    }

    /** Returns the rate at which the packs grow while the receiver is stalled. */
    double bytesPerHour() {
        return stats.receivedBytes()
                * stats.compressionRatio()
                * TimeUnit.HOURS.toNanos(1)
                / (System.nanoTime() - startNanos);
    }

    @Override
    public boolean isEmpty() {
        return !mayHavePacks && System.nanoTime() - lastEmptyNanos < RECENT_WINDOW.toNanos();
    }

    @Override
    public boolean isKeepingUp() {
        return isEmpty() || (!mayHavePacks && System.nanoTime() - lastCaughtUpNanos < RECENT_WINDOW.toNanos());
    }

    @Override
    public boolean awaitCaughtUp(Duration timeout) throws InterruptedException {
        CountDownLatch done = new CountDownLatch(1);
        catchUpRequest = done;
        try {
            return done.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } finally {
            catchUpRequest = null;
        }
    }

    /**
     * Stops the pump. The pump gets one second to finish its current step before it is interrupted, because an
     * interrupted step may forward a pack twice.
     */
    void stop() {
        stopped = true;
        Threads.join(thread, RETRY_DELAY);
        thread.interrupt();
    }

    private void run() throws InterruptedException {
        while (!stopped) {
            try {
                pumpUntilStopped(RabbitConnections.openUncachedChannel(connectionFactory));
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                warnings.warn(stopped ? List.of() : List.of(BrokerConnection.describe(e) + "; trying again"));
                Thread.sleep(RETRY_DELAY);
            }
        }
    }

    private void pumpUntilStopped(Channel channel) throws IOException, InterruptedException {
        try {
            SpillChannel spillChannel = new SpillChannel(channel, spill, packBytes, confirmTimeout);
            spillChannel.subscribe();
            CountDownLatch lastRequest = null;
            for (boolean madeProgress = true; !stopped; ) {
                CountDownLatch request = catchUpRequest;
                if (request != null && request != lastRequest) {
                    spillChannel.awaitRouted();
                    lastRequest = request;
                }
                addToStats(0, spillChannel.receive(madeProgress ? Duration.ZERO : pollInterval()));
                Instructions current = instructions;
                madeProgress = refill(spillChannel, current.target())
                        || storePack(spillChannel, current.surplusPolicy(), channel);
                if (!mayHavePacks && spillChannel.isEmpty()) {
                    lastEmptyNanos = System.nanoTime();
                    // Check the channel again, because a kanban may have been delivered while the intake queue was
                    // counted.
                    if (request != null && spillChannel.hasAtMost(spill.intakeQueue(), 0) && spillChannel.isEmpty()) {
                        request.countDown();
                    }
                }
            }
            spillChannel.unsubscribe();
        } finally {
            // An unacknowledged pack is requeued.
            mayHavePacks = true;
            channel.abort();
        }
    }

    private Duration pollInterval() {
        return System.nanoTime() - lastRefillNanos < RECENT_WINDOW.toNanos() ? BUSY_POLL_INTERVAL : IDLE_POLL_INTERVAL;
    }

    /**
     * Forwards the oldest pack, or else the oldest kanban of the intake queue, if the target is nearly empty. Returns
     * whether anything was forwarded.
     */
    private boolean refill(SpillChannel spillChannel, String target) throws IOException, InterruptedException {
        if (target.isEmpty()
                || System.nanoTime() - nextDepthCheckNanos < 0
                || (!mayHavePacks && spillChannel.isEmpty())) {
            return false;
        }
        if (!spillChannel.hasAtMost(target, refillThreshold)) {
            nextDepthCheckNanos = System.nanoTime() + pollInterval().toNanos();
            return false;
        }
        Optional<GetResponse> pack = mayHavePacks ? fetchOldestPack(spillChannel) : Optional.empty();
        List<Delivery> kanban = pack.isPresent() ? KanbanPack.read(pack.get().getBody()) : spillChannel.oldestKanban();
        if (kanban.isEmpty()) {
            return false;
        }
        spillChannel.send(kanban, target);
        if (pack.isPresent()) {
            spillChannel.acknowledge(pack.get());
            addToStats(-kanban.size(), 0);
            packCredit += kanban.size();
        } else {
            if (!spillChannel.hasFullPack()) {
                lastCaughtUpNanos = System.nanoTime();
            }
            spillChannel.acknowledge(kanban);
        }
        // Estimate how many kanban of this average size fill one pack. The + 1 avoids a division by zero.
        refillThreshold = Math.min(
                SpillPlan.MAX_KANBAN_PER_PACK, packBytes * kanban.size() / (SpillChannel.totalBytes(kanban) + 1));
        lastRefillNanos = System.nanoTime();
        warnings.warn(List.of());
        return true;
    }

    /**
     * Stores the oldest kanban of the intake queue if they fill a pack and the policy allows it. Returns whether a pack
     * was stored.
     */
    private boolean storePack(SpillChannel spillChannel, SurplusPolicy policy, Channel channel)
            throws IOException, InterruptedException {
        if (!spillChannel.hasFullPack() || (policy == SurplusPolicy.HOLD && packCredit <= 0)) {
            return false;
        }
        List<Delivery> kanban = spillChannel.oldestKanban();
        byte[] pack = KanbanPack.write(kanban);
        mayHavePacks = true;
        spillChannel.store(pack);
        spillChannel.acknowledge(kanban);
        packCredit = policy == SurplusPolicy.HOLD ? packCredit - kanban.size() : 0;
        double compressionRatio = pack.length / (SpillChannel.totalBytes(kanban) + 1.0);
        stats = new PumpStats(
                stats.packedCount() + kanban.size(), stats.dropped(), stats.receivedBytes(), compressionRatio);
        if (policy == SurplusPolicy.DROP_OLDEST
                && fetchOldestPack(spillChannel).orElse(null) instanceof GetResponse oldest) {
            List<Delivery> discarded = KanbanPack.read(oldest.getBody());
            // Without this notice, the service status-kanban would report these kanban as lost.
            PurgeNotice.publish(channel, Names.instanceOf(instructions.target()).service(), clock);
            spillChannel.acknowledge(oldest);
            discarded.forEach(this::freePayloadFiles);
            DroppedKanban dropped =
                    new DroppedKanban(discarded.size(), sentAt(discarded.getFirst()), sentAt(discarded.getLast()));
            stats = new PumpStats(
                    Math.max(0, stats.packedCount() - discarded.size()),
                    stats.dropped() instanceof DroppedKanban earlier ? earlier.plus(dropped) : dropped,
                    stats.receivedBytes(),
                    compressionRatio);
        }
        return true;
    }

    /** Frees the payload files of a dropped kanban in place of its receiver. The data-sweeper cleans the cache. */
    private void freePayloadFiles(Delivery dropped) {
        try {
            Kanban kanban = KanbanCodec.decode(dropped.getProperties().getContentType(), dropped.getBody())
                    .kanban();
            payloads.free(Payloads.unused(kanban, List.of()).stream()
                    .filter(payload -> payload.place() == Place.FILE)
                    .toList());
        } catch (BadKanban e) {
            // A message that is not a kanban has no payloads.
        }
    }

    /** Fetches the oldest pack. If there is none, resets the count of packed kanban. */
    private Optional<GetResponse> fetchOldestPack(SpillChannel spillChannel) throws IOException {
        Optional<GetResponse> pack = spillChannel.fetchOldestPack();
        if (pack.isEmpty()) {
            mayHavePacks = false;
            packCredit = 0;
            addToStats(-stats.packedCount(), 0);
        }
        return pack;
    }

    /**
     * Adds these amounts to the statistics. The change of the packed count is negative for kanban that have left the
     * packs.
     */
    private void addToStats(long packedDelta, long receivedBytes) {
        PumpStats old = stats;
        stats = new PumpStats(
                Math.max(0, old.packedCount() + packedDelta),
                old.dropped(),
                old.receivedBytes() + receivedBytes,
                old.compressionRatio());
    }

    /** Returns when a kanban was sent, or the current time for a plain AMQP message without that header. */
    private Instant sentAt(Delivery kanban) {
        long micros = TrailHeaders.read(kanban.getProperties(), clock).sent();
        return micros == 0 ? clock.instant() : Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
