package io.aion.broker.rabbit;

import io.aion.broker.topology.SpillRoom;
import java.io.File;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** What must be there before a topology can be: the virtual host, and the service broker's right to it. */
final class VirtualHostSetup {

    private static final Map<String, String> EVERYTHING = Map.of("configure", ".*", "write", ".*", "read", ".*");

    private final ManagementApi api;
    private final VirtualHostAddress address;

    VirtualHostSetup(ManagementApi api, VirtualHostAddress address) {
        this.api = api;
        this.address = address;
    }

    /** Makes the virtual host if it is missing, and gives the service broker's own user its rights there if it has none. */
    boolean ensureVirtualHost() throws IOException, InterruptedException {
        String host = "/vhosts/" + ManagementApi.segment(address.virtualHost());
        boolean made = !api.exists(host);
        if (made) {
            api.put(host, Map.of("description", "AION"));
        }
        String permissions = "/permissions/" + ManagementApi.segment(address.virtualHost()) + "/"
                + ManagementApi.segment(address.user());
        if (!api.exists(permissions)) {
            api.put(permissions, EVERYTHING);
        }
        return made;
    }

    /** How its own settings differ from those AION ships. */
    List<String> differences() throws IOException, InterruptedException {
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

    /** Free bytes on RabbitMQ's disk, the least of all nodes; empty where RabbitMQ could not measure it. */
    Optional<Long> diskFree() throws IOException, InterruptedException {
        Optional<Long> least = Optional.empty();
        for (JsonNode node : api.get("/nodes?columns=disk_free,disk_free_alarm")) {
            long free = node.path("disk_free").asLong(0);
            // It says 0 when it could not ask the system, for example for a folder whose name it can't pass on.
            boolean measured = free > 0 || node.path("disk_free_alarm").asBoolean(false);
            if (measured && free < least.orElse(Long.MAX_VALUE)) {
                least = Optional.of(free);
            }
        }
        return least;
    }

    /** What is left of RabbitMQ's disk and memory. */
    JsonNode nodes() throws IOException, InterruptedException {
        return api.get("/nodes?columns=disk_free,disk_free_alarm,disk_free_limit,mem_used,mem_alarm,mem_limit");
    }

    /** RabbitMQ does not tell its disk's size. If AION's folder has as much free, they share a disk. */
    static SpillRoom room(JsonNode nodes, File home) {
        long own = home.getUsableSpace();
        long measured = nodes.path(0).path("disk_free").asLong(0);
        long free = measured > 0 ? measured : own;
        boolean shared = Math.abs(free - own) < free / 10;
        return new SpillRoom(free, nodes.path(0).path("disk_free_limit").asLong(0), shared ? home.getTotalSpace() : 0);
    }
}
