package io.aion.sweeper.watch;

import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.ManagementQueues;
import io.aion.spring.ServicesView;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.waiting.FilesInUse;
import io.aion.threads.Threads;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the files that queued kanban refer to. It learns of each kanban from the kanban log, and forgets the kanban
 * when RabbitMQ's statistics prove that it has left its queue. The log alone is not enough: it does not show deleted
 * kanban, or kanban that a microservice took over gRPC and never answered.
 *
 * <p>Kanban are <em>unseen</em> if their log entries were missed. While they may still be queued, all older files are
 * protected. A checkpoint file preserves the tracked state across a restart.
 */
public final class KanbanWatch implements FilesInUse, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(KanbanWatch.class);

    private final Path home;
    private final WatchSettings settings;
    private final Clock clock;
    private final ServicesView file;
    private final DataPaths data;
    private final KanbanCheckpoint checkpoint;
    private final QueuedKanbanState state;
    private final KanbanLogWatch logWatch;
    private final QueueDrainWatch queues;
    private final ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("data-sweeper-queues").factory());
    private long savedAt;

    /**
     * Creates a watcher. Tracking begins with {@link #start()}.
     *
     * @param home AION's home folder
     * @param services the path of services.yml
     * @param management the URL of RabbitMQ's management API
     */
    public KanbanWatch(
            Path home,
            Path checkpointFile,
            Path services,
            BrokerAddress address,
            LogReaderFactory readers,
            URI management,
            WatchSettings settings,
            Clock clock) {
        this.home = home;
        this.settings = settings;
        this.clock = clock;
        file = new ServicesView(services);
        data = new DataPaths(home);
        checkpoint = new KanbanCheckpoint(checkpointFile);
        state = new QueuedKanbanState(settings, clock);
        logWatch = new KanbanLogWatch(readers, state, data, clock);
        queues = new QueueDrainWatch(new ManagementQueues(management, address), logWatch.reader(), state);
    }

    /** Starts following the log and polling the queues in the background. */
    public void start() {
        file.onChange(state::setServices);
        load();
        savedAt = QueuedKanbanState.now();
        data.refresh();
        file.reload();
        logWatch.follow();
        long pause = settings.every().toMillis();
        executor.scheduleWithFixedDelay(this::poll, pause, pause, TimeUnit.MILLISECONDS);
    }

    @Override
    public String useReason(long path) {
        return InUseReasons.of(state.locate(path));
    }

    @Override
    public String unknownReason(long written) {
        if (!logWatch.isCaughtUp()) {
            return "AION can't see now which kanban wait";
        }
        // A file dated in the future was written before the clock was set back, so it may be older than the unseen
        // kanban.
        boolean inFuture = written > clock.millis() + KanbanLogWatch.CURRENT_MILLIS;
        return state.unseenBefore().filter(date -> written <= date || inFuture).isPresent()
                ? "a kanban that AION has not seen may need it"
                : "";
    }

    @Override
    public long lastUse(long path) {
        return state.lastUse(path);
    }

    @Override
    public boolean busy() {
        return logWatch.isBusy();
    }

    @Override
    public String note() {
        if (!logWatch.isCaughtUp()) {
            String reason = logWatch.error().isEmpty() ? " yet" : ": " + logWatch.error();
            return "AION can't see which kanban wait" + reason + ". Until it can, no rule of yours deletes a file";
        }
        if (!queues.error().isEmpty()) {
            return "RabbitMQ's management does not answer, so files stay longer than needed: " + queues.error();
        }
        return state.unseenBefore()
                .map(date -> "AION has not seen all kanban from before "
                        + Instant.ofEpochMilli(date).truncatedTo(ChronoUnit.SECONDS)
                        + ". Files from before stay until these kanban are handled and none is parked ('aionctl dead')")
                .orElse("");
    }

    private void poll() {
        try {
            state.followClock();
            data.refresh();
            file.reload();
            logWatch.pollEnd();
            queues.poll();
            if (QueuedKanbanState.now() - savedAt >= settings.save().toMillis()) {
                save();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.error("a look at the queues failed; the next one tries again", e);
        }
    }

    private void load() {
        try {
            state.read(checkpoint);
        } catch (NoSuchFileException e) {
            log.debug("nothing is known of earlier kanban");
        } catch (IOException e) {
            log.warn(
                    "what was known of waiting kanban can't be read, so files from before stay for now: {}",
                    e.toString());
        }
    }

    /** Writes a checkpoint. On a full disk the previous checkpoint remains, and a restart reads the log from there. */
    private void save() {
        savedAt = QueuedKanbanState.now();
        if (!Files.isDirectory(home.resolve(RuleScope.DATA))) {
            return;
        }
        try {
            state.write(checkpoint);
        } catch (IOException e) {
            // Deletes only the incomplete temporary file.
            checkpoint.discard();
            log.debug("what is known of waiting kanban was not written down", e);
        }
    }

    /** Stops tracking and writes a checkpoint. */
    @Override
    public void close() {
        executor.shutdownNow();
        logWatch.close();
        Threads.runUntilInterrupted(() -> executor.awaitTermination(1, TimeUnit.SECONDS));
        save();
    }
}
