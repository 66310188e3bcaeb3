package io.aion.status;

import io.aion.spring.PropertyAssert;
import io.aion.status.watch.FailoverRisk;
import java.time.Duration;
import java.util.Set;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * The settings of status-kanban, {@code aion.status-kanban.*}.
 *
 * @param fileEvery how often status-kanban checks services.yml for a change. The check is cheap, because an unchanged
 *     file is not read
 * @param storePidFile file with the process id and start time of the embedded log store. If a microservice has a
 *     {@code cycle} of up to 10 ms, AION uses the file to give that microservice CPU priority over the store. The
 *     scripts that start the store set this property
 * @param rabbitmqPidFile file with the process id and start time of RabbitMQ's start script. If a microservice with a
 *     {@code cycle} of up to 10 ms runs at real-time priority, AION finds RabbitMQ through this file, and gives it
 *     real-time priority too. The scripts that start RabbitMQ set this property
 * @param lease name of the Kubernetes Lease that decides which process runs the rules. If empty, AION uses a file lock
 *     instead. The {@code cluster} component sets this property
 * @param acceptedRisks warnings to turn off. AION normally warns if RabbitMQ or Redis is not ready for a failover. List
 *     the risks that you accept: {@code queue-members}, {@code log-members}, {@code node-down},
 *     {@code redis-persistence} or {@code redis-eviction}
 * @param grpc the gRPC server
 * @param gateway the delivery of kanban to and from gRPC clients
 * @param staticKanban the limits of static kanban, which are values retained under a topic
 * @param board the board, which is the live status of all instances
 */
