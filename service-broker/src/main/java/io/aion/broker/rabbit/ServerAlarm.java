package io.aion.broker.rabbit;

import tools.jackson.databind.JsonNode;

/** Describes why RabbitMQ blocks all publishers: a disk or memory alarm, or an outage. */
final class ServerAlarm {

    /**
     * The message for an unreachable RabbitMQ. Do not change its first words, because AION's web page looks for them.
     */
    static final String UNREACHABLE_MESSAGE = "RabbitMQ accepts no kanban: it is unreachable";

    /** The field that marks an alarm if AION's user may not read the nodes, and thus the alarm's figures. */
    static final String UNSPECIFIED_ALARM = "unspecified_alarm";

    private static final long BYTES_PER_MEGABYTE = 1_000_000;

    private ServerAlarm() {}

    /**
     * Describes the current resource alarm, or returns an empty string if there is none.
     *
     * @param nodes the nodes from the management API; an alarm on any of them blocks all publishers
     */
    static String describe(JsonNode nodes) {
        for (JsonNode node : nodes) {
            if (node.path("disk_free_alarm").asBoolean(false)) {
                return "RabbitMQ accepts no kanban: its disk has " + formatMegabytes(node, "disk_free")
                        + " free, and it needs " + formatMegabytes(node, "disk_free_limit");
            }
            if (node.path("mem_alarm").asBoolean(false)) {
                return "RabbitMQ accepts no kanban: it uses " + formatMegabytes(node, "mem_used")
                        + " of memory, and its limit is " + formatMegabytes(node, "mem_limit");
            }
            if (node.has(UNSPECIFIED_ALARM)) {
                return "RabbitMQ accepts no kanban: it is low on disk space or memory";
            }
        }
        return "";
    }

    private static String formatMegabytes(JsonNode node, String field) {
        return node.path(field).asLong(0) / BYTES_PER_MEGABYTE + " MB";
    }
}
