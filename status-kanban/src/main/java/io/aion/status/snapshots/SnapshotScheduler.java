package io.aion.status.snapshots;

import io.aion.rules.RuleState;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.spring.SerialScheduler;
import io.aion.spring.ServicesView;
import io.aion.spring.erase.ErasureCriteria;
import io.aion.status.rules.RuleHost;
import io.aion.status.rules.StateErasure;
import io.aion.status.rules.group.RuleSnapshot;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Takes a snapshot of all rules' state every hour, and shortly after each start and each change to
 * {@code services.yml}. A dry run starts from such a snapshot, and replays logged kanban through changed rules. Log
 * messages call a dry run a "trial".
 */
public final class SnapshotScheduler implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotScheduler.class);

    /** The snapshot interval. A dry run must replay up to this much of the log before its time range. */
    private static final Duration INTERVAL = Duration.ofHours(1);

    /** The time that the rules get to start and to process their backlog. */
    private static final Duration STARTUP_DELAY = Duration.ofSeconds(10);

    private final RuleHost ruleHost;
    private final ServicesView services;
    private final SnapshotStore store;
    private final Clock clock;
    private final SerialScheduler scheduler = new SerialScheduler(
            Thread.ofVirtual().name("rule-snapshots"),
            // The health check already reports that Redis is unreachable.
            e -> LOG.debug(
                    "could not measure or save the rules' state, so dry runs may start from an earlier snapshot: {}",
                    e.toString()));

    /** Creates the scheduler, which does nothing until {@link #start}. */
    public SnapshotScheduler(RuleHost ruleHost, ServicesView services, SnapshotStore store, Clock clock) {
        this.ruleHost = ruleHost;
        this.services = services;
        this.store = store;
        this.clock = clock;
    }

    /**
     * Starts taking snapshots. Must be called before the rules start. If they have never run, this stores an empty
     * snapshot, which tells dry runs that there was no earlier state.
     */
    public void start() {
        try {
            if (store.list().isEmpty() && !ruleHost.hasStoredState()) {
                store.write(clock.millis(), List.of());
            }
        } catch (DataAccessException e) {
            LOG.debug("could not check for earlier snapshots of the rules: {}", e.toString());
        }
        services.onChange(_ -> scheduler.runAfter(STARTUP_DELAY, this::takeSnapshot));
        scheduler.repeat(INTERVAL, this::takeSnapshot);
        // This thread may wait for Redis, unlike that of the rule host.
        scheduler.repeat(STARTUP_DELAY, ruleHost::measureUnusedStates);
    }

    /**
     * Takes and stores a snapshot. The method is synchronized so that {@link #erase} can't miss a snapshot that is
     * taken but not stored yet.
     */
    synchronized void takeSnapshot() {
        int instanceCount = services.current().microservices().values().stream()
                .filter(Microservice::isRule)
                .mapToInt(Microservice::scale)
                .sum();
        long takenAt = clock.millis();
        List<RuleSnapshot> states = ruleHost.snapshots();
        // Skip an incomplete snapshot, because a dry run would assume that the missing rules had no state.
        if (states.size() == instanceCount) {
            store.write(takenAt, states);
        }
    }

    /** Erases the requested personal data from all stored snapshots. */
    public synchronized void erase(ErasureCriteria request) {
        ServicesFile currentFile = services.current();
        StateErasure erasure = new StateErasure(request, currentFile);
        for (SnapshotSummary snapshot : store.list()) {
            List<RuleSnapshot> originalRules = store.read(snapshot).orElse(List.of());
            List<RuleSnapshot> rulesAfterErasure = originalRules.stream()
                    .map(rule -> rule.entries().isEmpty()
                            ? rule
                            : withoutErasedData(rule, snapshot.at(), currentFile, erasure))
                    .toList();
            if (!rulesAfterErasure.equals(originalRules)) {
                store.write(snapshot.at(), rulesAfterErasure);
            }
        }
    }

    @Override
    public void close() {
        scheduler.close();
    }

    /**
     * Returns a rule's snapshot without the erased data. Only the rule itself can interpret its entries. So if the rule
     * has been removed or has changed its kind, all entries are dropped. Otherwise the rule is started on the stored
     * entries, which drops those that no longer fit its settings, and then erases the data.
     */
    private static RuleSnapshot withoutErasedData(
            RuleSnapshot stored, long takenAt, ServicesFile currentFile, StateErasure erasure) {
        String name = stored.instance().service();
        RuleState state = new RuleState();
        currentFile
                .microservice(name)
                .filter(service -> service.isKind(stored.kind()))
                .map(currentFile::createRule)
                .ifPresent(rule -> {
                    stored.entries().forEach(state::put);
                    state.apply(rule.start(state, takenAt));
                    state.apply(rule.erase(state, erasure.forRule(name)));
                });
        return new RuleSnapshot(stored.instance(), stored.kind(), state.entries(), stored.taken());
    }
}
