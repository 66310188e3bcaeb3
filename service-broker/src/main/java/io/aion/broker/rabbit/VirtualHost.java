package io.aion.broker.rabbit;

import io.aion.broker.named.Rights;
import io.aion.broker.named.UserAccess;
import io.aion.broker.topology.ObservedTopology;
import io.aion.topology.Names;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Prepares AION's virtual host and its users, once after each start or outage of RabbitMQ. Also reads RabbitMQ's disk
 * and memory usage.
 */
final class VirtualHost {

    private static final Logger log = LoggerFactory.getLogger(VirtualHost.class);
    private static final Rights FULL_ACCESS = new Rights(".*", ".*", ".*");

    private final ManagementApi api;
    private final VirtualHostAddress address;
    private final MicroserviceUser user;
    private boolean ready;
    private volatile List<String> differences = List.of();
    private volatile @Nullable String microserviceUrl;

    VirtualHost(ManagementApi api, VirtualHostAddress address, MicroserviceUser user) {
        this.api = api;
        this.address = address;
        this.user = user;
    }

    void prepare() throws IOException, InterruptedException {
        if (ready) {
            return;
        }
        ensureExists();
        microserviceUrl = user.ensure();
        differences = readDifferences();
        differences.forEach(difference -> log.warn("RabbitMQ is not set as AION ships it: {}", difference));
        ready = true;
    }

    /** Makes {@link #prepare} run again, because RabbitMQ may have been replaced or lost its data during an outage. */
    void invalidate() {
        ready = false;
    }

    /**
     * Makes {@link #prepare} run again if the log queue is missing. An empty RabbitMQ may have replaced the old one
     * between two polls.
     */
    void invalidateIfReplaced(ObservedTopology observed) {
        ready &= observed.queues().containsKey(Names.LOG_STREAM);
    }

    /** Returns how RabbitMQ's settings differ from those that AION ships. */
    List<String> differences() {
        return differences;
    }

    /** Returns the AMQP URL for microservices, or empty before the first {@link #prepare}. */
    Optional<String> microserviceUrl() {
        return Optional.ofNullable(microserviceUrl);
    }

    /** Returns the lowest free disk space of any node in bytes, or empty if RabbitMQ can't measure it. */
    Optional<Long> diskFree() throws IOException, InterruptedException {
        Optional<Long> lowest = Optional.empty();
        for (JsonNode node : api.get("/nodes?columns=disk_free,disk_free_alarm")) {
            long free = node.path("disk_free").asLong(0);
            // RabbitMQ reports 0 if the measurement fails, for example because of an unusual folder name.
            boolean measured = free > 0 || node.path("disk_free_alarm").asBoolean(false);
            if (measured && free < lowest.orElse(Long.MAX_VALUE)) {
                lowest = Optional.of(free);
            }
        }
        return lowest;
    }

    /** Returns the disk and memory figures of RabbitMQ's nodes. */
    JsonNode nodes() throws IOException, InterruptedException {
        return api.get("/nodes?columns=disk_free,disk_free_alarm,disk_free_limit,mem_used,mem_alarm,mem_limit");
    }

    /** Creates the virtual host and the service broker's permissions in it, if they are missing. */
    private void ensureExists() throws IOException, InterruptedException {
        String host = "/vhosts/" + ManagementApi.segment(address.virtualHost());
        if (!api.exists(host)) {
            api.put(host, Map.of("description", "AION"));
            log.info("made the virtual host of {}", address);
        }
        String permissions = Permissions.path(new UserAccess(address.user(), address.virtualHost()));
        if (!api.exists(permissions)) {
            api.put(permissions, Permissions.body(FULL_ACCESS));
        }
    }

    private List<String> readDifferences() throws IOException, InterruptedException {
        String version = api.get("/overview").path("rabbitmq_version").asString("");
        Set<String> plugins = new HashSet<>();
        long diskFreeLimit = 0;
        long memoryLimit = 0;
        for (JsonNode node : api.get("/nodes?columns=enabled_plugins,disk_free_limit,mem_limit")) {
            node.path("enabled_plugins").forEach(plugin -> plugins.add(plugin.asString("")));
            memoryLimit = node.path("mem_limit").asLong(0);
            diskFreeLimit = node.path("disk_free_limit").asLong(0);
        }
        return ServerSettings.differences(new ServerSettings.Facts(version, plugins, diskFreeLimit, memoryLimit));
    }
}
