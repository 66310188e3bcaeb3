package io.aion.broker.rabbit;

import io.aion.broker.named.UserAccess;
import io.aion.broker.named.UserPermissions;
import io.aion.broker.topology.ObservedTopology;
import io.aion.spring.ClusterMarker;
import io.aion.topology.Names;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Prepares AION's virtual host and its users, once after each start or outage of RabbitMQ. Also reads RabbitMQ's disk
 * and memory usage. If AION's user is not an administrator, the virtual host must exist, and the microservices share
 * AION's user.
 */
final class VirtualHostSetup {

    private static final Logger log = LoggerFactory.getLogger(VirtualHostSetup.class);
    private static final UserPermissions FULL_ACCESS = new UserPermissions(".*", ".*", ".*");

    /** The longest recommended time after which the nodes of a cluster declare a silent node dead. */
    private static final int MAX_TICK_SECONDS = 10;

    private final ManagementApi api;
    private final VirtualHostAddress address;
    private final MicroserviceUser microserviceUser;
    private final ClusterMarker clusterMarker;
    private boolean isCluster;
    private boolean isPrepared;
    private volatile boolean mayReadNodes;
    private volatile List<String> settingDifferences = List.of();
    private volatile @Nullable String microserviceUrl;

    VirtualHostSetup(
            ManagementApi api,
            VirtualHostAddress address,
            ClusterMarker clusterMarker,
            MicroserviceUser microserviceUser) {
        this.clusterMarker = clusterMarker;
        this.api = api;
        this.address = address;
        this.microserviceUser = microserviceUser;
    }

    void prepare() throws IOException, InterruptedException {
        if (isPrepared) {
            return;
        }
        ManagementUser user = ManagementUser.current(api);
        mayReadNodes = user.mayReadNodes();
        if (user.isAdministrator()) {
            ensureExists();
        } else {
            requireAccess(user);
        }
        // Microservices start as soon as their URL is known, so they must be able to see the marker by then.
        setCluster(countNodes() > 1);
        microserviceUrl = user.isAdministrator() ? microserviceUser.createOrUpdate() : microserviceUser.urlOfOwnUser();
        settingDifferences = readSettingDifferences();
        settingDifferences.forEach(
                difference -> log.warn("RabbitMQ's settings differ from those that AION recommends: {}", difference));
        isPrepared = true;
    }

    /** Makes {@link #prepare} run again, because RabbitMQ may have been replaced or lost its data during an outage. */
    void invalidate() {
        isPrepared = false;
    }

    /**
     * Makes {@link #prepare} run again if the log queue is missing. An empty RabbitMQ may have replaced the old one
     * between two polls.
     */
    void invalidateIfReplaced(ObservedTopology observed) {
        isPrepared &= observed.queues().containsKey(Names.LOG_STREAM);
    }

    /** Returns how RabbitMQ's settings differ from those that AION ships. */
    List<String> settingDifferences() {
        return settingDifferences;
    }

    /** Returns the AMQP URL for microservices, or empty before the first {@link #prepare}. */
    Optional<String> microserviceUrl() {
        return Optional.ofNullable(microserviceUrl);
    }

    /** Returns the lowest free disk space of any node in bytes, or empty if RabbitMQ can't measure it. */
    Optional<Long> freeDiskBytes() throws IOException, InterruptedException {
        Optional<Long> lowest = Optional.empty();
        for (JsonNode node : readNodes("disk_free,disk_free_alarm")) {
            long free = node.path("disk_free").asLong(0);
            // RabbitMQ reports 0 if the measurement fails, for example because of an unusual folder name.
            boolean isMeasured = free > 0 || node.path("disk_free_alarm").asBoolean(false);
            if (isMeasured && free < lowest.orElse(Long.MAX_VALUE)) {
                lowest = Optional.of(free);
            }
        }
        return lowest;
    }

    /**
     * Returns the disk and memory figures of RabbitMQ's nodes. If the user may not read them, the list is empty, or
     * has one entry with {@link ServerAlarm#UNSPECIFIED_ALARM}.
     */
    JsonNode readNodes() throws IOException, InterruptedException {
        if (!mayReadNodes && api.failsHealthCheck("alarms")) {
            JsonNodeFactory json = JsonNodeFactory.instance;
            return json.arrayNode().add(json.objectNode().put(ServerAlarm.UNSPECIFIED_ALARM, true));
        }
        JsonNode nodes = readNodes("disk_free,disk_free_alarm,disk_free_limit,mem_used,mem_alarm,mem_limit");
        if (nodes.size() > 1 && !isCluster) {
            // A second node has joined.
            invalidate();
        }
        return nodes;
    }

