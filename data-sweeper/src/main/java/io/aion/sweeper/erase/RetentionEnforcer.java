package io.aion.sweeper.erase;

import io.aion.services.PersonalData;
import io.aion.services.ServicesFile;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.spring.erase.LogCalls;
import io.aion.spring.erase.ServiceTimeRange;
import io.aion.sweeper.rules.SweepTime;
import io.aion.sweeper.sweep.FileEraser;
import io.aion.sweeper.watch.DataPaths;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Erases personal data when its retention period in services.yml ends. Only {@link #statuses} is thread-safe. */
final class RetentionEnforcer {

    private final FormerServices formerServices;
    private final FileEraser fileEraser;
    private final ErasureClient client;
    private final DataPaths dataPaths;
    private final Clock clock;
    private volatile Map<String, RetentionStatus> statuses = Map.of();

    RetentionEnforcer(
            FormerServices formerServices,
            FileEraser fileEraser,
            ErasureClient client,
            DataPaths dataPaths,
            Clock clock) {
        this.formerServices = formerServices;
        this.dataPaths = dataPaths;
        this.fileEraser = fileEraser;
        this.client = client;
        this.clock = clock;
    }

    /** Returns the status of each microservice that has a retention period. */
    List<RetentionStatus> statuses() {
        return List.copyOf(statuses.values());
    }

    /**
     * Erases the expired data of all microservices. That includes those removed from services.yml, whose retention
     * settings {@link FormerServices} remembers.
     */
    void enforce(ServicesFile services) {
        dataPaths.refresh();
        Map<String, RetentionStatus> updated = new TreeMap<>();
        formerServices
                .update(services, trustedNow())
                .forEach((service, data) ->
                        data.keep().ifPresent(retention -> updated.put(service, enforce(service, data, retention))));
        statuses = updated;
    }

    /** Returns the current time, ignoring any recent forward jump of the clock, which may be a mistake. */
    private Instant trustedNow() {
        return Instant.ofEpochMilli(fileEraser.now().trustedNow());
    }

    /**
     * Erases one microservice's expired data, and returns the new status. This covers its files, its logged kanban, the
     * copies in AION's other services, and the outputs in its {@linkplain HandlerJournals journals}.
     */
    private RetentionStatus enforce(String service, PersonalData data, Duration retention) {
        SweepTime now = fileEraser.now();
        FileEraser.ErasureRun run = fileEraser.startRun(false);
        boolean[] hasFiles = {false};
        run.eraseFolders(service, data.folders(), entry -> {
            hasFiles[0] = true;
            return now.isOlder(entry.writtenAt(), retention.toMillis());
        });
        // The range ends at the trusted time minus the retention period, so that a wrong forward jump of the clock does
        // not empty the log. The start of the range excludes data that only looks old because the clock was not set.
        ServiceTimeRange expired = new ServiceTimeRange(
                service,
                now.earliestDeletable(retention.toMillis()),
                Instant.ofEpochMilli(now.trustedNow() - retention.toMillis()));
        // Erase the expired kanban from the log, and count them. A failure is recorded as a reason to retry.
        long[] kanbanCount = {0};
        run.retryReasons().attempt(() -> kanbanCount[0] = client.changeLog(LogCalls.REMOVE_SPAN_PATH, expired));
        RemoteErasure remote = new RemoteErasure(client, dataPaths, run);
        ErasureCriteria criteria = new ErasureCriteria(null, expired, expired.to(), List.of(), false);
        new OutputLogs(fileEraser.dataFolder()).erase(criteria, expired::contains, run::addUnerasable);
        remote.erase(criteria);
        new HandlerJournals(fileEraser.dataFolder()).erase(criteria, run::addUnerasable);
        // A removed microservice's settings are needed as long as it has files, or an erasure must be retried.
        if (!hasFiles[0] && run.retryReasons().count() == 0) {
            formerServices.forgetIfExpired(service, trustedNow());
        }
        RetentionStatus previous = statuses.get(service);
        return new RetentionStatus(
                service,
                retention.toSeconds(),
                remote.counts(kanbanCount[0]).plus(previous == null ? ErasedCounts.ZERO : previous.gone()),
                Stream.concat(run.retryReasons().messages().stream(), run.unerasable().stream())
                        .toList(),
                clock.instant().truncatedTo(ChronoUnit.SECONDS));
    }
}
