package io.aion.sweeper.erase;

import io.aion.messaging.receiving.Delivery;
import io.aion.services.ServicesFile;
import io.aion.spring.AtomicFile;
import io.aion.spring.SerialScheduler;
import io.aion.spring.ServicesView;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.LogCalls;
import io.aion.spring.erase.LogCalls.Ref;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.watch.DataPaths;
import io.aion.time.SteadyClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Erases personal data when its retention period ends, and on request. A request is stored as an {@link Erasure}, which
 * stays open and is retried until nothing erasable is left. Other devices send notices of the kanban that they have
 * erased, and each notice opens an erasure here too. All work runs on one thread.
 */
public final class Eraser implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Eraser.class);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);
    /**
     * The initial retry delay, unless the retention interval is shorter. Later, the delay is a quarter of the request's
     * age, up to {@link #MAX_RETRY_DELAY}.
     */
    private static final Duration MIN_RETRY_DELAY = Duration.ofMinutes(1);

    private static final Duration MAX_RETRY_DELAY = Duration.ofHours(1);

    private final Path stateDir;
    private final PersonKey personKey;
    private final ServicesView servicesView;
    private final FileEraser fileEraser;
    private final ErasureClient client;
    private final LogStreamCleaner logStream;
    private final ErasureNotices notices;
    private final DataPaths dataPaths;
    private final ErasureStore erasures;
    private final FormerServices formerServices;
    private final RetentionEnforcer retention;
    private final Duration retentionInterval;
    private final Clock clock;
    private final SteadyClock steadyClock;
    private final LogPadding padding;
    private final Map<String, Instant> nextAttemptById = new HashMap<>();
    private final ErasureRequestTimes requestTimes;

    private Instant nextRetentionCheck = Instant.MIN;
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofPlatform().daemon().name("eraser"),
            e -> log.error("could not erase personal data; AION will retry", e));

    /**
     * Creates an eraser. Call {@link #start()} to schedule its work.
     *
     * @param home AION's home folder
     * @param stateDir folder of the data-sweeper's state files
     * @param servicesView defines the personal data and its retention periods
     * @param retentionInterval interval between searches for expired data
     */
    public Eraser(
            Path home,
            Path stateDir,
            ServicesView servicesView,
            FileEraser fileEraser,
            ErasureClient client,
            LogStreamCleaner logStream,
            ErasureNotices notices,
            Duration retentionInterval,
            Clock clock) {
        this.stateDir = stateDir;
        this.personKey = new PersonKey(stateDir);
        this.servicesView = servicesView;
        this.fileEraser = fileEraser;
        this.client = client;
        this.logStream = logStream;
        this.notices = notices;
        this.dataPaths = new DataPaths(home);
        this.erasures = new ErasureStore(new AtomicFile(stateDir.resolve("erasures")));
        this.padding = new LogPadding(new AtomicFile(stateDir.resolve("log-filled")), client, logStream);
        this.formerServices = new FormerServices(new AtomicFile(stateDir.resolve("personal")));
        this.retention = new RetentionEnforcer(formerServices, fileEraser, client, dataPaths, clock);
        this.retentionInterval = retentionInterval;
        this.clock = clock;
        this.steadyClock = new SteadyClock(clock);
        this.requestTimes = new ErasureRequestTimes(steadyClock, clock);
    }

    /** Starts the periodic checks and retries. */
    public void start() {
        // Tick four times per shortest delay, so that due work starts at most a quarter of that delay late.
        scheduler.repeat(Duration.ofMillis(minDelayMillis() / 4), this::tick);
    }

    private long minDelayMillis() {
        return Math.min(retentionInterval.toMillis(), MIN_RETRY_DELAY.toMillis());
    }

    /** Returns all requested erasures, newest first. */
    public List<Erasure> erasures() {
        return erasures.all();
    }

    /** Returns the status of each microservice that has a retention period. */
    public List<RetentionStatus> retentionStatuses() {
        return retention.statuses();
    }

    /** Returns whether the limit of open erasures is reached. */
    public boolean isFull() {
        return erasures.isFull();
    }

    /**
     * Returns the metadata fields that identify a person, including those of microservices removed from services.yml.
     */
    public List<String> personFields() {
        servicesView.reload();
        return formerServices.personFields(servicesView.current());
    }

    /**
     * A request to erase data.
     *
     * @param person ID of a person, or empty
     * @param span the microservice and time range to erase if {@code person} is empty
     */
    public record Request(String person, ServiceTimeRange span) {}

    /** Counts the data that the request would erase, without changing anything. */
    public Future<Erasure> dryRun(Request request) {
        return scheduler.submit(() -> attempt(newErasure(request), true, true));
    }

    /** Stores the request and makes the first attempt. */
    public Future<Erasure> erase(Request request) {
        return scheduler.submit(() -> {
            Erasure created = newErasure(request);
            requestTimes.record(created.id());
            // Store the request first, so that the erasure resumes after a crash.
            erasures.put(created);
            return attempt(created, true, false);
        });
    }

    /** Restarts all earlier erasures after a backup was restored, and returns their number. */
    public Future<Integer> restartAll() {
        return scheduler.submit(this::reopenAll);
    }

    private int reopenAll() {
        erasures.reopen(clock.instant());
        nextAttemptById.clear();
        return erasures.openErasures().size();
    }

    /**
     * Restarts the erasures if a restore has left its marker file. The marker is deleted last, so a crash only repeats
     * the work.
     */
    private void reopenIfRestored() throws IOException {
        Path marker = stateDir.resolve("restored");
        if (Files.exists(marker)) {
            log.info(
                    "a backup was restored and may contain personal data that was already erased, so AION repeats {} erasures",
                    reopenAll());
            Files.delete(marker);
        }
    }

    private Erasure newErasure(Request request) throws IOException {
        String id = UUID.randomUUID().toString();
        Erasure.HashedId person = request.person().isEmpty()
                ? null
                : Erasure.HashedId.of(request.person(), Erasure.hashKey(id, personKey.readOrCreate()));
        return Erasure.of(
                id, clock.instant().truncatedTo(ChronoUnit.MILLIS), person, person == null ? request.span() : null);
    }

    /**
     * Makes one attempt, and returns the updated erasure. Unless this is a dry run, also stores the result and sets the
     * time of the next attempt.
     *
     * @param isNew whether the request has just come, so that all stored data are older, whatever their date says
     */
    private Erasure attempt(Erasure erasure, boolean isNew, boolean dryRun) throws IOException, InterruptedException {
        servicesView.reload();
        ServicesFile services = servicesView.current();
        // Select only data from before the request. If the clock was set back, such data may be dated in the future.
        ErasureCriteria criteria = erasure.cappedAt(requestTimes.requestTime(erasure))
                .toCriteria(personKey.readOrCreate(), formerServices.searchedFields(services), dryRun)
                .includingFuture(clock.instant());
        ErasureAttempt attempt = new ErasureAttempt(
                client, fileEraser, dataPaths, notices, erasure, isNew ? criteria.ofAnyDate() : criteria);
        attempt.run(services);
        if (erasure.isKeyLost(personKey.readOrCreate())) {
            attempt.retryReasons()
                    .add(
                            "AION can't find this person's data, because the key used to hash the person's ID is no longer on this device; request the erasure again");
        }
        if (requestTimes.isInFuture(erasure)) {
            attempt.retryReasons()
                    .add(
                            "the clock was set back after the erasure was requested. To miss no data, AION repeats the erasure until the clock has caught up with the time of the request");
        }
        if (!dryRun) {
            // If RabbitMQ's log stream still has messages from before the request, add a reason to retry.
            logStream.checkForOldMessages(erasure.asked(), attempt.retryReasons());
        }
        Erasure updated = erasure.withAttempt(
                clock.instant().truncatedTo(ChronoUnit.MILLIS),
                attempt.notifiedDevices(),
                attempt.counts(),
                attempt.retryReasons().messages(),
                attempt.unerasable());
        if (dryRun) {
            return updated;
        }
        erasures.put(updated);
        log.info("erasure {}: {}", updated.id(), attempt.counts());
        long ageMillis = Duration.between(erasure.asked(), clock.instant()).toMillis();
        nextAttemptById.put(
                erasure.id(),
                steadyClock.now().plusMillis(Math.clamp(ageMillis / 4, minDelayMillis(), MAX_RETRY_DELAY.toMillis())));
        return updated;
    }

    private void tick() throws IOException, InterruptedException {
        servicesView.reload();
        erasures.reload();
        reopenIfRestored();
        if (!steadyClock.now().isBefore(nextRetentionCheck)) {
            nextRetentionCheck = steadyClock.now().plus(retentionInterval);
            retention.enforce(servicesView.current());
        }
        for (Erasure erasure : erasures.openErasures()) {
            // Wait if the clock was set back by an unknown amount, because an attempt would erase newer data too.
            if (requestTimes.isReliable(erasure)
                    && !steadyClock.now().isBefore(nextAttemptById.getOrDefault(erasure.id(), Instant.MIN))) {
                attempt(erasure, false, false);
            }
        }
        // RabbitMQ's log stream may still hold erased data. RabbitMQ drops old messages only when a segment of the
        // stream is full, so fill the current segment once a day.
        padding.padIfDue(erasures, retention, clock.instant());
        notices.listen(notice -> scheduler.runAfter(Duration.ZERO, () -> onNotice(notice)));
    }

    /** Opens a local erasure for the kanban that another device's notice lists. */
    private void onNotice(Delivery delivery) {
        Optional<ErasureNotices.ErasureNotice> notice = ErasureNotices.parse(delivery);
        if (notice.isEmpty()) {
            delivery.deadLetter("the message is not a valid erasure request from another device");
            return;
        }
        String id = notice.get().erasure();
        try {
            // Mark the kanban in the log, but do not remove them yet. The next attempt erases them.
            for (List<Ref> batch : ErasureCriteria.batches(notice.get().kanban())) {
                client.changeLog(LogCalls.MARK_PATH, new LogCalls.MarkRequest(id, batch, false));
            }
            erasures.put(erasures.get(id)
                    .orElseGet(() -> Erasure.of(id, clock.instant().truncatedTo(ChronoUnit.MILLIS), null, null))
                    .reopened("another device has just requested this erasure"));
            nextAttemptById.remove(id);
            delivery.acknowledge();
        } catch (IOException e) {
            log.debug("could not record an erasure request from another device; AION will retry", e);
            scheduler.runAfter(Duration.ofMillis(minDelayMillis()), () -> onNotice(delivery));
        }
    }

    /** Stops the eraser, after a limited wait for the running task. */
    @Override
    public void close() {
        notices.close();
        scheduler.stopGracefully();
        if (!scheduler.awaitStop(STOP_TIMEOUT)) {
            scheduler.close();
        }
    }
}
