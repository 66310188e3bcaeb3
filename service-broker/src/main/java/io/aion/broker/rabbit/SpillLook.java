package io.aion.broker.rabbit;

import io.aion.broker.topology.QueueLoad;
import io.aion.broker.topology.SpillPlan;
import io.aion.broker.topology.SpillRoom;
import io.aion.services.Microservice;
import io.aion.services.ServicesFile;
import io.aion.topology.Names;
import java.io.File;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What one look has found.
 *
 * @param loads by queue
 * @param blocked whether RabbitMQ takes nothing from anybody
 */
record SpillLook(SpillPlan plan, ServicesFile file, Map<String, QueueLoad> loads, SpillRoom room, boolean blocked) {
    /** @param nodes as the management API lists them */
    static SpillLook of(SpillPlan plan, ServicesFile file, Map<String, QueueLoad> loads, JsonNode nodes, File home) {
        boolean blocked = !ServerAlarm.of(nodes).isEmpty();
        return new SpillLook(plan, file, loads, room(nodes, home), blocked);
    }

    QueueLoad load(String queue) {
        return loads.getOrDefault(queue, QueueLoad.NONE);
    }

    Optional<Microservice> receiver(String queue) {
        return file.microservice(Names.instanceOf(queue).service());
    }

    boolean dropsOldest(String queue) {
        return receiver(queue).filter(Microservice::dropsOldest).isPresent();
    }

    /** RabbitMQ does not tell its disk's size. If AION's folder has as much free, they share a disk. */
    private static SpillRoom room(JsonNode nodes, File home) {
        long own = home.getUsableSpace();
        long measured = nodes.path(0).path("disk_free").asLong(0);
        long free = measured > 0 ? measured : own;
        boolean shared = Math.abs(free - own) < free / 10;
        return new SpillRoom(free, nodes.path(0).path("disk_free_limit").asLong(0), shared ? home.getTotalSpace() : 0);
    }
}
