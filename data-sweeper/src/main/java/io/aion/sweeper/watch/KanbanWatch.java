package io.aion.sweeper.watch;

import io.aion.log.LogReaderFactory;
import io.aion.messaging.BrokerAddress;
import io.aion.spring.AionHome;
import io.aion.spring.ManagementQueues;
import io.aion.spring.Notices;
import io.aion.spring.SerialScheduler;
import io.aion.spring.ServicesView;
import io.aion.sweeper.rules.RuleScope;
import io.aion.sweeper.waiting.FilesInUse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the files that queued kanban refer to. It learns of each kanban from the kanban log, and forgets the kanban
 * when RabbitMQ's statistics prove that it has left its queue. The log alone is not enough: it does not show deleted
 * kanban, or kanban that a microservice received through gRPC and never answered.
 *
 * <p>Kanban are <em>unseen</em> if their log entries were missed. While they may still be queued, all older files are
 * protected. A checkpoint file preserves the tracked state across a restart.
 */
public final class KanbanWatch implements FilesInUse, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(KanbanWatch.class);
    /** The notice of scripts/lib/disk-guard.sh. Its time is that of the stop. */
    private static final String STOPPED_FOR_SPACE = "blocked.RabbitMQ";

    private final Path home;
    private final Notices notices;
    private final WatchSettings settings;
    private final Clock clock;
    private final ServicesView servicesView;
    private final DataPaths dataPaths;
    private final KanbanCheckpoint checkpoint;
    private final QueuedKanbanState state;
    private final KanbanLogWatch logWatch;
    private final QueueDrainWatch drainWatch;
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofPlatform().daemon().name("data-sweeper-queues"),
            e -> log.error("could not check the queues; AION will retry", e));
    private long savedAt;

    /**
     * Creates a watcher. Tracking begins with {@link #start()}.
     *
     * @param home AION's home folder
     * @param servicesFile the path of services.yml
     * @param managementUrl the URL of RabbitMQ's management API
     */
    public KanbanWatch(
            Path home,
            Path checkpointFile,
            Path servicesFile,
            BrokerAddress address,
            LogReaderFactory readers,
            URI managementUrl,
            WatchSettings settings,
            Clock clock) {
        this.home = home;
        notices = new Notices(new AionHome(home));
        this.settings = settings;
        this.clock = clock;
        servicesView = new ServicesView(servicesFile);
        dataPaths = new DataPaths(home);
        checkpoint = new KanbanCheckpoint(checkpointFile);
        state = new QueuedKanbanState(settings, clock);
        logWatch = new KanbanLogWatch(readers, state, dataPaths, clock);
        drainWatch = new QueueDrainWatch(new ManagementQueues(managementUrl, address), logWatch.reader(), state);
    }

    /** Starts following the log and polling the queues in the background. */
    public void start() {
        servicesView.onChange(state::setServices);
        loadCheckpoint();
        savedAt = QueuedKanbanState.monotonicMillis();
        dataPaths.refresh();
        servicesView.reload();
        logWatch.startFollowing();
        scheduler.repeat(settings.pollInterval(), this::poll);
    }

    @Override
    public String useReason(long pathHash) {
        return InUseReasons.of(state.locate(pathHash));
    }

    @Override
    public String uncertaintyReason(long writtenAt) {
        if (!knowsQueuedKanban()) {
            return "AION can't currently determine which kanban are queued";
        }
        // A file dated in the future was written before the clock was set back, so it may be older than the unseen
        // kanban.
        boolean isInFuture = writtenAt > clock.millis() + KanbanLogWatch.CAUGHT_UP_TTL_MILLIS;
        return state.unseenBefore()
                        .filter(date -> writtenAt <= date || isInFuture)
                        .isPresent()
                ? "an older kanban may still be queued and need the file; AION does not know which files that kanban uses"
                : "";
    }

    /**
     * Returns whether the index has all queued kanban. A complete index stays complete while AION keeps RabbitMQ
     * stopped for lack of disk space, because nobody can send. Otherwise, sweeps and RabbitMQ would wait for each other.
     */
    private boolean knowsQueuedKanban() {
        return logWatch.isCaughtUp()
                || notices.read(STOPPED_FOR_SPACE)
                        .filter(stop -> logWatch.wasCaughtUpWithin(
                                clock.millis() - stop.writtenAt().toEpochMilli()))
                        .isPresent();
    }

    @Override
    public long lastUse(long pathHash) {
        return state.lastUse(pathHash);
    }

    @Override
    public boolean isBusy() {
        return logWatch.isBusy();
    }

    @Override
    public String note() {
        if (!knowsQueuedKanban()) {
            String reason = logWatch.error().isEmpty() ? " yet" : ": " + logWatch.error();
            return "AION can't see which kanban are queued" + reason
                    + ". Your cleanup rules delete no files until AION can check the queues";
        }
        if (!drainWatch.error().isEmpty()) {
            return "RabbitMQ's management API did not respond, so files are kept longer than needed: "
                    + drainWatch.error();
        }
        return state.unseenBefore()
                .map(
                        date -> "AION does not know which files are needed by kanban sent before "
                                + Instant.ofEpochMilli(date).truncatedTo(ChronoUnit.SECONDS)
                                + ". AION therefore keeps all files from before that time until those kanban are processed and the dead-letter queues are empty (see 'aionctl dead')")
                .orElse("");
    }

    private void poll() throws InterruptedException {
        state.checkForClockJump();
        dataPaths.refresh();
        servicesView.reload();
        logWatch.pollEndOffset();
        drainWatch.poll();
        if (QueuedKanbanState.monotonicMillis() - savedAt
                >= settings.checkpointInterval().toMillis()) {
            saveCheckpoint();
        }
    }

    private void loadCheckpoint() {
        try {
            state.read(checkpoint);
        } catch (NoSuchFileException e) {
            log.debug("there is no saved index of queued kanban");
        } catch (IOException e) {
            log.warn(
                    "could not read the saved index of queued kanban, so older files are kept for now: {}",
                    e.toString());
        }
    }

    /** Writes a checkpoint. On a full disk the previous checkpoint remains, and a restart reads the log from there. */
    private void saveCheckpoint() {
        savedAt = QueuedKanbanState.monotonicMillis();
        if (!Files.isDirectory(home.resolve(RuleScope.DATA))) {
            return;
        }
        try {
            state.write(checkpoint);
        } catch (IOException e) {
            // Delete the incomplete temporary file. The previous checkpoint stays.
            checkpoint.discard();
            log.debug("could not save the index of queued kanban", e);
        }
    }

    /** Stops tracking and writes a checkpoint. */
    @Override
    public void close() {
        scheduler.close();
        logWatch.close();
        scheduler.awaitStop(Duration.ofSeconds(1));
        saveCheckpoint();
    }
}