    /** Returns whether RabbitMQ had several nodes, running or not, at the last {@link #prepare}. */
    boolean isCluster() {
        return isCluster;
    }

    private void setCluster(boolean hasSeveralNodes) {
        if (hasSeveralNodes && !isCluster) {
            log.info(
                    "RabbitMQ has several nodes, so AION uses quorum queues instead of classic queues, even for microservices with 'fast' or 'inMemory'");
        }
        isCluster = hasSeveralNodes;
        try {
            clusterMarker.set(isCluster);
        } catch (IOException e) {
            log.warn("could not tell AION's other services how many nodes RabbitMQ has: {}", e.toString());
        }
    }

    private int countNodes() throws IOException, InterruptedException {
        if (mayReadNodes) {
            return readNodes("name").size();
        }
        // Any user sees the running nodes of its virtual hosts. A quorum queue also lists the members that are down.
        int runningCount = api.get("/vhosts?columns=cluster_state")
                .path(0)
                .path("cluster_state")
                .size();
        int memberCount = api.find("/queues/" + ManagementApi.encodeSegment(address.virtualHost()) + "/" + Names.DEAD)
                .map(queue -> queue.path("members").size())
                .orElse(0);
        return Math.max(runningCount, memberCount);
    }

    private JsonNode readNodes(String columns) throws IOException, InterruptedException {
        return mayReadNodes ? api.get("/nodes?columns=" + columns) : JsonNodeFactory.instance.arrayNode();
    }

    /** Checks the rights of a user that can't grant them to itself. */
    private void requireAccess(ManagementUser user) throws IOException, InterruptedException {
        if (!user.tags().contains("policymaker")
                || !api.get("/vhosts?columns=name").findValuesAsString("name").contains(address.virtualHost())) {
            throw new ManagementRefusedException("the RabbitMQ user " + user.name()
                    + " needs the tag policymaker and all permissions in the virtual host " + address.virtualHost()
                    + ". Ask RabbitMQ's administrator to create that virtual host and to grant both");
        }
    }

    /** Creates the virtual host and the service broker's permissions in it, if they are missing. */
    private void ensureExists() throws IOException, InterruptedException {
        String hostPath = "/vhosts/" + ManagementApi.encodeSegment(address.virtualHost());
        if (!api.exists(hostPath)) {
            api.put(hostPath, Map.of("description", "AION"));
            log.info("created the virtual host of {}", address);
        }
        String permissionsPath = PermissionsResource.path(new UserAccess(address.user(), address.virtualHost()));
        if (!api.exists(permissionsPath)) {
            api.put(permissionsPath, PermissionsResource.toBody(FULL_ACCESS));
        }
    }

    private List<String> readSettingDifferences() throws IOException, InterruptedException {
        String version = api.get("/overview").path("rabbitmq_version").asString("");
        Set<String> plugins = new HashSet<>();
        long diskFreeLimit = 0;
        long memoryLimit = 0;
        int tickSeconds = 0;
        for (JsonNode node : readNodes("enabled_plugins,disk_free_limit,mem_limit,net_ticktime")) {
            node.path("enabled_plugins").forEach(plugin -> plugins.add(plugin.asString("")));
            // The recommended limit leaves a small device's memory to its microservices. A cluster has its own
            // machines.
            memoryLimit = isCluster ? 0 : node.path("mem_limit").asLong(0);
            diskFreeLimit = node.path("disk_free_limit").asLong(0);
            tickSeconds = Math.max(tickSeconds, node.path("net_ticktime").asInt(0));
        }
        List<String> differences = new ArrayList<>(ServerSettings.differences(
                new ServerSettings.ActualSettings(version, plugins, diskFreeLimit, memoryLimit)));
        if (isCluster && tickSeconds > MAX_TICK_SECONDS) {
            differences.add("net_ticktime is " + tickSeconds
                    + " s, so an unresponsive RabbitMQ node blocks all kanban for that long;" + " set net_ticktime = "
                    + MAX_TICK_SECONDS + " on all nodes");
        }
        return differences;
    }
}
