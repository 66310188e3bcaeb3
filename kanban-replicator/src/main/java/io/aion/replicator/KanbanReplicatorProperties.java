package io.aion.replicator;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the kanban-replicator, {@code aion.kanban-replicator.*}. It copies the kanban log from a RabbitMQ stream
 * to MongoDB.
 *
 * @param prefetch number of messages that RabbitMQ may send ahead. The default of 64 keeps the stream flowing
 * @param gather pause before each read from RabbitMQ's log stream, so that messages arrive in batches. Under low load,
 *     the pause is up to five times as long. The default of 5 ms lets a kanban reach its receiver before it is logged,
 *     and allows 12,800 messages per second with a {@code prefetch} of 64
 * @param batchKanban maximum number of kanban in a batch. The default is 500, because a larger batch is no faster
 * @param batchBytes maximum size of a batch. The default is 1 MB, because decoding makes a batch up to ten times larger
 * @param linger how long a batch waits for more kanban. The default of 250 ms means at most four batches per second
 *     under low load, and is too short for users to notice
 * @param firstPause initial retry delay after a failure. The default is 100 ms, because a lost connection usually
 *     recovers at once
 * @param longestPause maximum retry delay; the delay doubles each time. The default of 10 s bounds the wait after a
 *     server recovers
 * @param firstAnswer timeout for resuming the log stream. To resume, the replicator asks RabbitMQ for the last entry
 *     that it copied to MongoDB. If that entry does not arrive, the replicator assumes that the stream was recreated.
 *     The default of 20 s is ample, because RabbitMQ answers within milliseconds
 * @param storeTimeout timeout for connecting or writing to MongoDB. The default of 10 s gives a sleeping disk time to
 *     wake up
 * @param queryTimeout timeout for a MongoDB query. The default of 10 s is enough for any indexed query, but stops a
 *     scan of all metadata
 * @param queryBytes maximum total size of the kanban in one response. The default of 8 MB holds eight of the largest
 *     kanban, and is a twelfth of the replicator's smallest heap
 * @param retention the retention limits of the log
 * @param traces the buffering of spans, if a collector is configured ({@code aion.traces.endpoint})
 */
@ConfigurationProperties("aion.kanban-replicator")
public record KanbanReplicatorProperties(
        @DefaultValue("64") int prefetch,
        @DefaultValue("5ms") Duration gather,
        @DefaultValue("500") int batchKanban,
        @DefaultValue("1MB") DataSize batchBytes,
        @DefaultValue("250ms") Duration linger,
        @DefaultValue("100ms") Duration firstPause,
        @DefaultValue("10s") Duration longestPause,
        @DefaultValue("20s") Duration firstAnswer,
        @DefaultValue("10s") Duration storeTimeout,
        @DefaultValue("10s") Duration queryTimeout,
        @DefaultValue("8MB") DataSize queryBytes,
        @DefaultValue Retention retention,
        @DefaultValue Traces traces) {

    /**
     * Settings for exporting spans. The defaults match OpenTelemetry's batch span processor.
     *
     * @param queue maximum number of queued spans; further ones are dropped and counted. The default of 2,048 lasts 10
     *     s at 200 spans per second
     * @param batch maximum number of spans per request
     * @param every how long a batch waits for more spans before it is exported
     * @param timeout timeout for the collector's response
     */
    public record Traces(
            @DefaultValue("2048") int queue,
            @DefaultValue("512") int batch,
            @DefaultValue("5s") Duration every,
            @DefaultValue("10s") Duration timeout) {

        public Traces {
            Assert.isTrue(
                    queue >= 1 && batch >= 1,
                    "aion.kanban-replicator.traces.queue and aion.kanban-replicator.traces.batch must be greater than 0");
        }
    }

    /**
     * The retention of the log. Each clean-up deletes the kanban that exceed any of the limits.
     *
     * @param maxAge age at which kanban are deleted. The default is 7 days, as in RabbitMQ's stream
     * @param maxKanban maximum number of logged kanban. The default is enough for 7 days if 10 readings a second pass
     *     through three microservices
     * @param maxSize maximum compressed size of the log. The default is 1 GB, as in RabbitMQ's stream
     * @param every interval between clean-ups. The default is enough, because the log grows little in a minute
     */
    public record Retention(
            @DefaultValue("7d") Duration maxAge,
            @DefaultValue("20000000") long maxKanban,
            @DefaultValue("1GB") DataSize maxSize,
            @DefaultValue("1m") Duration every) {}
}
