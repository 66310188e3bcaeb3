package io.aion.status.board;

import io.aion.status.cycle.CycleState;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the board, the live status of all instances. Times are in ISO 8601 with microseconds, and unknown
 * values are {@code null}. A hop is the time from sending a kanban until the next handler is called.
 *
 * @param at the time of the snapshot
 * @param services one row per instance, sorted by name and number, including removed instances for which kanban still
 *     wait
 * @param totals the totals over all instances
 * @param cycles the statistics of each instance that declares a {@code cycle}
 */
public record BoardState(String at, List<Line> services, Totals totals, List<CycleState> cycles) {
    public BoardState {
        services = List.copyOf(services);
    }

    /**
     * The state of one instance.
     *
     * @param number the instance number
     * @param in the number of input kanban handled since the board started reading the log
     * @param out the number of output kanban sent in the same period
     * @param workMicros the time spent in handlers in the same period
     * @param inRate kanban handled per second over the last 5 s
     * @param outRate output kanban sent per second over the last 5 s
     * @param lastIn the last kanban received
     * @param lastOut the last kanban finished
     * @param ageMs the time since the last kanban was received or finished
     * @param hopP50Ms the median of the last 512 hops to this instance
     * @param hopP99Ms the 99th percentile of the same hops
     * @param waiting the number of kanban in the queue, including delivered but unacknowledged ones
     * @param growth the change in queue depth per second over the last 10 s; negative while the queue shrinks
     * @param growingSince when the queue began to grow; set after a minute of growth and until the queue recovers
     * @param progress the reported progress on the current kanban
     * @param unreported the number of kanban that have left the queue, if the instance has never reported handling one
     *     (a plain AMQP consumer, for example); otherwise 0
     */
    public record Line(
            String service,
            int number,
            long in,
            long out,
            long workMicros,
            double inRate,
            double outRate,
            @Nullable LastIn lastIn,
            @Nullable LastOut lastOut,
            @Nullable Long ageMs,
            @Nullable Double hopP50Ms,
            @Nullable Double hopP99Ms,
            @Nullable Long waiting,
            double growth,
            @Nullable String growingSince,
            @Nullable Progress progress,
            long unreported) {}

    /**
     * An instance's progress on the kanban that it is handling.
     *
     * @param done the completed fraction, from 0 to 1
     * @param text a description of the current step
     * @param at the time at which the board read the report
     */
    public record Progress(String id, String flow, double done, String text, String at) {}

    /**
     * The last kanban that an instance received.
     *
     * @param at the time at which the handler was called
     */
    public record LastIn(String id, String flow, String at) {}

    /**
     * The last kanban that an instance finished.
     *
     * @param key the connection key
     * @param toDevice the remote device that the kanban addressed, or empty
     * @param at the time at which the kanban was sent
     */
    public record LastOut(String id, String flow, String key, String toDevice, String at) {}

    /**
     * The totals over all instances.
     *
     * @param kanban the number of finished kanban, without duplicates
     * @param lost the number of kanban that should have arrived but are in no queue
     * @param lostAt when {@code lost} last increased; {@code null} if nothing is lost
     * @param lossUnknownSince the time since which {@code lost} may be too low, because a queue named in a
     *     microservice's {@code env} became full and may have rejected messages. It stays set until a day after that
     *     queue recovers
     * @param waiting the number of kanban in all instance queues, including those of removed instances
     * @param uncountedSince when RabbitMQ stopped reporting queue depths; {@code null} while it reports them
     * @param dead the number of kanban in the dead-letter queue
     * @param unrouted the number of kanban that reached no next service although services.yml defines one
     * @param hopP50Ms the median of the last 4,096 hops
     * @param hopP99Ms the 99th percentile of the same hops
     * @param hopsAreStarts whether the percentiles measure only startup hops, which include the wait for the receiver
     *     to start. Startup hops are discarded once a regular hop has been measured
     * @param reordered the number of kanban that were logged after a later kanban of the same instance and key
     * @param repeated the number of duplicate kanban in the log
     * @param unlogged the number of kanban that were sent in memory and handled, but are missing from the log
     */
    public record Totals(
            long kanban,
            long lost,
            @Nullable String lostAt,
            @Nullable String lossUnknownSince,
            long waiting,
            @Nullable String uncountedSince,
            @Nullable Long dead,
            @Nullable Long unrouted,
            @Nullable Double hopP50Ms,
            @Nullable Double hopP99Ms,
            boolean hopsAreStarts,
            long reordered,
            long repeated,
            long unlogged) {}
}
