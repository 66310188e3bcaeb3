package io.aion.broker;

import io.aion.broker.runtime.ProcessLaunchResolver;
import io.aion.broker.topology.TopologyLimits;
import io.aion.spring.leadership.Candidate;
import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.Assert;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the service broker, which turns services.yml into queues and running microservices:
 * {@code aion.service-broker.*}.
 *
 * @param resync how often the service broker compares RabbitMQ and the instances with services.yml, in case it has
 *     missed an event. A comparison takes far less than the default of 2 s, even with 1,000 services. While nothing
 *     changes, the service broker polls RabbitMQ less often
 * @param drainQuiet how long a removed queue must be empty and without a consumer before the service broker deletes it.
 *     The default is twice the interval at which RabbitMQ updates its counts
 * @param newQueuePause pause before AION routes kanban to a new quorum queue; 0 turns the pause off. If RabbitMQ 4.3 is
 *     killed within about one second of a queue's declaration, the queue can come back empty, and confirmed kanban
 *     (messages) are lost
 * @param hintFor how long an on-demand instance must run before AION stops sending hints for it. A hint is an extra
 *     copy of a kanban, and tells the service broker to start the instance. Stopping hints reduces RabbitMQ's load, but
 *     is worthwhile only for long runs
 * @param namedQueuesResync how often the service broker checks the virtual hosts, users and queues that services.yml
 *     names in {@code env}. The interval is long, because a check takes about ten requests and only finds objects that
 *     somebody has deleted by hand
 * @param fileLimit maximum size of services.yml. The default of 1 MiB is enough for about 5,000 microservices
 * @param revisions number of versions of services.yml to keep. The default covers about a day of changes, and takes at
 *     most 20 MB
 * @param rolloutStep minimum time for which a master watches each step of a roll-out to its workers. A step with few
 *     kanban takes up to five times as long, and a step without any kanban may wait indefinitely. With 0, all workers
 *     get each change at once, unchecked. The default is long enough to restart a microservice, and to notice if its
 *     throughput has halved
 * @param queueLimit maximum size of each instance's queue, and of each queue for another device. The default holds
 *     minutes of kanban at a device's full rate
 * @param spillLimit maximum total size of the compressed disk buffers (spills) for stalled receivers; 0 turns the
 *     buffers off. Free disk space also limits their size. The default is half of a small device's disk
 * @param parkedLimit maximum size of each of the queues {@code dead} (failed kanban) and {@code unrouted} (kanban
 *     without a route). The default holds thousands of kanban
 * @param logLimit maximum size of the log stream, where finished kanban wait while the log's database is unreachable.
 *     The default holds about two million small kanban
 * @param logAge age at which entries of the log stream are deleted. The default outlasts an unattended weekend
 * @param requestTimeout timeout of a request to RabbitMQ. The default is twice the 5 s after which RabbitMQ's own
 *     operations time out
 * @param deadHeld maximum number of dead letters per queue that the API shows at once
 * @param deadHeldBytes maximum total size of the dead letters that the API shows at once. Each queue gets an equal
 *     share, and at least one kanban. The default keeps a list quick to load
 * @param kanbanAddr address of the gRPC gateway, which microservices get as {@code KANBAN_ADDR}
 * @param kanbanUrl HTTP address of the status-kanban service, which microservices get as {@code AION_KANBAN_URL} for
 *     static kanban (retained values). If it is set, the service broker also asks status-kanban which instances are
 *     stuck
 * @param healthUrl HTTP address of the send-anything service, whose health alerts become Kubernetes Events; empty for
 *     no Events
 * @param amqpAddr {@code host:port} at which microservices reach RabbitMQ without TLS. Set it if the service broker
 *     uses {@code amqps://}, because microservices have no certificates. If empty, they use the same address as the
 *     service broker
 * @param stopInstances whether the instances stop with the service broker. If false, they keep running, and the next
 *     service broker takes them over
 * @param servicesConfigMap ConfigMap in this namespace that holds the services file, under the key {@code services.yml}
 *     or {@code project.yml}. You then change the file there, not with {@code aionctl apply}. If empty, the file is in
 *     {@code AION_HOME/config}
 * @param servicesDir folder where AION looks for a {@code command} with a relative path ({@code AION_SERVICES_DIR}). If
 *     empty, it is {@code AION_HOME/config}. {@code make run} sets it to the folder of its services.yml
 * @param readyMadeDir folder with the programs of the built-in connectors (ready-mades). The default is that of the
 *     Debian package; {@code make run} and {@code aion run} set their own
 * @param aionctl path of the aionctl script, which AION starts for a dry run from the web page or in a roll-out. The
 *     default is that of the Debian package; {@code make run} and {@code aion run} set their own
 * @param runtime where microservices run: as processes on this machine ({@code local}), or as pods in the cluster of
 *     this process ({@code kubernetes})
 * @param original the port for the aionctl and the workers of the original AION (aion-core)
 * @param kubernetes settings for running microservices as pods
 * @param leaderElection settings for electing the active service broker of a namespace
 */
@ConfigurationProperties("aion.service-broker")
public record ServiceBrokerProperties(
        @DefaultValue("2s") Duration resync,
        @DefaultValue("10s") Duration drainQuiet,
        @DefaultValue("2s") Duration newQueuePause,
        @DefaultValue("10s") Duration hintFor,
        @DefaultValue("30s") Duration namedQueuesResync,
        @DefaultValue("1MB") DataSize fileLimit,
        @DefaultValue("20") int revisions,
        @DefaultValue("1m") Duration rolloutStep,
        @DefaultValue("64MB") DataSize queueLimit,
        @DefaultValue("16GB") DataSize spillLimit,
        @DefaultValue("64MB") DataSize parkedLimit,
        @DefaultValue("1GB") DataSize logLimit,
        @DefaultValue("7d") Duration logAge,
        @DefaultValue("10s") Duration requestTimeout,
        @DefaultValue("1000") int deadHeld,
        @DefaultValue("16MB") DataSize deadHeldBytes,
        @DefaultValue("localhost:11010") String kanbanAddr,
        @DefaultValue("http://localhost:11081") String kanbanUrl,
        @DefaultValue("") String healthUrl,
        @DefaultValue("") String amqpAddr,
        @DefaultValue("false") boolean stopInstances,
        @DefaultValue("") String servicesConfigMap,
        @DefaultValue("") String servicesDir,
        @DefaultValue(ProcessLaunchResolver.READY_MADE_DIR) String readyMadeDir,
        @DefaultValue("/usr/lib/aion/scripts/aionctl") String aionctl,
        @DefaultValue("local") Runtime runtime,
        @DefaultValue Original original,
        @DefaultValue Kubernetes kubernetes,
        @DefaultValue LeaderElection leaderElection) {

    /** Where microservices run. */
    public enum Runtime {
        LOCAL,
        KUBERNETES
    }

    public ServiceBrokerProperties {
        requirePositive("resync", resync.isPositive());
        Assert.isTrue(!newQueuePause.isNegative(), "aion.service-broker.new-queue-pause must be 0 or more");
        Assert.isTrue(!rolloutStep.isNegative(), "aion.service-broker.rollout-step must be 0 or more");
        Assert.isTrue(!spillLimit.isNegative(), "aion.service-broker.spill-limit must be 0 or more");
        requirePositive("request-timeout", requestTimeout.isPositive());
        requirePositive("hint-for", hintFor.isPositive());
        requirePositive("named-queues-resync", namedQueuesResync.isPositive());
        requirePositive("file-limit", fileLimit.toBytes() > 0);
        requirePositive("queue-limit", queueLimit.toBytes() > 0);
        requirePositive("parked-limit", parkedLimit.toBytes() > 0);
        requirePositive("log-limit", logLimit.toBytes() > 0);
        requirePositive("log-age", logAge.toSeconds() > 0);
        requirePositive("revisions", revisions > 0);
        requirePositive("dead-held", deadHeld > 0);
        requirePositive("dead-held-bytes", deadHeldBytes.toBytes() > 0);
    }

    TopologyLimits limits() {
        return new TopologyLimits(queueLimit.toBytes(), parkedLimit.toBytes(), logLimit.toBytes(), logAge);
    }

    private static void requirePositive(String propertyName, boolean isPositive) {
        Assert.isTrue(isPositive, "aion.service-broker." + propertyName + " must be more than 0");
    }

    /**
     * The port for the aionctl and the workers of the original AION (aion-core),
     * {@code aion.service-broker.original.*}.
     *
     * @param address address to listen on for the original AION's aionctl and workers, such as {@code 127.0.0.1} or
     *     {@code 0.0.0.0}. If empty, the port stays closed. These calls have no token, so anyone who reaches the port
     *     can run any program on this device and its workers
     * @param port port for the original AION's aionctl and workers, which connect to 11110; 0 chooses a free port
     */
    public record Original(
            @DefaultValue("") String address,
            @DefaultValue("11110") int port) {}

    /**
     * Settings for running microservices as pods, {@code aion.service-broker.kubernetes.*}.
     *
     * @param namespace namespace for the pods. If empty, the namespace of this process is used
     * @param node node for the pods, by its label {@code kubernetes.io/hostname}. If empty, Kubernetes chooses
     * @param nodeAddress address of the pods' node, which {@code aionctl apply} prints for node ports
     * @param nodeHome AION's folder on the node. If empty, it is {@code /var/lib/aion/<namespace>}
     * @param claim volume claim that holds AION's folder. All pods that use the claim then run on the same node. If
     *     empty, {@code node-home} is used
     * @param moveReadersAfter how long a node may miss its heartbeats (Lease renewals) before AION moves connectors to
     *     another node; 0 means never. AION moves only connectors that read data or send notifications. The
     *     {@code cluster} component sets this property
     * @param restricted whether all pods that are not privileged run with a {@code restricted} security context, as
     *     user 10010. If false, only built-in connectors without a {@code tag} run with that context
     * @param repositoryPrefix prefix of image names. The original AION's variable {@code REPOSITORY_PREFIX} sets it too
     * @param readyMadeImage image of the built-in connectors that have no {@code tag}. The build sets this property, so
     *     that an upgrade replaces the connectors' pods. If the image name does not start with
     *     {@code repository-prefix}, AION uses {@code <repository-prefix>/aion-ready-made:latest} instead
     * @param registrySecret Secret for pulling images. The Secret need not exist. The original AION's variable
     *     {@code REGISTRY_SECRET} sets it too
     * @param gpuResource name under which a node lists GPUs among its resources
     * @param stopLimit how long a pod without {@code stopTimeout} may take to stop. The default is the same as for a
     *     local process
     * @param readyWithin how long pods of a changed definition may take to become ready before AION restores the
     *     previous definition; at least 6 s. The default allows pulling an image of 1 GB at 30 Mbit/s
     * @param requestTimeout timeout of a request to Kubernetes, which normally answers within milliseconds
     * @param firstPause pause before the first retry of a failed request. It is short, because a restarted API server
     *     is back quickly
     * @param longestPause maximum pause between retries of a failed request. The pause doubles after each failure
     * @param seenWithin how long AION waits for Kubernetes to report a newly created object. After this time, AION
     *     assumes that the object was deleted. Reports normally take milliseconds, but longer after a lost connection
     * @param runsKept number of ended Jobs to keep for each instance, with their logs
     * @param workers number of parallel requests to Kubernetes, so that one hanging request does not block the others
     * @param page maximum number of objects in one list response of Kubernetes. The default is that of kubectl
     */
    public record Kubernetes(
            @DefaultValue("") String namespace,
            @DefaultValue("") String node,
            @DefaultValue("NODE") String nodeAddress,
            @DefaultValue("") String nodeHome,
            @DefaultValue("") String claim,
            @DefaultValue("0s") Duration moveReadersAfter,
            @DefaultValue("false") boolean restricted,
            @DefaultValue("latonaio") String repositoryPrefix,
            @DefaultValue("") String readyMadeImage,
            @DefaultValue("dockerhub") String registrySecret,
            @DefaultValue("nvidia.com/gpu") String gpuResource,
            @DefaultValue("10s") Duration stopLimit,
            @DefaultValue("5m") Duration readyWithin,
            @DefaultValue("10s") Duration requestTimeout,
            @DefaultValue("200ms") Duration firstPause,
            @DefaultValue("10s") Duration longestPause,
            @DefaultValue("30s") Duration seenWithin,
            @DefaultValue("3") int runsKept,
            @DefaultValue("4") int workers,
            @DefaultValue("500") int page) {

        public Kubernetes {
            Assert.isTrue(stopLimit.toSeconds() > 0, "aion.service-broker.kubernetes.stop-limit must be 1s or more");
            Assert.isTrue(
                    readyWithin.toSeconds() > 5, "aion.service-broker.kubernetes.ready-within must be 6s or more");
            Assert.isTrue(
                    moveReadersAfter.isZero() || moveReadersAfter.toSeconds() >= 15,
                    "aion.service-broker.kubernetes.move-readers-after must be 0, or 15s or more, because a node renews its Lease every 10 s");
            requirePositive("kubernetes.request-timeout", requestTimeout.toMillis() > 0);
            requirePositive("kubernetes.first-pause", firstPause.toMillis() > 0);
            Assert.isTrue(
                    longestPause.compareTo(firstPause) >= 0,
                    "aion.service-broker.kubernetes.longest-pause must be at least first-pause");
            requirePositive("kubernetes.seen-within", seenWithin.toMillis() > 0);
            requirePositive("kubernetes.runs-kept", runsKept > 0);
            requirePositive("kubernetes.workers", workers > 0);
            requirePositive("kubernetes.page", page > 0);
        }
    }

    /**
     * Leader election among the service brokers of a namespace, {@code aion.service-broker.leader-election.*}.
     *
     * @param enabled whether this service broker is active only while it holds the Lease. If false, no other service
     *     broker may run in the namespace
     * @param lease name of the Lease ({@code coordination.k8s.io/v1}) in the namespace
     * @param name name of this service broker and of its pod. The pod has the label {@code aion.io/acts} while the
     *     service broker is active. If empty, the host name is used, which is the name of the pod
     * @param leaseDuration how long the Lease must be unchanged before another service broker takes it, as after a
     *     crash. The default is that of Kubernetes itself, and outlasts a brief stall of the machine
     * @param renewDeadline how long a service broker stays active after its last renewal. It must be shorter than
     *     {@code lease-duration}, so that running requests end before another service broker takes over
     * @param renewEvery pause between renewals. The default leaves time for several attempts within
     *     {@code renew-deadline}
     * @param lookEvery how often a standby service broker checks the Lease. Each pause is multiplied by a random factor
     *     of up to 2.2. By default, the standby takes over within about 2 s after the active service broker shuts down
     * @param requestTimeout timeout of a request for the Lease. The default leaves time for another attempt within
     *     {@code renew-deadline}
     */
    public record LeaderElection(
            @DefaultValue("false") boolean enabled,
            @DefaultValue("aion-servicebroker") String lease,
            @DefaultValue("") String name,
            @DefaultValue("15s") Duration leaseDuration,
            @DefaultValue("10s") Duration renewDeadline,
            @DefaultValue("2s") Duration renewEvery,
            @DefaultValue("800ms") Duration lookEvery,
            @DefaultValue("3s") Duration requestTimeout) {

        /** The label on the pod of the active service broker, with the value {@code yes}. */
        public static final String LABEL = "aion.io/acts";

        public LeaderElection {
            name = name.isEmpty() ? System.getenv().getOrDefault("HOSTNAME", "") : name;
            if (enabled && name.isEmpty()) {
                throw new IllegalArgumentException(
                        "aion.service-broker.leader-election.name is required, because HOSTNAME is not set");
            }
            requireLonger("lease-duration", leaseDuration, "renew-deadline", renewDeadline);
            // The deadline must allow for one failed renewal.
            requireLonger(
                    "renew-deadline",
                    renewDeadline,
                    "renew-every and request-timeout together",
                    renewEvery.plus(requestTimeout));
            requireLonger("look-every", lookEvery, "0 s", Duration.ZERO);
            requireLonger("renew-every", renewEvery, "0 s", Duration.ZERO);
            requireLonger("request-timeout", requestTimeout, "0 s", Duration.ZERO);
            Assert.isTrue(
                    leaseDuration.toSeconds() >= 2,
                    "aion.service-broker.leader-election.lease-duration must be 2 s or more");
        }

        /** Returns this service broker as a candidate for the Lease. */
        public Candidate candidate() {
            return new Candidate(
                    "service broker",
                    name,
                    lease,
                    LABEL,
                    leaseDuration,
                    renewDeadline,
                    renewEvery,
                    lookEvery,
                    requestTimeout);
        }

        private static void requireLonger(String name, Duration value, String otherName, Duration other) {
            Assert.isTrue(
                    value.compareTo(other) > 0,
                    "aion.service-broker.leader-election." + name + " (" + value.toMillis()
                            + " ms) must be longer than " + otherName + " (" + other.toMillis() + " ms)");
        }
    }
}
