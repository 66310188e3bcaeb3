package io.aion.spring;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The facts that AION's services report at {@code GET /api/facts/SERVICE}. The module {@code fleet} derives the health
 * alerts from them. The component names are JSON fields.
 *
 * @param board the live status from status-kanban
 * @param parked the failed (dead) and unroutable kanban, by microservice. The map may be empty even if {@code board}
 *     counts such kanban
 * @param silent the unresponsive services, each with its error. Their previous facts are kept
 */
public record HealthFacts(
        Broker broker,
        Board board,
        Log log,
        Disk disk,
        Avis avis,
        Map<String, ParkedCount> parked,
        Map<String, String> silent) {

    /** The facts before any service has responded. */
    public static final HealthFacts NONE = new HealthFacts(
            new Broker(List.of(), "", "", null, List.of(), RemainingSpace.NO_PROBLEMS, Map.of()),
            new Board(List.of(), List.of(), 0, 0, 0, null, null, true, RuleStorage.NO_PROBLEMS, Map.of()),
            new Log(0, ""),
            new Disk(null, null),
            new Avis(Map.of(), Map.of()),
            Map.of(),
            Map.of());

    /**
     * The service broker's facts.
     *
     * @param blocked why RabbitMQ accepts no kanban; otherwise empty
     * @param fileError the first error that keeps services.yml from taking effect; otherwise empty
     * @param room the remaining space for waiting kanban
     * @param refusedPages why Kubernetes refused the Service for a web page that services.yml defines, by page name
     */
    public record Broker(
            List<Instance> instances,
            String blocked,
            String fileError,
            @Nullable StoppedRollout rollout,
            List<Worker> workers,
            RemainingSpace room,
            Map<String, String> refusedPages) {

        /** Defaults the components that an older service broker omits. */
        public Broker {
            room = Objects.requireNonNullElse(room, RemainingSpace.NO_PROBLEMS);
            refusedPages = Objects.requireNonNullElse(refusedPages, Map.of());
        }
    }

    /**
     * The space left for waiting kanban: on RabbitMQ's disk, in its queues, and in spills. A spill is a disk buffer for
     * the kanban of a stalled receiver.
     *
     * @param full maps each stalled receiver whose buffer is full to the alarm rules that get no data as a result
     * @param lowDisk a warning that RabbitMQ is about to block publishers; otherwise empty
     * @param overflows the queues named in {@code env} that are full or were full in the last hour
     */
    public record RemainingSpace(
            List<SpillStatus> spills,
            Map<String, List<String>> full,
            String lowDisk,
            List<NamedQueueFile.Overflow> overflows) {

        /** Nothing to report. */
        public static final RemainingSpace NO_PROBLEMS = new RemainingSpace(List.of(), Map.of(), "", List.of());

        /** Defaults the overflows, which an older service broker omits. */
        public RemainingSpace {
            overflows = Objects.requireNonNullElse(overflows, List.of());
        }
    }

    /**
     * The state of a spill, the disk buffer of one stalled receiver.
     *
     * @param receiver the stalled microservice, or {@code device NAME}
     * @param since when the spill started
     * @param kanban the number of kanban that wait on disk
     * @param hoursLeft the time until the buffer is full; null without a forecast
     * @param dropped the kanban dropped because the buffer was full; null if there are none
     * @param ended when the spill ended; null while it is in use
     */
    public record SpillStatus(
            String receiver,
            Instant since,
            long kanban,
            @Nullable Double hoursLeft,
            SpillFile.@Nullable DroppedKanban dropped,
            @Nullable Instant ended) {}

    /**
     * The state of an instance, as {@code aionctl explain} shows it.
     *
     * @param number the instance number, from 1
     * @param forMs how long it has been running, starting or obstructed, in milliseconds
     * @param failures the number of consecutive failed runs
     * @param cause the code of its problem
     * @param reason the details of that problem
     * @param cure the suggested fix
     */
    public record Instance(
            String service,
            int number,
            String state,
            Condition condition,
            long forMs,
            int failures,
            int restarts,
            String cause,
            String reason,
            String cure) {}

    /** The condition of an instance. */
    public enum Condition {
        RUNNING,
        /** The instance need not run now, or is a job that is on schedule. */
        RESTING,
        STARTING,
        /** The instance should start, but a known cause prevents that. */
        OBSTRUCTED,
        /** The instance has exited, and waits for its restart. */
        BACKING_OFF,
        FAILED,
        /** The instance takes no kanban from its queue. */
        NOT_HANDLING,
        /** The instance waits for its remote system. */
        OUTAGE,
        /** The instance is a rule that lacks the valid readings that it needs. */
        CANT_JUDGE
    }

    /**
     * The newest roll-out of a changed services.yml to the managed devices, if AION has stopped it.
     *
     * @param at the time at which it was stopped
     */
    public record StoppedRollout(String summary, Instant at) {}

    /**
     * A device that this one manages, as in {@code GET /api/workers}.
     *
     * @param why the reason for its state
     * @param ageMs the age of its health report; 0 without one
     * @param troubles the health alerts that it has reported
     */
    public record Worker(String name, String state, String why, long ageMs, List<DeviceTrouble> troubles) {}

    /**
     * The number of a microservice's dead or unrouted kanban, and the reason for the latest.
     *
     * @param senders the kanban of the last queue that came from other devices, by device. Their {@code received} is 0
     */
    public record ParkedCount(int count, String reason, Map<String, WorkerHealth.Sender> senders) {

        /** Defaults the senders, which an older service broker omits. */
        public ParkedCount {
            senders = Objects.requireNonNullElse(senders, Map.of());
        }
    }

    /**
     * The live status of the kanban traffic, from status-kanban.
     *
     * @param waiting the number of kanban in queues
     * @param parked the number of dead and unrouted kanban
     * @param lost the number of kanban that should have arrived but are missing
     * @param lostAgoMs the time since a kanban was last lost; null if none is lost
     * @param uncountedMs how long RabbitMQ has not reported queue lengths; null while it does
     * @param warnings the findings about working microservices, such as a rule that mixes machines, by name
     */
    public record Board(
            List<Traffic> traffic,
            List<MissedCycle> cycles,
            long waiting,
            long parked,
            long lost,
            @Nullable Long lostAgoMs,
            @Nullable Long uncountedMs,
            boolean redisWorks,
            RuleStorage ruleStorage,
            Map<String, String> warnings) {

        /** Defaults the components that an older status-kanban omits. */
        public Board {
            ruleStorage = Objects.requireNonNullElse(ruleStorage, RuleStorage.NO_PROBLEMS);
            warnings = Objects.requireNonNullElse(warnings, Map.of());
        }
    }

    /**
     * The safety of the rules' state in Redis.
     *
     * @param noReplica whether Redis should have a replica, and the rules have stopped waiting for one
     * @param stateLosses when Redis returned an outdated state within the last hour, by rule
     */
    public record RuleStorage(boolean noReplica, Map<String, Instant> stateLosses) {

        /** Nothing to report. */
        public static final RuleStorage NO_PROBLEMS = new RuleStorage(false, Map.of());
    }

    /**
     * The kanban counters of an instance. Rates are per second.
     *
     * @param number the instance number, from 1
     * @param in the number of kanban handled
     * @param out the number of kanban sent
     * @param workMicros the total time spent in handlers
     * @param waiting the number of kanban in its queue
     * @param growing whether its queue has been growing for a minute, and has not yet recovered
     */
    public record Traffic(
            String service,
            int number,
            long in,
            long out,
            double inRate,
            double outRate,
            long workMicros,
            long waiting,
            boolean growing) {}

    /**
     * An instance that is late too often. Its cycle is the period within which it must send or handle each kanban.
     *
     * @param onTime the percentage of cycles that were on time
     * @param goal the percentage that services.yml requires
     */
    public record MissedCycle(String service, double onTime, double goal, String cause) {}

    /**
     * How far the kanban-replicator lags in storing the kanban log.
     *
     * @param seconds the lag
     * @param message a description of the problem; empty while the lag is normal
     */
    public record Log(long seconds, String message) {}

    /**
     * The data-sweeper's facts.
     *
     * @param staysAtPercent the usage of a disk that stays too full after cleanup; null if none does
     * @param hoursUntilFull the forecast for a disk that is filling up; null if none is
     */
    public record Disk(
            @Nullable Double staysAtPercent, @Nullable Double hoursUntilFull) {}

    /**
     * The facts of avis-backend, which serves the web pages.
     *
     * @param errorLines the number of log lines with the level error, by service
     * @param pageProblems why a web page of services.yml is not served, by page name
     */
    public record Avis(Map<String, Long> errorLines, Map<String, String> pageProblems) {}
}
