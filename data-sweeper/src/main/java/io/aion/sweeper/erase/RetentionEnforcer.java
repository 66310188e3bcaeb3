package io.aion.sweeper.erase;

import io.aion.services.PersonalData;
import io.aion.services.ServicesFile;
import io.aion.spring.erase.Erased;
import io.aion.spring.erase.LogCalls;
import io.aion.spring.erase.Span;
import io.aion.spring.erase.Wanted;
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

/** Erases personal data when its retention period in services.yml ends. Only {@link #all} is thread-safe. */
final class RetentionEnforcer {

    private final FormerServices former;
    private final FileEraser files;
    private final ErasureClient client;
    private final DataPaths folder;
    private final Clock clock;
    private volatile Map<String, Term> statuses = Map.of();

    RetentionEnforcer(FormerServices former, FileEraser files, ErasureClient client, DataPaths folder, Clock clock) {
        this.former = former;
        this.folder = folder;
        this.files = files;
        this.client = client;
        this.clock = clock;
    }

    /** Returns the status of each microservice that has a retention period. */
    List<Term> all() {
        return List.copyOf(statuses.values());
    }

    /**
     * Erases the expired data of all microservices. That includes those removed from services.yml, whose retention
     * settings {@link FormerServices} remembers.
     */
    void enforce(ServicesFile file) {
        folder.refresh();
        Map<String, Term> updated = new TreeMap<>();
        former.update(file, trustedNow())
                .forEach((service, data) ->
                        data.keep().ifPresent(keep -> updated.put(service, enforce(service, data, keep))));
        statuses = updated;
    }

    /** Returns the current time, ignoring any recent forward jump of the clock, which may be a mistake. */
    private Instant trustedNow() {
        return Instant.ofEpochMilli(files.now().believed());
    }

    /**
     * Erases one microservice's expired data, and returns the new status. This covers its files, its logged kanban, the
     * copies in AION's other services, and the outputs in its {@linkplain HandlerJournals journals}.
     */
    private Term enforce(String service, PersonalData data, Duration keep) {
        SweepTime now = files.now();
        FileEraser.ErasureRun run = files.startRun(false);
        boolean[] hasFiles = {false};
        run.eraseFolders(service, data.folders(), entry -> {
            hasFiles[0] = true;
            return now.isOlder(entry.written(), keep.toMillis());
        });
        // The range ends at the trusted time minus the retention period, so that a wrong forward jump of the clock does
        // not empty the log. Its start excludes data that only looks old because the clock was not set.
        Span expired =
                new Span(service, now.oldest(keep.toMillis()), Instant.ofEpochMilli(now.believed() - keep.toMillis()));
        // Erase the expired kanban from the log, and count them. A failure is recorded as a reason to retry.
        long[] kanban = {0};
        run.retryReasons()
                .attempt(() -> kanban[0] = client.post(
                                PersonalDataService.KANBAN_REPLICATOR, LogCalls.REMOVE_SPAN_PATH, expired, Erased.class)
                        .gone());
        RemoteErasure remote = new RemoteErasure(client, folder, run);
        Wanted wanted = new Wanted(null, expired, expired.to(), List.of(), false);
        remote.erase(wanted);
        new HandlerJournals(files.data()).erase(wanted, run::remains);
        // A removed microservice's settings are needed as long as it has files, or an erasure must be retried.
        if (!hasFiles[0] && run.retryReasons().count() == 0) {
            former.forgetIfExpired(service, trustedNow());
        }
        Term before = statuses.get(service);
        return new Term(
                service,
                keep.toSeconds(),
                remote.counts(kanban[0]).plus(before == null ? ErasedCounts.NOTHING : before.gone()),
                Stream.concat(run.retryReasons().reasons().stream(), run.remains().stream())
                        .toList(),
                clock.instant().truncatedTo(ChronoUnit.SECONDS));
    }
}