@ConfigurationProperties("aion.status-kanban")
public record StatusKanbanProperties(
        @DefaultValue("1s") Duration fileEvery,
        @DefaultValue("") String storePidFile,
        @DefaultValue("") String rabbitmqPidFile,
        @DefaultValue("") String lease,
        @DefaultValue Set<FailoverRisk> acceptedRisks,
        @DefaultValue Grpc grpc,
        @DefaultValue Gateway gateway,
        @DefaultValue StaticKanban staticKanban,
        @DefaultValue Board board) {

    /**
     * The largest {@code window}. It is one less than RabbitMQ's maximum prefetch, because the gateway fetches one
     * extra kanban to detect a backlog.
     */
    private static final int MAX_WINDOW = 1_999;

    public StatusKanbanProperties {
        requirePositive("file-every", fileEvery);
    }

    /**
     * The gRPC server, which offers the API of aion-core, AION's predecessor.
     *
     * @param address address that the gRPC server listens on. The default is loopback, because the API has no
     *     authentication
     * @param port port of the gRPC server. The default is that of the original AION; 0 chooses a free port
     * @param maxMessage maximum size of a message in either direction. The default is the limit of gRPC and the
     *     original AION. AION refuses to start with a larger value, because other receivers would refuse such messages
     * @param permitPingsEvery shortest interval at which a client may ping, even without active calls. The default
     *     leaves a margin for the original AION's clients, which ping about every 10 s
     * @param pingAfter how long a connection may be silent before the server pings it. gRPC enforces a minimum of 10 s
     * @param pingTimeout how long the client may take to answer a ping. The sum of this timeout and {@code ping-after}
     *     should stay below {@code gateway.handled-after}, so that a dead client's kanban do not count as handled
     * @param maxReceivers maximum number of concurrent receive streams. Each instance opens one
     */
    public record Grpc(
            @DefaultValue("127.0.0.1") String address,
            @DefaultValue("11010") int port,
            @DefaultValue("4MB") DataSize maxMessage,
            @DefaultValue("5s") Duration permitPingsEvery,
            @DefaultValue("10s") Duration pingAfter,
            @DefaultValue("5s") Duration pingTimeout,
            @DefaultValue("512") int maxReceivers) {

        public Grpc {
            requirePositive("grpc.max-message", maxMessage.toBytes());
            requirePositive("grpc.permit-pings-every", permitPingsEvery);
            requirePositive("grpc.ping-after", pingAfter);
            requirePositive("grpc.ping-timeout", pingTimeout);
            requirePositive("grpc.max-receivers", maxReceivers);
        }
    }

    /**
     * The delivery of kanban over gRPC. That API has no acknowledgement, so the gateway takes a microservice's output
     * as its answer to a kanban.
     *
     * @param window maximum number of delivered but unhandled kanban per gRPC stream
     * @param windowBytes maximum total size of a stream's unhandled kanban; a further kanban waits until it fits. The
     *     default holds four of the largest kanban, or 64 of 250 KB
     * @param patience maximum pause in delivery when a gRPC client's {@code window} is full. If no output arrives in
     *     this time, AION assumes that the client does not answer every kanban, and resumes delivery. The default is
     *     longer than most handlers take
     * @param handledAfter time after which a kanban counts as handled, even if its gRPC receiver has sent no output
     * @param outputs maximum number of outputs that AION traces back to one input kanban. Further outputs start new
     *     flows
     * @param resendWithin how long the gateway recognises an output that a client resends after an error. Clients
     *     usually retry within 2 s
     * @param confirmWithin how long RabbitMQ may take to confirm a kanban. The original AION's clients time out after 1
     *     s
     * @param attempts maximum delivery attempts for a kanban whose gRPC receiver keeps disconnecting. After the last
     *     attempt, the kanban moves to the dead-letter queue. A value of 1 is treated as 2, so that an ordinary restart
     *     causes no dead letter
     * @param remembered number of kanban ids that the gRPC gateway remembers per receiver, to detect duplicates. The
     *     default is fifteen times {@code window}, and takes 0.1 MB. With 10,000 ids each, 64 receivers would fill the
     *     heap
     * @param maxInstances maximum number of sending instances. Each has its own RabbitMQ channel, so that a full queue
     *     blocks only its own senders
     * @param sendersKeptFor how long an instance's channel stays open while the instance sends nothing
     */
    public record Gateway(
            @DefaultValue("64") int window,
            @DefaultValue("16MB") DataSize windowBytes,
            @DefaultValue("2s") Duration patience,
            @DefaultValue("30s") Duration handledAfter,
            @DefaultValue("64") int outputs,
            @DefaultValue("10s") Duration resendWithin,
            @DefaultValue("800ms") Duration confirmWithin,
            @DefaultValue("5") int attempts,
            @DefaultValue("1000") int remembered,
            @DefaultValue("512") int maxInstances,
            @DefaultValue("10m") Duration sendersKeptFor) {

        public Gateway {
            Assert.isTrue(
                    window >= 1 && window <= MAX_WINDOW,
                    "aion.status-kanban.gateway.window must be 1 to " + MAX_WINDOW + ", not " + window
                            + ", because RabbitMQ delivers no more to one consumer");
            requirePositive("gateway.window-bytes", windowBytes.toBytes());
            requirePositive("gateway.handled-after", handledAfter);
            requirePositive("gateway.outputs", outputs);
            requirePositive("gateway.confirm-within", confirmWithin);
            requirePositive("gateway.attempts", attempts);
            requirePositive("gateway.remembered", remembered);
            requirePositive("gateway.max-instances", maxInstances);
            requirePositive("gateway.senders-kept-for", sendersKeptFor);
        }
    }

    /**
     * The limits of static kanban, which stay in the memory of Redis until they are deleted.
     *
     * @param maxTopics maximum number of topics with static kanban
     * @param maxEntries maximum number of static kanban per topic. Each new subscriber receives all of them
     * @param maxBytes maximum total size of all static kanban (retained values)
     * @param maxSubscribers maximum number of open subscriptions
     * @param timeout longest wait for a response from Redis. The original AION's clients time out after 1 s
     * @param recheck pause before a subscription tries Redis again after an outage. A topic's first subscriber also
     *     waits up to this long for entries written through another gateway
     */
    public record StaticKanban(
            @DefaultValue("1000") int maxTopics,
            @DefaultValue("1000") int maxEntries,
            @DefaultValue("64MB") DataSize maxBytes,
            @DefaultValue("256") int maxSubscribers,
            @DefaultValue("800ms") Duration timeout,
            @DefaultValue("1s") Duration recheck) {

        public StaticKanban {
            requirePositive("static-kanban.max-topics", maxTopics);
            requirePositive("static-kanban.max-entries", maxEntries);
            requirePositive("static-kanban.max-bytes", maxBytes.toBytes());
            requirePositive("static-kanban.max-subscribers", maxSubscribers);
            requirePositive("static-kanban.timeout", timeout);
            requirePositive("static-kanban.recheck", recheck);
        }
    }

    /**
     * The board, which is the live status of all instances.
     *
     * @param lookBack how far back the board reads the log at startup, so that the board does not start empty
     * @param every how often the board updates its viewers. A person could not read faster updates
     * @param depthsEvery how often the board polls the queue depths while it has viewers
     * @param countsEvery how often the live status (board) reads the statistics of RabbitMQ's management API. The
     *     default matches how often RabbitMQ updates them
     * @param maxQueues maximum number of queues per poll, which limits the load on RabbitMQ. If there are more queues,
     *     they are polled in turn
     * @param ids number of recent kanban ids to remember, for detecting duplicates and measuring delivery times. The
     *     default covers 100 s at 200 kanban/s, and takes about 0.6 MB
     * @param expected maximum number of undelivered kanban that the board tracks per instance, to detect losses
     * @param grace how long a kanban may be in transit before it counts as missing. The default allows for RabbitMQ's
     *     statistics, which are up to 10 s old
     * @param maxSubscribers maximum number of web pages and terminals that watch the board at once
     */
    public record Board(
            @DefaultValue("60s") Duration lookBack,
            @DefaultValue("500ms") Duration every,
            @DefaultValue("1s") Duration depthsEvery,
            @DefaultValue("5s") Duration countsEvery,
            @DefaultValue("200") int maxQueues,
            @DefaultValue("20000") int ids,
            @DefaultValue("10000") int expected,
            @DefaultValue("15s") Duration grace,
            @DefaultValue("16") int maxSubscribers) {

        public Board {
            requirePositive("board.every", every);
            requirePositive("board.depths-every", depthsEvery);
            requirePositive("board.counts-every", countsEvery);
            requirePositive("board.max-queues", maxQueues);
            requirePositive("board.ids", ids);
            requirePositive("board.expected", expected);
            requirePositive("board.grace", grace);
            requirePositive("board.max-subscribers", maxSubscribers);
        }
    }

    private static void requirePositive(String name, Duration duration) {
        requirePositive(name, duration.toNanos());
    }

    private static void requirePositive(String name, long value) {
        PropertyAssert.requirePositive("aion.status-kanban." + name, value);
    }
}
